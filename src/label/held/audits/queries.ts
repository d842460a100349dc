import { pledgedAmount } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { readWrittenPart } from '../../candidature/filing/queries.ts';
import type { AuditCopy, CopiedCommitment } from '../../model/audit-copy.rules.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import type { DeadlineKind } from '../../model/label-deadlines.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { commitmentFacts, copiedFact, type Delivery } from '../follow-up/commitment-facts.rules.ts';
import { copiedReport } from '../follow-up/progress.rules.ts';
import { type Followed, readFollowUp } from '../follow-up/queries.ts';
import { followedPlanId, readOutcome } from '../project/outcome/queries.ts';
import { withLaterFigures } from './figures.queries.ts';

/**
 * The version that was filed when the label was given: what the territory promised then. Null when none is kept here, as for a label
 * brought in from elsewhere: nothing is made up in its place.
 */
export async function copyBefore(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<AuditCopy | null> {
  const db = ctx.db.withTables<LabelTables>();
  const labelled = await db
    .selectFrom('label.candidature_transition')
    .select(['at', 'known_date'])
    .where('candidature_id', '=', candidatureId)
    .where('event', '=', 'labelled')
    .orderBy('number', 'desc')
    .executeTakeFirst();
  const day = labelled?.at ? civilDay(labelled.at) : labelled?.known_date;
  const deposits = await db
    .selectFrom('label.deposit')
    .select(['number', 'at', 'content'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('number')
    .execute();
  const then = deposits.findLast((one) => day != null && civilDay(one.at) <= day);
  if (!then) return null;
  const { figures, commitments } = then.content;
  return {
    ...{ at: then.at.toISOString(), deposit: then.number, figures },
    commitments: commitments.map((one) => ({ ...one, standing: null, facts: [] })),
  };
}

/** The same figures and the public commitments as they are now, each with what happened to it and where that is read. */
export async function copyAfter(ctx: Ctx, candidature: Candidature): Promise<AuditCopy> {
  const { toFreeze } = await readWrittenPart(ctx, candidature, [], () => false);
  const followed = await readFollowUp(ctx, candidature.id);
  const today = civilDay(ctx.now());
  const plan = await readOutcome(ctx, await followedPlanId(ctx, candidature.id, today), today);
  return {
    at: ctx.now().toISOString(),
    deposit: null,
    figures: await withLaterFigures(ctx, candidature, frozenPart(toFreeze).figures),
    commitments: followed.map(copiedCommitment),
    ...(plan && { plan }),
  };
}

function copiedCommitment({ commitment, deliveries, standing }: Followed): CopiedCommitment {
  const { id, wording, owner, kind, now } = commitment;
  return {
    ...{ id, wording, owner, kind, due: now.due, standing },
    ...(commitment.target && { target: commitment.target }),
    amountCents: pledgedAmount(commitment)?.toString() ?? null,
    facts: [...commitmentFacts(commitment, deliveries).map(copiedFact), ...copiedReport(commitment)],
  };
}

export interface Citable {
  readonly commitments: readonly Pick<CopiedCommitment, 'id' | 'wording'>[];
  readonly deliveries: readonly Delivery[];
}

/** What a finding may cite: the commitments frozen by the audit, those published since, and their deliveries. */
export async function citableIn(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
  audit: { readonly after: AuditCopy } | null,
): Promise<Citable> {
  const followed = await readFollowUp(ctx, candidatureId);
  const frozen = audit?.after.commitments ?? [];
  const later = followed
    .map((one) => one.commitment)
    .filter(({ id }) => !frozen.some((one) => one.id === id));
  return { commitments: [...frozen, ...later], deliveries: followed.flatMap((one) => one.deliveries) };
}

/** The open deadline of this kind of a label, with its last day and since when it runs; null when none does, or its end is not known. */
export async function openDeadlineOf(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  kind: DeadlineKind,
): Promise<{ readonly due: string; readonly at: Date } | null> {
  const row = await ctx.db
    .withTables<LifeTables>()
    .selectFrom('label.deadline')
    .select(['due', 'at'])
    .where('candidature_id', '=', candidatureId)
    .where('kind', '=', kind)
    .where('ended_at', 'is', null)
    .executeTakeFirst();
  return row ?? null;
}
