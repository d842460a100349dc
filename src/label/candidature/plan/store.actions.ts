// Writes changes to a plan inside the caller's action.
import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { type Commitment, findCommitment } from '#evidence/public.ts';
import { addCommitment } from '#evidence/writes.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { Stop } from '#kit/http/stop.ts';
import type { PlanAction } from '../../model/plan.rules.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';
import { reviseCommitment } from '../commitments/revision.actions.ts';
import { draftOf, isUnchangedBy } from '../commitments/revision.rules.ts';
import { type CommitmentDetails, fundingCommitment, targetCommitment } from './commitment.rules.ts';
import { type PlanChange, type PlanDraft, type PlanFault, planFaults, withChanges } from './draft.rules.ts';
import { readPlanDraft, type StoredPlan } from './queries.ts';

export interface PlanWriter {
  readonly candidatureId: string;
  readonly at: Date;
  /** `person/<id>` or `link/<id>`. */
  readonly addedBy: string;
}

const reason = 'Modifié dans le plan du projet.';

function changedRows<Row extends { readonly id: string }>(
  before: readonly Row[],
  after: readonly Row[],
): Row[] {
  const stored = new Map(before.map((row) => [row.id, row]));
  return after.filter((row) => !isDeepStrictEqual(stored.get(row.id), row));
}

function removedRows<Row extends { readonly id: string }>(
  before: readonly Row[],
  after: readonly Row[],
): Row[] {
  const kept = new Set(after.map(({ id }) => id));
  return before.filter(({ id }) => !kept.has(id));
}

/** An action that is brought back returns to its place. */
async function storeAction(tx: Tx, candidatureId: string, action: PlanAction): Promise<void> {
  const { id, title, description, priority, lead, start, end, cost, isRunningCosts, finding } = action;
  await sql`
    insert into label.plan_action (candidature_id, id, position, title, description, priority, lead, starts, ends,
      cost, is_running_costs, finding)
    values (${candidatureId}, ${id},
      (select coalesce(max(position), 0) + 1 from label.plan_action where candidature_id = ${candidatureId}),
      ${title}, ${description}, ${priority}, ${lead}, ${start}, ${end}, ${JSON.stringify(cost)}::text::jsonb,
      ${isRunningCosts}, ${finding && JSON.stringify(finding)}::text::jsonb)
    on conflict (candidature_id, id) do update set title = excluded.title, description = excluded.description,
      priority = excluded.priority, lead = excluded.lead, starts = excluded.starts, ends = excluded.ends,
      cost = excluded.cost, is_running_costs = excluded.is_running_costs, finding = excluded.finding,
      removed_at = null`.execute(tx);
}

async function storeActions(tx: Tx, writer: PlanWriter, before: PlanDraft, after: PlanDraft): Promise<void> {
  for (const action of changedRows(before.actions, after.actions))
    await storeAction(tx, writer.candidatureId, action);
  const removed = removedRows(before.actions, after.actions).map(({ id }) => id);
  if (removed.length === 0) return;
  await sql`update label.plan_action set removed_at = ${writer.at}
    where candidature_id = ${writer.candidatureId} and id = any(${removed}::uuid[])`.execute(tx);
}

async function storeOrder(tx: Tx, candidatureId: string, { actions }: PlanDraft): Promise<void> {
  await sql`
    update label.plan_action as stored set position = listed.rank
    from unnest(${actions.map(({ id }) => id)}::uuid[]) with ordinality as listed (id, rank)
    where candidature_id = ${candidatureId} and stored.id = listed.id and position <> listed.rank`.execute(
    tx,
  );
}

