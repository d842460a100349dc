// The report form's questions about its period.
import { addMonths } from '#kit/dates/calendar.ts';
import { type Period, wholeYear } from '#kit/dates/period.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { editWords as w } from './messages.ts';

export interface Covered {
  readonly year: number;
  readonly period: Period | undefined;
}

const other = 'autre';
const monthsMax = 120;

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
