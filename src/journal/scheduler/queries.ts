import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { TaskState } from './rules.ts';

/** The last success and error of each task that has been started. */
export async function taskStates({ db }: Pick<Ctx, 'db'>): Promise<TaskState[]> {
  const { rows } = await sql<TaskState>`
    select name, claimed_by as "claimedBy", claimed_until as "claimedUntil",
      succeeded_at as "succeededAt", failed_at as "failedAt", error
    from journal.task_run order by name`.execute(db);
  return rows;
}
