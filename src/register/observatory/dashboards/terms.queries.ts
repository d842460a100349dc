// Counts by kind and by sector, under the names that the territory gave.

import { kindOf, sectorsOf, standingFields } from '#register/actors/actors/display.rules.ts';
import { ownKinds, ownKindsOfActors } from '#register/actors/actors/own-kinds.queries.ts';
import { facetNames, subdomainNames } from '#register/actors/actors/subdomains.queries.ts';
import type { OwnField } from '#register/actors/core/actor.rules.ts';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import { keptUntilAct } from '#register/actors/core/last-change.queries.ts';
import { type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { topSectors } from '#register/actors/model/subdomain.rules.ts';
import { isDomain } from '#register/actors/model/taxonomy.rules.ts';
import { localRows } from '#register/actors/places/local-rows.queries.ts';
import { facetLines, type TermCount, type TermCounts, withOwnTerms } from './dashboard.rules.ts';

/** An actor that has an own kind or sector counts there, and not under the shipped one above it. */
export async function countTerms(ctx: Reader, rows: readonly ListedRow[]): Promise<TermCounts> {
  const [own, nameOf] = [await keptOwnKinds(ctx), await facetNames(ctx)];
  const [byKind, bySector] = [new Map<string, TermCount>(), new Map<string, TermCount>()];
  for (const { id, kind, domains, subdomains } of rows) {
    const ownKind = own.get(id);
    add(byKind, kindOf(ownKind ? { kind, ownKind } : { kind }));
    const actor = { domains: domains.filter(isDomain), subdomains: standingFields(subdomains, nameOf) };
    for (const sector of sectorsOf(actor)) add(bySector, sector);
  }
  return { kind: largestFirst(byKind), domain: largestFirst(bySector) };
}

interface TermLine extends TermCount {
  /** It is counted in the shipped kind or sector above it too, and named « dont … ». */
  readonly isPart: boolean;
}

export type TermLines = Readonly<Record<keyof TermCounts, readonly TermLine[]>>;

/** The directory's count of each shipped kind and sector, the largest first, with the territory's own as the dashboard shows them. */
export async function countTermLines(ctx: Reader, rows: readonly ListedRow[]): Promise<TermLines> {
  const terms = await countTerms(ctx, rows);
  const linesOf = (facet: keyof TermCounts, codes: readonly string[]): TermLine[] => {
    const counts = [...Map.groupBy(codes, (code) => code)].map(([value, all]) => ({
      value,
      label: null,
      count: all.length,
    }));
    const shipped = facetLines(facet, counts, everyActor).sort(
      (a, b) => b.count - a.count || a.key.localeCompare(b.key),
    );
    const lines = withOwnTerms(facet, shipped, terms);
    return lines.map(({ key, label, count }) => ({
      code: key,
      name: label,
      count,
      isOwn: key.includes('.'),
      isPart: lines.some((one) => key.startsWith(`${one.key}.`)),
    }));
  };
  return {
    kind: linesOf(
      'kind',
      rows.map((row) => row.kind),
    ),
    domain: linesOf('domain', rows.flatMap(topSectors)),
  };
}

/** The same for every listed actor. */
export const listedTerms: (ctx: Reader) => Promise<TermLines> = keptUntilAct(async (ctx) =>
  countTermLines(ctx, await listedRows(ctx)),
);

/** The same for those that are in the territory. */
export const localTerms: (ctx: Reader) => Promise<TermLines> = keptUntilAct(async (ctx) =>
  countTermLines(ctx, await localRows(ctx)),
);

export async function hasOwnTerms(ctx: Reader): Promise<boolean> {
  if ((await subdomainNames(ctx)).size > 0) return true;
  return (await definedKinds(ctx)).length > 0 && (await keptOwnKinds(ctx)).size > 0;
}

const definedKinds = keptDuringEdits(ownKinds);
const keptOwnKinds = keptUntilAct(ownKindsOfActors);

function add(counts: Map<string, TermCount>, { code, name }: OwnField): void {
  counts.set(code, { code, name, isOwn: code.includes('.'), count: (counts.get(code)?.count ?? 0) + 1 });
}

function largestFirst(counts: ReadonlyMap<string, TermCount>): TermCount[] {
  return [...counts.values()].sort((a, b) => b.count - a.count || a.code.localeCompare(b.code));
}
