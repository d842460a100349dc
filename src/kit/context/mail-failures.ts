// Whose fault a mail server's refusal is. Providers disagree on codes, so the stage, the enhanced status code (RFC 3463) and
// the wording are all read.

/**
 * `permanent`: this recipient or message is refused. `configuration`: the server refuses this program (login, TLS, sender,
 * relaying), which the operator can correct. `quota`: the sender has sent too much, or too fast. `unconfirmed`: the whole
 * message was handed over and no answer came, so it may have arrived. `temporary`: anything else.
 */
export type MailFailure = 'permanent' | 'temporary' | 'configuration' | 'quota' | 'unconfirmed';

/** What nodemailer adds to its errors. */
export interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly response?: string;
  readonly responseCode?: number;
}

function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map((one) => one.source).join('|'), 'i');
}

/** Gmail's daily limit (5.4.5) and rate limit (4.7.28); Microsoft's daily limits for a mailbox (5.1.90) and a tenant. */
const quotaStatus = /^(5\.4\.5|4\.7\.28|5\.1\.90|5\.7\.23[23])$/;

/** A bad sender address (RFC 3463), a login (RFC 4954), SPF, DKIM or DMARC (RFC 7372); Microsoft's refusals of a sender. */
const senderStatus =
  /^[45]\.(1\.[78]|2\.25[1-5]|7\.([89]|14|2[0-7]|30|57|6[04]|139|5(0[1-9]|1[15])|6\d\d|7[05]\d))$/;

/** The address does not exist, its mailbox is closed or full, the message is too big, or (Exchange) this recipient takes no outside mail. */
const recipientStatus = /^[45]\.(1\.([1-46]|10)|2\.([1-4]|12[12])|3\.4|7\.1(2[1-9]|3[3-6]))$/;

/** Postfix and Exim say what they refuse. The reason that follows may read like an unknown recipient's. */
const namesSender = /(sender address|client host|helo command) rejected|sender verify failed/i;

const sendingLimit = anyOf(
  /(sending|send|submission|relay|outgoing|outbound|daily|hourly|monthly) ?(\w+ )?(quota|limit|rate)/,
  /sender.{0,20}(quota|limit|throttl)/,
  // Microsoft: the sender's own mailbox, which keeps a copy of each message, is full.
  /submission\.exception:quota/,
  /(messages|mails|recipients) (per|an?|each) (second|minute|hour|day|month)/,
);

const aboutRecipient = anyOf(
  /(user|recipient|mailbox|address) (is )?(unknown|not found|does ?n.t exist|does not exist)/,
  /(unknown|no such|invalid) (user|recipient|mailbox)|gr[ae]y-?list|suppression list/,
  /(mailbox|inbox).{0,30}(full|quota|storage)|recipient.{0,20}over quota|(tried to reach|trying to contact)/,
  /message (size|too (big|large)|is too (big|large))|size limit|too many (hops|headers|attachments)/,
);

const otherLimit = anyOf(
  /quota|throttl|rate.?limit|ratelimit|credits|unusual (rate|sending)|too (fast|quickly)|slow down/,
  /too (many|much) (\w+ )?(messages|e?-?mails?|connections|recipients|login|requests)/,
  /limit.{0,20}(exceeded|reached)|(exceed|reach).{0,40}limit|concurrent connections/,
);

const aboutSender = anyOf(
  /relay|rcpthosts|sender|send ?as|authenticat|smtp.?auth|credentials|client host|starttls|helo|\b(spf|dkim|dmarc|rdns|ptr)\b/,
  /(not |un)verified|verify your|from.? (address|header|domain)|(not (allowed|authori[sz]ed|permitted)) to send/,
  /(account|sending|domain|\bip\b).{0,50}(suspended|paused|blocked|disabled|locked|banned|not (yet )?activated)/,
  /(block|black|deny) ?list|spamhaus|reputation|outboundspam|not authori[sz]ed to perform/,
);

