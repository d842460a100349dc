import {
  type Award,
  type AwardSums,
  applicationPath,
  holdingTotals,
  type MeasureName,
  measures,
  sumAwards,
} from '#funding/public.ts';
import { sumCents } from '#kit/base/money.ts';
import type { AmountKey, Figure } from './figure.rules.ts';

/** An award as a list shows it, from the ledger or from the reading of an office. Amounts are cents. */
export interface AwardLine extends Readonly<Record<AmountKey, number>> {
  readonly beneficiary: string;
  readonly title: string;
  readonly day: string | null;
  readonly href: string | null;
  readonly results: readonly Figure[];
}

/** What the beneficiaries reported, then what their co-investors brought. `expected` results are there even when unknown. */
export function reportedFigures(
  { results, privateMoney: { cents, known, of } }: AwardSums,
  about: Omit<Figure, 'key' | 'value'>,
  expected: readonly MeasureName[] = [],
): Figure[] {
  const figures = (Object.keys(measures) as MeasureName[])
    .filter((key) => key in results || expected.includes(key))
    .map((key): Figure => ({ ...about, key, value: null, ...results[key] }));
  return cents === null
    ? figures
    : [...figures, { ...about, key: 'privateMoney', value: Number(cents), known, of }];
}

/** What investments brought back or lost, as in the public portfolio. Pages leave out a zero. */
export function returnFigures(awards: readonly Award[], about: Omit<Figure, 'key' | 'value'>): Figure[] {
  const investments = awards.filter((one) => one.instrument !== 'grant');
  if (investments.length === 0) return [];
  const { proceeds, interest, writtenOff, gain } = holdingTotals(investments);
  const losses = investments.map((one) => holdingTotals([one]).gain).filter((cents) => cents < 0n);
  const figure = (key: Figure['key'], cents: bigint): Figure => ({
    ...about,
    key,
    value: Number(cents),
    isOnlyInFiles: cents === 0n,
  });
  return [
    { ...figure('saleProceeds', proceeds), cost: Number(proceeds - gain) },
    figure('interestReceived', interest),
    figure('writtenOff', writtenOff),
    { ...figure('saleCost', proceeds - gain), isOnlyInFiles: true },
    figure('saleLoss', -sumCents(losses)),
  ];
}

export function awardLine(award: Award): AwardLine {
  const sums = sumAwards([award]);
  return {
    beneficiary: award.beneficiary,
    title: award.title,
    day: award.decision.day,
    href: applicationPath(award.id),
    committed: Number(sums.committed),
    paid: Number(sums.paid),
    recovered: Number(sums.recovered),
    net: Number(sums.net),
    results: [
      ...reportedFigures(sums, { href: null }),
      ...returnFigures([award], { href: null }).filter((one) => one.value !== 0),
    ],
  };
}

export function totalAmounts(
  lines: readonly Readonly<Record<Exclude<AmountKey, 'net'>, number>>[],
): Record<AmountKey, number> {
  const sum = (key: Exclude<AmountKey, 'net'>): number => lines.reduce((all, one) => all + one[key], 0);
  const [paid, recovered] = [sum('paid'), sum('recovered')];
  return { committed: sum('committed'), paid, recovered, net: paid - recovered };
}

/** Without those that were declined or cancelled, the largest first. */
export function standingLines(lines: readonly AwardLine[]): AwardLine[] {
  return lines
    .filter((one) => one.committed > 0)
    .sort((a, b) => b.committed - a.committed || a.beneficiary.localeCompare(b.beneficiary));
}
