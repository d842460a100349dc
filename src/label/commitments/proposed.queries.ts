// A pledge that was first typed in a note is only proposed to its council, until the team confirms the vote.
import { sql } from 'kysely';
import { deliberationsOf, resolutionsOf } from '#council/public.ts';
import type { Commitment } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { dossierVotes } from './resolutions.queries.ts';

/** By commitment id. One that is `notVoted` is neither counted nor filed. */
export type Proposed = ReadonlyMap<string, 'awaited' | 'notVoted'>;

/** Those of these commitments that are only proposed. One that the team has published stands. */
export async function proposedPledges(
  ctx: Pick<Ctx, 'db'>,
  { standing }: Pick<Candidature, 'standing'>,
  commitments: readonly Commitment[],
): Promise<Proposed> {
  const proposed = new Map<string, 'awaited' | 'notVoted'>();
  const ids = commitments.filter((one) => one.publishedAt === null).map(({ id }) => id);
  if (ids.length === 0) return proposed;
  const { rows } = await sql<{ id: string; councilId: string | null }>`
    select c.id, n.council_id as "councilId" from evidence.commitment as c
    left join label.council_note as n on n.id::text = split_part(c.key, '/', 2)
    where c.id = any(${ids}::uuid[]) and c.key like 'note/%'`.execute(ctx.db);
  const recipients = new Map(rows.map(({ id, councilId }) => [id, councilId]));
  const typed = commitments.filter(({ id }) => recipients.has(id));
  for (const [subject, pledges] of Map.groupBy(typed, (one) => one.subject)) {
    const votes = await dossierVotes(ctx, { id: subject.replace('label/candidature/', ''), standing });
    const held = await deliberationsOf(ctx, subject);
    const hosts = new Map(held.map((one) => [one.id, one.assembly.organisationId]));
    const resolutions = resolutionsOf(pledges, votes);
    for (const { id, owner, resolutionId } of pledges) {
      if (resolutions.get(id)?.isConfirmed) continue;
      const latest = votes.find(
        (vote) => hosts.get(vote.id) === recipients.get(id) || isSameOrganisation(owner, vote.assembly.name),
      );
      proposed.set(id, resolutionId === null || latest?.outcome === 'rejected' ? 'notVoted' : 'awaited');
    }
  }
  return proposed;
}

export function countedPledges(commitments: readonly Commitment[], proposed: Proposed): Commitment[] {
  return commitments.filter(({ id }) => proposed.get(id) !== 'notVoted');
}
