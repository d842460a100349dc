import type { CandidatureIdentity, ExpertIdentity } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { holdersOf, listOrganisations, personName, servedBy } from '#people/public.ts';
import { actorSirens } from '#register/public.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import type { CandidatureTables, LabelTables, SupportTables } from '../../model/tables.ts';

type Reading = Pick<Ctx, 'db' | 'now'>;

/** An expert with the last version of their profile; version 0 while there is none, and nothing is known then. */
export interface KnownExpert extends ExpertIdentity {
  readonly id: string;
  readonly version: number;
  readonly expertises: readonly string[];
}

/** Who holds a mandate of expert today, and those of `also` whose mandate ended while they are still entrusted with something. */
export async function knownExperts(ctx: Reading, also: readonly string[] = []): Promise<KnownExpert[]> {
  const holders = await holdersOf(ctx, 'expert');
  const others = [...new Set(also)].filter((id) => !holders.some((one) => one.id === id));
  const names = await personName(ctx, others);
  const people = [...holders, ...others.map((id) => ({ id, name: names.get(id) ?? null }))];
  const ids = people.map((one) => one.id);
  if (ids.length === 0) return [];
  const profiles = await ctx.db
    .withTables<JuryTables>()
    .selectFrom('label.expert_profile')
    .selectAll()
    .distinctOn('expert_id')
    .where('expert_id', 'in', ids)
    .orderBy('expert_id')
    .orderBy('version', 'desc')
    .execute();
  const byExpert = new Map(profiles.map((row) => [row.expert_id, row]));
  const served = Map.groupBy(await servedBy(ctx, ids), (one) => one.personId);
  return people.map(({ id, name }) => {
    const profile = byExpert.get(id);
    return {
      ...{ id, name, version: profile?.version ?? 0, organisation: profile?.organisation ?? '' },
      ...{ siren: profile?.siren ?? null, territories: profile?.territories ?? [] },
      ...{ expertises: profile?.expertises ?? [], ties: profile?.ties ?? [] },
      served: (served.get(id) ?? []).map((one) => ({ id: one.organisationId, name: one.organisationName })),
    };
  });
}

/** Who these candidatures are: the last identity the office kept, their carriers, the territory they declared, the letters signed for them. */
export async function candidatureIdentities(
  ctx: Reading,
  ids: readonly string[],
): Promise<ReadonlyMap<string, CandidatureIdentity>> {
  if (ids.length === 0) return new Map();
  const candidatures = await ctx.db
    .withTables<LabelTables & ExpertsTables>()
    .selectFrom('label.candidature as candidature')
    .leftJoin('label.candidature_identity as known', 'known.candidature_id', 'candidature.id')
    .select(['candidature.id', 'candidature.organisation_id', 'candidature.carrier'])
    .select(['candidature.title_fr', 'candidature.title_en', 'known.sirens', 'known.territories'])
    .distinctOn('candidature.id')
    .where('candidature.id', 'in', ids)
    .orderBy('candidature.id')
    .orderBy('known.version', (order) => order.desc().nullsLast())
    .execute();
  const declared = await ctx.db
    .withTables<CandidatureTables>()
    .selectFrom('label.standing_territory')
    .select(['candidature_id', 'code'])
    .where('candidature_id', 'in', ids)
    .orderBy('code')
    .execute();
  const places = Map.groupBy(declared, (one) => one.candidature_id);
  const letters = Map.groupBy(await signedFor(ctx, ids), (one) => one.candidatureId);
  const organisations = new Map((await listOrganisations(ctx)).map((one) => [one.id, one.name]));
  return new Map(
    candidatures.map((row) => [
      row.id,
      {
        organisationId: row.organisation_id,
        names: [row.carrier, organisations.get(row.organisation_id) ?? '', row.title_fr, row.title_en],
        sirens: row.sirens ?? [],
        territories: [
          ...new Set([...(row.territories ?? []), ...(places.get(row.id) ?? []).map((one) => one.code)]),
        ],
        letters: letters.get(row.id) ?? [],
      },
    ]),
  );
}

/** Every letter ever signed for them. One that the team set aside still says who supported it. */
async function signedFor(ctx: Reading, ids: readonly string[]) {
  const rows = await ctx.db
    .withTables<SupportTables>()
    .selectFrom('label.letter as letter')
    .innerJoin('label.letter_invitation as invitation', 'invitation.id', 'letter.invitation_id')
    .select([
      'letter.candidature_id',
      'letter.structure_name',
      'letter.promise_kind',
      'invitation.actor_slug',
    ])
    .where('letter.candidature_id', 'in', ids)
    .orderBy('letter.signed_at')
    .orderBy('letter.id')
    .execute();
  const sirens = await actorSirens(
    ctx,
    rows.flatMap((row) => row.actor_slug ?? []),
  );
  return rows.map((row) => ({
    candidatureId: row.candidature_id,
    structure: row.structure_name,
    siren: sirens.get(row.actor_slug ?? '') ?? null,
    promises: row.promise_kind !== null,
  }));
}
