import { sql } from 'kysely';
import type { AddressMove } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { isAnotherPerson } from '#kit/imports/person-names.ts';
import { type AddressChange, changeAddresses, type Revocation } from '#people/writes.ts';

interface EarlierDetails {
  /** Of a contact or a membership. */
  readonly id: string;
  readonly name: string | null;
  readonly email: string | null;
}

interface Readdressed extends AddressMove {
  readonly formerName: string | null;
  readonly name: string | null;
  /** The names of the territory's contacts that have the former address, and the new one. */
  readonly atFormer: readonly (string | null)[];
  readonly atNew: readonly (string | null)[];
}

/**
 * Call it after writing contacts or memberships. A company's manager moves only refusals: otherwise, listing a stranger's address and
 * then replacing it would give them that stranger's registrations.
 */
export async function followNewAddresses(
  tx: Tx,
  earlier: readonly EarlierDetails[],
  revocation: Revocation,
  author: 'team' | 'company' = 'team',
): Promise<void> {
  if (earlier.length === 0) return;
  const { rows } = await sql<Readdressed>`with changed as materialized (
      select was.id, was.email as "from", saved.email as "to", was.name as "formerName", saved.name, saved.territory_id as "territoryId"
      from jsonb_to_recordset(${rowsAsJson(earlier)}::jsonb) as was (id uuid, name text, email text), lateral (
        select c.name, c.email, a.territory_id from register.contact as c join register.actor as a on a.id = c.actor_id
        where c.id = was.id and c.deleted_at is null
        union all select name, email, territory_id from register.membership where id = was.id) as saved
      where saved.email <> was.email),
    others as (
      select c.email, a.territory_id, jsonb_agg(c.name) as names from register.contact as c join register.actor as a on a.id = c.actor_id
      where c.deleted_at is null and c.email in (select unnest(array["from", "to"]) from changed) group by 1, 2)
    select changed.*, coalesce(former.names, '[]') as "atFormer", coalesce(later.names, '[]') as "atNew" from changed
    left join others as former on (former.email, former.territory_id) = ("from", "territoryId")
    left join others as later on (later.email, later.territory_id) = ("to", "territoryId")`.execute(tx);
  const changes = rows.map(({ from, to, territoryId, name, formerName, atFormer, atNew }): AddressChange => {
    const move = { from, to, territoryId };
    if ([formerName, ...atNew].some((other) => isAnotherPerson(name, other)))
      return { ...move, follows: 'nothing' };
    return { ...move, follows: author === 'team' && atFormer.length === 0 ? 'everything' : 'refusals' };
  });
  await changeAddresses(tx, changes, revocation);
}
