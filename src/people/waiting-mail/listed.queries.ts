// The records through which a mailing finds an address.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { listedPeople } from '#kit/context/declared-addresses.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { textList } from '#kit/db/parameters.ts';
import { inForceOn } from '../core/in-force.queries.ts';

/** By address, those of these kinds of record that it has in the lists of this mandate's organisation. An `account` has a role in force. */
export async function listedKinds(
  ctx: Pick<Ctx, 'db' | 'data' | 'now'>,
  mandateId: string | null,
  addresses: readonly string[],
  kinds: readonly string[],
): Promise<Map<string, string[]>> {
  const { rows } = await sql<{ email: string; kinds: string[] }>`
    select email, array_agg(distinct kind) as kinds from (
      select email, kind from ${listedPeople(ctx)}
      where "territoryId" = (select organisation_id from people.mandate where id = ${mandateId})
      union all select email, 'account' from people.person join people.mandate on person_id = person.id
      where ${inForceOn(civilDay(ctx.now()))}) as known
    where email = any(${textList(addresses)}) and kind = any((select ${kinds}::text[])::text[]) group by email`.execute(
    ctx.db,
  );
  return new Map(rows.map((row) => [row.email, row.kinds]));
}
