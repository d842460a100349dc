// Confirming, archiving and restoring a selection.
import { sql } from 'kysely';
import type { Repeated } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { storeArchived } from '../fields/archive.actions.ts';
import { type Requester, runChange, type Saved, type Writer } from './change.actions.ts';
import type { ChangedCell } from './change.rules.ts';
import { listedIds } from './rows.queries.ts';

interface Selection {
  readonly ids: readonly string[];
  readonly once: string;
}

type Done = Promise<Result<Saved<null>, Repeated>>;

/** Says that these profiles are still right today. `lookedAt` is what was checked. */
export function confirmActors(requester: Requester, { ids, once }: Selection, lookedAt: string): Done {
  return runChange(requester, once, async (writer) => ({
    cells: await storeConfirmations(writer, ids, lookedAt),
    detail: null,
  }));
}

export async function storeConfirmations(
  writer: Writer,
  ids: readonly string[],
  lookedAt: string,
): Promise<ChangedCell[]> {
  const { at, acting } = writer;
  const listed = [...(await listedIds(writer, ids))];
  const cells = listed.map((actorId) => ({ actorId, key: 'confirmed', before: null, value: newId(at) }));
  await sql`insert into register.actor_confirmation (id, actor_id, confirmed_on, looked_at, at, mandate_id)
      select value, "actorId", ${civilDay(at)}::date, ${lookedAt}, ${at}::timestamptz, ${acting.id}::uuid
      from jsonb_to_recordset(${JSON.stringify(cells)}::jsonb) as cell ("actorId" uuid, value uuid)`.execute(
    writer.db,
  );
  return cells;
}

/** Archives these actors for a reason, which may be empty. With null, restores them. */
export function archiveActors(requester: Requester, { ids, once }: Selection, reason: string | null): Done {
  return runChange(requester, once, async (writer) => {
    const wanted = ids.map((actorId) => ({ actorId, value: reason }));
    return { cells: await storeArchived(writer, wanted), detail: null };
  });
}
