import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  actorLogos,
  cachedForActors,
  type FactSource,
  type HeadlineType,
  listedActors,
  publicFacts,
} from '#register/public.ts';
import { membersOf } from '../cohorts/queries.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import { type Champion, type CohortTotal, championOf, cohortTotal, sourcesOf } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'territory'>;

export interface Showcase {
  readonly champions: readonly Champion[];
  readonly totals: Readonly<Record<HeadlineType, CohortTotal>>;
  /** Of the totals and the charts. */
  readonly sources: readonly FactSource[];
}

/** These companies with their public facts on this day, by name. Every page and file of the showcase reads through here. */
export async function readChampions(ctx: Reader, slugs: readonly string[], day: string): Promise<Champion[]> {
  const actors = await listedActors(ctx, slugs);
  const facts = await publicFacts(ctx, slugs);
  const logos = await actorLogos(ctx, slugs);
  return actors.flatMap((actor) => {
    const own = facts.get(actor.slug);
    return own ? championOf(actor, own, logos.get(actor.slug), day) : [];
  });
}

/** A published cohort does not change, so it depends on the register alone. */
export const readShowcase: (ctx: Reader, cohort: Cohort, day: string) => Promise<Showcase> = cachedForActors({
  actors: (cohort, _day) => sql`select actor_id from champions.cohort_company where cohort_id = ${cohort.id}`,
  load: async (ctx, cohort: Cohort, day: string) => {
    const members = await membersOf(ctx, cohort);
    const champions = await readChampions(
      ctx,
      members.map((one) => one.slug),
      day,
    );
    const total = (type: HeadlineType): CohortTotal => cohortTotal(champions, type, day);
    const totals = { round: total('round'), turnover: total('turnover'), headcount: total('headcount') };
    const facts = [
      ...champions.flatMap((one) => [...one.headlines.round.facts, ...one.offices]),
      ...[...totals.turnover.years, ...totals.headcount.years].flatMap((one) => one.facts),
    ];
    return { champions, totals, sources: sourcesOf(facts) };
  },
});
