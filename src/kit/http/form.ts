import type { Lang } from '../base/i18n.ts';
import { typingField } from './unsent/names.ts';

/** What is wrong with one field (or with the whole form when `field` is null). `code` names the sentence in the module's words. */
export interface Fault<Code extends string = string> {
  readonly field: string | null;
  readonly code: Code;
}

/** The texts somebody typed, kept whole so that a refused form is shown again with nothing lost. */
export interface Form {
  /** Of the page that sent it, which settles "1,200" and « 03/04/2026 ». */
  readonly lang?: Lang | undefined;
  /** The field `_typing`, which is not among the values. */
  readonly typing?: string | undefined;
  text(name: string): string;
  all(name: string): readonly string[];
  readonly values: Readonly<Record<string, string>>;
  /** Whether this answer is the text that the record holds, which an earlier limit may have allowed. */
  readonly isStored?: (name: string) => boolean;
}

export function withStoredTexts(
  form: Form,
  stored: Readonly<Record<string, string | null | undefined>>,
): Form {
  return { ...form, isStored: (name) => stored[name]?.replaceAll('\r\n', '\n').trim() === form.text(name) };
}

/** A picture that the server kept for a file field. The check box named `box` sends its secret back. */
export interface KeptPicture {
  readonly field: string;
  readonly fileName: string;
  readonly box: string;
  readonly secret: string;
}

/** A form as a page redraws it: what was typed, and every fault at once. */
export interface FormState {
  readonly values: Readonly<Record<string, string>>;
  readonly faults: readonly Fault[];
  readonly pictures?: readonly KeptPicture[];
}

export const untouched: FormState = { values: {}, faults: [] };

/** Above what the longest selection can send in the megabyte that a form may take. */
export const formValuesMax = 100_000;

/** The form of each request whose body was read. */
export const receivedForms = new WeakMap<Request, Form>();

export function formOf(data: FormData | URLSearchParams, lang?: Lang): Form {
  const values: Record<string, string> = {};
  const lists = new Map<string, string[]>();
  for (const [name, value] of data.entries()) {
    if (typeof value !== 'string' || name === typingField) continue;
    // Browsers send CRLF in a textarea; what is stored and hashed has one kind of line end. NUL is refused by PostgreSQL.
    const text = value.replaceAll('\r\n', '\n').replaceAll('\u0000', '');
    values[name] ??= text;
    const list = lists.get(name);
    if (list) list.push(text);
    else lists.set(name, [text]);
  }
  return {
    lang,
    typing: data.get(typingField)?.toString(),
    values,
    text: (name) => values[name]?.trim() ?? '',
    all: (name) => lists.get(name) ?? [],
  };
}
