// The startups that reports name, compared by the register's rule of identity.
import { present } from '#kit/base/result.ts';
import { ActorIndex } from '#register/public.ts';
import type { Application, Award, NamedStartup } from './application.rules.ts';
import { acceptedReports, awardTotals } from './application-state.rules.ts';

type Identified = Pick<NamedStartup, 'name' | 'siren'>;

/** A list in which a company is found by its SIREN or its name. */
export class CompanyList<Company extends Identified> {
  readonly companies: Company[] = [];
  readonly #index = new ActorIndex([]);

  constructor(companies: readonly Company[] = []) {
    for (const one of companies) this.set(one);
  }

  /** Adds it, or replaces the one at this position. */
  set(company: Company, position: number = this.companies.length): number {
    const { name, siren } = company;
    const id = `${position}`;
    this.companies[position] = company;
    const identity = { name, names: [name], sirens: siren ? [siren] : [], communeCode: null };
    this.#index.replace([id], [{ ...identity, id, slug: `row:${id}`, state: 'listed', aliases: [] }]);
    return position;
  }

  at(position: number): Company {
    return present(this.companies[position], 'the position is in the list');
  }

  /** `position` is null when there is none, or when somebody must choose among the candidates. */
  find({ name, siren }: Identified): { position: number | null; candidates: number[] } {
    const { actor, candidates } = this.#index.find({ name, siren });
    return { position: actor && Number(actor.id), candidates: candidates.map(({ id }) => Number(id)) };
  }
}

/** Those of the last accepted report that has a list. */
export function acceptedStartups(application: Application): readonly NamedStartup[] {
  return acceptedReports(application).findLast((one) => one.startups)?.startups ?? [];
}

export interface FundedStartup extends NamedStartup {
  /** The year it joined, or else that of the first award that names it. */
  readonly fromYear: number;
}

/** Each startup of these awards, once. */
export function startupsOf(awards: readonly Award[]): FundedStartup[] {
  const named = awards
    .filter((award) => awardTotals(award).committed > 0n)
    .flatMap((award) =>
      acceptedStartups(award).map((one) => ({
        ...one,
        fromYear: Number((one.since ?? award.decision.day).slice(0, 4)),
      })),
    );
  if (named.length === 0 || awards.length === 1) return named;
  const list = new CompanyList<FundedStartup>();
  // Those with a SIREN come first, so that the count does not depend on the order of the awards.
  for (const one of named.sort((a, b) => Number(!a.siren) - Number(!b.siren) || a.fromYear - b.fromYear))
    if (list.find(one).position === null) list.set(one);
  return list.companies;
}

/** How many times these awards' lists repeat a startup that another names. */
export function repeatedStartups(awards: readonly Award[]): number {
  return awards.flatMap(acceptedStartups).length - startupsOf(awards).length;
}
