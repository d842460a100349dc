import { type CommitmentKind, pledgedAmount, type Wording } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { candidatureOf, selectCandidatures } from '../../candidature/candidatures/queries.ts';
import { isCounted, type Reservation } from '../../candidature/commitments/status.queries.ts';
import { officeFindings } from '../../held/follow-up/own-site.queries.ts';
import { commitmentOn, followedOf, hadHappened } from '../../held/follow-up/progress.rules.ts';
import { readFollowUp } from '../../held/follow-up/queries.ts';
import { type CommitmentStanding, commitmentStanding } from '../../model/commitment-standing.rules.ts';
import { externalApplications } from './queries.ts';

export interface TerritoryCommitment {
  readonly id: string;
  /** The title of the application. */
  readonly application: Said;
  readonly wording: Wording;
  readonly owner: string;
  readonly kind: CommitmentKind;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly standing: CommitmentStanding;
  readonly reservation: Reservation | null;
  /** False for an external call: the commitment and its `path` are for the team only. */
  readonly isPublic: boolean;
  readonly path: string;
}

/**
 * A territory's commitments, each with its amount, due date and status on `day`: those it published for a label of this instance,
 * and those of the external calls that it had won by then. Rehearsals are left out.
 */
export async function territoryCommitments(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
  day: string,
): Promise<TerritoryCommitment[]> {
  const won = (await externalApplications(ctx, [organisationId]))
    .filter((one) => one.decision === 'awarded' && hadHappened(one.decided_on, day))
    .map((one) => one.slug);
  const rows = await selectCandidatures(ctx)
    .where('candidature.organisation_id', '=', organisationId)
    .where('candidature.standing', '<>', 'rehearsal')
    .execute();
  const findings = await officeFindings(ctx, organisationId, day);
  const commitments: TerritoryCommitment[] = [];
  for (const { id, slug, title, isExternal, renews } of rows.map(candidatureOf)) {
    // A renewal's commitments come with its label's.
    if (isExternal ? !won.includes(slug) : renews !== null) continue;
    for (const { commitment, deliveries } of await readFollowUp(ctx, id, isExternal)) {
      // A team may type the commitments of an external call long after it made them.
      if (!isExternal && !hadHappened(commitment.asOf, day)) continue;
      if (!isCounted(commitment)) continue;
      const then = commitmentOn(commitment, day);
      const outcomes = deliveries.filter((one) => hadHappened(one.happened, day));
      commitments.push({
        id: commitment.id,
        application: title,
        wording: commitment.wording,
        owner: commitment.owner,
        kind: commitment.kind,
        amountCents: pledgedAmount(then),
        due: then.now.due,
        standing: findings.get(commitment.id) ?? commitmentStanding(followedOf(then, outcomes), day),
        reservation: commitment.reservation ?? null,
        isPublic: !isExternal,
        path: `/candidatures/${slug}/suivi#engagement-${commitment.id}`,
      });
    }
  }
  return commitments;
}
