// What is kept of API requests: the answers for their Idempotency-Key, and a token's last use.
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { apiLimits } from '#kit/api/messages.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Bearer } from './queries.ts';

export interface KeyedRequest {
  readonly personId: string;
  readonly key: string;
  /** The method, the address and the body. */
  readonly content: string;
}

export interface StoredAnswer {
  readonly status: number;
  readonly location: string | null;
  readonly body: string | null;
}

function oldestKept(now: Date): Date {
  return new Date(now.getTime() - apiLimits.idempotencyHours * 3_600_000);
}

/** Null if the key is new or has expired. A request under way with the same key is waited for, and its answer is then given. */
export async function claimRequest(
  tx: Tx,
  { personId, key, content }: KeyedRequest,
  now: Date,
): Promise<StoredAnswer | 'KEY_REUSED' | null> {
  const { rows } = await sql<StoredAnswer & { readonly hash: string }>`
    insert into people.api_request as r (person_id, key_hash, request_hash, created_at)
    values (${personId}, ${sha256(key)}, ${sha256(content)}, ${now})
    on conflict (person_id, key_hash) do update set status = case when r.created_at >= ${oldestKept(now)} then r.status end
    returning request_hash as hash, status, location, body`.execute(tx);
  const { hash, ...answer } = present(rows[0], 'an upsert returns its row');
  if (answer.status === null) return null;
  return hash === sha256(content) ? answer : 'KEY_REUSED';
}

export async function storeAnswer(
  tx: Tx,
  { personId, key, content }: KeyedRequest,
  { status, location, body }: StoredAnswer,
  now: Date,
): Promise<void> {
  await sql`update people.api_request
    set request_hash = ${sha256(content)}, created_at = ${now}, status = ${status}, location = ${location}, body = ${body}
    where person_id = ${personId} and key_hash = ${sha256(key)}`.execute(tx);
}

/** Batches lock their records in any order, so they run one after the other. */
export async function lockBatches(tx: Tx): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('people.api_request'))`.execute(tx);
}

export async function deleteExpiredAnswers(ctx: Ctx): Promise<void> {
  await record(ctx, [], async (tx) =>
    ok(await sql`delete from people.api_request where created_at < ${oldestKept(ctx.now())}`.execute(tx)),
  );
}

const useNotedEveryMs = 60_000;

/** Records the last use, at most once a minute. It is no entry of the journal. */
export async function noteUse(ctx: Ctx, { id, lastUsedAt }: Bearer): Promise<void> {
  const at = ctx.now();
  if (lastUsedAt !== null && at.getTime() - lastUsedAt.getTime() < useNotedEveryMs) return;
  await record(ctx, [], async (tx) =>
    ok(await sql`update people.api_token set last_used_at = ${at} where id = ${id}`.execute(tx)),
  );
}
