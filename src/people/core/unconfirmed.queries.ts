// Whoever copied an invitation link could have used it, so its account gains nothing by its address until that is confirmed.

import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** A condition on the row aliased `mandate`. */
export const isUsableMandate: RawBuilder<boolean> = sql`not exists (
  select from people.person as invited where invited.id = mandate.person_id and mandate.id <> all(invited.invited_mandates))`;

export async function hasUnconfirmedAddress(
  { db }: Pick<Ctx, 'db'>,
  personId: string | null,
): Promise<boolean> {
  const { rows } =
    await sql`select from people.person where id = ${personId} and invited_mandates is not null`.execute(db);
  return rows.length > 0;
}
