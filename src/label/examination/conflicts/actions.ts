import { sql } from 'kysely';
import { keyWithContent, type Repeated, runAction } from '#journal/action.ts';
import { findConflicts } from '#jury/public.ts';
import { recordConflicts } from '#jury/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import type { Gate } from '#kit/http/route.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { holdJury, holdSession } from '../../candidature/candidatures/locks.queries.ts';
import { officePermissions, onlyExpert } from '../../core/office.permissions.ts';
import { candidatureFor, signature, supportPermissions } from '../../core/permissions.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import { refreshConflicts } from '../jury/conflict-refresh.actions.ts';
import type { Declaration } from '../jury/declaration-form.rules.ts';
import { withdrawnEvents } from '../jury/end-assignments.actions.ts';
import { candidatureIdentities, knownExperts } from '../jury/identities.queries.ts';
import { activeConflicts } from '../jury/jury.queries.ts';
import { sessionDossiers } from '../jury/sessions.queries.ts';

/** Ends the conflicts that a declaration caused; one that the office had lifted before stays as it was. */
export async function endDeclared(
  tx: Tx,
  declaration: { readonly id: string; readonly reason: string },
  signed: { readonly at: Date; readonly person_id: string; readonly mandate_id: string },
): Promise<void> {
  // One statement, whether it had met somebody or not.
  await sql`insert into label.conflict_end (conflict_id, reason, at, person_id, mandate_id)
    select conflict_id, ${declaration.reason}::text, ${signed.at}::timestamptz, ${signed.person_id}::uuid, ${signed.mandate_id}::uuid
    from label.declared_conflict where declaration_id = ${declaration.id} on conflict do nothing`.execute(tx);
}

export type DeclareRefusal = 'ALREADY_DECLARED' | 'ALREADY_ENDED';

/** Who declares: an expert for themselves, or the team of the candidature at this address. */
export type Declarer = { readonly side: 'expert' } | { readonly side: 'candidate'; readonly slug: string };

function gateOf({ side }: Declarer): Gate {
  return side === 'expert'
    ? hidden(officePermissions, 'review.write')
    : hidden(supportPermissions, 'letter.manage');
}

/** The columns that say whose declaration it is; `Stop` for anybody who has no side here. */
async function sideOf(ctx: Ctx, viewer: Viewer, by: Declarer) {
  if (by.side === 'expert') return { expert_id: onlyExpert(viewer), candidature_id: null };
  const own = await candidatureFor(ctx, viewer, 'letter.manage', by.slug);
  return { expert_id: null, candidature_id: own.id };
}

/**
 * Declares a conflict in words (J5.1). The answer is the same whether it meets somebody of the jury or nobody: neither side learns who or
 * what the other holds. What an expert's meets is withdrawn in the same act. A team's is only recorded, so that its cost tells
 * nothing either: `settleConflicts` matches it.
 */
export async function declareConflict(
  ctx: Ctx,
  viewer: Viewer,
  by: Declarer,
  declared: Declaration,
): Promise<Result<null, DeclareRefusal>> {
  const side = await sideOf(ctx, viewer, by);
  const at = ctx.now();
  const id = newId(at);
  return runAction<null, DeclareRefusal>(ctx, {
    allowed: gateOf(by),
    once: null,
    // One entry whatever it withdraws: the journal is public, and a second one would tell a team who was examining it.
    events: { event: 'conflict.declared', subject: `label/declaration/${id}` },
    work: async (tx) => {
      await tx
        .withTables<ExpertsTables>()
        .insertInto('label.conflict_declaration')
        .values({ id, ...side, ...declared, ended_at: null, ended_why: null, ...signature(viewer, at) })
        .execute();
      if (by.side === 'expert') await refreshConflicts(tx, at);
      return ok(null);
    },
    constraints: { conflict_declared_once: 'ALREADY_DECLARED' },
  });
}

/**
 * Takes one's own declaration back, with a reason: the conflicts it caused end, and no other. What was computed or imposed stays
 * (JRY-08), and so does what was withdrawn: only the office entrusts again.
 */
