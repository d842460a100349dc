import {
  type Award,
  awardTotals,
  type Call,
  lastResult,
  type MeasureName,
  measures,
} from '#funding/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { MissionMeasure } from './model.rules.ts';

/** A mission's budget is recorded like its results. */
export const missionMeasures = {
  ...measures,
  contracts: {
    name: { fr: 'Contrats signés', en: 'Contracts signed' },
    definition: {
      fr: 'Contrats commerciaux signés à la suite de la mission.',
      en: 'Commercial contracts signed as a result of the mission.',
    },
    unit: { fr: 'contrats', en: 'contracts' },
  },
  planned: {
    name: { fr: 'Budget prévu', en: 'Planned budget' },
    definition: {
      fr: 'Le coût total prévu de la mission, quels que soient ses financeurs.',
      en: 'The mission’s total planned cost, whoever funds it.',
    },
    unit: null,
  },
  spent: {
    name: { fr: 'Dépensé', en: 'Spent' },
    definition: {
      fr: 'Tout ce qui a été payé pour la mission, y compris avec une aide.',
      en: 'Everything paid for the mission, including with an award.',
    },
    unit: null,
  },
} as const;

export const isAbroad = ({ purpose }: Call) => purpose === 'event_abroad' || purpose === 'competition';

export const totalsOfAll = (awards: readonly Award[]) =>
  awardTotals({ entries: awards.flatMap((one) => one.entries) });

/**
 * One measure against euros, over the awards of which both are known: paid something, and gave the measure in an accepted report.
 * The cost is that of one result, or of 1,000 € secured, to the nearest cent.
 */
export function outcomeOf(awards: readonly Award[], name: MeasureName) {
  const known = awards.filter((one) => lastResult(one, name) !== null && awardTotals(one).paid > 0n);
  if (known.length === 0) return { name, known: 0, value: null, paid: null, cost: null };
  const value = sumCents(known.map((one) => BigInt(lastResult(one, name)?.value ?? 0)));
  const { paid } = totalsOfAll(known);
  return { name, known: known.length, value, paid, cost: costOf(name, value, paid) };
}

/** Of one result, or of 1,000 € secured. Null for no result. */
export function costOf(name: MissionMeasure, value: bigint, paid: bigint): bigint | null {
  const per = missionMeasures[name].unit ? 1n : 100_000n;
  return value > 0n ? (paid * per + value / 2n) / value : null;
}

export function resultSaid(name: MissionMeasure, value: bigint | number | null, lang: Lang): string {
  if (value === null) return formatAmount(null, lang);
  return missionMeasures[name].unit ? formatNumber(value, lang) : formatAmount(BigInt(value), lang);
}
