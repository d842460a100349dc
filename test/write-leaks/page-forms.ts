// Reads a page, and the forms on it that lead to one address.
import type { HTMLElement } from 'node-html-parser';
import { SeenPage, type SentForm } from '../harness/visitor.ts';

export type App = (request: Request) => Promise<Response>;

/** Any status is expected here: a form may remove its own page, or use up its link. */
export async function seen(response: Response, url: URL): Promise<SeenPage> {
  const { status, headers } = response;
  return new SeenPage(status, url.pathname, await response.text(), headers).withStatus(status);
}

export async function read(app: App, url: URL, cookie: string): Promise<SeenPage> {
  return seen(await app(new Request(url, { headers: { cookie } })), url);
}

export function formsAt(page: SeenPage, { url }: SentForm, plain = (path: string) => path): HTMLElement[] {
  const leadsThere = (form: HTMLElement): boolean =>
    [
      form.getAttribute('action') ?? page.path,
      ...form.querySelectorAll('button[formenctype]').map((one) => one.getAttribute('formaction') ?? ''),
    ].some((address) => plain(new URL(address, url).pathname) === plain(url.pathname));
  return page.root.querySelectorAll('main form[method=post]').filter(leadsThere);
}

/** What a browser would send. */
export function fieldsOf(form: HTMLElement, everyButton = false): URLSearchParams {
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
