// A year's public rounds in detail, for the dashboard and the annual report.
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { type CompanyFact, dealKindOf, isYearTotal, roundKinds } from '../figure-data/fact.rules.ts';

export interface NamedRound extends ActorName {
  readonly fact: CompanyFact;
  readonly cents: Cents;
}

export interface StageFunds {
  readonly name: Said;
  readonly cents: Cents;
}

export interface YearFunding {
  readonly year: number;
  readonly largest: readonly NamedRound[];
  /** They add up to the year's total. Empty if no round names its stage. */
  readonly byStage: readonly StageFunds[];
}

const roundsNamed = 10;
const noStage: Said = { fr: 'Stade non précisé', en: 'Stage not given' };

export function fundingOfYear(
  companies: readonly (ActorName & { readonly rounds: readonly CompanyFact[] })[],
  year: number,
): YearFunding {
  const all = companies.flatMap(({ slug, name, rounds }) =>
    rounds.flatMap((fact): NamedRound[] =>
      fact.euroCents && fact.date.startsWith(String(year))
        ? [{ slug, name, fact, cents: fact.euroCents }]
        : [],
    ),
  );
  const byKind = Map.groupBy(all, ({ fact }): string => dealKindOf(fact) ?? 'none');
  const byStage = Object.entries({ ...roundKinds, none: noStage }).flatMap(([kind, name]): StageFunds[] => {
    const rounds = byKind.get(kind);
    return rounds ? [{ name, cents: rounds.reduce((sum, one) => sum + one.cents, 0n) }] : [];
  });
  const largest = all
    .filter(({ fact }) => !isYearTotal(fact))
    .sort((a, b) => Number(b.cents - a.cents))
    .slice(0, roundsNamed);
  return { year, largest, byStage: byStage.some((one) => one.name !== noStage) ? byStage : [] };
}
