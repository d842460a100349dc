import type { Lang } from '../base/i18n.ts';
import { bareAddress } from '../base/pasted-address.ts';
import { standardDate } from '../dates/parse-date.ts';
import { parseHour } from '../dates/parse-hour.ts';
import { type Form, formOf } from '../http/form.ts';
import type { Objection } from '../http/objection.ts';
import { ambiguityIn } from '../tables/ambiguity.ts';
import { asTexts, type FormContent } from './form-spec.ts';
import { versionField } from './form-version.ts';
import type { Question } from './questions.tsx';
import { textCeilings } from './text-length.ts';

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

/** Null for a field in which nothing is typed. */
function ceilingOf({ kind }: Question): number | null {
  if (['hidden', 'files', 'tick', 'ticks', 'radio', 'choice', 'picker'].includes(kind)) return null;
  return kind === 'long' ? textCeilings.long : textCeilings.line;
}

/** The limit that a refusal names. */
export function statedLimit(field: Question): number {
  const limits = [field.lengthMax, field.limit, field.maxlength];
  return limits.find(Number.isFinite) ?? ceilingOf(field) ?? textCeilings.line;
}

/**
 * The texts that are over both their own limit and the ceiling of their kind, unless the page showed them. Below the ceiling, a
 * field's own limit is its reader's to check: a draft may run over it, and Markdown is counted without its marks.
 */
export function overlongAnswers(
  typed: Form['values'],
  fields: readonly Question[],
  { values, saved }: FormContent,
): Objection<'TOO_LONG'>[] {
  return fields.flatMap((field) => {
    const [text, ceiling] = [typed[field.name] ?? '', ceilingOf(field)];
    if (ceiling === null || text.length <= Math.max(ceiling, statedLimit(field))) return [];
    if ([values, saved].some((shown) => asTexts(shown)[field.name]?.trim() === text.trim())) return [];
    return { field: field.name, code: 'TOO_LONG', text: String(statedLimit(field)), characters: text.length };
  });
}
