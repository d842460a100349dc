import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type PersonCard, personCards } from '#people/public.ts';
import { readRules } from '../assemblies/profile.queries.ts';
import { readAssembly } from '../assemblies/queries.ts';
import type { ProfileRules, QuorumShare, RuleOf } from '../law/profile.rules.ts';
import type { AssemblyNow, HoldingNow } from '../model/assembly.rules.ts';
import { type AssemblyDay, assemblyOn } from '../model/holding.rules.ts';
import type { MemberTables, ProfileTables } from '../model/member.tables.ts';
import { readCommunes } from './communes.queries.ts';

export interface MembersFound {
  readonly assembly: AssemblyNow;
  /** The civil day of the answer. */
  readonly day: string;
  readonly today: AssemblyDay<HoldingNow>;
  readonly quorumRule: RuleOf<QuorumShare>;
  readonly substitutesRule: ProfileRules['substitutes'];
  /** By person: names that this reader may read; e-mails are for the secretariat's pages only. */
  readonly people: ReadonlyMap<string, PersonCard>;
  /** By person. */
  readonly communes: ReadonlyMap<string, string>;
}

/**
 * The members of an assembly: the one of this address, else of the reader's organisation, else the one being read.
 * A name that is for the organisation alone is blank (null) for anybody else.
 */
export async function findMembers(
  ctx: Pick<Ctx, 'db' | 'now' | 'council'>,
  asked: { readonly organisationId: string | null; readonly slug?: string },
): Promise<MembersFound | null> {
  const id = await assemblyId(ctx, asked);
  if (id === null) return null;
  const day = civilDay(ctx.now());
  const assembly = await readAssembly(ctx.db.withTables<MemberTables>(), id, day);
  const named = [...assembly.holdings, ...assembly.substitutes].map((one) => one.personId);
  const cards = await personCards(ctx, named);
  const own = assembly.organisationId === asked.organisationId;
  const people = own
    ? cards
    : new Map(
        [...cards].map(([personId, card]) => [
          personId,
          { ...card, email: null, name: card.naming === 'public' ? card.name : null },
        ]),
      );
  const rules = await readRules(ctx.db.withTables<ProfileTables>(), assembly);
  const today = assemblyOn(assembly.holdings, assembly.seats, day, rules.quorum);
  const communes = await readCommunes(ctx.db, id);
  return {
    assembly,
    day,
    today,
    quorumRule: rules.quorum,
    substitutesRule: rules.substitutes,
    people,
    communes,
  };
}

async function assemblyId(
  ctx: Pick<Ctx, 'db' | 'council'>,
  asked: { readonly organisationId: string | null; readonly slug?: string },
): Promise<string | null> {
  const assemblies = await ctx.db
    .withTables<MemberTables>()
    .selectFrom('council.assembly')
    .select(['id', 'slug', 'organisation_id'])
    .where((where) =>
      where.or([where('open_to', '=', 'everybody'), where('organisation_id', '=', asked.organisationId)]),
    )
    .orderBy('name')
    .orderBy('slug')
    .execute();
  if (asked.slug !== undefined) return assemblies.find((one) => one.slug === asked.slug)?.id ?? null;
  const own = assemblies.find((one) => one.organisation_id === asked.organisationId);
  return (own ?? assemblies.find((one) => one.organisation_id === ctx.council?.id))?.id ?? null;
}

/** An assembly as a module that puts files before it needs to know it. */
export interface Committee {
  readonly assemblyId: string;
  readonly organisationId: string;
  readonly name: string;
  /** As its rules say; vacant ones included. */
  readonly seats: number;
  readonly quorum: RuleOf<QuorumShare>;
  readonly castingVote: boolean;
  /** Who sits today, by number of seat. */
  readonly members: readonly { readonly seat: number; readonly personId: string }[];
}

/** The assembly of this organisation with its members today; null when it has none. */
export async function findCommittee(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
): Promise<Committee | null> {
  const found = await findMembers(ctx, { organisationId });
  // Without an assembly of its own, an organisation is shown the one being read.
  if (found?.assembly.organisationId !== organisationId) return null;
  const { assembly, today, quorumRule } = found;
  const { castingVote } = await readRules(ctx.db.withTables<ProfileTables>(), assembly);
  return {
    assemblyId: assembly.id,
    organisationId,
    name: assembly.name,
    seats: assembly.seats,
    quorum: quorumRule,
    castingVote: castingVote.value === 'yes',
    members: today.sitting.map(({ number, personId }) => ({ seat: number, personId })),
  };
}
