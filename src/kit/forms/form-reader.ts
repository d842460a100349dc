import type { Said } from '../base/i18n.ts';
import { type Cents, readAmount } from '../base/money.ts';
import { numberIn, parseShare } from '../base/parse-number.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { standardDate } from '../dates/parse-date.ts';
import type { Form } from '../http/form.ts';
import type { Objection, Particulars } from '../http/objection.ts';
import type { fieldRefusals } from './messages.ts';
import { excessLength } from './text-length.ts';

export type FieldRefusal = keyof typeof fieldRefusals;

/** Most rows of one kind in a form. */
export const rowsMax = 12;

/**
 * Reads a form field by field and keeps every fault. A field at fault gives a stand-in so that reading goes on; `result` then
 * refuses, and no stand-in leaves. Rules across fields ask `sound` first.
 */
export class FormReader<Code extends string = never> {
  readonly #form: Form;
  readonly #faults: Objection<Code | FieldRefusal>[] = [];
  readonly #faultyFields = new Set<string>();

  constructor(form: Form) {
    this.#form = form;
  }

  /** One fault a field: the first. */
  object(field: string | null, code: Code | FieldRefusal, particulars: Particulars = {}): void {
    if (field === null || this.sound(field)) this.#faults.push({ field, code, ...particulars });
    if (field !== null) this.#faultyFields.add(field);
  }

  sound(...fields: readonly string[]): boolean {
    return !fields.some((field) => this.#faultyFields.has(field));
  }

  has(field: string): boolean {
    return this.#form.text(field) !== '';
  }

  /** Null when the field was left blank. */
  optional<K extends 'text' | 'amount' | 'amountOrZero' | 'day' | 'count' | 'share'>(kind: K, field: string) {
    return this.has(field) ? (this[kind](field) as ReturnType<FormReader[K]>) : null;
  }

  /** A text that is too long is cut just past its limit, so that nothing works on the rest. */
  text(field: string, lengthMax = 256): string {
    const text = this.#form.text(field);
    if (text === '') this.object(field, 'REQUIRED');
    if (text.length > lengthMax) this.object(field, 'TOO_LONG', { text: String(lengthMax) });
    return text.length > lengthMax ? text.slice(0, lengthMax + 1).toWellFormed() : text;
  }

  /** Its length is what a reader sees. */
  markdown(field: string, lengthMax: number): string {
    const characters = excessLength(this.#form.text(field), lengthMax, true);
    if (characters) this.object(field, 'TOO_LONG', { text: String(lengthMax), characters });
    return this.text(field, characters ? lengthMax : Infinity);
  }

  /** The fields `<field>Fr` and `<field>En`. English left blank falls back to French. */
  said(field: string, lengthMax = 256, kind: 'text' | 'markdown' = 'text'): Said {
    const fr = this[kind](`${field}Fr`, lengthMax);
    return { fr, en: this.has(`${field}En`) ? this[kind](`${field}En`, lengthMax) : fr };
  }

  amountOrZero(field: string): Cents {
    const read = readAmount(this.text(field), this.#form.lang);
    if (read.ok) return read.value ?? 0n;
    for (const code of read.refusals) this.object(field, code);
    return 0n;
  }

  amount(field: string): Cents {
    const cents = this.amountOrZero(field);
    if (cents === 0n) this.object(field, 'AMOUNT_ZERO');
    return cents;
  }

  /** YYYY-MM-DD. With `today`, a day that is not still to come. */
  day(field: string, today?: string): string {
    const read = standardDate(this.text(field), this.#form.lang);
    const day = read ?? this.text(field);
    if (read === null || !/^(199|2[01]\d)\d-\d\d-\d\d$/.test(day)) this.object(field, 'DAY_INVALID');
    if (today !== undefined && day > today) this.object(field, 'DAY_TO_COME');
    return day;
  }

  count(field: string, least = 0, most = 999_999_999): number {
    const count = numberIn(this.text(field), 'count', this.#form.lang);
    if (count >= least && count <= most) return count;
    this.object(field, 'COUNT_INVALID', { text: `${least}–${most}` });
    return least;
  }

  /** A percentage above 0 and up to 100, in hundredths of a per cent. */
  share(field: string): number {
    const share = parseShare(this.text(field));
    if (share === null) this.object(field, 'SHARE_INVALID');
    return share ?? 0;
  }

  choice<T extends string>(field: string, among: readonly T[]): T {
    const chosen = this.text(field) as T;
    if (!among.includes(chosen)) this.object(field, 'NOT_OFFERED');
    return chosen;
  }

  /** The prefixes (`tranche-2-`) of the rows in which something was typed, in their order. */
  rows(name: string, least: 0 | 1 = 0, most: number = rowsMax): string[] {
    const typed = Object.keys(this.#form.values).filter((field) => this.has(field));
    const all = Array.from({ length: most }, (_, rank) => `${name}-${rank + 1}-`);
    const filled = all.filter((prefix) => typed.some((field) => field.startsWith(prefix)));
    return filled.length > 0 ? filled : all.slice(0, least);
  }

  result<T>(value: T): Result<T, Objection<Code | FieldRefusal>> {
    return this.#faults.length === 0 ? ok(value) : refuse(...this.#faults);
  }
}
