// The questions about needs, for the company's page, the team's panel, a selection and the survey.
import { ok, refuse } from '#kit/base/result.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import { holdsContact } from '#register/actors/core/cells.rules.ts';
import {
  countriesText,
  type NeedKind,
  needKinds,
  needMonthsMax,
  needNames,
  noteLengthMax,
} from '#register/actors/needs/need.rules.ts';
import { type NeedAnswer, readCountries, type SelectionAnswer } from './answers.rules.ts';
import { selectedNeedWords, needWords as w } from './messages.ts';

function countriesField(hint: Label): FormField<readonly string[]> {
  return ask
    .text(w.countries, { hint, max: 600 })
    .codes({ REQUIRED: 'COUNTRY_REQUIRED' })
    .resolve<readonly string[]>((text) => {
      const { codes, unknown } = readCountries(text);
      if (unknown.length > 0) return refuse({ code: 'COUNTRY_UNKNOWN', text: unknown.join(', ') });
      return codes.length > 0 ? ok(codes) : refuse('COUNTRY_REQUIRED');
    }, countriesText);
}

const endField: FormField<string> = ask.day(w.endsOn, { hint: w.endsOnHint }).check((day, { today }) => {
  if (day < today) return 'END_PAST';
  return day > addMonths(today, needMonthsMax) && 'END_TOO_FAR';
});

function noteField(hint: Label): FormField<string | null> {
  return ask
    .text(w.note, { hint, max: noteLengthMax })
    .check((text) => holdsContact(text) && 'CONTACT_IN_NOTE')
    .optional();
}

const audiences = { team: w.team, public: w.public };

function needField(kind: NeedKind): FormField<NeedAnswer> {
  const ifTicked = <Value>(field: FormField<Value>, name: string): FormField<Value | null> =>
    field.named(kind + name).when(kind, ['yes']);
  return ask.group<NeedAnswer>({
    kind: ask.fixed(kind),
    isWanted: ask.tick(needNames[kind]).named(kind),
    countries: kind === 'partners' ? ifTicked(countriesField(w.countriesHint), 'Countries') : ask.fixed(null),
    note: ifTicked(noteField(kind === 'investors' ? w.amountHint : w.noteHint), 'Note'),
    audience: ifTicked(ask.choice(w.audience, audiences, { kind: 'radio' }).ifBlank('team'), 'Audience'),
    endsOn: ifTicked(endField, 'Until'),
  });
}

/** A box for each kind of need, which unfolds its questions. */
export const needsField: FormField<readonly NeedAnswer[]> = ask.each(needKinds, needField);

const s = selectedNeedWords;

export const selectionField: FormField<SelectionAnswer> = ask
  .group<SelectionAnswer>({
    kinds: ask.choices(s.kinds, needNames),
    change: ask.choice(s.change, { set: s.set, remove: s.remove }, { kind: 'radio' }),
    countries: countriesField(s.countriesHint).ifBlank(null).when('change', ['set']),
    note: noteField(s.noteHint).when('change', ['set']),
    audience: ask
      .choice(w.audience, { unchanged: s.unchanged, ...audiences }, { kind: 'radio' })
      .ifBlank('unchanged')
      .when('change', ['set']),
    endsOn: endField.when('change', ['set']),
  })
  .check(
    ({ kinds, change, countries }) =>
      change === 'set' &&
      kinds.includes('partners') &&
      countries === null && { field: 'countries', code: 'COUNTRY_REQUIRED' },
  );
