// One declaration of a field. See docs/reference/forms.md#a-records-fields.

import type { ChoiceColour } from '../base/colours.ts';
import type { DecimalMark } from '../base/decimal.ts';
import type { Lang, Said } from '../base/i18n.ts';
import type { Result } from '../base/result.ts';
import type { DateOrder } from '../dates/parse-date.ts';
import type { Question } from '../forms/questions.tsx';

export type FieldType =
  | 'text'
  | 'long'
  | 'markdown'
  | 'email'
  | 'phone'
  | 'link'
  | 'integer'
  | 'number'
  | 'amount'
  | 'year'
  | 'date'
  | 'day'
  | 'hour'
  | 'instant'
  | 'boolean'
  | 'choice'
  | 'choices'
  | 'siren'
  | 'siret';

/**
 * A field's value, the same in every language and safe as JSON. Null is unknown, and a list is never empty. A number is "-1234.5",
 * an amount its cents "120050", a date "2026-12-31", "2026-12" or "2026", an hour "09:30", an instant "2026-12-31T17:00:00.000Z",
 * a yes/no "yes" or "no", a choice its code.
 */
export type CellValue = string | readonly string[] | null;

export interface FieldChoice {
  readonly code: string;
  readonly label: Said;
  /** In files, from its field's `exportName`. */
  readonly exportLabel?: Said | undefined;
  /** The choice under which this one is listed. */
  readonly parent: string | null;
  /** The codes of the choices that became this one. */
  readonly formerCodes?: readonly string[] | undefined;
  /** By default, one by its rank. */
  readonly colour?: ChoiceColour | undefined;
}

export interface FieldFault {
  readonly code: string;
  readonly message: Said;
  /** With `CHOICE_UNKNOWN`: the words that name no choice. */
  readonly unknown?: readonly string[];
}

/** What settles "1,234" and "03/04/2026": the reader's language, or what the other cells of a file show. */
export interface Notation {
  readonly lang?: Lang | undefined;
  readonly decimalMark?: DecimalMark | null | undefined;
  readonly dateOrder?: DateOrder | null | undefined;
}

/** Reads one value from a text that is trimmed and not blank. */
export type Parser = (text: string, notation: Notation) => Result<string, FieldFault>;

/** The names that differ from the key. False leaves the field out of that place. */
export interface FieldNames {
  readonly form?: string | false;
  readonly api?: string | false;
  /** By default, the key in snake case. */
  readonly column?: string | false;
  /** The id of its list column, in addresses. */
  readonly list?: string;
  /** Of its list column. By default, the label. */
  readonly heading?: Said;
  /** Other headings under which an import recognises it. */
  readonly headings?: readonly string[];
}

/** A column's heading in files. `{year}` stands for the year in the column's id, or else in its heading on the page. */
export interface ExportName extends Said {
  /** By code. A choice that is absent keeps its label: it is one that users named. */
  readonly values?: Readonly<Record<string, Said>>;
  /** In a file it follows the other columns, which keep their places. */
  readonly isLast?: boolean;
}

export interface FieldOptions {
  readonly type: FieldType;
  readonly label: Said;
  readonly hint?: Said;
  readonly required?: boolean;
  /** Anybody may see it. Otherwise only those who manage the record do. */
  readonly public?: boolean;
  /** The bounds of a number, in cents for an amount. For a text, `max` is its length. */
  readonly min?: number;
  readonly max?: number;
  /** Labels by code, or a list. */
  readonly choices?: Readonly<Record<string, Said>> | readonly FieldChoice[];
  /** Several texts. `choices` is always a list. */
  readonly many?: boolean;
  readonly names?: FieldNames;
  /** Its heading and values in files, which an import also reads. Absent for a field that users name. */
  readonly exportName?: ExportName | undefined;
  /** Replaces parts of the form's question: `{ kind: 'radio' }`, `{ autocomplete: 'off' }`. */
  readonly question?: Partial<
    Pick<Question, 'kind' | 'width' | 'autocomplete' | 'lines' | 'maxlength' | 'when' | 'optional'>
  >;
  /** Its description in the OpenAPI document. */
  readonly apiNote?: string;
  /** The most items that the API takes for a list. */
  readonly apiItemsMax?: number;
  /** By the usual code: the fault to report in its place. */
  readonly faults?: Readonly<Record<string, FieldFault>>;
  /** Replace the type's way to read, show and compare one value. */
  readonly parseOne?: Parser | undefined;
  readonly showOne?: ((value: string, lang: Lang) => string) | undefined;
  readonly isSame?: ((held: string, wanted: string) => boolean) | undefined;
}

export interface Field extends FieldOptions {
  /** Never changes. */
  readonly key: string;
  /** Empty unless the type is `boolean`, `choice` or `choices`. */
  readonly choices: readonly FieldChoice[];
  /** The value is a list: several choices, or several texts. */
  readonly many: boolean;
  /** A text of several lines. */
  readonly long: boolean;
  readonly required: boolean;
  readonly public: boolean;
  /** Reads a cell, a paste or an import. A blank, or a placeholder such as « N/A », gives null. */
  parse(text: string, notation?: Lang | Notation): Result<CellValue, FieldFault>;
  /** Reads what a form or a program sent for this very field: a placeholder is text like any other. */
  parseAnswer(text: string, notation?: Lang | Notation): Result<CellValue, FieldFault>;
  /** The text for a cell or a page, which `parse` reads back; empty for null. */
  show(value: CellValue, lang: Lang): string;
}

export function valueList(value: CellValue): readonly string[] {
  return typeof value === 'string' ? [value] : (value ?? []);
}

/** Lists are the same in any order. */
export function sameValue(a: CellValue, b: CellValue): boolean {
  const [one, other] = [valueList(a), valueList(b)];
  if (one.length !== other.length) return false;
  const items = new Set(other);
  return one.every((item) => items.has(item));
}

export function isChoice({ type }: Pick<Field, 'type'>): boolean {
  return type === 'choice' || type === 'choices';
}

export function isNumeric({ type }: Pick<Field, 'type'>): boolean {
  return type === 'number' || type === 'integer' || type === 'amount' || type === 'year';
}
