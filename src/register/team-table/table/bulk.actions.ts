// Giving a value to a selection, confirming it, archiving it and restoring it. It may be a whole register.
import { sql } from 'kysely';
import type { Repeated } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { storeArchived } from '#register/actors/fields/archive.actions.ts';
import { type BatchCell, writeBatch } from './cells.actions.ts';
import { type Requester, runChange, type Saved, type Writer } from './change.actions.ts';
import type { ChangedCell } from './change.rules.ts';
import { listedIds } from './rows.queries.ts';

interface Selection {
  readonly ids: readonly string[];
  readonly once: string;
}

type Done = Promise<Result<Saved<null>, Repeated>>;

const rowsAtOnce = 2000;

/** Writes a batch of rows at a time, and keeps only the cells that changed. */
export async function writeInBatches<Row>(
  { ctx }: Requester,
  rows: readonly Row[],
  write: (some: readonly Row[]) => Promise<readonly ChangedCell[]>,
): Promise<ChangedCell[]> {
  const cells: ChangedCell[] = [];
  for (let from = 0; from < rows.length; from += rowsAtOnce) {
    reportProgress(ctx, 'writing', from, rows.length);
    for (const cell of await write(rows.slice(from, from + rowsAtOnce))) cells.push(cell);
  }
  return cells;
}

interface GivenValue<Row> {
  readonly rows: readonly Row[];
  readonly cell: Omit<BatchCell, 'seen'>;
  readonly lang: Lang;
  readonly once: string;
}

interface RefusedRows<Row> {
  readonly rows: Row[];
  /** Why the first of them was not saved. */
  fault: string | null;
}

/** Gives one value to a cell of each of these rows. `seen` is what the cell showed. */
export function giveValue<Row extends { readonly id: string; readonly seen?: string }>(
  requester: Requester,
  { rows, cell, lang, once }: GivenValue<Row>,
): Promise<Result<Saved<RefusedRows<Row>>, Repeated>> {
  return runChange(requester, once, async (writer) => {
    const refused: RefusedRows<Row> = { rows: [], fault: null };
    const cells = await writeInBatches(requester, rows, async (some) => {
      const typed = some.map(({ id, seen }) => ({ id, cells: [{ ...cell, seen }] }));
      const written = await writeBatch(writer, { rows: typed, lang });
      for (const [at, row] of some.entries()) {
        const fault = written.detail[at]?.faults.get(cell.column);
        if (fault === undefined) continue;
        refused.fault ??= fault;
        refused.rows.push(row);
      }
      return written.cells;
    });
    return { cells, detail: refused };
  });
}

/** Says that these profiles are still right today. `lookedAt` is what was checked. */
export function confirmActors(requester: Requester, { ids, once }: Selection, lookedAt: string): Done {
  return runChange(requester, once, async (writer) => ({
    cells: await writeInBatches(requester, ids, (some) => storeConfirmations(writer, some, lookedAt)),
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
    const cells = await writeInBatches(requester, ids, async (some) => {
      const wanted = some.map((actorId) => ({ actorId, value: reason }));
      // The database answers a copy of the reason for each row.
      return (await storeArchived(writer, wanted)).map((cell) => ({ ...cell, value: reason }));
    });
    return { cells, detail: null };
  });
}