export async function endDeclaration(
  ctx: Ctx,
  viewer: Viewer,
  by: Declarer,
  input: { readonly id: string; readonly reason: string },
): Promise<Result<null, DeclareRefusal>> {
  const side = await sideOf(ctx, viewer, by);
  const at = ctx.now();
  const event = { event: 'conflict.taken_back', subject: `label/declaration/${input.id}` };
  return runAction<null, DeclareRefusal>(ctx, {
    allowed: gateOf(by),
    once: null,
    events: event,
    work: async (tx) => {
      // A look at conflicts under way would add one to a declaration that has ended.
      await holdJury(tx);
      const db = tx.withTables<ExpertsTables>();
      const ended = await db
        .updateTable('label.conflict_declaration')
        .set({ ended_at: at, ended_why: input.reason })
        .where('id', '=', input.id)
        .where('ended_at', 'is', null)
        .where('expert_id', 'is not distinct from', side.expert_id)
        .where('candidature_id', 'is not distinct from', side.candidature_id)
        .returning('id')
        .executeTakeFirst();
      if (!ended) return refuse('ALREADY_ENDED');
      await endDeclared(tx, input, signature(viewer, at));
      return ok(null);
    },
  });
}

/** The office keeps an expert from a dossier: neither side can undo it (JRY-08). What was entrusted is withdrawn in the same act. */
export async function imposeConflict(
  ctx: Ctx,
  viewer: Viewer,
  input: {
    readonly session: string;
    readonly expertId: string;
    readonly candidatureId: string;
    readonly reason: string;
    readonly sent: Sent;
  },
): Promise<Result<null, Repeated>> {
  const at = ctx.now();
  const id = newId(at);
  const withdrawn: string[] = [];
  return runAction<null, never>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: keyWithContent(input.sent),
    events: () => [
      { event: 'conflict.imposed', subject: `label/conflict/${id}` },
      ...withdrawnEvents(withdrawn),
    ],
    work: async (tx) => {
      const session = await holdSession(tx, input.session);
      const held = { db: readOnly(tx), now: ctx.now };
      const dossiers = await sessionDossiers(held, session.id);
      const isHere = dossiers.some((one) => one.candidatureId === input.candidatureId);
      const expert = (await knownExperts(held)).find((one) => one.id === input.expertId);
      if (!isHere || !expert) throw new Stop('NOT_FOUND');
      const pair = { id, expert: expert.id, dossier: input.candidatureId, ...signature(viewer, at) };
      await recordConflicts(
        tx,
        'label',
        [{ ...pair, origin: 'imposed', ground: 'other', reason: input.reason }],
        at,
      );
      withdrawn.push(...(await refreshConflicts(tx, at)).withdrawn);
      return ok(null);
    },
  });
}

/** `STILL_FOUND`: the identities still say it; they are corrected first, or it would be found again at once. */
export type LiftConflictRefusal = 'STILL_FOUND' | 'ALREADY_ENDED';

/** The office ends a conflict, with a reason. Whatever it withdrew stays withdrawn: the next assignment may entrust it again. */
export async function liftConflict(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly session: string; readonly conflictId: string; readonly reason: string },
): Promise<Result<null, LiftConflictRefusal>> {
  const at = ctx.now();
  return runAction<null, LiftConflictRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: { event: 'conflict.lifted', subject: `label/conflict/${input.conflictId}` },
    work: async (tx) => {
      const session = await holdSession(tx, input.session);
      const held = { db: readOnly(tx), now: ctx.now };
      const ids = (await sessionDossiers(held, session.id)).map((one) => one.candidatureId);
      const conflict = (await activeConflicts(held, ids)).find((one) => one.id === input.conflictId);
      if (!conflict) return refuse('ALREADY_ENDED');
      if (conflict.origin === 'computed') {
        const expert = (await knownExperts(held, [conflict.expertId])).find(
          (one) => one.id === conflict.expertId,
        );
        const identity = (await candidatureIdentities(held, ids)).get(conflict.candidatureId);
        const found = expert && identity ? findConflicts(expert, identity) : [];
        if (found.some((one) => one.ground === conflict.ground && one.reason === conflict.reason))
          return refuse('STILL_FOUND');
      }
      await tx
        .withTables<JuryTables>()
        .insertInto('label.conflict_end')
        .values({ conflict_id: conflict.id, reason: input.reason, ...signature(viewer, at) })
        .execute();
      return ok(null);
    },
    constraints: { conflict_ended_once: 'ALREADY_ENDED' },
  });
}
