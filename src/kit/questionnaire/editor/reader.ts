import type { Lang, Said } from '../../base/i18n.ts';
import type { Field } from '../../fields/field.ts';
import { FormReader } from '../../forms/form-reader.ts';
import type { Form } from '../../http/form.ts';

/** Reads the editor's forms. */
export class EditorReader extends FormReader<string> {
  readonly form: Form;
  readonly #lang: Lang;

  constructor(form: Form, lang: Lang) {
    super(form);
    this.form = form;
    this.#lang = lang;
  }

  /** A value in standard form, such as a bound, read as this field reads an answer. */
  value(name: string, field: Field, required = false): string | undefined {
    const read = field.parseAnswer(this.form.text(name), this.#lang);
    if (!read.ok) this.object(name, 'VALUE_INVALID', { text: read.refusals[0]?.message[this.#lang] ?? '' });
    else if (typeof read.value === 'string') return read.value;
    else if (required) this.object(name, 'REQUIRED');
    return undefined;
  }

  optionalSaid(name: string, lengthMax: number): Said | undefined {
    return this.has(`${name}Fr`) || this.has(`${name}En`) ? this.said(name, lengthMax) : undefined;
  }
}

/** The fields that `said` reads as this text. */
export function saidValues(name: string, text: Said | undefined): Record<string, string> {
  return { [`${name}Fr`]: text?.fr ?? '', [`${name}En`]: text?.en === text?.fr ? '' : (text?.en ?? '') };
}
