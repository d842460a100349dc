import { createTransport, type SendMailOptions, type Transporter } from 'nodemailer';
import { wallClock } from '../dates/clock.ts';
import { classify, type MailFailure, type SmtpError } from './mail-failures.ts';
import { type AccessToken, type MailOAuth, TokenError, tokenSource } from './mail-oauth.ts';
import { greetingName, oneAddress, readSender, senderAddress, tlsOptions } from './mail-settings.ts';

export interface Mail {
  /** One address, as data: a comma or a bracket in it never makes it two. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly html?: string;
  /** A PNG that `html` shows as `cid:…`. It travels in the message, so opening it calls no server. */
  readonly logo?: { readonly cid: string; readonly content: Uint8Array };
  /** JPEGs that travel in the same way. */
  readonly pictures?: readonly { readonly cid: string; readonly content: Uint8Array }[];
  /** Shown beside the sender's address, unless `MAIL_FROM` has its own name. */
  readonly fromName?: string;
  /** One address. */
  readonly replyTo?: string | null;
  /** The same at each attempt. It makes the `Message-ID`, by which a mailbox can drop a second copy. */
  readonly id?: string;
  /** For bulk mail: the address that unsubscribes the recipient in one click (RFC 8058). */
  readonly unsubscribeUrl?: string;
  /** For bulk mail: names its sender's list, such as `armor.totem.example` (RFC 2919). */
  readonly listId?: string;
  /** It is then not marked as automatic, which would make a helpdesk set it aside. */
  readonly isWrittenByPerson?: boolean;
  /** The extension of each name gives its media type. */
  readonly attachments?: readonly { readonly filename: string; readonly content: Uint8Array }[];
}

export interface Mailer {
  /** Resolves once the mail server has taken the message; rejects with a `MailError` when it has not. */
  send(mail: Mail): Promise<void>;
}

export class MailError extends Error {
  readonly failure: MailFailure;
  /** The server refused before it was told the recipient, so it would refuse every other message too. */
  readonly affectsAll: boolean;
  constructor(message: string, failure: MailFailure, affectsAll = false) {
    super(message);
    this.failure = failure;
    this.affectsAll = affectsAll;
  }
}

interface MailerOptions {
  /** Its host is the name in the greeting, unless the SMTP URL has `?name=`. */
  readonly publicUrl?: string | null;
  readonly oauth?: MailOAuth | null;
  /** How long one message may take. */
  readonly waitMs?: number;
}

/**
 * Sends by SMTP. `url` is `smtp://user:password@host:port` or `smtps://…` (see `tlsOptions`);
 * `from` is `Name <address>`. Messages share one connection, since
 * providers limit logins. Each is given up after a minute, so that a dead mail server holds back the queue and nothing else.
 */
export function smtpMailer(
  url: string,
  from: string,
  { publicUrl = null, oauth = null, waitMs = 60_000 }: MailerOptions = {},
): Mailer & { close(): void } {
  const name = greetingName(publicUrl);
  const login = oauth && oauthLogin(oauth);
  const connect = (): Transporter =>
    createTransport({
      url,
      ...(name === null ? {} : { name }),
      ...(login === null ? {} : { auth: login.auth }),
      ...tlsOptions(url, login !== null),
      pool: true,
      maxConnections: 1,
      idleTimeout: 10_000,
      // Only `send` may try again, since it knows whether the text was handed over.
      maxRequeues: 0,
      connectionTimeout: 10_000,
      greetingTimeout: 10_000,
      // Only for a program that is stalled for minutes: `runningTimeout` ends the wait long before.
      socketTimeout: 300_000,
      // A message is made of what people wrote: nothing in it may name a file or an address to be fetched.
      disableFileAccess: true,
      disableUrlAccess: true,
    });
  const handedOver = new WeakSet<object>();
  let transport: Transporter | null = null;
  const close = (): void => {
    transport?.close();
    transport = null;
  };
  const send = async (mail: Mail): Promise<void> => {
    if (!oneAddress.test(mail.to)) throw new MailError('not one e-mail address', 'permanent');
    const isReused = transport !== null;
    transport ??= watchHandOver(connect(), handedOver);
    const { signal, clear } = runningTimeout(waitMs);
    await transport
      .sendMail({ ...messageOf(mail, from), signal })
      .finally(clear)
      .catch((error: SmtpError) => {
        const refusal = mailErrorOf(error, signal, handedOver.has(signal));
        if (!concernsSession(error, refusal)) throw refusal;
        close();
        if (error.code === 'EAUTH') login?.forgetToken();
        // The server may have ended the session, or limit the messages of each. It has not received this one.
        else if (isReused && !handedOver.has(signal) && !signal.aborted) return send(mail);
        throw refusal;
      });
  };
  return { send, close };
}

