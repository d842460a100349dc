import type { Lang } from '../base/i18n.ts';
import { bareAddress } from '../base/pasted-address.ts';
import { standardDate } from '../dates/parse-date.ts';
import { parseHour } from '../dates/parse-hour.ts';
import { type Form, formOf } from '../http/form.ts';
import { ambiguityIn } from '../tables/ambiguity.ts';
import { versionField } from './form-version.ts';
import type { Question } from './questions.tsx';

/**
 * The form as actions read it: dates as YYYY-MM-DD (or YYYY-MM, or YYYY), hours as HH:MM, and e-mail addresses without their name.
 * What cannot be read is left as it is, for the action to refuse.
 */
export function withStandardDates(form: Form, fields: readonly Question[], lang: Lang): Form {
  const kinds = new Map(fields.map(({ name, kind }) => [name, kind]));
  const read = new URLSearchParams();
  for (const name of Object.keys(form.values).filter((one) => one !== versionField))
    for (const text of form.all(name)) read.append(name, standardText(kinds.get(name), text, lang) ?? text);
  return formOf(read, lang);
}

function standardText(kind: Question['kind'] | undefined, text: string, lang: Lang): string | null {
  if (kind === 'email') return bareAddress(text);
  if (kind === 'hour') return parseHour(text);
  return kind === 'day' || kind === 'date' ? standardDate(text, lang) : null;
}

/** One text for each field, as a form is drawn from; the boxes ticked in a `ticks` question are on separate lines. */
export function typedTexts(form: Form, fields: readonly Question[]): Record<string, string> {
  const lists = fields
    .filter((one) => one.kind === 'ticks')
    .map(({ name }) => [name, form.all(name).join('\n')]);
  return { ...form.values, ...Object.fromEntries(lists) };
}

interface Check {
  readonly lang: Lang;
  /** What the page proposed: a stored number that is sent back is not asked about. */
  readonly shown: Readonly<Record<string, unknown>>;
  /** A draft keeps a date that cannot be read, and its own check names it. */
  readonly isDraft: boolean;
}

/** The dates and numbers that read two ways, whichever parser the action uses. `form` comes from `withStandardDates`. */
export function ambiguousAnswers(
  form: Form,
  fields: readonly Question[],
  { lang, shown, isDraft }: Check,
): { readonly field: string; readonly code: string }[] {
  return fields.flatMap(({ name, kind, hasDecimals }) => {
    if (kind === 'date' && !isDraft && ambiguityIn('date', form.text(name), lang))
      return { field: name, code: 'DATE_INVALID' };
    const text = form.text(name);
    if (!hasDecimals || text === shown[name]) return [];
    // A threshold's box takes a number or a date.
    if (!isDraft && ambiguityIn('date', text, lang)) return { field: name, code: 'DATE_INVALID' };
    return ambiguityIn('number', text, lang) ? { field: name, code: 'NUMBER_AMBIGUOUS' } : [];
  });
}
