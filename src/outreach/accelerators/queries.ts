import type { Cohort } from '#champions/public.ts';
import { type Award, awardsTo } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import {
  type Actor,
  type FactsByType,
  findActor,
  findActors,
  isCompanyKind,
  publicFacts,
  relationTypes,
} from '#register/public.ts';
import { cohortsByActor } from '../core/cohorts.queries.ts';

export interface SupportedCompany {
  readonly actor: Actor;
  /** The start of its earliest dated link to the accelerator. */
  readonly since: PartialDate | null;
  readonly linkNames: readonly Said[];
  readonly facts: FactsByType;
  readonly cohorts: readonly Cohort[];
}

export interface AcceleratorRecord {
  /** Null without a SIREN: its awards cannot be looked for. */
  readonly awards: readonly Award[] | null;
  readonly companies: readonly SupportedCompany[];
}

/** The companies linked to an organisation, or only those that it incubated or accelerated. */
export async function readLinkedCompanies(
  ctx: Ctx,
  { slug }: Actor,
  isSupportOnly = false,
): Promise<SupportedCompany[]> {
  const links = ((await findActor(ctx, slug))?.relations ?? []).filter(({ type, to }) =>
    isSupportOnly
      ? to.slug === slug && (type === 'accelerated_by' || type === 'incubated_by')
      : to.slug === slug || type === 'partner_of',
  );
  if (links.length === 0) return [];
  const bySlug = Map.groupBy(links, ({ from, to }) => (to.slug === slug ? from.slug : to.slug));
  const actors = [...(await findActors(ctx, [...bySlug.keys()])).values()].filter(
    (one) => isSupportOnly || isCompanyKind(one.kind),
  );
  const facts = await publicFacts(ctx, [...bySlug.keys()]);
  const places = await cohortsByActor(ctx, actors);
  return actors
    .sort((a, b) => a.name.localeCompare(b.name, 'fr'))
    .flatMap((actor) => {
      const known = facts.get(actor.slug);
      const own = bySlug.get(actor.slug) ?? [];
      const [since = null] = own.flatMap(({ fromDate }) => fromDate ?? []).sort();
      const linkNames = [...new Set(own.map(({ type }) => relationTypes[type].outward))];
      return known ? [{ actor, since, linkNames, facts: known, cohorts: places.get(actor.slug) ?? [] }] : [];
    });
}

/** Public awards and public facts only. */
export async function readAccelerator(ctx: Ctx, actor: Actor): Promise<AcceleratorRecord> {
  return {
    awards: actor.siren === null ? null : await awardsTo(ctx, actor.siren),
    companies: await readLinkedCompanies(ctx, actor, true),
  };
}
