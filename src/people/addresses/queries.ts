import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { StoredChange } from './plan.rules.ts';
import { compareNames } from './same-person.rules.ts';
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

export interface LaterAddress {
  readonly email: string;
  readonly name: string | null;
}

/** Whether a row under a former address is about the person who left it. They may have corrected their name too. */
export function isMovedPerson({ name }: LaterAddress, rowName: string | null): boolean {
  return compareNames(name, rowName) !== 'other';
}

/** By former address, the present one of the territory's people who changed theirs, while that change is remembered. */
export async function readLaterAddresses({
  db,
  territory,
}: Pick<Ctx, 'db' | 'territory'>): Promise<Map<string, LaterAddress>> {
  const { rows } = await sql<LaterAddress & { former: string }>`
    select former_email as former, email, former_name as name from people.address_change
    where state in ('assumed', 'confirmed') and moves_records and organisation_id = ${territory?.id ?? null}
      and former_email is not null and email is not null
    order by at, id`.execute(db);
  const later = new Map<string, LaterAddress>();
  // From the latest back, so that a chain of changes leads to its end.
  for (const { former, email, name } of rows.toReversed())
    if (!later.has(former)) later.set(former, { email: later.get(email)?.email ?? email, name });
  return new Map([...later].filter(([former, { email }]) => former !== email));
}
