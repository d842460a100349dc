// Keeps a posted form that waits for a sign-in or a confirmation. It stays in this process's memory: somebody who is
// not signed in writes nothing to the database. A cookie ties it to the browser that sent it, so that nobody can hand
// a prepared form to somebody else by a link.

import { newSecret } from '../../base/ids.ts';
import { isMultipart, readUpload } from '../../files/multipart.ts';
import { writeCookie } from '../../formats/cookies.ts';
import { type Form, formOf } from '../form.ts';
import type { Route } from '../route.ts';
import { Stop } from '../stop.ts';
import type { Visit } from '../visit.ts';
import { isSecret, parseTyping, resumeParameter, typingField } from './names.ts';
import { authorOf, receivedForm, typingIdOf } from './typing.ts';

export interface KeptForm {
  readonly id: string;
  /** The value of its browser's cookie. */
  readonly browser: string;
  /** Empty for a post that names nobody, as a program's does. */
  readonly author: string;
  readonly awaits: 'sign-in' | 'review' | 'answer';
  /** Where it was sent, without the language. */
  readonly address: string;
  /** The page that it was on, without the language and the query. */
  readonly page: string;
  /** The same with its query. */
  readonly start: string;
  /** The address that shows it again. */
  readonly back: string;
  readonly form: Form;
  readonly upload: boolean;
  readonly at: Date;
  readonly size: number;
}

const cookieName = 'totem_typed';
const keptSeconds = 24 * 3600;
const charactersMax = 8_000_000;
/** Counted for each field, so that many empty ones cannot fill the memory. */
const fieldOverhead = 100;

/** The latest first. */
let kept: KeptForm[] = [];

/** Keeps what was typed, if anything, and says where to come back to after signing in. */
export async function keepUntilSignIn(
  route: Route,
  visit: Visit,
): Promise<{ back: string; cookie: string | null }> {
  const form = visit.request.headers.get('accept')?.startsWith('application/json')
    ? null
    : (receivedForm(visit) ?? (await read(route, visit)));
  if (!form || Object.keys(form.values).every((name) => name === 'once')) {
    const page = pageOf(route, visit);
    return { back: page.pathname + page.search, cookie: null };
  }
  const author = parseTyping(form.typing).author || authorOf(visit);
  return keepForm(route, visit, form, { author, awaits: 'sign-in' });
}

/** It replaces the post that it continues, and no other. */
export function keepForm(
  route: Route,
  visit: Visit,
  form: Form,
  { author, awaits }: Pick<KeptForm, 'author' | 'awaits'>,
): { back: string; cookie: string } {
  const id = typingIdOf(form);
  const browser = browserOf(visit);
  const address = visit.address + visit.url.search;
  // Only a form that carries its id goes on at another address.
  const mayMove = parseTyping(form.typing).id !== '';
  const earlier = keptFormsOf(visit, author).find(
    (one) => one.id === id && (mayMove || one.address === address),
  );
  const page = earlier ? new URL(earlier.start, visit.url) : pageOf(route, visit);
  const start = page.pathname + page.search;
  page.searchParams.set(resumeParameter, id);
  const texts = withoutSecrets(form);
  texts.set(typingField, `${author}.${id}`);
  const latest: KeptForm = {
    id,
    browser,
    author,
    awaits: earlier?.awaits === 'review' && awaits === 'answer' ? 'review' : awaits,
    address,
    page: page.pathname,
    start,
    back: page.pathname + page.search,
    form: formOf(texts, form.lang),
    upload: Boolean(route.upload),
    at: visit.ctx.now(),
    size: [...texts].reduce((sum, [name, text]) => sum + name.length + text.length + fieldOverhead, 0),
  };
  kept = [latest, ...kept.filter((one) => one !== earlier)];
  dropOldest(latest.at);
  return { back: latest.back, cookie: cookieOf(visit, browser) };
}

