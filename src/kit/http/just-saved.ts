// Tells the page that follows a form to confirm it. A cookie carries this, since released redirects keep their address.

import { sha256 } from '../base/ids.ts';
import { writeCookie } from '../formats/cookies.ts';
import type { Visit } from './visit.ts';

const cookieName = 'totem_saved';
const keptSeconds = 30;
/** Ends the value when the form was on a working page. */
const fromWork = '.work';

/** Keys of `frameWords`. `saved` is for an edited record, `answered` for an approver's answer, `recorded` for any other form, and the last two for an upload. */
const confirmations = ['saved', 'recorded', 'answered', 'signedOut', 'pdfCut', 'pdfEncrypted'] as const;
export type Confirmation = (typeof confirmations)[number];

/** Has the page to which this redirect leads confirm the form. The first confirmation given is kept. */
export function markSaved(visit: Visit, redirection: Response, kind: Confirmation = 'saved'): Response {
  const { headers } = redirection;
  if (headers.getSetCookie().some((one) => one.startsWith(`${cookieName}=`))) return redirection;
  return withCookie(visit, redirection, kind);
}

/** For a warning. A browser is not sent to the redirect's anchor, where the warning would be out of sight. */
export function replaceConfirmation(visit: Visit, redirection: Response, kind: Confirmation): Response {
  const { headers } = redirection;
  if (visit.request.headers.get('accept')?.includes('text/html'))
    headers.set('location', (headers.get('location') ?? '').replace(/#.*/, ''));
  return withCookie(visit, redirection, kind);
}

/** A browser keeps the last cookie of a name. */
function withCookie(visit: Visit, redirection: Response, kind: Confirmation): Response {
  const { headers } = redirection;
  const { pathname } = new URL(headers.get('location') ?? '', visit.url);
  const value = valueFor(pathname, kind) + (visit.site.menu ? fromWork : '');
  headers.append('set-cookie', writeCookie(visit.site, cookieName, value, { maxAge: keptSeconds }));
  return redirection;
}

/** What this page must confirm. Such a page is one reader's, and is never taken from those kept for all. */
export function confirmationOf(visit: Visit): Confirmation | null {
  const value = visit.request.method === 'GET' ? visit.cookie(cookieName) : null;
  if (!value) return null;
  return confirmations.find((kind) => value.startsWith(valueFor(visit.url.pathname, kind))) ?? null;
}

/** Whether this page follows the saving of an edited record. */
export function followsSave(visit: Visit): boolean {
  return confirmationOf(visit) === 'saved';
}

/** Whether this page follows a form of the workspace. It then keeps the workspace's frame, even if it is public. */
export function followsWork(visit: Visit): boolean {
  return confirmationOf(visit) !== null && visit.cookie(cookieName)?.endsWith(fromWork) === true;
}

/** The `set-cookie` value that keeps the confirmation from being shown twice. */
export function savedCookieRemoval(visit: Visit): string {
  return writeCookie(visit.site, cookieName, '', { maxAge: 0 });
}

/** A path may hold a secret, or characters that a cookie does not take. */
function valueFor(pathname: string, kind: Confirmation): string {
  return `${kind}.${sha256(pathname).slice(0, 16)}`;
}
