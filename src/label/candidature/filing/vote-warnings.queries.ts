import { sql } from 'kysely';
import { assembliesToVote, deliberationsOf } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { dossierVotes } from '../commitments/resolutions.queries.ts';

/** The names of the councils that are convened on the dossier, or were sent a note and have not voted. */
export async function councilsToVote(ctx: Ctx, candidature: Candidature): Promise<string[]> {
  const subject = `label/candidature/${candidature.id}`;
  const convened = await assembliesToVote(ctx, subject);
  const { rows: sent } = await sql<{ id: string; name: string }>`
    select council_id as id, council as name from label.council_note
    where candidature_id = ${candidature.id} and sent is not null and settled_at is null order by council`.execute(
    ctx.db,
  );
  const votes = sent.length > 0 ? await dossierVotes(ctx, candidature) : [];
  const held = votes.length > 0 ? await deliberationsOf(ctx, subject) : [];
  const hosts = new Map(held.map((one) => [one.id, one.assembly.organisationId]));
  const asked = sent.filter(
    ({ id, name }) =>
      !convened.some((one) => one.organisationId === id) &&
      !votes.some((vote) => hosts.get(vote.id) === id || isSameOrganisation(name, vote.assembly.name)),
  );
  return [...convened, ...asked].map(({ name }) => name);
}
