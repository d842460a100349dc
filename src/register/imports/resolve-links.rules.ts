import { splitNames } from '#kit/imports/rows.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { NewTarget, PlannedLink, StandingLink } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { LinkTargets } from './links/targets.rules.ts';
import type { GivenLink } from './read-row.rules.ts';

/** A link of a row whose other end was found: an actor of the register, or `line:<n>` for one that the list creates. */
export interface FoundLink extends GivenLink {
  readonly toId: string;
  /** The name that the other end bears. */
  readonly name: string;
  readonly target?: NewTarget | undefined;
}

/**
 * Who the links of a row go to, by address or by one of the names of an actor; whoever is not found, or of whom there are several,
 * is said and nothing is linked, unless `targets` plans to create it. `back` holds withdrawn actors that this list brings back.
 */
export function findLinks(
  links: readonly GivenLink[],
  from: string,
  index: ActorIndex,
  back: ReadonlySet<string>,
  targets: LinkTargets,
): { readonly links: readonly FoundLink[]; readonly remarks: readonly RowRemark[] } {
  const found: FoundLink[] = [];
  const remarks: RowRemark[] = [];
  const here = (one: KnownActor) => one.state === 'listed' || back.has(one.id);
  // Airtable and Notion separate linked records with commas, which a name may hold too.
  const apart = links.flatMap((link) => {
    if (link.targets)
      return targets
        .namesIn(link)
        .map((one) => ({ ...link, to: one.name, named: targets.find(one, link.targets?.kind) }));
    const names = index.named(link.to).length > 0 ? [link.to] : splitNames(link.to);
    return names.map((to) => ({ ...link, to, named: index.named(to) }));
  });
  for (const { named, ...link } of apart) {
    const ends = named.filter(here);
    const [end] = ends;
    if (end === undefined) remarks.push({ code: 'LINK_UNKNOWN', text: link.to });
    else if (ends.length > 1)
      remarks.push({
        code: 'LINK_AMBIGUOUS',
        text: link.to,
        actors: ends.slice(0, 5).map(({ slug }) => slug),
      });
    else if (end.id === from) remarks.push({ code: 'LINK_TO_ITSELF', text: link.to });
    else found.push({ ...link, toId: end.id, name: end.name, target: targets.planned(end.id) });
  }
  return { links: found, remarks };
}

/** What each link of a row does to those that stand; those that stand already do nothing. `standing` learns the new ones. */
export function planLinks(links: readonly FoundLink[], standing: StandingLink[]): PlannedLink[] {
  const planned: PlannedLink[] = [];
  for (const { type, toId, name, fromDate, untilDate, target } of links) {
    const same = standing.filter((one) => one.type === type && one.toId === toId);
    if (same.some((one) => one.fromDate === fromDate)) continue;
    standing.push({ type, toId, fromDate });
    planned.push({
      type,
      toId,
      name,
      fromDate,
      untilDate,
      kind: same.length === 0 ? 'new' : 'beside',
      ...(target && { target }),
    });
  }
  return planned;
}
