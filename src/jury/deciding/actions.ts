import { sql } from 'kysely';
import { runAction, runForEach } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { JuryCall } from '../model/call.rules.ts';
import type { Deciding, Round } from '../model/deciding.rules.ts';
import { readJury } from '../panels/queries.ts';
import { readCallState } from './queries.ts';
import { stateHash, type Waiting } from './rules.ts';

type Done = Promise<Result<unknown, FormRefusal<string>>>;

export interface Confirmed {
  readonly call: JuryCall;
  readonly deciding: Deciding;
  readonly round: Round;
  readonly waiting: readonly Waiting[];
  readonly allocation: bigint | null;
  /** The `stateHash` that the manager saw. */
  readonly seen: string;
}

/** Replaces the call's waiting list. An application that stays on it keeps its date. */
async function storeWaitingList(tx: Tx, subject: string, list: readonly Waiting[], at: Date): Promise<void> {
  const ids = list.map((one) => one.applicationId);
  await sql`delete from jury.waiting where subject = ${subject} and not ${among('application_id', ids)}`.execute(
    tx,
  );
  const rows = list.map((one) => ({
    ...one,
    id: newId(at),
    cents: one.cents?.toString() ?? null,
    remainder: one.remainder?.toString() ?? null,
  }));
  await sql`insert into jury.waiting (id, subject, application_id, position, cents, remainder, at)
    select id, ${subject}, "applicationId", position, cents, remainder, ${at}::timestamptz
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb)
      as listed (id uuid, "applicationId" uuid, position integer, cents bigint, remainder bigint)
    on conflict on constraint waiting_once
      do update set position = excluded.position, cents = excluded.cents, remainder = excluded.remainder`.execute(
    tx,
  );
}

async function storeAllocation(tx: Tx, subject: string, total: bigint | null): Promise<void> {
  if (total === null) await sql`delete from jury.allocation where subject = ${subject}`.execute(tx);
  else
    await sql`insert into jury.allocation (subject, total) values (${subject}, ${String(total)}::bigint)
      on conflict (subject) do update set total = excluded.total`.execute(tx);
}

function recordRound(ctx: Ctx, { call, round, waiting, allocation, seen }: Confirmed): Done {
  return runAction<null, FormRefusal<string>, unknown>(ctx, {
    allowed: signedIn(),
    once: round.sent.key,
    // A call without a jury has no row to lock.
    lock: (tx) => sql`select pg_advisory_xact_lock(948, hashtext(${call.subject}))`.execute(tx),
    // The journal is public: it does not say who waits, nor that anybody does.
    events: { event: 'jury.decided', subject: call.subject },
    work: async (tx) => {
      const reader = { db: readOnly(tx), now: ctx.now };
      const state = await readCallState(reader, call, await readJury(reader, call));
      if (stateHash(state) !== seen) return refuse({ field: null, code: 'RANKING_CHANGED' });
      await storeWaitingList(tx, call.subject, waiting, ctx.now());
      await storeAllocation(tx, call.subject, allocation);
      return ok(null);
    },
  });
}

/** Stores the waiting list and runs the kind's decisions in one transaction: all of it is done, or nothing. */
export async function decideRound(visit: Visit, confirmed: Confirmed): Done {
  if (!confirmed.call.isManagedBy(visit.viewer)) throw new Stop('NOT_FOUND');
  const done = await runForEach(visit.ctx, [confirmed], async (ctx, { deciding, round }) => {
    const recorded = await recordRound(ctx, confirmed);
    return recorded.ok ? deciding.decide({ ...visit, ctx }, round) : recorded;
  });
  return done.ok ? done : refuse(...done.refusals.map((one) => one.refusal));
}
