import type { HTMLElement } from 'node-html-parser';
import type { Lang } from '#kit/base/i18n.ts';
import { controls, documentOf, namesOf, nearest, textOf } from './elements.ts';
import { equalTo, textIn, type Wording } from './wording.ts';

/** By field name: a text, a choice's value, the values to tick, whether to tick a lone box, or files. */
export type Answers = Readonly<Record<string, string | boolean | File | readonly (string | File)[]>>;

type Entry = [name: string, value: string | File];

/** A form as the page shows it, about to be sent with one of its buttons. */
export class SeenForm {
  readonly action: string;
  /** What the form holds; the last value only where boxes share a name. */
  readonly fields: Record<string, string> = {};
  readonly page: { readonly lang: Lang; readonly path: string };
  readonly #form: HTMLElement;
  readonly #button: HTMLElement;

  constructor(form: HTMLElement, button: HTMLElement, page: SeenForm['page'] = { lang: 'fr', path: '' }) {
    this.#form = form;
    this.#button = button;
    this.page = page;
    this.action = button.getAttribute('formaction') ?? form.getAttribute('action') ?? '';
    for (const field of form.querySelectorAll(controls)) {
      const name = field.getAttribute('name');
      if (name) for (const value of valuesOf(field)) this.fields[name] = value;
    }
    const name = button.getAttribute('name');
    if (name) this.fields[name] = button.getAttribute('value') ?? '';
  }

  get isPost(): boolean {
    const method = this.#button.getAttribute('formmethod') ?? this.#form.getAttribute('method');
    return method?.toLowerCase() === 'post';
  }

  /** The name of the field with this label. A literal text may be the label's beginning. */
  named(label: Wording): string {
    const pattern = typeof label === 'string' ? null : equalTo(label, this.page.lang);
    const isLabel = (text: string): boolean => pattern?.test(text) ?? text.startsWith(String(label));
    const labels = this.#form.querySelectorAll(pattern ? 'label,fieldset.field' : 'label');
    for (const one of labels.filter((candidate) => namesOf(candidate).some(isLabel))) {
      const id = one.getAttribute('for');
      const field = id
        ? this.#form.querySelectorAll(controls).find((candidate) => candidate.id === id)
        : one.querySelector(controls);
      const name = field?.getAttribute('name');
      if (name) return name;
    }
    const known = labels.map((one) => namesOf(one)[0]).join(' | ');
    throw this.#error(`has no field labelled « ${textIn(label, this.page.lang)} ». Its labels: ${known}`);
  }

  /** What a browser would send. Fails on an answer that a person could not give. */
  bodyWith(answers: Answers): URLSearchParams | FormData {
    if (this.#button.hasAttribute('disabled') || this.#button.getAttribute('aria-disabled') === 'true')
      throw this.#error(`has its button disabled. It says: ${textOf(this.#form)}`);
    const fields = this.#enabledFields();
    const entries = fields.flatMap((field): Entry[] => {
      const name = field.getAttribute('name') ?? '';
      const isKept = !(name in answers) && field.getAttribute('type') !== 'file';
      return isKept ? valuesOf(field).map((value) => [name, value]) : [];
    });
    for (const [name, answer] of Object.entries(answers))
      entries.push(...this.#entriesOf(fields, name, answer));
    const pressed = this.#button.getAttribute('name');
    if (pressed) entries.push([pressed, this.#button.getAttribute('value') ?? '']);
    const encoding = this.#button.getAttribute('formenctype') ?? this.#form.getAttribute('enctype');
    if (encoding !== 'multipart/form-data')
      return new URLSearchParams(entries.map(([name, value]): [string, string] => [name, String(value)]));
    const body = new FormData();
    for (const [name, value] of entries) body.append(name, value);
    return body;
  }

  /** With those outside the form that name it, such as a list's check boxes. */
  #enabledFields(): HTMLElement[] {
    return documentOf(this.#form)
      .querySelectorAll(controls)
      .filter((one) => formOf(one) === this.#form && one.hasAttribute('name'))
      .filter((one) => !one.hasAttribute('disabled'));
  }

  #entriesOf(fields: readonly HTMLElement[], name: string, answer: Answers[string]): Entry[] {
    const visible = fields.filter((one) => one.getAttribute('type') !== 'hidden');
    const named = visible.filter((one) => one.getAttribute('name') === name);
    if (!named[0]) {
      const known = new Set(visible.map((one) => one.getAttribute('name')));
      throw this.#error(`has no field "${name}". Its fields: ${[...known].join(', ')}`);
    }
    const offered = named.flatMap(choicesOf);
    if (typeof answer === 'boolean') {
      if (named.length > 1 || !isBox(named[0])) throw this.#error(`has no lone check box "${name}".`);
      return answer ? offered.map((value) => [name, value]) : [];
    }
    const isChoice = named.every((one) => isBox(one) || one.tagName === 'SELECT');
    const takesFiles = named[0].getAttribute('type') === 'file';
    return [answer].flat().map((value) => {
      if (takesFiles !== value instanceof File)
        throw this.#error(`takes ${takesFiles ? 'a file' : 'no file'} for "${name}".`);
      if (isChoice && !offered.includes(String(value)))
        throw this.#error(`does not offer "${value}" for "${name}". Its choices: ${offered.join(', ')}`);
      return [name, value];
    });
  }

  #error(problem: string): Error {
    return new Error(`The form ${this.action || this.page.path} ${problem}`);
  }
}

/** The form to which a field or a button belongs. */
export function formOf(element: HTMLElement): HTMLElement | null {
  const id = element.getAttribute('form');
  return id ? documentOf(element).getElementById(id) : nearest(element, (one) => one.tagName === 'FORM');
}

/** What a field holds: nothing for a box that is not ticked. */
export function valuesOf(field: HTMLElement): string[] {
  if (isBox(field) && !field.hasAttribute('checked')) return [];
  if (field.tagName === 'TEXTAREA') return [field.text];
  if (field.tagName !== 'SELECT') return [field.getAttribute('value') ?? ''];
  const options = field.querySelectorAll('option');
  const chosen = options.find((option) => option.hasAttribute('selected')) ?? options[0];
  return [chosen?.getAttribute('value') ?? chosen?.text ?? ''];
}

function isBox(field: HTMLElement): boolean {
  return ['checkbox', 'radio'].includes(field.getAttribute('type') ?? '');
}

function choicesOf(field: HTMLElement): string[] {
  if (isBox(field)) return [field.getAttribute('value') ?? 'on'];
  return field.querySelectorAll('option:not([disabled])').map((one) => one.getAttribute('value') ?? one.text);
}
