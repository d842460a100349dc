// The facets of the whole directory, counted from the rows that pictures read anyway. The search index takes seconds to load.
import { sql } from 'kysely';
import { rowCounter } from '#kit/cache/row-counter.ts';
import { subdomainNames } from '../actors/subdomains.queries.ts';
import { cachedCounts, type Those } from '../core/cache.queries.ts';
import { byName, communeCounts, type ListedRow, listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import { facetValues } from './index/documents.rules.ts';
import type { Selection } from './index/select-actors.rules.ts';

export type Counted = Pick<Selection, 'counts' | 'match' | 'ignored' | 'nameOf' | 'townsOf'>;

export const kindCounts = rowCounter<ListedRow>(byName, facetValues.kind);
export const layerCounts = rowCounter<ListedRow>(byName, facetValues.layer);
const domainCounts = rowCounter<ListedRow>(byName, facetValues.domain);

/** By list of reasons, as JSON. */
const reasonCounts = cachedCounts(
  (ctx: Reader, those: Those) => sql<{ rank: number; value: string }>`
    select a.rank, coalesce(i.reasons, '[]') as value from register.actor as a
    left join (select actor_id, jsonb_agg(distinct reason)::text as reasons from register.actor_inclusion
      where ${those('actor_id')} group by actor_id) as i on i.actor_id = a.id
    where ${listedFor(ctx, 'a')} and ${owned(ctx, 'a')} and ${those('a.id')}`,
);

export async function wholeCounts(ctx: Reader): Promise<Counted> {
  const [rows, byReasons, own] = await Promise.all([listedRows(ctx), reasonCounts(ctx), subdomainNames(ctx)]);
  const [total, towns, inclusion] = [rows.length, communeCounts(rows), new Map<string, number>()];
  for (const [reasons, count] of byReasons)
    for (const value of facetValues.inclusion({ reasons: JSON.parse(reasons) }))
      inclusion.set(value, (inclusion.get(value) ?? 0) + count);
  const commune = new Map([...towns].map(([code, { count }]) => [code ?? unknownValue, count]));
  const facets = {
    kind: kindCounts(rows),
    layer: layerCounts(rows),
    domain: domainCounts(rows),
    commune,
    inclusion,
  };
  const without = { kind: total, layer: total, domain: total, commune: total, inclusion: total };
  const nameOf: Counted['nameOf'] = (facet, value) => {
    if (facet === 'domain') return own.get(value) ?? null;
    const town = facet === 'commune' && towns.get(value)?.name;
    return town ? { fr: town, en: town } : null;
  };
  return { counts: { total, facets, without }, match: 'exact', ignored: [], nameOf, townsOf: () => [] };
}
