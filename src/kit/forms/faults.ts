// Turns an action's refusals, or a version conflict, into the sentences that a form shows.

import { inLang, type Lang, type Said } from '../base/i18n.ts';
import { holdsSeveralAddresses } from '../base/pasted-address.ts';
import { imageRefusals } from '../files/images.ts';
import type { Fault } from '../http/form.ts';
import { type Particulars, worded } from '../http/objection.ts';
import { isAmbiguousDate } from '../tables/ambiguity.ts';
import type { Conflict } from './form-version.ts';
import { conversionWords, formWords, valueRefusals } from './messages.ts';
import type { Question } from './questions.tsx';

/** A refusal whose sentence the page has written itself. */
export interface WordedRefusal {
  readonly code: string;
  readonly field?: string | null | undefined;
  readonly sentence: string;
  /** It is about a group whose first field this is: shown there, without that field's label. */
  readonly isOfGroup?: boolean;
}

/** A code alone is about the whole form. */
export type FormRefusal<Code extends string> =
  Code | ({ readonly code: Code; readonly field?: string | null | undefined } & Particulars) | WordedRefusal;

type Texts = Readonly<Record<string, string>>;

interface Answered {
  readonly lang: Lang;
  readonly fields: readonly Question[];
  readonly values: Texts;
}

export function codeOf(refusal: FormRefusal<string>): string {
  return typeof refusal === 'string' ? refusal : refusal.code;
}

/** When the form is accepted again, if it was refused for being over a limit. */
export function retryAtOf([refusal]: readonly FormRefusal<string>[]): Date | undefined {
  return typeof refusal === 'object' && 'retryAt' in refusal ? refusal.retryAt : undefined;
}

export function faultsOf(
  refusals: readonly FormRefusal<string>[],
  sentences: Readonly<Record<string, Said>>,
  { lang, fields, values }: Answered,
): Fault[] {
  const known: Readonly<Record<string, Said>> = { ...valueRefusals, ...imageRefusals, ...sentences };
  return refusals.map((given) => {
    const refusal = typeof given === 'string' ? { code: given, field: null } : given;
    const field = fields.find((one) => one.name === refusal.field);
    if ((field?.kind === 'day' || field?.kind === 'date') && isAmbiguousDate(values[field.name] ?? ''))
      return labelled(field, formWords.ambiguousDate[lang]);
    if (field?.kind === 'email' && holdsSeveralAddresses(values[field.name] ?? ''))
      return labelled(field, valueRefusals.SEVERAL_ADDRESSES[lang]);
    if ('sentence' in refusal && refusal.isOfGroup)
      return { field: field?.name ?? null, code: refusal.sentence };
    if ('sentence' in refusal) return labelled(field, refusal.sentence);
    if ('isArchive' in refusal) return labelled(field, formWords.unpackArchive[lang]);
    const advice = 'convertTo' in refusal && conversionWords[String(refusal.convertTo)];
    if (advice) return labelled(field, advice[lang]);
    const sentence = known[refusal.code];
    return labelled(field, sentence ? worded(sentence, refusal, lang) : refusal.code);
  });
}

/** `values` are the stored ones, which the other person saved. */
export function conflictFaults({ taken, disputed }: Conflict, { lang, fields, values }: Answered): Fault[] {
  const w = inLang(formWords, lang);
  const changed = fields.filter(({ name }) => taken.includes(name) || disputed.includes(name));
  return changed.map((field) => {
    const theirs = shownValue(field, values[field.name] ?? '', lang);
    if (taken.includes(field.name)) return labelled(field, w.theirsTaken);
    return labelled(field, theirs === '' ? w.theirsEmpty : w.theirsIs(theirs));
  });
}

function shownValue(field: Question, value: string, lang: Lang): string {
  if (field.kind === 'tick') return value && formWords.ticked[lang];
  if (!('choices' in field)) return value;
  const chosen = value.split('\n');
  return field.choices.flatMap((one) => (chosen.includes(one.value) ? [one.label] : [])).join(', ');
}

function labelled(field: Question | undefined, sentence: string): Fault {
  return field
    ? { field: field.name, code: `${field.label} — ${sentence}` }
    : { field: null, code: sentence };
}
