// Three things that every form owes its user, tried on a form that a story is about to send. `forms.test.ts` judges them.
import type { HTMLElement } from 'node-html-parser';
import type { Connection } from '#kit/db/connection.ts';
import type { Route } from '#kit/http/route.ts';
import { isSecret } from '#kit/http/unsent/names.ts';
import { SeenPage, type SentForm } from '../harness/visitor.ts';
import { checkLongLists, type ListCheck } from './long-lists.ts';

export interface FormChecks {
  /** Texts that were not given back after the form was sent signed out. Null where the form needs no sign-in. */
  readonly lostAtSignIn: readonly string[] | null;
  /** What became of a first edit when the same form, opened before it, was sent. Null where the form edits nothing. */
  readonly firstEdit: { readonly field: string; readonly kept: boolean } | null;
  readonly longLists: readonly ListCheck[];
}

type App = (request: Request) => Promise<Response>;

/** These may go on after their answer, and would then write after the rollback. */
const worksAfterAnswer = /^\/acteurs\/(imports\/|rapprochements$)/;

export async function checkForm(
  connection: Connection,
  newApp: () => App,
  route: Route,
  form: SentForm,
): Promise<FormChecks> {
  await connection.exec('savepoint form_checks');
  try {
    const app = newApp();
    const { page, markup } = await pageOf(app, route, form);
    return {
      longLists: worksAfterAnswer.test(route.path)
        ? []
        : await checkLongLists(connection, newApp, form, markup),
      lostAtSignIn: route.gate.kind === 'public' ? null : await sendSignedOut(app, form, page),
      firstEdit: page === null ? null : await editTwice(app, form, page),
    };
  } finally {
    await connection.exec('rollback to savepoint form_checks; release savepoint form_checks');
  }
}

/** Any status is expected here: a form may remove its own page, or use up its link. */
async function seen(response: Response, url: URL): Promise<SeenPage> {
  const { status, headers } = response;
  return new SeenPage(status, url.pathname, await response.text(), headers).withStatus(status);
}

async function read(app: App, url: URL, cookie: string): Promise<SeenPage> {
  return seen(await app(new Request(url, { headers: { cookie } })), url);
}

function formsAt(page: SeenPage, { url }: SentForm): HTMLElement[] {
  const leadsThere = (form: HTMLElement): boolean =>
    [
      form.getAttribute('action') ?? page.path,
      ...form.querySelectorAll('button[formenctype]').map((one) => one.getAttribute('formaction') ?? ''),
    ].some((address) => new URL(address, url).pathname === url.pathname);
  return page.root.querySelectorAll('main form[method=post]').filter(leadsThere);
}

/** The page that shows this form, if the story came through it. */
async function pageOf(
  app: App,
  route: Route,
  form: SentForm,
): Promise<{ page: URL | null; markup: HTMLElement[] }> {
  const candidates = [
    ...(form.page ? [new URL(form.page, form.url)] : []),
    ...(route.hasPage ? [form.url] : []),
  ];
  for (const page of candidates) {
    const markup = formsAt(await read(app, page, form.cookie), form);
    if (markup.length > 0) return { page, markup };
  }
  return { page: null, markup: [] };
}

/** A story may send a form that was drawn for somebody else, to whom alone it would come back. */
function withoutAuthor(body: SentForm['body']): SentForm['body'] {
  const copy = body instanceof FormData ? new FormData() : new URLSearchParams();
  for (const [name, value] of body.entries()) if (name !== '_typing') copy.append(name, value as string);
  return copy;
}

async function sendSignedOut(app: App, form: SentForm, page: URL | null): Promise<string[]> {
  const { url } = form;
  const body = withoutAuthor(form.body);
  const referer = (page ?? new URL('/mon-espace', url)).href;
  const refused = await app(new Request(url, { method: 'POST', body, headers: { referer } }));
  const back = new URL(refused.headers.get('location') ?? '/', url).searchParams.get('vers') ?? '/';
  const received = refused.headers.getSetCookie().map((one) => one.split(';')[0] ?? '');
  // As in a browser, a new cookie replaces the one of the same name.
  const cookies = new Map([...form.cookie.split('; '), ...received].map((one) => [one.split('=')[0], one]));
  const shown = await read(app, new URL(back, url), [...cookies.values()].join('; '));
  const given = shown.root.querySelectorAll('main form').flatMap((one) => [...fieldsOf(one, true).values()]);
  const folded = (text: string): string => text.replace(/\s+/g, ' ').trim();
  const held = folded(`${given.join(' ')} ${shown.text}`);
  return [...body.entries()].flatMap(([name, value]) =>
    typeof value === 'string' && name !== 'once' && !isSecret(name, value) && !held.includes(folded(value))
      ? [name]
      : [],
  );
}

