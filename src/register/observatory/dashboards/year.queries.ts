import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { communeCounts, type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { companyKinds, type FactsByType } from '#register/actors/figures/data/fact.rules.ts';
import { confidentialYearlyFigures, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import type { TotalledType } from '#register/actors/figures/data/figures.rules.ts';
import { oncePublic } from '#register/actors/figures/data/once-public.queries.ts';
import type { LatestTotal } from '#register/actors/figures/latest.rules.ts';
import { atLowerBound } from '#register/actors/figures/lower-bounds.rules.ts';
import type { DirectoryMeasure } from '#register/actors/figures/measure.queries.ts';
import { amountCounts } from '#register/actors/figures/territory-totals.rules.ts';
import {
  compareYears,
  quoted,
  type YearComparison,
  yearQuantity,
} from '#register/actors/figures/totals.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { topSectors } from '#register/actors/model/subdomain.rules.ts';
import { absenceOf, type CountedPerimeter, townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { figureLines } from './counted-lines.rules.ts';
import type { TermCount } from './dashboard.rules.ts';
import { countStages, yearFunding } from './funding.queries.ts';
import type { YearFunding } from './funding.rules.ts';
import { leadingSectors, type SectorLine } from './leading-sectors.rules.ts';
import { sectorSets } from './sector-sets.queries.ts';
import { countTermLines, type TermLines } from './terms.queries.ts';
import { indicatorsFor, latestTotals, measureYear, totalledActors } from './totals.queries.ts';

export interface RegisterTotal {
  readonly type: TotalledType;
  readonly indicator: Indicator;
  /** The home page's total, as of this year. */
  readonly total: LatestTotal;
  /** Each company's confidential value of this year, in people or cents. None is carried over: two years' sums could be subtracted. */
  readonly confidential: readonly {
    readonly actorId: string;
    readonly value: bigint;
    readonly wasPublic: boolean;
  }[];
  /** The earlier public figures in `total` that those values replace, as a sum of `yearQuantity`. */
  readonly replaced: bigint;
  /** The organisations that bring a public or a confidential value. */
  readonly knownInAll: number;
  /** The public values against last year's. Null for rounds, which do not recur. */
  readonly change: YearComparison | null;
}

/** Counts of the companies that `measure` finds at the end of the year. */
interface YearCompanies {
  readonly total: number;
  readonly terms: TermLines;
  /** The leading ones, then one line for the others. */
  readonly sectors: readonly SectorLine[];
  readonly stages: readonly TermCount[];
  /** The directory's other companies, by kind: with these, the counts are the directory's. */
  readonly leftOut: TermLines['kind'];
  readonly withDomain: number;
  /** By the code of their commune, where it is known. */
  readonly byCommune: ReadonlyMap<string, number>;
  /** Those that have a founding date. */
  readonly dated: number;
  readonly created: number;
  readonly withoutTown: number;
  /** How many of `total` a headline figure leaves out. */
  readonly fictitious: number;
}

export interface RegisterYear {
  readonly perimeter: CountedPerimeter;
  readonly companies: YearCompanies;
  readonly totals: readonly RegisterTotal[];
  /** From public rounds only. */
  readonly funding: YearFunding;
}

async function countCompanies(ctx: Reader, measured: DirectoryMeasure, year: number): Promise<YearCompanies> {
  const { withoutTown, fictitious } = measured;
  const counts = { total: 0, withDomain: 0, dated: 0, created: 0, withoutTown, fictitious };
  const active = new Set(measured.companies.map((one) => one.organisation.id));
  const companies: ListedRow[] = [];
  const others: ListedRow[] = [];
  for (const row of await listedRows(ctx)) {
    const { kind, activeFrom } = row;
    if (!companyKinds.includes(kind)) continue;
    const from = activeFrom === null ? null : Number.parseInt(activeFrom, 10);
    if (from === year && absenceOf(row, measured.perimeter) === null) counts.created += 1;
    if (!active.has(row.id)) {
      others.push(row);
      continue;
    }
    counts.total += 1;
    if (from !== null) counts.dated += 1;
    if (topSectors(row).length > 0) counts.withDomain += 1;
    companies.push(row);
  }
  const leftOut = (await countTermLines(ctx, others)).kind.filter((one) => !one.isPart);
  const byCommune = new Map(
    [...communeCounts(companies.filter((row) => townSide(row, measured.perimeter) === 'inside'))].flatMap(
      ([code, { count }]) => (code ? [[code, count] as const] : []),
    ),
  );
  const terms = await countTermLines(ctx, companies);
  const lines = terms.domain.map(({ code, name, count }) => ({ key: code, label: name, count }));
  const { leading, others: rest } = leadingSectors(lines, sectorSets(companies));
  const sectors = rest ? [...leading, rest] : leading;
  return { ...counts, terms, sectors, stages: await countStages(ctx, companies), leftOut, byCommune };
}

/** A year of the register. It holds confidential values: the caller applies the secrecy rules. */
export const registerYear: (ctx: Reader, year: number) => Promise<RegisterYear> = keptByArguments(readYear);

/** The known founding dates of the territory's companies, closed ones included. */
export async function foundingDates(ctx: Reader, perimeter: CountedPerimeter): Promise<string[]> {
  return (await listedRows(ctx)).flatMap((row) =>
    companyKinds.includes(row.kind) && absenceOf(row, perimeter) === null ? (row.activeFrom ?? []) : [],
  );
}

async function readYear(ctx: Reader, year: number): Promise<RegisterYear> {
  const measured = await measureYear(ctx, localActors, year);
  const measuredBefore = await measureYear(ctx, localActors, year - 1);
  const totals = await latestTotals(ctx, localActors, year);
  const figures = [...(await withConfidentialFacts(ctx, year))];
  const seen = await oncePublic(
    ctx.db,
    figures.map(([id]) => id),
    year,
  );
  const actors = await totalledActors(ctx, localActors);
  const quantitiesOf = (indicator: TypedIndicator, asOf: number): Map<string, bigint> => {
    const lines = figureLines(asOf === year ? measured : measuredBefore, {
      indicator,
      year: asOf,
      isLatest: true,
    });
    return new Map(
      lines.flatMap(({ id, reason, figures: latest }) => {
        const quantity = latest && reason === null ? yearQuantity(atLowerBound(latest)) : null;
        return quantity === null ? [] : [[id, quantity] as const];
      }),
    );
  };
  return {
    perimeter: measured.perimeter,
    funding: await yearFunding(ctx, localActors, year),
    companies: await countCompanies(ctx, measured, year),
    totals: (await indicatorsFor(ctx, localActors)).flatMap((indicator): RegisterTotal | [] => {
      const { type, code } = indicator;
      if (type === null) return [];
      const total = quoted(present(totals.get(code), 'each indicator has a total'));
      const added = idsAddedWhole(measured, type);
      const confidential = figures.flatMap(([actorId, own]) => {
        const value = added.has(actorId) ? confidentialPart(own, type, year) : null;
        return value === null ? [] : [{ actorId, value, wasPublic: seen.get(type)?.has(actorId) ?? false }];
      });
      const counted = quantitiesOf(indicator, year);
      const knownInAll = total.known + confidential.filter((one) => !counted.has(one.actorId)).length;
      const shared = { type, indicator, total, confidential, knownInAll };
      if (type === 'round') return { ...shared, replaced: 0n, change: null };
      const replaced = confidential.reduce((sum, one) => sum + (counted.get(one.actorId) ?? 0n), 0n);
      const before = quantitiesOf(indicator, year - 1);
      const isSameActors = before.size === counted.size && [...before.keys()].every((id) => counted.has(id));
      return { ...shared, replaced, change: { ...compareYears(actors, type, year - 1, year), isSameActors } };
    }),
  };
}

/** The companies for which a fact about the whole company enters the total. */
function idsAddedWhole({ companies, apart }: DirectoryMeasure, type: TotalledType): Set<string> {
  const lines =
    type === 'headcount'
      ? companies.filter(
          ({ standing, jobs, organisation }) =>
            standing === 'whole' && !(jobs && organisation.localJobs.includes(jobs)),
        )
      : [...companies, ...apart].filter((one) => amountCounts(type, one.standing));
  return new Set(lines.map((one) => one.organisation.id));
}

async function withConfidentialFacts(ctx: Reader, year: number): Promise<Map<string, FactsByType>> {
  const { rows } = await sql<{ id: string }>`select distinct s.id from (
      select actor_id, type, date from register.standing_company_fact where confidential union all (${confidentialYearlyFigures})) as f
    join register.actor as a on a.id = f.actor_id join register.actor as s on s.id = coalesce(a.survivor_id, a.id)
    where left(f.date, 4) = ${String(year)} and ${listedFor(ctx, 's')} and ${owned(ctx, 's')}`.execute(
    ctx.db,
  );
  const ids = rows.map((row) => row.id);
  return ids.length === 0 ? new Map() : readFacts(ctx, 'team', ids);
}

/** A fact that a public source also gives a value for is in the dashboard's total already. */
function confidentialPart(facts: FactsByType, type: TotalledType, year: number): bigint | null {
  const known = facts[type].filter(
    (fact) => fact.date.startsWith(String(year)) && (fact.number ?? fact.euroCents) !== null,
  );
  const secret = known.filter((fact) =>
    [fact, ...fact.repeats].every((one) => one.confidential || (one.number ?? one.euroCents) === null),
  );
  if (secret.length === 0) return null;
  return secret.reduce((sum, fact) => sum + BigInt(fact.number ?? fact.euroCents ?? 0), 0n);
}
