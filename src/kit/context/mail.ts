import { createTransport, type Transporter } from 'nodemailer';
import { classify, type MailFailure, type SmtpError } from './mail-failures.ts';
import { type MailOAuth, TokenError, tokenSource } from './mail-oauth.ts';
import { greetingName, isLocalUrl, readSender } from './mail-settings.ts';

export interface Mail {
  /** One address, as data: a comma or a bracket in it never makes it two. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly html?: string;
  /** A PNG that `html` shows as `cid:…`. It travels in the message, so opening it calls no server. */
  readonly logo?: { readonly cid: string; readonly content: Uint8Array };
  /** Shown beside the sender's address, unless `MAIL_FROM` has its own name. */
  readonly fromName?: string;
  /** One address. */
  readonly replyTo?: string | null;
  /** The same at each attempt. It makes the `Message-ID`, by which a mailbox can drop a second copy. */
  readonly id?: string;
  /** For bulk mail: the address that unsubscribes the recipient in one click (RFC 8058). */
  readonly unsubscribeUrl?: string;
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

const oneAddress = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

/**
 * Sends by SMTP. `url` is `smtp://user:password@host:port` (encrypted by STARTTLS where the server offers it;
 * `?requireTLS=true` insists) or `smtps://…`; `from` is `Name <address>`. One connection per message, given up after
 * a minute, so that a dead mail server holds back the queue and nothing else.
 */
export function smtpMailer(
  url: string,
  from: string,
  { publicUrl = null, oauth = null, waitMs = 60_000 }: MailerOptions = {},
): Mailer {
  const name = greetingName(publicUrl);
  const login = oauth && oauthLogin(oauth);
  const connect = (): Transporter =>
    createTransport({
      url,
      ...(name === null ? {} : { name }),
      // A token is as good as a password: it leaves this machine encrypted or not at all.
      ...(login === null ? {} : { auth: login, requireTLS: !isLocalUrl(url) }),
      connectionTimeout: 10_000,
      greetingTimeout: 10_000,
      // Only for a program that is stalled for minutes: `runningTimeout` ends the wait long before.
      socketTimeout: 300_000,
      // A message is made of what people wrote: nothing in it may name a file or an address to be fetched.
      disableFileAccess: true,
      disableUrlAccess: true,
    });
  const handedOver = new WeakSet<object>();
  const open = (): Transporter => watchHandOver(connect(), handedOver);
  const domain = /@([\w.-]+)>?\s*$/.exec(from)?.[1] ?? 'localhost';
  let transport = open();
  return {
    async send(mail) {
      const { to, subject, text, html, fromName, replyTo, id, unsubscribeUrl } = mail;
      if (!oneAddress.test(to)) throw new MailError('not one e-mail address', 'permanent');
      const { signal, clear } = runningTimeout(waitMs);
      await transport
        .sendMail({
          from: fromName && oneAddress.test(from) ? { name: fromName, address: from } : readSender(from),
          to: { name: '', address: to },
          ...(replyTo && oneAddress.test(replyTo) && { replyTo: { name: '', address: replyTo } }),
          ...(id && { messageId: `<${id}@${domain}>` }),
          subject,
          text,
          html,
          attachments: attachmentsOf(mail),
          headers: headersOf(unsubscribeUrl),
          signal,
        })
        .catch((error: SmtpError) => {
          if (error instanceof TokenError)
            throw new MailError(error.message, error.isOutage ? 'temporary' : 'configuration', true);
          // Nodemailer would offer a refused token again until it expires.
          if (login && error.code === 'EAUTH') transport = open();
          const { failure, affectsAll } = classify(error, handedOver.has(signal));
          throw new MailError(signal.aborted ? 'No answer in time' : error.message, failure, affectsAll);
        })
        .finally(clear);
    },
  };
}

function attachmentsOf({
  attachments = [],
  logo,
}: Mail): { filename: string; content: Buffer; cid?: string }[] {
  const all = [...attachments, ...(logo ? [{ ...logo, filename: 'logo.png' }] : [])];
  return all.map((one) => ({ ...one, content: Buffer.from(one.content) }));
}

function headersOf(
  unsubscribeUrl: string | undefined,
): Record<string, string | { prepared: true; value: string }> {
  return {
    // RFC 3834 §5: asks absence responders and the like not to answer.
    'Auto-Submitted': 'auto-generated',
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

/** Nodemailer keeps the token until it expires, and calls back for the next. */
function oauthLogin(oauth: MailOAuth): OAuthLogin {
  const newToken = tokenSource(oauth);
  return {
    type: 'OAuth2',
    user: oauth.user,
    provisionCallback(_user, _renew, done) {
      newToken().then(
        ({ value, renewAt }) => done(null, value, renewAt),
        (error: Error) => done(error, '', 0),
      );
    },
  };
}
