import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';

/**
 * The end of a secret vote replaces its ballots, and the replaced rows stay in the table's file. Those that were cast
 * before an upgrade from release 0.11 are in their order of arrival.
 * This writes a new file without them. It changes no value, and leaves a table in use, as by a backup, to the next run.
 */
export async function purgeReplacedBallots(ctx: Ctx): Promise<void> {
  await record(ctx, [], async (tx) => {
    await sql`do $$ begin
      if not exists (select from council.secret_ballot) then return; end if;
      lock table council.secret_ballot nowait;
      cluster council.secret_ballot using secret_ballot_pkey;
    exception when lock_not_available then return;
    end $$`.execute(tx);
    return ok(null);
  });
}
