// Four things that every form owes its user, tried on a form that a story is about to send. `forms.test.ts` judges them.
import type { HTMLElement } from 'node-html-parser';
import type { Connection } from '#kit/db/connection.ts';
import type { Route } from '#kit/http/route.ts';
import { isSecret } from '#kit/http/unsent/names.ts';
import type { SentForm } from '../harness/visitor.ts';
import type { OmittedField } from './hidden-fields.ts';
import { checkLongLists, type ListCheck } from './long-lists.ts';
import { type App, fieldsOf, formsAt, read } from './page-forms.ts';
import { playTwoEdits, type TwoEdits } from './two-edits.ts';

export interface FormChecks {
  /** Texts that were not given back after the form was sent signed out. Null where the form needs no sign-in. */
  readonly lostAtSignIn: readonly string[] | null;
  /** Null where the form edits nothing. */
  readonly twoEdits: TwoEdits | null;
  readonly longLists: readonly ListCheck[];
  readonly omitted: readonly OmittedField[];
}

/** These may go on after their answer, and would then write after the rollback. */
const worksAfterAnswer = /^\/acteurs\/(imports\/|rapprochements$)/;

export async function checkForm(
  connection: Connection,
  newApp: () => App,
  route: Route,
  form: SentForm,
  omit: (markup: readonly HTMLElement[]) => Promise<OmittedField[]>,
): Promise<FormChecks> {
  await connection.exec('savepoint form_checks');
  try {
    const app = newApp();
    const { page, markup } = await pageOf(app, route, form);
    const isSlow = worksAfterAnswer.test(route.path);
    return {
      omitted: await omit(markup),
      longLists: isSlow ? [] : await checkLongLists(connection, newApp, form, markup),
      lostAtSignIn: route.gate.kind === 'public' ? null : await sendSignedOut(app, form, page),
      twoEdits: isSlow ? null : await playTwoEdits(connection, newApp, form, page),
    };
  } finally {
    await connection.exec('rollback to savepoint form_checks; release savepoint form_checks');
  }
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
  // These send a form from outside it.
  given.push(
    ...shown.root.querySelectorAll('main button[form]').map((one) => one.getAttribute('value') ?? ''),
  );
  const folded = (text: string): string => text.replace(/\s+/g, ' ').trim();
  const held = folded(`${given.join(' ')} ${shown.text}`);
  return [...body.entries()].flatMap(([name, value]) =>
    typeof value === 'string' && name !== 'once' && !isSecret(name, value) && !held.includes(folded(value))
      ? [name]
      : [],
  );
}
