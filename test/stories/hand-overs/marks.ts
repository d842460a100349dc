// Marked values, and their comparison with what each reader receives. Nothing here is particular to one procedure.
import type { Answers } from '../../harness/seen-form.ts';

/** For each reader: `true` if the value must reach them, or the reason why it is withheld. */
export type Audience<Reader extends string> = Readonly<Record<Reader, true | string>>;

export interface MarkedField<Reader extends string> {
  readonly value: Answers[string];
  /** How a reader sees the value. Nothing else in the story may read the same. */
  readonly shown: string | RegExp;
  readonly audience: Audience<Reader>;
}

export interface UnmarkedField {
  readonly value: Answers[string] | undefined;
  readonly reason: string;
}

export interface MarkedForm<Reader extends string> {
  /** The path of its POST route, with its parameters. */
  readonly route: string;
  readonly fields: Readonly<Record<string, MarkedField<Reader> | UnmarkedField>>;
}

export function marked<Reader extends string>(
  value: Answers[string],
  audience: Audience<Reader>,
  shown: string | RegExp = value instanceof File ? value.name : String(value),
): MarkedField<Reader> {
  return { value, shown, audience };
}

/** A field that carries nothing to look for, such as a switch. Without a value, it is sent as the form proposes it. */
export function unmarked(reason: string, value?: Answers[string]): UnmarkedField {
  return { value, reason };
}

/** Joins the words that a PDF breaks at the end of a line, and the digits of a number: pdftotext drops their narrow spaces. */
function unbroken(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/(?<=\d) (?=\d{3}\b)/g, '')
    .replace(/(?<=\p{L})[-\u00ad] (?=\p{Ll})/gu, '');
}

function holds(text: string, shown: string | RegExp): boolean {
  if (shown instanceof RegExp) return shown.test(text);
  const sought = unbroken(shown);
  // A checksum or an id may hold the same digits.
  return /^\d+$/.test(sought)
    ? new RegExp(`(?<![\\w-])${sought}(?![\\w-])`).test(text)
    : text.includes(sought);
}

/** Each value that this reader needs and lacks, or receives although it is withheld. */
export function handOverFaults<Reader extends string>(
  forms: Readonly<Record<string, MarkedForm<Reader>>>,
  reader: Reader,
  received: string,
): string[] {
  const text = unbroken(received);
  return Object.entries(forms).flatMap(([form, { fields }]) =>
    Object.entries(fields).flatMap(([name, field]) => {
      if (!('audience' in field)) return [];
      const { shown, audience } = field;
      const isShown = holds(text, shown);
      const expected = audience[reader];
      if (expected === true) return isShown ? [] : [`${form}.${name} does not reach ${reader}: ${shown}`];
      return isShown ? [`${form}.${name} reaches ${reader}, but is listed as withheld: ${expected}`] : [];
    }),
  );
}
