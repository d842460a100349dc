import { withAcronym } from '../core/acronym.rules.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { ActorFilters } from '../model/filters.rules.ts';
import { linkedKey, linkedLabel, type OwnFacet } from '../model/own-filters.rules.ts';
import { matchedActors } from './filters.queries.ts';
import { mostLinked } from './linked.queries.ts';

const offeredMax = 20;

/** Offers the organisations that most of the results are linked to. It searches too, so call it before `matchedActors`. */
export async function withLinkedFacet(
  ctx: Reader,
  filters: ActorFilters,
  facets: OwnFacet[],
): Promise<OwnFacet[]> {
  const targets = await mostLinked(ctx);
  if (targets.length === 0) return facets;
  const own = (filters.own ?? []).filter(([name]) => name !== linkedKey);
  const { total, ranks } = await matchedActors(
    ctx,
    { ...filters, own },
    targets.flatMap((one) => one.ranks),
  );
  const passing = new Set(ranks('name', new Map(), 0, total));
  const { choices = [], applied = [] } = facets.find(({ key }) => key === linkedKey) ?? {};
  const offered = targets
    .map((one) => ({ ...one, name: withAcronym(one.name, one.otherNames) }))
    .map((one) => ({
      code: one.slug,
      label: { fr: one.name, en: one.name },
      count: one.ranks.filter((rank) => passing.has(rank)).length,
    }))
    .filter(({ code, count }) => count > 0 && !choices.some((one) => one.code === code))
    .sort((a, b) => b.count - a.count || a.code.localeCompare(b.code))
    .slice(0, offeredMax);
  if (offered.length === 0) return facets;
  return [
    ...facets.filter(({ key }) => key !== linkedKey),
    { key: linkedKey, label: linkedLabel, input: 'choices', choices: [...choices, ...offered], applied },
  ];
}
