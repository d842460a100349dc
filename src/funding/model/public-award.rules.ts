// An award as another site may be told of it. Amounts are whole cents, as JSON holds them.
import type { Said } from '#kit/base/i18n.ts';
import { sumCents } from '#kit/base/money.ts';
import type { Award } from './application.rules.ts';
import { type Amounts, amountsByYear, sumAwards } from './award-sums.rules.ts';
import { sirenOf } from './beneficiary.rules.ts';
import type { Instrument } from './call.rules.ts';
import type { Axis, Standing } from './envelope.rules.ts';
import { applicationPath } from './paths.rules.ts';
import type { Results } from './results.rules.ts';

export interface PublicAward {
  readonly id: string;
  /** Its page: a path on this site, or an address on another. */
  readonly url: string;
  readonly beneficiary: string;
  readonly siren: string | null;
  readonly title: string;
  readonly call: Said;
  readonly instrument: Instrument;
  readonly axis: Axis;
  readonly standing: Standing;
  readonly day: string;
  readonly years: Readonly<Record<'year' | 'committed' | 'paid' | 'recovered', number>>[];
  /** What its co-investors bring, where the terms say. */
  readonly privateCents: number | null;
  readonly results: Results;
}

export function publicAward(award: Award): PublicAward {
  const { id, beneficiary, title, instrument, call, decision } = award;
  const { privateMoney, results } = sumAwards([award]);
  return {
    id,
    url: applicationPath(id),
    beneficiary,
    siren: sirenOf(award),
    title,
    call: call.title,
    instrument,
    axis: call.envelope.axis,
    standing: call.envelope.standing,
    day: decision.day,
    years: amountsByYear(award).map(({ year, committed, paid, recovered }) => ({
      year,
      committed: Number(committed),
      paid: Number(paid),
      recovered: Number(recovered),
    })),
    privateCents: privateMoney.cents === null ? null : Number(privateMoney.cents),
    results: Object.fromEntries(Object.entries(results).map(([name, { value }]) => [name, value])),
  };
}

export function publicAmounts(awards: readonly Pick<PublicAward, 'years'>[]): Amounts {
  const years = awards.flatMap((one) => one.years);
  const sum = (name: 'committed' | 'paid' | 'recovered'): bigint =>
    sumCents(years.map((one) => BigInt(one[name])));
  return {
    committed: sum('committed'),
    paid: sum('paid'),
    recovered: sum('recovered'),
    net: sum('paid') - sum('recovered'),
  };
}
