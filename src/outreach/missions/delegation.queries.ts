import type { Cohort } from '#champions/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { actorLogos, type Need, namedCompanies, publicNeeds, type StoredLogo } from '#register/public.ts';
import { cohortsByActor } from '../core/cohorts.queries.ts';
import {
  type Delegate,
  delegatesOf,
  delegationOf,
  type Mission,
  type NamedTerritory,
  standOf,
} from '../core/model.rules.ts';
import { listTerritories } from './queries.ts';

export interface Listing {
  readonly id: string;
  readonly territory: NamedTerritory;
  readonly takesRequests: boolean;
}

/** By slug, where each member that has a public profile is listed. */
export async function listingsOf(ctx: Ctx, mission: Mission): Promise<Map<string, Listing>> {
  const slugs = delegationOf(mission).map((one) => one.slug);
  const listings = new Map<string, Listing>();
  for (const territory of await listTerritories(ctx)) {
    if (listings.size === slugs.length) break;
    for (const { id, slug, obstacle } of await namedCompanies({ db: ctx.db, territory }, slugs))
      listings.set(slug, { id, territory, takesRequests: obstacle === null });
  }
  return listings;
}

/** A member as the page, the frame and the booklet show it. All of it is public. */
export interface DelegateCard extends Delegate {
  readonly logo: StoredLogo | undefined;
  readonly stand: string | null;
  readonly needs: readonly Need[];
  readonly cohorts: readonly Cohort[];
  readonly listing: Listing | undefined;
}

export async function readDelegateCards(ctx: Ctx, mission: Mission): Promise<DelegateCard[]> {
  const listings = await listingsOf(ctx, mission);
  const slugs = [...listings.keys()];
  const logos = await actorLogos(ctx, slugs);
  const needs = await publicNeeds(ctx, slugs, civilDay(ctx.now()));
  const cohorts = await cohortsByActor(ctx, delegationOf(mission));
  return delegatesOf(mission).map((one) => ({
    ...one,
    logo: logos.get(one.key),
    stand: standOf(mission, one),
    needs: needs.get(one.key) ?? [],
    cohorts: cohorts.get(one.key) ?? [],
    listing: listings.get(one.key),
  }));
}
