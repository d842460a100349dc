import type { RawBuilder } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';

/** The issue of a document is in the journal already. An entry for its file would tell the public who reads what, and empty the caches. */
export async function writeUnjournalled(ctx: Ctx, statement: RawBuilder<unknown>): Promise<void> {
  // These belong to the request's own action.
  const { beforeWrite: _before, afterWrite: _after, job: _job, ...own } = ctx;
  await record(own, [], async (tx) => ok(await statement.execute(tx)));
}
