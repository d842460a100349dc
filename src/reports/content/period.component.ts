// A report on another period than a year. What has a date is counted in the period; what has only a year is not split.
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { isPartlyWithin, isWithin, type Period } from '#kit/dates/period.ts';
import { foundingDates, fundingOf, periodRounds, sourceName, sumShort } from '#register/public.ts';
import { both, type Measure, noText } from '../core/rules.ts';
import { fundingMeasures, fundingOrigin } from './funding.component.ts';
import { figure, withBasis } from './measure.component.ts';
import { measureNames, measureWords, singularNames } from './messages.ts';
import { periodDefinitions, periodWords as w } from './period.messages.ts';
import type { YearData } from './queries.ts';

const datedSections = ['plan', 'findings', 'events', 'missions'];
const datedKeys = [
  'introductions',
  'pageViews',
  'englishPageViews',
  'booklets',
  'subscribers',
  'kept',
  'commitments',
];

function leftOut(count: number): Said {
  return count > 0 ? both((lang) => w.vague[lang](count)) : noText;
}

/** None if the period has no round that is dated well enough. */
async function roundMeasures(ctx: Ctx, data: YearData, period: Period): Promise<Measure[]> {
  const { within, vague } = await periodRounds(ctx, period);
  if (within.length === 0) return [];
  const cents = within.reduce((sum, one) => sum + one.cents, 0n);
  const rounds = {
    ...fundingOf(within),
    sources: [...new Set(within.map(({ fact }) => sourceName(fact.source)))],
    companies: new Set(within.map((one) => one.slug)).size,
  };
  const total: Measure = {
    key: 'round',
    section: 'funding',
    label: measureWords.raised,
    display: { kind: 'figure', text: both((lang) => sumShort(String(cents), 'money', lang)) },
    basis: both((lang) => measureWords.organisations[lang](rounds.companies)),
    note: { ...fundingOrigin(data, rounds), definition: noText, coverage: noText },
  };
  return [withBasis(total, leftOut(vague)), ...fundingMeasures(data, rounds)];
}

/** None if the only companies that may have been founded in the period are dated too vaguely. */
async function foundedMeasures(
  ctx: Ctx,
  data: YearData,
  period: Period,
  yearly: Measure,
): Promise<Measure[]> {
  const dates = await foundingDates(ctx, data.register.perimeter);
  const count = dates.filter((date) => isWithin(date, period)).length;
  const vague = dates.filter((date) => isPartlyWithin(date, period)).length;
  if (count === 0 && (vague > 0 || dates.length < data.register.companies.total)) return [];
  const label = (count === 1 && singularNames.created) || both((lang) => measureNames.created[lang][0]);
  return [withBasis({ ...yearly, label, display: figure(count) }, leftOut(vague))];
}

/** `measures` are those that `data` gives. Each one that stays the year's says so. */
export async function periodMeasures(
  ctx: Ctx,
  data: YearData,
  period: Period,
  measures: readonly Measure[],
): Promise<Measure[]> {
  const founded = measures.find((one) => one.key === 'created');
  const rounds = await roundMeasures(ctx, data, period);
  const dated = [...(founded ? await foundedMeasures(ctx, data, period, founded) : []), ...rounds];
  const defined = (one: Measure): Measure => ({
    ...one,
    note: { ...one.note, definition: periodDefinitions[one.key] ?? one.note.definition },
  });
  const isYearOver = data.today > `${data.year}-12-31`;
  const yearly = both((lang) => (isYearOver ? w.wholeYear : w.yearSoFar)[lang](data.year));
  const onLastDay = both((lang) => measureWords.onDay[lang](formatPartialDate(data.until, lang)));
  const others = measures.flatMap((one): Measure[] => {
    // The observatory is read for the report's last day.
    if (one.key.startsWith('company-')) return [withBasis(one, onLastDay)];
    if (one.section === 'funding' && rounds.length > 0) return [];
    if (one.key === 'created' && dated[0]?.key === 'created') return [defined(dated[0])];
    const isDated = datedSections.includes(one.section) || datedKeys.includes(one.key);
    return [isDated ? defined(one) : withBasis(one, yearly)];
  });
  return [...others, ...rounds.map(defined)];
}
