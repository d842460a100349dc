import { type Commitment, corrected, findPiece } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { commitmentsWithRenewals } from '../../candidature/commitments/label-commitments.queries.ts';
import { citedResolutions, type Resolutions } from '../../candidature/commitments/resolutions.queries.ts';
import type { DossierCommitment } from '../../candidature/commitments/status.queries.ts';
import {
  type CommitmentStanding,
  commitmentStanding,
  type Slippage,
  slippageOf,
} from '../../model/commitment-standing.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { Delivery } from './commitment-facts.rules.ts';
import type { Meeting } from './follow-up-form.rules.ts';
import { withPayments } from './payments.queries.ts';
import { followedOf } from './progress.rules.ts';

/** A published commitment with everything that followed. */
export interface Followed {
  readonly commitment: DossierCommitment;
  readonly deliveries: readonly Delivery[];
  readonly standing: CommitmentStanding;
  readonly slippage: Slippage | null;
  /** On a territory's own site, the outcome that its office recorded. */
  readonly officeFinding?: CommitmentStanding | undefined;
  readonly resolutions?: Resolutions;
}

/** The published commitments of a candidature and where each stands today. Unpublished ones are only for its team. */
export async function readFollowUp(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
  withUnpublished = false,
): Promise<Followed[]> {
  const commitments = await withPayments(ctx, await commitmentsWithRenewals(ctx, candidatureId));
  const deliveries = await readDeliveries(ctx, commitments);
  const today = civilDay(ctx.now());
  return commitments
    .filter((one) => withUnpublished || one.publishedAt !== null)
    .map((commitment) => {
      const own = deliveries.filter((one) => one.commitmentId === commitment.id);
      const followed = followedOf(commitment, own);
      return {
        commitment,
        deliveries: own,
        standing: commitmentStanding(followed, today),
        slippage: slippageOf(followed, today),
      };
    });
}

/** The same for a page, with the resolutions that they cite. */
export async function followUpWithResolutions(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidature: Candidature,
  withUnpublished = false,
): Promise<Followed[]> {
  // A renewal's unpublished commitments are read in its own dossier.
  const followed = (await readFollowUp(ctx, candidature.id, withUnpublished)).filter(
    ({ commitment }) =>
      commitment.publishedAt !== null || commitment.subject === `label/candidature/${candidature.id}`,
  );
  const resolutions = await citedResolutions(
    ctx,
    candidature,
    followed.map((one) => one.commitment),
  );
  return followed.map((one) => ({ ...one, resolutions }));
}

async function readDeliveries(ctx: Pick<Ctx, 'db'>, commitments: readonly Commitment[]): Promise<Delivery[]> {
  const ids = commitments.map((one) => one.id);
  if (ids.length === 0) return [];
  const rows = await ctx.db
    .withTables<LifeTables>()
    .selectFrom('label.delivery')
    .selectAll()
    .where('commitment_id', 'in', ids)
    .orderBy('at')
    .orderBy('id')
    .execute();
  const deliveries: Delivery[] = [];
  for (const row of rows) {
    const piece = row.piece_id === null ? null : await findPiece(ctx, row.piece_id);
    deliveries.push({
      id: row.id,
      commitmentId: row.commitment_id,
      outcome: row.outcome,
      happened: row.happened,
      said: row.said,
      piece: piece && { id: piece.id, filename: piece.filename, sha256: piece.sha256 },
      address: row.url === null || row.seen_on === null ? null : { url: row.url, seenOn: row.seen_on },
    });
  }
  return deliveries;
}

/** The meetings of a label, the latest first. Public: they name roles, not people. */
export async function listMeetings(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  options?: { withdrawn: true },
): Promise<(Meeting & { readonly id: string })[]> {
  const rows = await ctx.db
    .withTables<LifeTables>()
    .selectFrom('label.meeting')
    .select(['id', 'held_on as heldOn', 'present', 'said'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('at', 'desc')
    .execute();
  const standing = await corrected(ctx, 'label/meeting', rows, (row) => row.id, options);
  return standing.sort((a, b) => b.heldOn.localeCompare(a.heldOn));
}
