import { createTransport, type Transporter } from 'nodemailer';
import { type MailOAuth, TokenError, tokenSource } from './mail-oauth.ts';
import { greetingName, isLocalUrl } from './mail-settings.ts';

export interface Mail {
  /** One address, as data: a comma or a bracket in it never makes it two. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly html?: string;
  /** For bulk mail: the address that unsubscribes the recipient in one click (RFC 8058). */
  readonly unsubscribeUrl?: string;
}

export interface Mailer {
  /** Resolves once the mail server has taken the message; rejects with a `MailError` when it has not. */
  send(mail: Mail): Promise<void>;
}

/**
 * `permanent`: this recipient or message is refused. `configuration`: the server refuses this program (login, TLS, sender,
 * relaying), which the operator can correct. `temporary`: anything else.
 */
export type MailFailure = 'permanent' | 'temporary' | 'configuration';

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

/** What nodemailer adds to its errors. */
interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly response?: string;
  readonly responseCode?: number;
}

function classified({ message, code, command, response = '', responseCode = 0 }: SmtpError): MailError {
  const badCertificate = code === 'ESOCKET' && /certificate|ssl|tls/i.test(message);
  if (code === 'EAUTH' || code === 'ETLS' || badCertificate)
    return new MailError(message, 'configuration', true);
  if (responseCode < 500) return new MailError(message, 'temporary');
  if (command !== 'RCPT TO' && command !== 'DATA') return new MailError(message, 'configuration', true);
  return new MailError(message, refusesClient(response) ? 'configuration' : 'permanent');
}

/**
 * Many servers refuse a client or a sender only once the recipient is named. The status codes of RFC 3463 and RFC 4954 tell
 * some of these cases; for the others there is only the wording.
 */
function refusesClient(response: string): boolean {
  if (/^\d+[ -]5\.(1\.[1-6]|2\.\d)\b/.test(response)) return false;
  const words = response.replace(/\S+@\S+|https?:\S+/g, '');
  return /^53\d|\b5\.1\.[78]\b|relay|sender|authenticat|client host|starttls|helo|not verified/i.test(words);
}

interface MailerOptions {
  /** Its host is the name in the greeting, unless the SMTP URL has `?name=`. */
  readonly publicUrl?: string | null;
  readonly oauth?: MailOAuth | null;
}

/**
 * Sends by SMTP. `url` is `smtp://user:password@host:port` (encrypted by STARTTLS where the server offers it;
 * `?requireTLS=true` insists) or `smtps://…`; `from` is `Name <address>`. One connection per message, given up after
 * half a minute of silence, so that a dead mail server holds back the queue and nothing else.
 */
export function smtpMailer(
  url: string,
  from: string,
  { publicUrl = null, oauth = null }: MailerOptions = {},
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
      socketTimeout: 30_000,
      // A message is made of what people wrote: nothing in it may name a file or an address to be fetched.
      disableFileAccess: true,
      disableUrlAccess: true,
    });
  let transport = connect();
  return {
    async send({ to, subject, text, html, unsubscribeUrl }) {
      if (!/^[^\s@<>,;"]+@[^\s@<>,;"]+$/.test(to)) throw new MailError('not one e-mail address', 'permanent');
      await transport
        .sendMail({
          from,
          to: { name: '', address: to },
          subject,
          text,
          html,
          // RFC 3834 §5: asks absence responders and the like not to answer.
          headers: {
            'Auto-Submitted': 'auto-generated',
            ...(unsubscribeUrl && {
              // Prepared, so that the address stays on the header's first line.
              'List-Unsubscribe': { prepared: true, value: `<${unsubscribeUrl}>` },
              'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click',
            }),
          },
        })
        .catch((error: SmtpError) => {
          if (error instanceof TokenError)
            throw new MailError(error.message, error.isOutage ? 'temporary' : 'configuration', true);
          // Nodemailer would offer a refused token again until it expires.
          if (login && error.code === 'EAUTH') transport = connect();
          throw classified(error);
        });
    },
  };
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