function mailErrorOf(error: SmtpError, { aborted }: AbortSignal, wasHandedOver: boolean): MailError {
  if (error instanceof TokenError)
    return new MailError(error.message, error.isOutage ? 'temporary' : 'configuration', true);
  const { failure, affectsAll } = classify(error, wasHandedOver);
  // Node suggests a flag of its own, which helps with few mail servers.
  const answer = error.message.replace(/; if the root CA is installed.*/s, '');
  return new MailError(aborted ? 'No answer in time' : answer, failure, affectsAll);
}

/** False when the server refused one recipient or one text: a list of dead addresses must not cost a login each. */
function concernsSession({ responseCode }: SmtpError, { failure, affectsAll }: MailError): boolean {
  return !responseCode || affectsAll || (failure !== 'permanent' && failure !== 'temporary');
}

function messageOf(mail: Mail, from: string): SendMailOptions {
  const { to, subject, text, html, fromName, replyTo, id } = mail;
  const domain = /@([\w.-]+)$/.exec(senderAddress(from))?.[1] ?? 'localhost';
  return {
    from: fromName && oneAddress.test(from) ? { name: fromName, address: from } : readSender(from),
    to: { name: '', address: to },
    ...(replyTo && oneAddress.test(replyTo) && { replyTo: { name: '', address: replyTo } }),
    ...(id && { messageId: `<${id}@${domain}>` }),
    subject,
    text,
    html,
    attachments: attachmentsOf(mail),
    headers: headersOf(mail),
  };
}

function attachmentsOf({
  attachments = [],
  logo,
  pictures = [],
}: Mail): { filename: string; content: Buffer; cid?: string }[] {
  const all = [
    ...attachments,
    ...(logo ? [{ ...logo, filename: 'logo.png' }] : []),
    ...pictures.map((one, rank) => ({ ...one, filename: `image-${rank + 1}.jpg` })),
  ];
  return all.map((one) => ({ ...one, content: Buffer.from(one.content) }));
}

function headersOf({
  unsubscribeUrl,
  listId,
  isWrittenByPerson,
}: Mail): Record<string, string | { prepared: true; value: string }> {
  return {
    // RFC 3834 §5: asks absence responders and the like not to answer.
    ...(!isWrittenByPerson && { 'Auto-Submitted': 'auto-generated' }),
    // Mailjet would add a pixel and redirect the links, those that sign in too.
    'X-Mailjet-TrackOpen': '0',
    'X-Mailjet-TrackClick': '0',
    ...(listId && { 'List-Id': { prepared: true, value: `<${listId}>` } }),
    ...(unsubscribeUrl && {
      // Prepared, so that the address stays on the header's first line.
      'List-Unsubscribe': { prepared: true, value: `<${unsubscribeUrl}>` },
      'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click',
    }),
  };
}

/** Adds a message's signal to `handedOver` once its text is read to the end, which happens only after the server asked for it. */
function watchHandOver(transport: Transporter, handedOver: WeakSet<object>): Transporter {
  transport.use('stream', ({ message, data: { signal } }, done) => {
    if (signal) message.processFunc((text) => text.once('end', () => handedOver.add(signal)));
    done();
  });
  return transport;
}

/**
 * A timeout that counts only the time during which this program runs. After a stall, an ordinary timer fires before the
 * server's answer, which arrived long ago, is read.
 */
function runningTimeout(waitMs: number): { signal: AbortSignal; clear: () => void } {
  const controller = new AbortController();
  const steps = 60;
  let elapsed = 0;
  const timer = setInterval(() => {
    elapsed += 1;
    if (elapsed === steps) controller.abort();
  }, waitMs / steps);
  return { signal: controller.signal, clear: () => clearInterval(timer) };
}

interface OAuthLogin {
  readonly type: 'OAuth2';
  readonly user: string;
  provisionCallback(
    user: string,
    renew: boolean,
    done: (error: Error | null, token: string, expires: number) => void,
  ): void;
}

/** Nodemailer asks at each connection, so the token is kept here until it expires or is refused. */
function oauthLogin(oauth: MailOAuth): { auth: OAuthLogin; forgetToken(): void } {
  const newToken = tokenSource(oauth);
  let token: AccessToken | null = null;
  const validToken = async (renew: boolean): Promise<AccessToken> => {
    if (renew || token === null || token.renewAt <= wallClock().getTime()) token = await newToken();
    return token;
  };
  return {
    auth: {
      type: 'OAuth2',
      user: oauth.user,
      provisionCallback(_user, renew, done) {
        validToken(renew).then(
          ({ value, renewAt }) => done(null, value, renewAt),
          (error: Error) => done(error, '', 0),
        );
      },
    },
    forgetToken() {
      token = null;
    },
  };
}
