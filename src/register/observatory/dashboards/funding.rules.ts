// A year's public rounds in detail, for the dashboard and the annual report.
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import {
  type CompanyFact,
  dealKindOf,
  isYearTotal,
  roundKinds,
} from '#register/actors/figures/data/fact.rules.ts';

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

export type FundedCompany = ActorName & { readonly rounds: readonly CompanyFact[] };

/** The rounds that are known in euros and whose date passes the test, the largest first. */
export function roundsDated(
  companies: readonly FundedCompany[],
  isWanted: (date: string) => boolean,
): NamedRound[] {
  return companies
    .flatMap(({ slug, name, rounds }) =>
      rounds.flatMap((fact): NamedRound[] =>
        fact.euroCents && isWanted(fact.date) ? [{ slug, name, fact, cents: fact.euroCents }] : [],
      ),
    )
    .sort((a, b) => Number(b.cents - a.cents));
}

export function fundingOfYear(companies: readonly FundedCompany[], year: number): YearFunding {
  return { year, ...fundingOf(roundsDated(companies, (date) => date.startsWith(String(year)))) };
}

/** `all` are the largest first. */
export function fundingOf(all: readonly NamedRound[]): Omit<YearFunding, 'year'> {
  const byKind = Map.groupBy(all, ({ fact }): string => dealKindOf(fact) ?? 'none');
  const byStage = Object.entries({ ...roundKinds, none: noStage }).flatMap(([kind, name]): StageFunds[] => {
    const rounds = byKind.get(kind);
    return rounds ? [{ name, cents: rounds.reduce((sum, one) => sum + one.cents, 0n) }] : [];
  });
  const largest = all.filter(({ fact }) => !isYearTotal(fact)).slice(0, roundsNamed);
  return { largest, byStage: byStage.some((one) => one.name !== noStage) ? byStage : [] };
}

/** Followed by `.pdf` or `.csv`, and the year as `annee`. */
export const roundsPath = '/acteurs/tableau/levees';
