import { sql } from 'kysely';
import type { AddressMove } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { isAnotherPerson } from '#kit/imports/person-names.ts';

/** Past registrations move too, so that the person keeps one card. One stays if it has another name, or if both addresses are registered for its event. */
export async function moveRegistrations(tx: Tx, moves: readonly AddressMove[]): Promise<void> {
  if (moves.length === 0) return;
  const byAddress = Map.groupBy(moves, (one) => one.from);
  const { rows } = await sql<{ id: string; name: string | null; email: string }>`
    select id, name, email from events.registration where email = any(${[...byAddress.keys()]}::text[])`.execute(
    tx,
  );
  const theirs = rows.flatMap(({ id, name, email }) =>
    (byAddress.get(email) ?? [])
      .filter(({ names = [] }) => names.length === 0 || names.some((own) => !isAnotherPerson(own, name)))
      .map((move) => ({ ...move, id })),
  );
  const isActive = sql`state in ('registered', 'waiting')`;
  await sql`with movable as (
      select distinct on (r.event_id, "to", case when not r.${isActive} then r.id end) r.id, "from", "to"
      from jsonb_to_recordset(${rowsAsJson(theirs)}::jsonb) as given (id uuid, "from" text, "to" text, "territoryId" uuid)
      join events.registration as r on r.id = given.id join events.event as e on e.id = r.event_id
      where e.territory_id = coalesce("territoryId", e.territory_id)
        and not (r.${isActive} and exists (select from events.registration where event_id = e.id and email = "to" and ${isActive}))),
    moved as (update events.registration as r set email = "to" from movable where r.id = movable.id)
    update people.outbox_message set recipient = "to", text_rank = null from movable
    where state = 'waiting' and erased_at is null and lower(recipient) = "from"
      and about @> jsonb_build_array(jsonb_build_object('id', movable.id))`.execute(tx);
}
