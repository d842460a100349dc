import { sql } from 'kysely';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { record } from '../record.ts';
import { taskStates } from './queries.ts';
import { neverRun, type TaskState } from './rules.ts';

/**
 * Changes these tasks' states, one process at a time. A state that `change` returns as it is, is not written.
 * There is no journal entry: each would empty the caches.
 */
export async function changeStates<Task extends { readonly name: string }>(
  ctx: Ctx,
  tasks: readonly Task[],
  change: (task: Task, state: TaskState) => TaskState,
): Promise<void> {
  await record<null, never>(ctx, [], async (tx) => {
    await sql`select pg_advisory_xact_lock(hashtext('journal.task_run'))`.execute(tx);
    const stored = await taskStates({ db: tx });
    const changed = tasks.flatMap((task) => {
      const before = stored.find((one) => one.name === task.name) ?? neverRun(task.name);
      const after = change(task, before);
      return after === before ? [] : after;
    });
    if (changed.length === 0) return ok(null);
    await sql`
      insert into journal.task_run (name, claimed_by, claimed_until, succeeded_at, failed_at, error)
      select * from jsonb_to_recordset(${JSON.stringify(changed)}::jsonb) as given (name text, "claimedBy" uuid,
        "claimedUntil" timestamptz, "succeededAt" timestamptz, "failedAt" timestamptz, error text)
      on conflict (name) do update set claimed_by = excluded.claimed_by, claimed_until = excluded.claimed_until,
        succeeded_at = excluded.succeeded_at, failed_at = excluded.failed_at, error = excluded.error`.execute(
      tx,
    );
    return ok(null);
  });
}
