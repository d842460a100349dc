import { ask } from '#kit/fields/ask.ts';
import type { FormField, RuleFault } from '#kit/fields/form-field.ts';
import { jurorsMax } from '../panels/addresses.rules.ts';
import {
  type CriterionRow,
  criteriaFaults,
  criteriaMax,
  criterionRows,
  passMarkFaults,
  type Settings,
  type TypedSettings,
} from '../panels/settings.rules.ts';
import { setupWords as w } from './messages.ts';

function criteriaField(most: number): FormField<readonly CriterionRow[]> {
  const row = {
    rank: ask.rank(),
    name: ask.text(w.criterionName, { max: 120 }).ifBlank(''),
    weight: ask.number(w.weight).optional().asText(),
    passMark: ask.number(w.criterionPassMark).optional(),
    guidance: ask.text(w.guidance, { max: 500 }).or(''),
  };
  return ask.rows(w.criterion, row, { more: w.addCriterion, most });
}

/** The criteria, the scale and who reads what. `before` is null for a new jury. Only a new date is checked against today. */
export function settingsField(before: Settings | null): FormField<TypedSettings> {
  const criteria = criteriaField(criteriaMax)
    .askedAs(criteriaField(criterionRows(before)))
    .check((rows) => criteriaFaults(rows, before))
    .named('criterion');
  return ask
    .group<TypedSettings>({
      ...ask.section(w.criteria, { criteria }, { hint: w.weightsHint }),
      ...ask.section(w.scoring, {
        scaleMin: ask
          .integer(w.scaleMin, { max: 1 })
          .askedAs(ask.choice(w.scaleMin, { '0': '0', '1': '1' }, { prompt: false, width: 'short' })),
        scaleMax: ask.integer(w.scaleMax, { min: 1, max: 100 }),
        passMark: ask.number(w.passMark, { hint: w.passMarkHint }).optional(),
        passRule: ask
          .choice(w.passRule, { reach: w.reach, exceed: w.exceed }, { prompt: false })
          .ifBlank(undefined),
        publicGrid: ask
          .choice(
            w.publicGrid,
            { hidden: w.gridHidden, shown: w.gridShown },
            { prompt: false, hint: w.publicGridHint },
          )
          .ifBlank(undefined),
        sharing: ask.choice(w.sharing, { all: w.all, spread: w.spread }, { kind: 'radio' }),
        readers: ask.integer(w.readers, { min: 1, max: jurorsMax }).when('sharing', ['spread']),
        dueOn: ask
          .day(w.dueOn, { hint: w.dueOnHint })
          .check((day, { today }) => day !== before?.dueOn && day < today && 'DUE_PAST')
          .optional(),
      }),
    })
    .check(
      ({ scaleMin, scaleMax }) =>
        scaleMax <= scaleMin && { field: 'scaleMax', code: 'COUNT_INVALID', text: `${scaleMin + 1}–100` },
    )
    .check(passMarkFaults);
}

export function readersFault({ readers }: TypedSettings, jurorCount: number): RuleFault | null {
  if (readers === null || readers <= jurorCount) return null;
  return { field: 'readers', code: 'READERS_ABOVE_JURORS', text: String(jurorCount) };
}
