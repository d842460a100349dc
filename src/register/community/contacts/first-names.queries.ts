import { sql } from 'kysely';
import type { Recipient } from '#kit/lists/list.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

/**
 * Gives the first name behind one address of a selected row: that of the row's own contact. For a row that is no organisation, such
 * as a registration, it is the one on which all the territory's contacts with that address agree, or else the subscriber's.
 */
export async function readFirstNames(
  ctx: Reader,
  recipients: readonly Recipient[],
): Promise<(rank: number, address: string) => string | null> {
  const addresses = recipients.flatMap((one) => one.addresses.map((address) => address.toLowerCase()));
  const { rows } = await sql<{ email: string; actorId: string; firstName: string }>`
    select c.email, coalesce(a.survivor_id, a.id) as "actorId", c.first_name as "firstName"
    from register.contact as c join register.actor as a on a.id = c.actor_id
    where c.first_name is not null and c.deleted_at is null and ${owned(ctx, 'a')}
      and c.email in (select unnest(${addresses}::text[]))`.execute(ctx.db);
  const byAddress = Map.groupBy(rows, (row) => row.email);
  const { rows: subscribers } = await sql<{ email: string; firstName: string }>`
    select email, first_name as "firstName" from register.subscriber
    where ${owned(ctx)} and state = 'listed' and first_name is not null and email in (select unnest(${addresses}::text[]))`.execute(
    ctx.db,
  );
  const subscribed = new Map(subscribers.map((row) => [row.email, row.firstName]));
  return (rank, address) => {
    const actorId = recipients[rank]?.actorId;
    const own = (byAddress.get(address) ?? []).filter((one) => !actorId || one.actorId === actorId);
    const [name = subscribed.get(address) ?? null, other] = new Set(own.map((one) => one.firstName));
    return other === undefined ? name : null;
  };
}
