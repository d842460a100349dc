import { runAction } from '#journal/action.ts';
import { findConflicts } from '#jury/public.ts';
import { closeAssignments, recordConflicts } from '#jury/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { holdJury } from '../../candidature/candidatures/locks.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import { type Met, newlyDeclared, pairs } from './conflicts.queries.ts';
import { withdrawnEvents } from './end-assignments.actions.ts';
import { keepOut } from './exclusions.actions.ts';
import { candidatureIdentities, knownExperts } from './identities.queries.ts';
import { activeConflicts } from './jury.queries.ts';
import { sessionDossiers } from './sessions.queries.ts';

const reasonMax = 2000;

/** Looks for conflicts again, everywhere: before an invitation, before an assignment, or when the office asks (J5.4). */
export async function recomputeConflicts(ctx: Ctx): Promise<Result<Refreshed, never>> {
  return runAction<Refreshed, never>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: ({ withdrawn }) => [
      { event: 'conflicts.recomputed', subject: 'label/conflicts' },
      ...withdrawnEvents(withdrawn),
    ],
    work: async (tx) => ok(await refreshConflicts(tx, ctx.now())),
  });
}

/**
 * The program's own look at conflicts (JRY-06): after a new mandate, a merge in the register, a team's challenge. A challenge has its
 * entry in the journal already: a second one would tell that it met somebody.
 */
export async function settleConflicts(ctx: Ctx): Promise<void> {
  await runAction<Refreshed, never>(
    { ...ctx, author: { kind: 'system', id: 'conflicts', mandateId: null } },
    {
      allowed: hidden(officePermissions, 'jury.keep'),
      once: null,
      events: ({ found, withdrawn }) => [
        ...(found > 0 ? [{ event: 'conflicts.recomputed', subject: 'label/conflicts' }] : []),
        ...withdrawnEvents(withdrawn),
      ],
      work: async (tx) => ok(await refreshConflicts(tx, ctx.now())),
    },
  );
}

/** What a new look at the identities changed, as far as the public journal may tell: nothing of what a team's challenge met. */
export interface Refreshed {
  /** Conflicts newly computed from identities. */
  readonly found: number;
  /** Assignments that a conflict withdrew: their opinions stay, and are no longer counted. */
  readonly withdrawn: readonly string[];
}

/**
 * Looks for conflicts again, between every expert and every dossier that a session has, and withdraws what became conflicted: inside
 * the act that changed an identity (J5.4, JRY-06). It only adds: a conflict found once is lifted by the office, with its reason, so that
 * nobody frees themselves by rewriting their own profile.
 */
export async function refreshConflicts(tx: Tx, at: Date): Promise<Refreshed> {
  const db = tx.withTables<JuryTables & ExpertsTables>();
  // One at a time: two looks at once would write the same conflict twice.
  await holdJury(tx);
  const ctx = { db: readOnly(tx), now: () => at };
  const ids = (await sessionDossiers(ctx, null)).map((one) => one.candidatureId);
  if (ids.length === 0) return { found: 0, withdrawn: [] };
  const entrusted = await db
    .selectFrom('label.assignment')
    .select(['id', 'expert_id', 'candidature_id'])
    .where('ended_at', 'is', null)
    .execute();
  const experts = await knownExperts(
    ctx,
    entrusted.map((one) => one.expert_id),
  );
  const identities = await candidatureIdentities(ctx, ids);
  const known = new Set(
    (await activeConflicts(ctx, ids)).filter((one) => one.origin === 'computed').map(keyOf),
  );
  const computed = pairs(experts, identities).flatMap(({ expert, candidatureId, identity }) =>
    findConflicts(expert, identity).map((found) => ({ expertId: expert.id, candidatureId, ...found })),
  );
  const fresh = computed.filter((one) => !known.has(keyOf(one)));
  const rows = fresh.map(({ expertId, candidatureId, ground, reason }) => ({
    ...{ id: newId(at), expert: expertId, dossier: candidatureId, origin: 'computed' as const },
    ...{ ground, reason: reason.slice(0, reasonMax), person_id: null, mandate_id: null },
  }));
  await recordConflicts(tx, 'label', rows, at);
  await writeDeclared(tx, at, pairs(experts, identities));
  const standing = await activeConflicts(ctx, ids);
  // Those of this very act, one that the office has just imposed among them.
  await keepOut(
    tx,
    at,
    standing.filter((one) => one.at >= at),
  );
  const apart = new Set(standing.map((one) => `${one.expertId} ${one.candidatureId}`));
  const withdrawn = entrusted.filter((one) => apart.has(`${one.expert_id} ${one.candidature_id}`));
  await closeAssignments(
    tx,
    'label',
    withdrawn.map((one) => one.id),
    at,
    'conflict',
  );
  const told = new Set(
    standing
      .filter((one) => one.origin !== 'declared_by_candidate')
      .map((one) => `${one.expertId} ${one.candidatureId}`),
  );
  return {
    found: fresh.length,
    withdrawn: withdrawn
      .filter((one) => told.has(`${one.expert_id} ${one.candidature_id}`))
      .map((one) => one.id),
  };
}

function keyOf(one: { expertId: string; candidatureId: string; ground: string; reason: string }): string {
  return [one.expertId, one.candidatureId, one.ground, one.reason].join(' ');
}

async function writeDeclared(tx: Tx, at: Date, met: readonly Met[]): Promise<void> {
  const db = tx.withTables<ExpertsTables>();
  for (const { one, expert, candidatureId } of await newlyDeclared({ db: readOnly(tx) }, met)) {
    const conflict = {
      ...{ id: newId(at), expert: expert.id, dossier: candidatureId, ground: 'other' as const },
      origin: one.expert_id === null ? 'declared_by_candidate' : 'declared_by_expert',
      reason: `${one.named}. ${one.reason}`.slice(0, reasonMax),
      ...{ person_id: one.person_id, mandate_id: one.mandate_id },
    } as const;
    await recordConflicts(tx, 'label', [conflict], at);
    await db
      .insertInto('label.declared_conflict')
      .values({ conflict_id: conflict.id, declaration_id: one.id })
      .execute();
  }
}
