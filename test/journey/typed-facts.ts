// What people typed on a site, taken from the forms that were really posted to it.
import { parse } from 'node-html-parser';
import { sha256 } from '#kit/base/ids.ts';

type Send = (request: Request) => Promise<Response>;

export interface PostedForm {
  readonly path: string;
  /** Its values that the page did not offer. A file counts by its content. */
  readonly typed: readonly string[];
}

/** Case, spaces and punctuation do not make another fact. */
function factOf(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}

/** Hidden fields, suggestions, choices and buttons, as `name=fact`. */
function offeredBy(html: string): Set<string> {
  const controls = parse(html).querySelectorAll('input,textarea,button,option');
  return new Set(
    controls.map((one) => {
      const name = (one.closest('select') ?? one).getAttribute('name');
      return `${name}=${factOf(one.getAttribute('value') ?? (one.tagName === 'INPUT' ? 'on' : one.text))}`;
    }),
  );
}

/** One person's requests. Each form is compared with the last page that they read, and added to `forms`. */
export function recording(send: Send, forms: PostedForm[]): Send {
  let lastPage = '';
  return async (request) => {
    if (request.method === 'POST') {
      const offered = offeredBy(lastPage);
      const typed: string[] = [];
      for (const [name, value] of await request.clone().formData()) {
        if (typeof value !== 'string') typed.push(sha256(Buffer.from(await value.arrayBuffer())));
        else if (factOf(value) !== '' && !offered.has(`${name}=${factOf(value)}`)) typed.push(value);
      }
      forms.push({ path: new URL(request.url).pathname, typed });
    }
    const response = await send(request);
    if (response.headers.get('content-type')?.startsWith('text/html'))
      lastPage = await response.clone().text();
    return response;
  };
}

export function distinctFacts(forms: readonly PostedForm[]): Map<string, string> {
  return new Map(forms.flatMap(({ typed }) => typed.map((text) => [factOf(text), text])));
}

/** The facts that were typed on both sites, whatever the form, the field and the person. */
export function typedTwice(one: readonly PostedForm[], other: readonly PostedForm[]): string[] {
  const theirs = distinctFacts(other);
  return [...distinctFacts(one)].flatMap(([fact, text]) => (theirs.has(fact) ? text : [])).sort();
}
