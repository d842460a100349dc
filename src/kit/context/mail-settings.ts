import { isIP } from 'node:net';
import type { Said } from '../base/i18n.ts';
import type { MailOAuth } from './mail-oauth.ts';

export const oneAddress = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

/** The sender when `MAIL_FROM` is not set: `totem@` the public host. Mail servers refuse `localhost` as a sender's domain. */
export function defaultSender(publicUrl: string | null): string {
  const host = hostOf(publicUrl ?? '').replace(/^www\.(?=.+\.)/, '');
  return `totem@${host === '' || isIP(host) !== 0 ? 'localhost' : host}`;
}

/** Reads `MAIL_FROM`. Nodemailer refuses quotes around the whole, an `@` in a bare name and text after the address, which hosts have set. */
export function readSender(from: string): string | { name: string; address: string } {
  const unquoted = (text: string): string => text.trim().replace(/^(["'])(.*)\1$/, '$2');
  const whole = unquoted(from);
  if (oneAddress.test(whole)) return whole;
  const [, before = '', address, after = ''] =
    /^(.*)<([^<>\s@]+@[^<>\s]+)>(.*)$/.exec(whole) ??
    /^([^<>@]*\s)?([^<>\s@]+@[^<>\s@]+)(?:\s+\(?([^<>@]*?)\)?)?$/.exec(whole) ??
    [];
  return address ? { name: unquoted(before.trim() || after).replace(/\\(.)/g, '$1'), address } : whole;
}

export function senderAddress(from: string): string {
  const sender = readSender(from);
  return typeof sender === 'string' ? sender : sender.address;
}

/** The name to greet the mail server with (RFC 5321 §4.1.3): the public host. Null when that names only this machine. */
export function greetingName(publicUrl: string | null): string | null {
  const host = hostOf(publicUrl ?? '');
  if (isLocalUrl(publicUrl ?? '')) return null;
  if (isIP(host) !== 0) return isIP(host) === 6 ? `[IPv6:${host}]` : `[${host}]`;
  return host.includes('.') ? host : null;
}

export function isLocalUrl(url: string): boolean {
  return /^(localhost|127(\.\d+){3}|::1)$/.test(hostOf(url));
}

interface TlsOptions {
  readonly requireTLS?: true;
  readonly tls?: { readonly rejectUnauthorized: boolean };
}

/**
 * Mail holds sign-in links, so it goes to another machine only over TLS with a verified certificate. STARTTLS that is merely offered does
 * not count: anybody on the way can remove the offer. The URL can opt out, but not with a password or a token. Without a login, this
 * machine's own server may have any certificate.
 */
export function tlsOptions(smtpUrl: string, hasToken: boolean): TlsOptions {
  const hasLogin = hasToken || hasPassword(smtpUrl);
  if (isLocalServer(smtpUrl))
    return hasLogin || /[?&]tls\./.test(smtpUrl) ? {} : { tls: { rejectUnauthorized: false } };
  if (hasLogin) return { requireTLS: true, tls: { rejectUnauthorized: true } };
  return allowsClearText.test(smtpUrl) ? {} : { requireTLS: true };
}

const allowsClearText = /[?&]((ignoreTLS|opportunisticTLS)=true|requireTLS=false)/;

/** With `service` or `proxy`, Nodemailer connects to another host than the URL's. */
function isLocalServer(smtpUrl: string): boolean {
  return isLocalUrl(smtpUrl) && !['service', 'proxy'].some((name) => new URL(smtpUrl).searchParams.has(name));
}

/** Nodemailer reads some addresses in which `URL` finds no host. */
function hasPassword(smtpUrl: string): boolean {
  return hostOf(smtpUrl) === '' ? smtpUrl.includes('@') : new URL(smtpUrl).password !== '';
}

/** The scope that Microsoft 365 requires with client credentials. */
const microsoftScope = 'https://outlook.office365.com/.default';

/** Null without any `SMTP_OAUTH_` variable. Adds the name of each missing or wrong variable to `faults`. */
export function readMailOAuth(
  env: Readonly<Record<string, string | undefined>>,
  faults: string[],
): MailOAuth | null {
  if (!Object.keys(env).some((name) => name.startsWith('SMTP_OAUTH_') && env[name])) return null;
  const need = (name: string): string => {
    if (!env[name]) faults.push(name);
    return env[name] ?? '';
  };
  const tokenUrl = env['SMTP_OAUTH_TOKEN_URL'] ?? '';
  const isSafe = tokenUrl.startsWith('https://') || (tokenUrl.startsWith('http://') && isLocalUrl(tokenUrl));
  if (!isSafe || !URL.canParse(tokenUrl)) faults.push('SMTP_OAUTH_TOKEN_URL');
  const user = userOf(env['SMTP_URL'] ?? '');
  if (user === '') faults.push('SMTP_URL (smtp://user%40example.org@host:587)');
  const refreshToken = env['SMTP_OAUTH_REFRESH_TOKEN'] || null;
  const isMicrosoftClient = refreshToken === null && hostOf(tokenUrl) === 'login.microsoftonline.com';
  return {
    user,
    tokenUrl,
    clientId: need('SMTP_OAUTH_CLIENT_ID'),
    clientSecret: need('SMTP_OAUTH_CLIENT_SECRET'),
    scope: env['SMTP_OAUTH_SCOPE'] || (isMicrosoftClient ? microsoftScope : null),
    refreshToken,
  };
}

/** Empty when the URL has no user, or cannot be read. */
function userOf(smtpUrl: string): string {
  try {
    return decodeURIComponent(new URL(smtpUrl).username);
  } catch {
    return '';
  }
}

const noPublicUrl: Said = {
  fr: 'SMTP_URL est défini sans PUBLIC_URL : les liens des courriels mèneront à localhost. Définissez PUBLIC_URL.',
  en: 'SMTP_URL is set without PUBLIC_URL: links in e-mails will lead to localhost. Set PUBLIC_URL.',
};

const passwordWithoutTls: Said = {
  fr: 'SMTP_URL contient un mot de passe : ses options qui désactivent TLS ou la vérification du certificat sont ignorées. Voir « Mail » dans docs/CONFIGURATION.md.',
  en: 'SMTP_URL has a password, so its options that turn off TLS or the check of the certificate are ignored. See “Mail” in docs/CONFIGURATION.md.',
};

const wrongSender: Said = {
  fr: 'MAIL_FROM n’est pas une adresse d’expéditeur valable. Écrivez totem@example.org, ou Nom <totem@example.org>.',
  en: 'MAIL_FROM is not a valid sender’s address. Write totem@example.org, or Name <totem@example.org>.',
};

/** What to tell the operator at start. No warning repeats the URL, which holds the password. */
export function mailWarnings(settings: {
  readonly smtpUrl: string | null;
  readonly publicUrl: string | null;
  readonly mailFrom: string;
}): Said[] {
  if (settings.smtpUrl === null) return [];
  return [
    ...(settings.publicUrl === null ? [noPublicUrl] : []),
    ...(asksForWeakerTls(settings.smtpUrl) ? [passwordWithoutTls] : []),
    ...(oneAddress.test(senderAddress(settings.mailFrom)) ? [] : [wrongSender]),
  ];
}

function asksForWeakerTls(smtpUrl: string): boolean {
  const isWeaker = allowsClearText.test(smtpUrl) || /[?&]tls\.rejectUnauthorized=false/.test(smtpUrl);
  return hasPassword(smtpUrl) && !isLocalServer(smtpUrl) && isWeaker;
}

function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';
}
