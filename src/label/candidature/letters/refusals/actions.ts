// Somebody who was asked for a letter declines, by their link or by telling the team.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { changedRows, type Obligation } from '#kit/context/obligations.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { holdCandidature, holdInvitation } from '../../candidatures/locks.queries.ts';

interface Refusal {
  readonly by: 'recipient' | 'team';
  readonly at: Date;
}

/** Null takes it back. */
export async function storeRefusal(
  tx: Tx,
  invitationIds: readonly string[],
  refusal: Refusal | null,
): Promise<void> {
  const by = refusal?.by ?? null;
  await sql`update label.letter_invitation set declined_at = ${refusal?.at ?? null}, declined_by = ${by}
    where id = any(${invitationIds}::uuid[]) and declined_by is distinct from ${by}`.execute(tx);
}

function refusalEvent(candidatureId: string, invitation: string, declines: boolean): JournalEvent {
  return {
    event: declines ? 'letter_refusal.recorded' : 'letter_refusal.withdrawn',
    subject: `label/draft/${candidatureId}`,
    data: { invitation },
  };
}

/** The caller has checked the link. */
export function declineByLink(
  ctx: Ctx,
  { id, candidatureId }: { readonly id: string; readonly candidatureId: string },
  declines: boolean,
): Promise<Result<void, 'ALREADY_SIGNED'>> {
  return runAction<void, 'ALREADY_SIGNED'>(
    { ...ctx, author: { kind: 'link', id, mandateId: null } },
    {
      allowed: everybody(),
      once: null,
      events: refusalEvent(candidatureId, id, declines),
      work: async (tx) => {
        await holdCandidature(tx, candidatureId);
        if ((await holdInvitation(tx, candidatureId, id))?.version) return refuse('ALREADY_SIGNED');
        return ok(await storeRefusal(tx, [id], declines ? { by: 'recipient', at: ctx.now() } : null));
      },
    },
  );
}

/** By request, whether it is declined. The team cannot take back what a recipient answered. */
export function recordRefusals(
  ctx: Ctx,
  candidatureId: string,
  changes: ReadonlyMap<string, boolean>,
): Promise<Result<string[], never>> {
  return runAction<string[]>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: null,
    events: (ids) => ids.map((id) => refusalEvent(candidatureId, id, changes.get(id) === true)),
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      const { rows } = await sql<{ id: string }>`select id from label.letter_invitation
        where id = any(${[...changes.keys()]}::uuid[]) and declined_by is distinct from 'recipient'`.execute(
        tx,
      );
      const ids = rows.map((row) => row.id);
      await storeRefusal(
        tx,
        ids.filter((id) => changes.get(id)),
        { by: 'team', at: ctx.now() },
      );
      await storeRefusal(
        tx,
        ids.filter((id) => !changes.get(id)),
        null,
      );
      return ok(ids);
    },
  });
}

export const declinedRequests: Obligation = {
  name: 'label.letter_refusal',
  kind: 'refusals',
  rows: () => sql`select id, declined_by from label.letter_invitation where declined_by is not null`,
  apply: (tx, rows, ctx) =>
    changedRows(
      tx,
      sql`update label.letter_invitation as own set declined_at = ${ctx.now()}, declined_by = recorded.declined_by
        from jsonb_to_recordset(${rows}) as recorded (id uuid, declined_by text) where own.id = recorded.id and own.declined_by is null`,
    ),
};
