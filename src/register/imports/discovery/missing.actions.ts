// The companies that an earlier search found and the latest did not.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { meetsCriteria } from './criteria.rules.ts';
import type { CompanyFinding } from './finding.rules.ts';
import { isFarFewer } from './missing.rules.ts';
import type { Interest } from './records.rules.ts';

/** Only the SIREN remains of a company that was not accepted. Returns how many of those there were. */
async function forget(tx: Tx, ids: readonly string[]): Promise<number> {
  const { rows } = await sql<{ state: string }>`
    update register.finding set seen_at = null, missing = false, content = case when state = 'accepted' then content end
    where id = any(${ids}::uuid[]) returning state`.execute(tx);
  return rows.filter((row) => row.state !== 'accepted').length;
}

/**
 * At the end of a run. Companies outside today's criteria are forgotten. So are the others that it did not find, which closed, moved
 * or became non-diffusible, unless they are too many. Returns how many proposals were withdrawn.
 */
export async function settleMissing(
  tx: Tx,
  ctx: Ctx,
  startedAt: string,
  { criteria, communes }: Interest,
): Promise<number> {
  const { rows } = await sql<{ id: string; company: CompanyFinding; isFound: boolean }>`
    select id, content as company, seen_at >= ${startedAt}::timestamptz as "isFound" from register.finding
    where ${owned(ctx)} and seen_at is not null and content is not null`.execute(tx);
  const lost = rows.filter((row) => !row.isFound);
  const missing = lost.filter(
    ({ company }) =>
      communes.has(company.commune.code) && meetsCriteria([company.activity], company, criteria),
  );
  const kept = new Set(isFarFewer(rows.length - lost.length, missing.length) ? missing : []);
  await sql`update register.finding set missing = true where id = any(${[...kept].map((row) => row.id)}::uuid[])`.execute(
    tx,
  );
  return forget(
    tx,
    lost.filter((row) => !kept.has(row)).map((row) => row.id),
  );
}

/** The team confirms that the latest result is right. */
export async function forgetMissing(tx: Tx, ctx: Ctx): Promise<void> {
  const { rows } = await sql<{ id: string }>`
    select id from register.finding where ${owned(ctx)} and missing`.execute(tx);
  await forget(
    tx,
    rows.map((row) => row.id),
  );
}
