// The report form's questions about its period and its targets.
import { ok, refuse } from '#kit/base/result.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { type Period, wholeYear } from '#kit/dates/period.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { targetChoices } from '../content/targets.component.ts';
import type { Target } from '../core/rules.ts';
import { editWords as w } from './messages.ts';

export interface Covered {
  readonly year: number;
  readonly period: Period | undefined;
}

const other = 'autre';
const [monthsMax, targetsMax, valueMax] = [120, 10, 999_999_999_999];

/** Two days that make a calendar year give that year's report. */
function covering(period: Period): Covered {
  const year = Number(period.to.slice(0, 4));
  const { from, to } = wholeYear(year);
  return { year, period: from === period.from && to === period.to ? undefined : period };
}

export function periodField(years: readonly number[]): FormField<Covered> {
  return ask
    .group({
      year: ask.one(
        w.period,
        [...years.map(String), other],
        (value, lang) => ({ value, label: value === other ? w.otherPeriod[lang] : value }),
        { prompt: false },
      ),
      from: ask.day(w.from, { past: true }).when('year', [other]),
      to: ask.day(w.to).when('year', [other]),
    })
    .check(({ from, to }) => from && to && to < from && { field: 'to', code: 'PERIOD_REVERSED' })
    .check(
      ({ from, to }) =>
        from && to && to >= addMonths(from, monthsMax) && { field: 'to', code: 'PERIOD_TOO_LONG' },
    )
    .map<Covered>(
      ({ year, from, to }) =>
        from && to ? covering({ from, to }) : { year: Number(year), period: undefined },
      ({ year, period }) => ({ year: period ? other : String(year), from: null, to: null, ...period }),
    );
}

const targetRow: FormField<Target> = ask
  .group({
    measure: ask.choice(w.targetMeasure, Object.fromEntries(targetChoices)).ifBlank(null),
    ...ask.section(
      w.ownTarget,
      {
        name: ask.said(w.targetName, { max: 80 }).ifBlank(null),
        result: ask.number(w.targetResult, { min: 0, max: valueMax }).optional(),
      },
      { kind: 'group', folded: true },
    ),
    target: ask.number(w.targetValue, { max: valueMax }).check((value) => value <= 0 && 'TARGET_ZERO'),
  })
  .resolve<Target>(
    ({ measure, name, result, target }) => {
      if (measure && !name && result === null) return ok({ measure, target });
      return name && !measure
        ? ok({ name, result, target })
        : refuse({ field: 'measure', code: 'TARGET_UNCLEAR' });
    },
    (one) => ({ measure: null, name: null, result: null, ...one }),
  );

export const targetsField: FormField<readonly Target[]> = ask
  .rows(w.target, targetRow, { more: w.addTarget, most: targetsMax })
  .or([]);
