// An axis's money, and what its beneficiaries reported.
import {
  type FactSheet,
  factsAbout,
  fundsAccelerator,
  type MeasureName,
  measuresOf,
  type Position,
  sumAwards,
} from '#funding/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { sumCents } from '#kit/base/money.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { reportedFigures, returnFigures } from '../core/awards.rules.ts';
import { amountFigures, type Figure } from '../core/figure.rules.ts';
import { awardsPath, inPeriod, type Period } from '../core/period.rules.ts';

type Axis = Position['envelopes'][number]['axis'];

const expectedResults: Readonly<Partial<Record<Axis, readonly MeasureName[]>>> = {
  acceleration: measuresOf.accelerator,
  attractiveness: measuresOf.event_abroad,
};

/** The latest amount that the sheet's sources gave by that day. Its page shows the others. */
function sheetFigure(
  sheet: FactSheet | undefined,
  key: 'announced' | 'committed' | 'paid',
  day: string,
): Figure {
  const fact = (sheet ? factsAbout(sheet, key === 'announced' ? 'amount' : key) : [])
    .map((one) => ({
      ...one,
      date: one.day ?? one.sources.find((source) => source.published)?.published ?? null,
    }))
    .filter(({ euros, date }) => euros && (date === null || earliestDay(date) <= day))
    .sort((a, b) => (a.date ?? '').localeCompare(b.date ?? ''))
    .at(-1);
  if (!sheet || !fact?.euros) return { key, value: null, href: null };
  const cited = (lang: Lang): string =>
    fact.sources.map((one) => `${one.publisher}, ${one.title[lang]}`).join(' ; ');
  return {
    key,
    value: fact.euros * 100,
    date: fact.date,
    source: { fr: cited('fr'), en: cited('en') },
    href: `/financements/faits#${sheet.slug}`,
  };
}

/** What the envelopes announced, if they all say; else what they may commit. */
function budgetFigure(envelopes: Position['envelopes'], { day }: Period): Figure {
  const promised = envelopes.flatMap((one) => one.promised.cents ?? []);
  const href = `/financements?au=${day}`;
  if (promised.length === envelopes.length)
    return { key: 'announced', value: Number(sumCents(promised)), href };
  return { key: 'authorised', value: Number(sumCents(envelopes.map((one) => one.totals.authorised))), href };
}

/** None for an axis without an envelope. */
export function ledgerFigures(axis: Axis, position: Position, period: Period): Figure[] {
  const envelopes = position.envelopes.filter((one) => one.axis === axis);
  if (envelopes.length === 0) return [];
  const awards = envelopes.flatMap((one) => one.awards);
  const sums = sumAwards(awards);
  const about = {
    href: inPeriod(awardsPath, period, { axe: axis }),
    isFictitious: position.standing === 'rehearsal',
  };
  const accelerators = sumAwards(awards.filter((one) => fundsAccelerator(one))).beneficiaries;
  const acceleratorsHref = `${about.href}#accelerateurs`;
  return [
    ...amountFigures(sums, about),
    { ...about, key: 'awards', value: sums.count },
    ...(accelerators > 0
      ? [{ ...about, key: 'accelerators', value: accelerators, href: acceleratorsHref } as const]
      : []),
    ...reportedFigures(sums, about, expectedResults[axis]),
    ...returnFigures(awards, about),
  ];
}

/** The first figure is always real. A sheet's spending is used only where no real ledger is shown, so the two are never added. */
export function axisMoney(
  axis: Axis,
  position: Position,
  sheet: FactSheet | undefined,
  period: Period,
): Figure[] {
  const real = position.envelopes.filter((one) => one.axis === axis && one.standing === 'real');
  const announced = sheetFigure(sheet, 'announced', period.day);
  const ledger = ledgerFigures(axis, position, period);
  if (real.length > 0) return [announced.value === null ? budgetFigure(real, period) : announced, ...ledger];
  return [
    announced,
    sheetFigure(sheet, 'committed', period.day),
    sheetFigure(sheet, 'paid', period.day),
    ...ledger,
  ];
}
