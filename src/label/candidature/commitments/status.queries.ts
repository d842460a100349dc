// Whatever shows, counts or files a dossier's commitments reads them here, with what their council has not voted.
import { sql } from 'kysely';
import { deliberationsOf, resolutionsOf } from '#council/public.ts';
import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { dossierVotes } from './resolutions.queries.ts';

/**
 * One that was first typed in a note, here or on the site that it came from, is `awaited` until its vote is confirmed, or else
 * `notVoted`: neither counted nor filed. Any other is `rejected` if its owner's latest vote was, and counts until it is withdrawn.
 */
export type Reservation = 'awaited' | 'notVoted' | 'rejected';

export type DossierCommitment = Commitment & { readonly reservation?: Reservation };

interface Origins {
  readonly standing: Candidature['standing'];
  /** For each commitment that was first typed in a note, the council that got this note. */
  readonly recipients: Readonly<Record<string, string | null>>;
}

/** One that the team has published is no longer a proposal, but may be `rejected`. The votes that are read here are public. */
export async function dossierCommitments(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<DossierCommitment[]> {
  const subject = `label/candidature/${candidatureId}`;
  const commitments = await commitmentsOf(ctx, subject);
  if (commitments.length === 0) return commitments;
  const { rows } = await sql<Origins>`
    select standing, (select coalesce(jsonb_object_agg(c.id, n.council_id), '{}') from evidence.commitment as c
      left join label.council_note as n on n.id::text = split_part(c.key, '/', 2)
      where c.subject = ${subject} and c.key like 'note/%') as recipients
    from label.candidature where id = ${candidatureId}`.execute(ctx.db);
  if (!rows[0]) return commitments;
  const { standing, recipients } = rows[0];
  const votes = await dossierVotes(ctx, { id: candidatureId, standing });
  const isOpen = commitments.some((one) => one.publishedAt === null);
  if (!isOpen && votes.every(({ outcome }) => outcome !== 'rejected')) return commitments;
  const held = votes.length > 0 ? await deliberationsOf(ctx, subject) : [];
  const hosts = new Map(held.map((one) => [one.id, one.assembly.organisationId]));
  const resolutions = resolutionsOf(commitments, votes);
  return commitments.map((one): DossierCommitment => {
    const { id, owner, resolutionId } = one;
    if (resolutions.get(id)?.isConfirmed) return one;
    const latest = votes.find(
      (vote) =>
        (recipients[id] && hosts.get(vote.id) === recipients[id]) ||
        isSameOrganisation(owner, vote.assembly.name),
    );
    const isRejected = latest?.outcome === 'rejected';
    if (one.publishedAt === null && (id in recipients || one.importedAsProposed))
      return { ...one, reservation: resolutionId === null || isRejected ? 'notVoted' : 'awaited' };
    return isRejected ? { ...one, reservation: 'rejected' } : one;
  });
}

async function readRejected(ctx: Pick<Ctx, 'db'>, subject: string): Promise<string[]> {
  const id = subject.replace('label/candidature/', '');
  const commitments = isId(id) ? await dossierCommitments(ctx, id) : [];
  return commitments.flatMap((one) => (one.reservation === 'rejected' ? one.id : []));
}

/** For the public pages of commitments, which know an application only as a subject. */
export const rejectedPledges: typeof readRejected = cached({
  dependsOn: ['label', 'evidence', 'council', 'people'],
  limit: 1000,
  load: readRejected,
});

export function isCounted({ reservation }: DossierCommitment): boolean {
  return reservation !== 'notVoted';
}
