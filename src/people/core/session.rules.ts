import { isCompanyRole, type Mandate } from '#kit/context/viewer.ts';
import { writeCookie } from '#kit/formats/cookies.ts';

/** The name under which `app.ts` looks for the session. */
export const sessionCookieName = 'totem_session';

/** How long a session lasts: a working day and the evening sitting that follows it. */
export const sessionHours = 12;

/** How long a company's people may stay signed in. */
export const extendedHours = 30 * 24;

/** A change of bank account needs a sign-in this recent. */
export const freshMinutes = 30;

/** Whether these mandates are a company's, and none does more than apply. */
export function isCompanyOnly(mandates: readonly Pick<Mandate, 'role'>[]): boolean {
  const others = mandates.filter(({ role }) => !isCompanyRole(role));
  return others.length < mandates.length && others.every(({ role }) => role === 'beneficiary');
}

export const sessionsPath = '/mon-compte/connexions';

export type SignInMethod = 'link' | 'administrator_link' | 'passkey' | 'oidc';

/** The Set-Cookie header that opens a session. */
export function openingCookie(token: string, publicUrl: string, hours: number = sessionHours): string {
  return writeCookie({ publicUrl }, sessionCookieName, token, { maxAge: hours * 3600 });
}

/** The Set-Cookie header that makes the browser forget the session. */
export function closingCookie(publicUrl: string): string {
  return writeCookie({ publicUrl }, sessionCookieName, '', { maxAge: 0 });
}

/** The moment a session opened at `at` ends. */
export function sessionEnd(at: Date, hours: number = sessionHours): Date {
  return new Date(at.getTime() + hours * 3_600_000);
}

/** How long a sign-in link opens, in minutes. */
export const linkMinutes = 15;

/** Links one person may be sent within an hour: enough for a bad day, too few to fill a mailbox. */
export const linksPerHourMax = 5;

export function linkEnd(at: Date, minutes: number = linkMinutes): Date {
  return new Date(at.getTime() + minutes * 60_000);
}

/** How long a link lasts when the server's operator may have to pass it on. */
export const longLinkHours = 24;

/** The moment from which links count towards the hour's ceiling. */
export function hourBefore(at: Date): Date {
  return new Date(at.getTime() - 3_600_000);
}

const base = 'http://local.invalid';

/**
 * The path of this site that a text names, or null: what follows a sign-in must never lead to another site (CWE-601).
 * Judged on the address as a browser reads it, because « /\evil », « //evil » and « /..//evil » all leave the site.
 */
export function localPath(text: string): string | null {
  if (!text.startsWith('/') || text.length > 500 || /[\p{Cc}\\]/u.test(text)) return null;
  if (!URL.canParse(text, base)) return null;
  const url = new URL(text, base);
  if (url.origin !== base || url.pathname.startsWith('//')) return null;
  // The language is added again when the address is written for its reader.
  const path = url.pathname.replace(/^\/en(?=\/|$)/, '') || '/';
  return path.startsWith('//') ? null : path + url.search;
}
