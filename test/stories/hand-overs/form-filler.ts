import assert from 'node:assert/strict';
import type { HTMLElement } from 'node-html-parser';
import { controls } from '../../harness/elements.ts';
import { type Answers, formOf, SeenForm } from '../../harness/seen-form.ts';
import type { SeenPage, Visitor } from '../../harness/visitor.ts';
import type { MarkedForm } from './marks.ts';

/** One row stands for all: `seats-3` is `seats-0`, and a record's id is `:id`. */
function listedName(name: string): string {
  return name.replace(/[\da-f]{8}-[\da-f-]{27}/, ':id').replace(/-\d+(?=-|$)/, '-0');
}

function formsTo(page: SeenPage, route: string): HTMLElement[] {
  const address = new RegExp(`^${route.replace(/:\w+/g, '[^/]+')}($|[?#])`);
  return page.root
    .querySelectorAll('form[method=post]')
    .filter((form) => address.test(form.getAttribute('action') || page.path));
}

function fieldNames(page: SeenPage, form: HTMLElement): string[] {
  return page.root
    .querySelectorAll(controls)
    .filter((field) => formOf(field) === form && field.getAttribute('type') !== 'hidden')
    .flatMap((field) => field.getAttribute('name') ?? []);
}

/** Sends marked forms from their pages, and notes the fields that those pages ask for. */
export class FormFiller<Name extends string> {
  readonly #forms: Readonly<Record<Name, MarkedForm<never>>>;
  readonly #unsent: Set<string>;
  readonly #asked = new Set<string>();

  constructor(forms: Readonly<Record<Name, MarkedForm<never>>>) {
    this.#forms = forms;
    this.#unsent = new Set(Object.keys(forms));
  }

  /** `button` is a selector. `answers` are those that only the story knows, such as a record's id. */
  async fill(
    author: Visitor,
    name: Name,
    path: string,
    { button = 'button', answers = {} }: { button?: string; answers?: Answers } = {},
  ): Promise<SeenPage> {
    const { route, fields } = this.#forms[name];
    const page = (await author.get(path)).withStatus(200);
    const forms = formsTo(page, route);
    const asked = forms.flatMap((form) => fieldNames(page, form));
    for (const field of asked) this.#asked.add(`${route} ${listedName(field)}`);

    const values = Object.entries(fields).flatMap(([field, { value }]) =>
      value === undefined || field.includes(':id') ? [] : [[field, value] as const],
    );
    const form = forms.find((one) => values.every(([field]) => fieldNames(page, one).includes(field)));
    const pressed = form?.querySelector(button);
    assert.ok(form && pressed, `${path} has no form with the fields of "${name}". It asks for: ${asked}`);
    this.#unsent.delete(name);
    const sent = await author.send(new SeenForm(form, pressed, page), {
      ...Object.fromEntries(values),
      ...answers,
    });
    return sent.withStatus(200);
  }

  /** Where the list of forms and the pages disagree. */
  faults(): string[] {
    const listed = Object.values<MarkedForm<never>>(this.#forms).flatMap(({ route, fields }) =>
      Object.keys(fields).map((field) => `${route} ${listedName(field)}`),
    );
    return [
      ...[...this.#unsent].map((name) => `${name} was never sent`),
      ...[...this.#asked]
        .filter((one) => !listed.includes(one))
        .map((one) => `${one} is asked, but not listed`),
      ...listed.filter((one) => !this.#asked.has(one)).map((one) => `${one} is listed, but not asked`),
    ];
  }
}