async function storeCommitment(
  tx: Tx,
  writer: PlanWriter,
  { commitments }: StoredPlan,
  id: string,
  draftFrom: (stored: Commitment | undefined) => CommitmentDraft,
): Promise<void> {
  const { candidatureId, at, addedBy } = writer;
  const subject = `label/candidature/${candidatureId}`;
  const stored = commitments.get(id) ?? (await findCommitment({ db: readOnly(tx) }, id, { withdrawn: true }));
  if (!isId(id) || (stored && stored.subject !== subject)) throw new Stop('NOT_FOUND');
  const draft = draftFrom(stored ?? undefined);
  if (stored && commitments.has(id) && isUnchangedBy(draftOf(stored), draft)) return;
  if (stored) return reviseCommitment(tx, { ...writer, id, draft, reason, isUnlistedInDraft: true });
  const { rows } = await sql<{ rank: number }>`
    select coalesce(max(rank), 0) + 1 as rank from evidence.commitment where subject = ${subject}`.execute(
    tx,
  );
  await addCommitment(tx, {
    ...draft,
    id,
    subject,
    rank: rows[0]?.rank ?? 1,
    asOf: civilDay(at),
    at,
    addedBy,
  });
}

/** Answers the details that changed, by commitment. */
async function storeCommitments(
  tx: Tx,
  writer: PlanWriter,
  carrier: string,
  before: StoredPlan,
  changes: readonly PlanChange[],
): Promise<Record<string, CommitmentDetails>> {
  const after = withChanges(before, changes);
  const given = new Map(
    changes.flatMap((one) => (one.kind === 'target' ? [[one.target.id, one.indicator]] : [])),
  );
  const details: Record<string, CommitmentDetails> = {};
  const removedActions = new Set(removedRows(before.actions, after.actions).map(({ id }) => id));
  for (const line of changedRows(before.funding, after.funding)) {
    const formerAction = before.details[line.id]?.actionId ?? '';
    const { id, funder, kind, wording, ...own } = line;
    await storeCommitment(tx, writer, before, id, (stored) => fundingCommitment(line, stored));
    // The link stays stored, for the day that the action is brought back.
    details[id] =
      removedActions.has(formerAction) && !own.actionId ? { ...own, actionId: formerAction } : own;
  }
  for (const target of changedRows(before.targets, after.targets)) {
    const { id, due, ...own } = target;
    const indicator = before.commitments.get(id)?.target ?? before.details[id]?.indicator ?? given.get(id);
    await storeCommitment(tx, writer, before, id, (stored) =>
      targetCommitment(target, carrier, stored, indicator),
    );
    details[id] = indicator && target.value === null ? { ...own, indicator } : own;
  }
  const removedTargets = removedRows(before.targets, after.targets);
  for (const { id } of [...removedRows(before.funding, after.funding), ...removedTargets])
    await reviseCommitment(tx, { ...writer, id, draft: null, reason });
  for (const { id, actionId } of removedTargets)
    if (removedActions.has(actionId ?? '')) details[id] = { ...before.details[id], leftWithAction: true };
  return details;
}

/**
 * Makes all these changes, or none if `planFaults` finds a fault. It locks the candidature. The caller checks the
 * permission and that the dossier may still change, and journals the action. It gives `stored` if it has read the plan under that lock.
 */
export async function writePlan(
  tx: Tx,
  writer: PlanWriter,
  changes: readonly PlanChange[],
  stored?: StoredPlan,
): Promise<Result<null, PlanFault>> {
  const { candidatureId } = writer;
  const held = await holdCandidature(tx, candidatureId);
  const before = stored ?? (await readPlanDraft({ db: readOnly(tx) }, candidatureId));
  const faults = planFaults(before, changes);
  if (faults.length > 0) return refuse(...faults);
  const after = withChanges(before, changes);
  await storeActions(tx, writer, before, after);
  if (changes.some(({ kind }) => kind === 'order')) await storeOrder(tx, candidatureId, after);
  const details = await storeCommitments(tx, writer, held.carrier ?? held.title_fr, before, changes);
  if (isDeepStrictEqual(before.head, after.head) && Object.keys(details).length === 0) return ok(null);
  const { ambition, period, priorities } = after.head;
  await sql`
    insert into label.plan as stored (candidature_id, ambition, first_year, last_year, priorities, details)
    values (${candidatureId}, ${ambition}, ${period?.first ?? null}, ${period?.last ?? null},
      ${JSON.stringify(priorities)}::text::jsonb, ${JSON.stringify(details)}::text::jsonb)
    on conflict (candidature_id) do update set ambition = excluded.ambition, first_year = excluded.first_year,
      last_year = excluded.last_year, priorities = excluded.priorities,
      details = stored.details || excluded.details`.execute(tx);
  return ok(null);
}
