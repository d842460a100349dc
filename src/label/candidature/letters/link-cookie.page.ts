import { writeCookie } from '#kit/formats/cookies.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isLinkSecret } from '#people/public.ts';

const name = 'totem_lettre';

function cookieHeader(visit: Visit, path: string, value: string, seconds: number): Record<string, string> {
  return { 'set-cookie': writeCookie(visit.site, name, value, { maxAge: seconds, path: visit.href(path) }) };
}

/** Where the demonstration shows a new personal link once: a cookie of this page, read and dropped by the next one. */
export function carryLetterLink(
  visit: Visit,
  path: string,
  secret: string,
  isShown = visit.site.demo,
): Record<string, string> {
  if (!isShown) return {};
  return cookieHeader(visit, path, secret, 120);
}

/** The secret carried over from the act just done, with the header that drops it; null when there is none. */
export function takeLetterLink(
  visit: Visit,
  path: string,
  isShown = visit.site.demo,
): { secret: string; headers: Record<string, string> } | null {
  const secret = isShown ? visit.cookie(name) : null;
  if (secret === null || !isLinkSecret(secret)) return null;
  return {
    secret,
    headers: cookieHeader(visit, path, '', 0),
  };
}

/** The public address of a secret, in the language of its reader. */
export function letterAddress(visit: Visit, secret: string, lang: 'fr' | 'en'): string {
  return `${visit.site.publicUrl}${lang === 'en' ? '/en' : ''}/lettres/${secret}`;
}
