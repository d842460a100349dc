// Tells the page that follows a save to confirm it. A cookie carries this, since released redirects keep their address.
import { sha256 } from '../base/ids.ts';
import type { Visit } from './visit.ts';

const cookieName = 'totem_saved';
const keptSeconds = 30;

/** Has the page to which this redirect leads confirm the save. */
export function markSaved(visit: Visit, redirection: Response): Response {
  if (visit.viewer.personId === null) return redirection;
  const { pathname } = new URL(redirection.headers.get('location') ?? '', visit.url);
  redirection.headers.append('set-cookie', cookie(visit, valueFor(pathname), keptSeconds));
  return redirection;
}

/** Never for a signed-out reader, whose pages are kept and shown to others. */
export function followsSave(visit: Visit): boolean {
  return (
    visit.viewer.personId !== null &&
    visit.request.method === 'GET' &&
    visit.cookie(cookieName) === valueFor(visit.url.pathname)
  );
}

/** The `set-cookie` value that keeps the confirmation from being shown twice. */
export function savedCookieRemoval(visit: Visit): string {
  return cookie(visit, '', 0);
}

/** A path may hold a secret, or characters that a cookie does not take. */
function valueFor(pathname: string): string {
  return sha256(pathname).slice(0, 16);
}

function cookie({ site }: Visit, value: string, seconds: number): string {
  const secure = site.publicUrl.startsWith('https:') ? '; Secure' : '';
  return `${cookieName}=${value}; Max-Age=${seconds}; HttpOnly; SameSite=Lax; Path=/${secure}`;
}