/** An address or a link may hold any word, and a long answer repeats its codes on each line. */
function wordsOf(response: string): string {
  return response
    .slice(0, 2000)
    .replace(/\s*\n\d{3}[ -]([45]\.\d+\.\d+ )?/g, ' ')
    .replace(/\S+@\S+|https?:\S+/g, '');
}

/**
 * Postfix answers a client that has not logged in with `554 5.7.1 Recipient address rejected: Access denied`. Exchange Online has the
 * same words for an unknown mailbox, with `5.4.1`. "Administrative prohibition" is Exim's default for any rule.
 */
function deniesAccess(status: string, words: string): boolean {
  if (
    !/access denied|permission denied|not (authori[sz]ed|permitted)|administrative prohibition/i.test(words)
  )
    return false;
  return status === '' ? !/recipient/i.test(words) : /^[45]\.7\./.test(status);
}

/** Null when the answer blames nobody in particular. */
function blamed(response: string, wasHandedOver: boolean): 'quota' | 'sender' | 'recipient' | null {
  const status = /^\d{3}[ -]#?([45]\.\d{1,3}\.\d{1,3})\b/.exec(response)?.[1] ?? '';
  const words = wordsOf(response);
  if (quotaStatus.test(status) || sendingLimit.test(words)) return 'quota';
  if (senderStatus.test(status) || /^53\d/.test(response) || namesSender.test(words)) return 'sender';
  if (recipientStatus.test(status) || aboutRecipient.test(words)) return 'recipient';
  if (otherLimit.test(words) || /^421[ -]4\.7\./.test(response)) return 'quota';
  // Once the server has read the message, a bare refusal may be about its text.
  return aboutSender.test(words) || (!wasHandedOver && deniesAccess(status, words)) ? 'sender' : null;
}

interface Verdict {
  readonly failure: MailFailure;
  readonly affectsAll?: boolean;
}

/** `wasHandedOver`: the message had been written to the server up to its end. */
export function classify(error: SmtpError, wasHandedOver: boolean): Verdict {
  const { message, code, command, response = '', responseCode = 0 } = error;
  if (wasHandedOver && responseCode < 400) return { failure: 'unconfirmed' };
  const fault = blamed(response, wasHandedOver);
  const affectsAll = responseCode >= 400 && !wasHandedOver && command !== 'RCPT TO' && command !== 'DATA';
  if (fault === 'quota') return { failure: 'quota', affectsAll };
  // RFC 4954 §6: the server could not check the login, which may be right.
  if (code === 'EAUTH' && responseCode === 454) return { failure: 'temporary', affectsAll: true };
  const badCertificate = code === 'ESOCKET' && /certificate|ssl|tls/i.test(message);
  const badSender = code === 'EENVELOPE' && responseCode === 0 && message.startsWith('Invalid sender');
  if (badSender || code === 'EAUTH' || code === 'ETLS' || badCertificate)
    return { failure: 'configuration', affectsAll: true };
  if (fault === 'sender') return { failure: 'configuration', affectsAll };
  if (responseCode < 500) return { failure: 'temporary', affectsAll };
  return { failure: affectsAll ? 'configuration' : 'permanent', affectsAll };
}

/** What the operator should correct after a `configuration` failure. */
export type MailRemedy = 'certificate' | 'encryption' | 'sender' | 'login' | 'access';

/** The first that matches wins. */
const remedies: readonly (readonly [MailRemedy, RegExp])[] = [
  ['certificate', /certificate/i],
  ['encryption', /starttls|\b(tls|ssl)\b/i],
  ['login', /invalid login|missing credentials|oauth|token/i],
  ['sender', /sender|send ?as|from.? (address|header|domain)|not verified|\b(spf|dkim|dmarc)\b/i],
];

/** `answer` is the stored text of the failure. */
export function remedyOf(answer: string): MailRemedy {
  const words = wordsOf(answer);
  return remedies.find(([, pattern]) => pattern.test(words))?.[0] ?? 'access';
}
