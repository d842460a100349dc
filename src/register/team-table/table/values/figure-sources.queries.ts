// The columns of figures. Most cells come from one report, which needs no rule to choose it.
import { type RawBuilder, sql } from 'kysely';
import { sumCents } from '#kit/base/money.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { type FactContent, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';
import { indicatorType, kindOf } from '#register/actors/figures/data/figures.queries.ts';
import { raisedToDateCode, type YearlyType } from '#register/actors/figures/data/figures.rules.ts';
import { isSameThing } from '#register/actors/figures/data/same-thing.rules.ts';
import { sizeBandOf } from '#sirene/public.ts';
import { fundsRaisedField, yearlyAmountOf } from '../amounts/rules.ts';
import {
  bracketsField,
  bracketsOf,
  headcountValue,
  headcountYear,
  sireneBrackets,
  sireneKey,
} from '../headcount.rules.ts';
import type { TableYears } from '../years.rules.ts';
import type { ActorCondition, ValueSource } from './source.queries.ts';

export function figureSource(key: string, years: TableYears): ValueSource {
  const amount = yearlyAmountOf(key);
  if (amount?.type === 'turnover') return turnoverSource(key, amount.year, years);
  if (amount || key === fundsRaisedField.key) return raisedSource(key, amount?.year ?? null, years);
  return headcountSource(key, years);
}

/** The value is null where it has to be worked out. In the year 0, it is Sirene's code of a bracket. */
type Report = readonly [year: number, value: string | null, isWords?: boolean];

/** The facts and the figures of indicators of these years. One that only says why it is unknown never comes before them. */
function reports(type: YearlyType, years: readonly number[], those: ActorCondition): RawBuilder<unknown> {
  const wanted = sql`any(${years.map(String)}::text[])`;
  const [factValue, figureValue] =
    type === 'headcount'
      ? [
          sql`f.number`,
          sql`case when f.number between 0 and 1e9 and f.number = round(f.number) then f.number::bigint end`,
        ]
      : [sql`f.euro_cents`, sql`case when f.amount_cents >= 0 then f.amount_cents end`];
  const words = type === 'headcount' ? sql`f.words` : sql`null::text`;
  return sql`select f.actor_id, '[' || f.date || ',' || coalesce('"' || ${factValue}::text || '"', 'null') || ']'
    from register.standing_company_fact as f where f.type = ${type} and f.date = ${wanted} and ${those('f.actor_id')}
    union all
    select f.actor_id, json_build_array(left(f.period, 4)::int, coalesce((${figureValue})::text, ${words}), ${words} is not null)::text
    from register.actor_figure as f join register.indicator as i on i.id = f.indicator_id
    where ${indicatorType} = ${type} and left(f.period, 4) = ${wanted} and ${those('f.actor_id')}
      and f.unknown_reason is null and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
      and f.id not in (select c.replaces from register.actor_figure as c where c.replaces is not null
        and not exists (select from register.figure_withdrawal as w where w.figure_id = c.id))`;
}

function isOneEachYear(rows: readonly Report[]): boolean {
  return rows.every(
    ([year, value], at) => value !== null && rows.findIndex(([other]) => other === year) === at,
  );
}

function turnoverSource(key: string, year: number, years: TableYears): ValueSource<Report> {
  return {
    family: 'figures',
    keys: [key],
    years,
    select: (those) => reports('turnover', [year], those),
    isPlain: isOneEachYear,
    values: ([report]) => ({ [key]: report?.[1] ?? null }),
  };
}

/** One year's headcount, or the brackets of every year. Sirene's stands in for the main year, unless that or a later one is known. */
function headcountSource(key: string, years: TableYears): ValueSource<Report> {
  const { main, all } = years.headcount;
  const year = headcountYear(key);
  const hasSirene = year === null || year === main;
  const read = year === null ? all : hasSirene ? all.filter((one) => one >= main) : [year];
  const bands = (those: ActorCondition): RawBuilder<unknown> => sql`union all
    select id, '[0,' || to_json(${sizeBandOf('a.siren')})::text || ']' from register.actor as a
    where a.siren is not null and ${those('a.id')}`;
  return {
    family: 'figures',
    keys: year === null ? [key] : [key, sireneKey(key)],
    years,
    select: (those) => sql`${reports('headcount', read, those)} ${hasSirene ? bands(those) : sql``}`,
    isPlain: isOneEachYear,
    values: (rows) => {
      const values: Record<string, CellValue> = {};
      for (const [one, value, isWords] of rows) {
        if (one !== 0) values[`headcount_${one}`] = isWords ? headcountValue(value ?? '') : value;
        else if (rows.every(([other]) => other < main))
          values[sireneKey(`headcount_${main}`)] = sireneBrackets[value ?? ''] ?? null;
      }
      return year === null ? { [bracketsField.key]: bracketsOf(values, all) } : values;
    },
  };
}

type RoundRow = readonly [
  date: PartialDate,
  kind: FactContent['kind'],
  cents: string | null,
  currency: string | null,
  euroCents: string | null,
  separate: boolean,
];

/** Each round is compared with every other. */
const plainRoundsMax = 20;

const noDetails = {
  until: null,
  number: null,
  country: null,
  city: null,
  parties: [],
  confidential: false,
  note: null,
};

function roundOf([date, kind, cents, currency, euroCents, separate]: RoundRow): FactContent {
  const amount = (text: string | null): bigint | null => (text === null ? null : BigInt(text));
  return {
    type: 'round',
    date,
    kind,
    cents: amount(cents),
    currency,
    euroCents: amount(euroCents),
    separate,
    ...noDetails,
  };
}

/** Whether one repeats the other, or is a year's total that includes it. */
function overlap(a: FactContent, b: FactContent): boolean {
  const isSameYear = a.date.slice(0, 4) === b.date.slice(0, 4);
  return isSameThing(a, b) || (isSameYear && (isYearTotal(a) || isYearTotal(b)));
}

/** A null for each stated total to date, so that `totalRaised` works out that company's cell. */
function statedTotals(those: ActorCondition): RawBuilder<unknown> {
  return sql`union all select f.actor_id, 'null' from register.actor_figure as f
    where f.indicator_id = any(array(select id from register.indicator where code = ${raisedToDateCode})) and ${those('f.actor_id')}`;
}

/** Of one year, or of all. */
function raisedSource(key: string, year: number | null, years: TableYears): ValueSource<RoundRow | null> {
  return {
    family: 'figures',
    keys: [key],
    years,
    select: (those) => sql`
      select f.actor_id, json_build_array(f.date, ${kindOf('f')}, f.cents::text, f.currency, f.euro_cents::text, f.separate)::text
      from register.standing_company_fact as f where f.type = 'round' and ${those('f.actor_id')}
      ${year === null ? statedTotals(those) : sql``}`,
    isPlain: (rows) =>
      rows.length <= plainRoundsMax &&
      rows.every((row) => row !== null) &&
      rows.map(roundOf).every((one, at, all) => all.slice(0, at).every((other) => !overlap(one, other))),
    values: (rows) => {
      const rounds = rows
        .filter((row) => row !== null)
        .map(roundOf)
        .filter(({ date }) => year === null || date.startsWith(String(year)));
      const known = rounds.flatMap((one) => one.euroCents ?? []);
      return { [key]: known.length === 0 ? null : String(sumCents(known)) };
    },
  };
}