/** What a browser would send. */
function fieldsOf(form: HTMLElement, everyButton = false): URLSearchParams {
  const fields = new URLSearchParams();
  const buttons = form.querySelectorAll('button').slice(0, everyButton ? undefined : 1);
  for (const field of [...form.querySelectorAll('input,textarea,select'), ...buttons]) {
    const name = field.getAttribute('name');
    const type = field.getAttribute('type') ?? '';
    if (!name || type === 'file' || (/checkbox|radio/.test(type) && !field.hasAttribute('checked'))) continue;
    const options = field.querySelectorAll('option');
    const option = options.find((one) => one.hasAttribute('selected')) ?? options[0];
    fields.append(
      name,
      field.tagName === 'TEXTAREA' ? field.text : ((option ?? field).getAttribute('value') ?? ''),
    );
  }
  return fields;
}

/** Other answers to try in the fields that the form came filled with. */
function editsOf(form: HTMLElement): (readonly [name: string, value: string])[] {
  const drawn = fieldsOf(form);
  const texts = form.querySelectorAll('input[type=text],textarea').flatMap((field) => {
    const name = field.getAttribute('name') ?? '';
    const value = drawn.get(name) ?? '';
    return value === ''
      ? []
      : [[name, /^\d+$/.test(value) ? String(Number(value) + 1) : `${value} bis`] as const];
  });
  const choices = form.querySelectorAll('select').flatMap((field) => {
    const name = field.getAttribute('name') ?? '';
    const values = field.querySelectorAll('option').map((one) => one.getAttribute('value') ?? '');
    const other = values.find((value) => value !== '' && value !== drawn.get(name));
    return drawn.get(name) && other ? [[name, other] as const] : [];
  });
  return [...texts.slice(0, 3), ...choices.slice(0, 1)];
}

async function post(
  app: App,
  { url, cookie }: SentForm,
  form: HTMLElement,
  changes: Readonly<Record<string, string>> = {},
): Promise<SeenPage> {
  const fields = fieldsOf(form);
  for (const [name, value] of Object.entries({ ...changes, once: crypto.randomUUID() }))
    fields.set(name, value);
  const multipart = new FormData();
  for (const [name, value] of fields) multipart.append(name, value);
  const body = form.hasAttribute('enctype') ? multipart : fields;
  return seen(await app(new Request(url, { method: 'POST', body, headers: { cookie } })), url);
}

async function editTwice(app: App, sent: SentForm, page: URL): Promise<FormChecks['firstEdit']> {
  const formsNow = async (): Promise<HTMLElement[]> => formsAt(await read(app, page, sent.cookie), sent);
  const [form] = await formsNow();
  if (!form) return null;
  for (const [field, value] of editsOf(form)) {
    if ((await post(app, sent, form, { [field]: value })).status >= 400) continue;
    const showingEdit = async (): Promise<HTMLElement | undefined> =>
      (await formsNow()).find((one) => fieldsOf(one).get(field) === value);
    const edited = await showingEdit();
    if (!edited) return null;
    await post(app, sent, form);
    if (!(await showingEdit())) return { field, kept: false };
    if (await takesVersionSilently(app, sent, form, edited))
      return { field: `${field}, after a refusal for other fields`, kept: false };
    return { field, kept: true };
  }
  return null;
}

/** The hidden fields that an action reads, among which a record's own version number. */
function hiddenOf(form: HTMLElement): string {
  return form
    .querySelectorAll('input[type=hidden]')
    .filter((one) => !['once', '_version', '_typing'].includes(one.getAttribute('name') ?? ''))
    .map((one) => one.getAttribute('value'))
    .join();
}

/** Sent with bad answers, an outdated form that comes back up to date must say more than it does when sent once more. */
async function takesVersionSilently(
  app: App,
  sent: SentForm,
  outdated: HTMLElement,
  latest: HTMLElement,
): Promise<boolean> {
  if (hiddenOf(outdated) === hiddenOf(latest)) return false;
  const bad = Object.fromEntries(
    outdated
      .querySelectorAll('input[type=text],textarea,select')
      .map((one) => [one.getAttribute('name'), one.tagName === 'INPUT' ? 'x'.repeat(400) : '']),
  );
  const refused = await post(app, sent, outdated, bad);
  const returned = formsAt(refused, sent).find((one) => hiddenOf(one) === hiddenOf(latest));
  const faultsOf = (shown: SeenPage): string | undefined => shown.root.querySelector('.error-summary')?.text;
  if (!returned || !faultsOf(refused)) return false;
  return faultsOf(refused) === faultsOf(await post(app, sent, returned));
}
