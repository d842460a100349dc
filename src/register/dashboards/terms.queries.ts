// Counts by kind and by sector, under the names that the territory gave.
import { kindOf, sectorsOf, standingFields } from '../actors/display.rules.ts';
import { ownKindsOfActors } from '../actors/own-kinds.queries.ts';
import { facetNames, subdomainNames } from '../actors/subdomains.queries.ts';
import type { OwnField } from '../core/actor.rules.ts';
import { keptUntilAct } from '../core/last-change.queries.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { isDomain } from '../model/taxonomy.rules.ts';
import type { TermCount, TermCounts } from './dashboard.rules.ts';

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

/** The same for every listed actor. */
export const listedTerms: (ctx: Reader) => Promise<TermCounts> = keptUntilAct(async (ctx) =>
  countTerms(ctx, await listedRows(ctx)),
);

export async function hasOwnTerms(ctx: Reader): Promise<boolean> {
  return (await subdomainNames(ctx)).size > 0 || (await keptOwnKinds(ctx)).size > 0;
}

const keptOwnKinds = keptUntilAct(ownKindsOfActors);

function add(counts: Map<string, TermCount>, { code, name }: OwnField): void {
  counts.set(code, { code, name, isOwn: code.includes('.'), count: (counts.get(code)?.count ?? 0) + 1 });
}

function largestFirst(counts: ReadonlyMap<string, TermCount>): TermCount[] {
  return [...counts.values()].sort((a, b) => b.count - a.count || a.code.localeCompare(b.code));
}
