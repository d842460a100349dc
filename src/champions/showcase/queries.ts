import type { Ctx } from '#kit/context/ctx.ts';
import {
  actorLogos,
  cachedForActors,
  type FactSource,
  type FactsByType,
  formerNames,
  type HeadlineType,
  listedActors,
  publicFacts,
  publicNeeds,
  publicTags,
} from '#register/public.ts';
import { cohortCompanies, cohortDependencies, membersOf } from '../cohorts/queries.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import { type Champion, championOf, sourcesOf } from './rules.ts';
import { type CohortTotal, cohortTotal } from './totals.rules.ts';

type Reader = Pick<Ctx, 'db' | 'territory'>;

export interface Showcase {
  /** The members that may be named. The cohort's size is its `selected`. */
  readonly champions: readonly Champion[];
  /** The others, which count in the totals. Their facts' sources and investors would name them. */
  readonly unnamed: readonly { readonly slug: string; readonly facts: FactsByType }[];
  /** How many members their team hid since. They count in no total. */
  readonly teamOnly: number;
  readonly totals: Readonly<Record<HeadlineType, CohortTotal>>;
  /** Of the totals and the charts, for the named members. */
  readonly sources: readonly FactSource[];
}

/** These listed companies with their public facts on this day, by name. */
export async function readChampions(ctx: Reader, slugs: readonly string[], day: string): Promise<Champion[]> {
  const actors = await listedActors(ctx, slugs);
  const facts = await publicFacts(ctx, slugs);
  const logos = await actorLogos(ctx, slugs);
  const needs = await publicNeeds(ctx, slugs, day);
  return actors.flatMap((actor) => {
    const own = facts.get(actor.slug);
    return own
      ? { ...championOf(actor, own, logos.get(actor.slug), day), needs: needs.get(actor.slug) ?? [] }
      : [];
  });
}

/** The members are those that were published, whatever became of their profiles. */
export const readShowcase: (ctx: Reader, cohort: Cohort, day: string) => Promise<Showcase> = cachedForActors<
  [Cohort, string],
  Showcase
>({
  ...cohortDependencies,
  load: async (ctx, cohort, day) => {
    const companies = await cohortCompanies(ctx, cohort);
    const slugs = companies.map((one) => one.member.slug);
    const [logos, former] = [await actorLogos(ctx, slugs), await formerNames(ctx, slugs)];
    const [needs, tags] = [await publicNeeds(ctx, slugs, day), await publicTags(ctx, slugs)];
    const otherWords = (slug: string): string[] => [...(former.get(slug) ?? []), tags.get(slug) ?? ''];
    const all = companies.map(({ member, actor, facts }) => ({
      member,
      champion: {
        ...championOf(actor, facts, logos.get(member.slug), day, otherWords(member.slug)),
        needs: needs.get(member.slug) ?? [],
        url: member.elsewhere?.url,
        archived: member.status !== 'listed',
        handPick: cohort.callPath ? undefined : member.handPick,
      },
    }));
    const champions = all.filter((one) => one.member.status !== 'unnamed').map((one) => one.champion);
    const unnamed = companies
      .filter((one) => one.member.status === 'unnamed')
      .map(({ member, facts }) => ({ slug: member.slug, facts }));
    const total = (type: HeadlineType): CohortTotal =>
      cohortTotal(
        all.map((one) => one.champion),
        type,
        day,
      );
    const totals = { round: total('round'), turnover: total('turnover'), headcount: total('headcount') };
    const hidden = new Set(unnamed.flatMap(({ facts }) => [...facts.turnover, ...facts.headcount]));
    const facts = [
      ...champions.flatMap((one) => one.headlines.round.stated ?? []),
      ...champions.flatMap((one) => [
        ...one.headlines.round.facts,
        ...one.headlines.headcount.facts,
        ...one.offices,
      ]),
      ...[...totals.turnover.years, ...totals.headcount.years].flatMap((one) =>
        one.facts.filter((fact) => !hidden.has(fact)),
      ),
    ];
    const teamOnly = (await membersOf(ctx, cohort)).filter((one) => one.isTeamOnly).length;
    return { champions, unnamed, teamOnly, totals, sources: sourcesOf(facts) };
  },
});
