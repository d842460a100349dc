// What a file said of registrations that it did not change. These steps run in the caller's transaction, under the event's lock.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { ImportedRegistration, Registration } from './rules.ts';
import { type Locked, store } from './seats.actions.ts';

type Repeat = ImportedRegistration['imported'] & { readonly changeId: string };

interface Repeated {
  readonly id: string;
  readonly repeats: readonly Repeat[];
}

/** Only a registration whose last change can be undone needs them. */
export async function storeRepeats(
  tx: Tx,
  changeId: string,
  rows: readonly ImportedRegistration[],
): Promise<void> {
  if (rows.length === 0) return;
  const given = rowsAsJson(rows.map(({ id, imported }) => ({ id, said: { ...imported, changeId } })));
  await sql`update events.registration as r set repeats = coalesce(r.repeats, '[]') || given.said
    from jsonb_to_recordset(${given}::jsonb) as given (id uuid, said jsonb)
    where r.id = given.id and r.change_id is not null`.execute(tx);
}

/** The first file that would have added this registration, or changed it in the same way. */
function successorOf(row: Registration, repeats: readonly Repeat[]): Repeat | undefined {
  return repeats.find(
    ({ state, attended }) => row.earlier === null || (state === row.state && attended === row.attended),
  );
}

/**
 * Forgets what the undone import repeated. Each row that it `changed`, and that a later file gave too, becomes that file's.
 * Answers the ids of those rows.
 */
export async function keepRepeated(
  locked: Locked,
  changed: readonly Registration[],
  changeId: string,
): Promise<Set<string>> {
  const { tx, event } = locked;
  const { rows } = await sql<Repeated>`select id, repeats from events.registration
    where event_id = ${event.id} and repeats is not null`.execute(tx);
  if (rows.length === 0) return new Set();
  const changedById = new Map(changed.map((row) => [row.id, row]));
  const planned = rows.map(({ id, repeats }) => {
    const row = changedById.get(id);
    const successor = row && successorOf(row, repeats);
    const left = repeats.filter((one) => one !== successor && one.changeId !== changeId);
    return { id, row, successor, left };
  });
  const kept = planned.flatMap(({ row, successor }) => {
    if (!row || !successor) return [];
    const imported = { state: successor.state, attended: successor.attended };
    return { ...row, ...imported, imported };
  });
  await store(locked, kept);
  const updates = planned.map(({ id, row, successor, left }) => ({
    id,
    repeats: left.length > 0 ? left : null,
    successor: successor?.changeId ?? null,
    earlier: row?.earlier ?? null,
  }));
  await sql`update events.registration as r set repeats = given.repeats, change_id = coalesce(given.successor, r.change_id),
      earlier = case when given.successor is null then r.earlier else given.earlier end
    from jsonb_to_recordset(${rowsAsJson(updates)}::jsonb) as given (id uuid, repeats jsonb, successor uuid, earlier jsonb)
    where r.id = given.id`.execute(tx);
  return new Set(kept.map((row) => row.id));
}
