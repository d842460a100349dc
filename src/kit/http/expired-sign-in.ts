// Keeps a form that was sent after the sign-in had expired, until its sender has signed in again. It stays in this
// process's memory: somebody who is not signed in writes nothing to the database. A cookie ties it to the browser that
// sent it, so that nobody can hand a prepared form to somebody else by a link.
import { newSecret } from '../base/ids.ts';
import { isMultipart, readUpload } from '../files/multipart.ts';
import { type Form, formOf } from './form.ts';
import type { Route } from './route.ts';
import { Stop } from './stop.ts';
import type { Visit } from './visit.ts';

export interface KeptForm {
  /** Where it was sent, without the language. */
  readonly address: string;
  /** The page that it was on, without the language and the query. */
  readonly page: string;
  /** The address that shows it again. */
  readonly back: string;
  readonly form: Form;
  readonly upload: boolean;
  readonly until: number;
  readonly size: number;
}

const cookieName = 'totem_typed';
const resumeParameter = 'reprise';
const keptSeconds = 3600;
const charactersMax = 8_000_000;
/** Counted for each field, so that many empty ones cannot fill the memory. */
const fieldOverhead = 100;

const kept = new Map<string, KeptForm>();

/** Keeps what was typed, if anything, and says where to come back to after signing in. */
export async function keepTypedForm(
  route: Route,
  visit: Visit,
): Promise<{ back: string; cookie: string | null }> {
  const page = pageOf(route, visit);
  const form = visit.request.headers.get('accept')?.startsWith('application/json')
    ? null
    : await read(route, visit);
  const texts = Object.keys(form?.values ?? {}).flatMap(
    (name) => form?.all(name).map((text) => name + text) ?? [],
  );
  if (!form || Object.keys(form.values).every((name) => name === 'once'))
    return { back: page.pathname + page.search, cookie: null };
  const now = visit.ctx.now().getTime();
  const token = newSecret();
  page.searchParams.set(resumeParameter, '1');
  const back = page.pathname + page.search;
  kept.set(token, {
    address: visit.address + visit.url.search,
    page: page.pathname,
    back,
    form,
    upload: Boolean(route.upload),
    until: now + keptSeconds * 1000,
    size: texts.reduce((sum, text) => sum + text.length + fieldOverhead, 0),
  });
  dropOldest(now);
  // With several tabs, the last form sent is the one that comes back.
  return { back, cookie: cookieOf(visit, token) };
}

function cookieOf(visit: Visit, token: string): string {
  const secure = visit.site.publicUrl.startsWith('https:') ? '; Secure' : '';
  return `${cookieName}=${token}; Max-Age=${keptSeconds}; HttpOnly; SameSite=Lax; Path=/${secure}`;
}

/** Makes a proxy send this browser back to this process. A form that is already kept stays so. */
export function sameProcessCookie(visit: Visit): string {
  const token = visit.cookie(cookieName) ?? '';
  return cookieOf(visit, kept.has(token) ? token : newSecret());
}

/** The form that this browser sent while signed out. */
export function keptForm(visit: Visit): KeptForm | null {
  const found = kept.get(visit.cookie(cookieName) ?? '');
  return found && found.until > visit.ctx.now().getTime() ? found : null;
}

/** Whether the person was brought to this page to take up a form. */
export function isResuming(visit: Visit): boolean {
  return (
    visit.request.method === 'GET' &&
    visit.viewer.personId !== null &&
    visit.url.searchParams.has(resumeParameter)
  );
}

/** Forgets the kept form once it is sent again. */
export function forgetResentForm(visit: Visit): void {
  if (kept.size > 0 && keptForm(visit)?.address === visit.address + visit.url.search) forgetKeptForm(visit);
}

export function forgetKeptForm(visit: Visit): void {
  kept.delete(visit.cookie(cookieName) ?? '');
}

/** The page that the browser says it was on; failing that, the form's own page or the workspace. */
function pageOf(route: Route, visit: Visit): URL {
  const referer = visit.request.headers.get('referer') ?? '';
  const from = URL.canParse(referer) ? new URL(referer) : null;
  const page = new URL('/mon-espace', visit.url);
  if (from && from.pathname !== visit.url.pathname) {
    page.pathname = from.pathname.replace(/^\/en(?=\/|$)/, '');
    page.search = from.search;
  } else if (route.hasPage) {
    page.pathname = visit.address;
    page.search = from?.search ?? visit.url.search;
  }
  return page;
}

async function read(route: Route, visit: Visit): Promise<Form | null> {
  if (route.upload && !visit.request.bodyUsed && isMultipart(visit.request)) {
    const texts = new URLSearchParams();
    // With no file field allowed, it stores no file and stops after a megabyte.
    await readUpload(visit.request, {}, texts);
    return formOf(texts);
  }
  // The size limit of small forms is not applied to upload routes.
  if (route.upload) return null;
  return visit.form().catch((error: unknown) => {
    if (error instanceof Stop) return null;
    throw error;
  });
}

function dropOldest(now: number): void {
  let size = 0;
  for (const [token, one] of [...kept].reverse()) {
    size += one.size + 10 * fieldOverhead;
    if (one.until <= now || size > charactersMax) kept.delete(token);
  }
}
