import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { StoredChange } from './plan.rules.ts';
import { changeColumns } from './tables.ts';

/** The new addresses of which the territory's team must say whether they are the same person's. */
export async function readAddressQuestions({
  db,
  territory,
}: Pick<Ctx, 'db' | 'territory'>): Promise<StoredChange[]> {
  const { rows } = await sql<StoredChange>`select ${sql.raw(changeColumns)} from people.address_change
    where state = 'asked' and organisation_id = ${territory?.id ?? null} order by at, id`.execute(db);
  return rows;
}