function withoutSecrets(form: Form): URLSearchParams {
  const texts = new URLSearchParams();
  for (const name of Object.keys(form.values))
    for (const text of form.all(name)) if (!isSecret(name, text)) texts.append(name, text);
  return texts;
}

function browserOf(visit: Visit): string {
  return keptInBrowser(visit)[0]?.browser ?? newSecret();
}

function cookieOf(visit: Visit, token: string): string {
  return writeCookie(visit.site, cookieName, token, { maxAge: keptSeconds });
}

/** Makes a proxy send this browser back to this process. A form that is already kept stays so. */
export function sameProcessCookie(visit: Visit): string {
  return cookieOf(visit, browserOf(visit));
}

function keptInBrowser(visit: Visit): KeptForm[] {
  const browser = visit.cookie(cookieName);
  return browser ? kept.filter((one) => one.browser === browser && isRecent(one, visit.ctx.now())) : [];
}

function isRecent({ at }: KeptForm, now: Date): boolean {
  return now.getTime() - at.getTime() < keptSeconds * 1000;
}

/** Whether this browser sent a form while it was signed out. */
export function awaitsSignIn(visit: Visit): boolean {
  return keptInBrowser(visit).some((one) => one.awaits === 'sign-in');
}

/** What this author sent from this browser, the latest first. */
export function keptFormsOf(visit: Visit, author: string = authorOf(visit)): KeptForm[] {
  return keptInBrowser(visit).filter((one) => one.author === author || one.author === '');
}

/** Whether the person was brought to this page to take up a form. */
export function isResuming(visit: Visit): boolean {
  return (
    visit.request.method === 'GET' && visit.url.searchParams.has(resumeParameter) && authorOf(visit) !== ''
  );
}

/** The reader's form that the address names. */
export function resumedForm(visit: Visit): KeptForm | null {
  if (!isResuming(visit)) return null;
  const id = visit.url.searchParams.get(resumeParameter);
  return keptFormsOf(visit).find((one) => one.id === id) ?? null;
}

/** On a personal link's page: takes over what this browser typed under another link to the same record, such as before a reminder. */
export async function adoptFormsOfLink(
  visit: Visit,
  isSameRecord: (token: string) => Promise<boolean>,
): Promise<void> {
  const { token = '' } = visit.params;
  const [prefix = ''] = visit.address.split(token);
  const author = authorOf(visit);
  for (const one of keptInBrowser(visit)) {
    const [former = ''] = one.page.startsWith(prefix) ? one.page.slice(prefix.length).split('/') : [];
    if (former === '' || former === token || !(await isSameRecord(former))) continue;
    const moved = (path: string): string => path.replace(former, token);
    const texts = withoutSecrets(one.form);
    texts.set(typingField, `${author}.${one.id}`);
    const paths = {
      address: moved(one.address),
      page: moved(one.page),
      start: moved(one.start),
      back: moved(one.back),
    };
    const adopted = { ...one, ...paths, author, form: formOf(texts, one.form.lang) };
    kept = kept.map((each) => (each === one ? adopted : each));
  }
}

export function forgetKeptForm(visit: Visit, id: string): void {
  forget(keptInBrowser(visit).filter((one) => one.id === id));
}

/** For somebody who signs out. */
export function forgetOwnForms(visit: Visit): void {
  forget(keptFormsOf(visit));
}

function forget(forms: readonly KeptForm[]): void {
  const gone = new Set(forms);
  if (gone.size > 0) kept = kept.filter((one) => !gone.has(one));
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
  if (page.searchParams.has(resumeParameter)) page.searchParams.delete(resumeParameter);
  // Two slashes would name another host.
  page.pathname = page.pathname.replace(/^\/+/, '/');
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

function dropOldest(now: Date): void {
  let size = 0;
  kept = kept.filter((one) => {
    size += one.size + 10 * fieldOverhead;
    return isRecent(one, now) && size <= charactersMax;
  });
}
