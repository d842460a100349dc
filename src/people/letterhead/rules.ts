import type { Result } from '#kit/base/result.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Letterhead } from '#kit/pdf/pdf-document.ts';

export interface LetterheadTexts {
  /** Blank for the organisation's name. */
  readonly title: string;
  readonly above: string;
  readonly address: string;
  readonly contact: string;
  readonly footer: string;
}

export interface SavedLetterhead extends LetterheadTexts {
  /** The SHA-256 of a stored PNG. */
  readonly logo: string | null;
}

export const blankLetterhead: SavedLetterhead = {
  title: '',
  above: '',
  address: '',
  contact: '',
  footer: '',
  logo: null,
};

export const letterheadLengthMax = 200;

export function letterheadPath(organisationSlug: string): string {
  return `/reglages/en-tete/${organisationSlug}`;
}

/** The limits keep the letterhead to the top of the page, and its footer inside the margin. */
export function readLetterheadTexts(
  form: Form,
): Result<LetterheadTexts, Objection<'TOO_MANY_LINES' | FieldRefusal>> {
  const read = new FormReader<'TOO_MANY_LINES'>(form);
  const lines = (field: string, most: number): string => {
    const text = read.has(field) ? read.text(field, letterheadLengthMax) : '';
    const typed = text.split(/\s*[\r\n]\s*/);
    if (typed.length > most) read.object(field, 'TOO_MANY_LINES', { text: String(most) });
    return typed.join('\n');
  };
  return read.result({
    title: lines('title', 1),
    above: lines('above', 4),
    address: lines('address', 4),
    contact: lines('contact', 4),
    footer: lines('footer', 1),
  });
}

/** A letterhead has no language. */
const testCopyMark = 'COPIE D’ESSAI, SANS VALEUR / TEST COPY, NOT VALID';

/** At the top of the first page and at the foot of each: a copy gives out the same numbers as the live site. */
export function markedAsTestCopy(head: Letterhead): Letterhead {
  return {
    ...head,
    above: [testCopyMark, head.above].filter(Boolean).join('\n'),
    footer: [testCopyMark, head.footer].filter(Boolean).join(' – '),
  };
}
