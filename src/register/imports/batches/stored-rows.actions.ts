// An import's rows as they are kept, with what each would become or became.

import { sql } from 'kysely';
import { lazy } from '#kit/base/sequence.ts';
import { copyInto, copyLine } from '#kit/db/bulk-copy.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { outcomes } from '../../model/import-plan.rules.ts';
import { leftOutCodes } from '../../model/import-row.rules.ts';
import { effectsOf } from '../changes/effects.rules.ts';
import { clearPreview } from '../choices.actions.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { lineRanges } from '../queries.ts';
import { inRowBatches, preparedAhead } from './limits.rules.ts';

const columns = 'import_id, line, cells, outcome, remarks, changes, links, site, source, actor_id';

/** Keeps these rows of a draft, instead of those kept before. `advance` is told how many more were written. */
export async function storeRows(
  tx: Tx,
  importId: string,
  rows: Iterable<PlannedRow>,
  advance: (count: number) => void,
): Promise<void> {
  await clearPreview(tx, importId);
  const counts: CodeCounts = new Map();
  const texts = lazy(() => inRowBatches(rows, (row) => row.cells)).map((some) => {
    countCodes(counts, some);
    return { count: some.length, text: some.map((row) => lineOf(importId, row)).join('') };
  });
  for await (const { count, text } of preparedAhead(texts)) {
    await copyInto(tx, `register.import_row (${columns})`, text);
    advance(count);
  }
  await storeCounts(tx, importId, counts);
}

function lineOf(importId: string, row: PlannedRow): string {
  const { line, cells, outcome, remarks, changes, links, site, source, actor } = row;
  const json = (value: object | null): string | null => value && JSON.stringify(value);
  return copyLine([
    importId,
    String(line),
    json(cells),
    outcome,
    json(remarks),
    json(changes),
    json(links.map(({ toId: _, ...told }) => told)),
    json(site),
    json(source),
    actor === null || actor.startsWith('line:') ? null : actor,
  ]);
}

type CodeCounts = Map<string, { subject: string; code: string; count: number; line: number }>;

function countCodes(counts: CodeCounts, rows: readonly PlannedRow[]): void {
  const add = (subject: 'remark' | 'change', code: string, line: number): void => {
    const counted = counts.get(code) ?? { subject, code, count: 0, line };
    counted.count += 1;
    counts.set(code, counted);
  };
  for (const row of rows) {
    const { line, outcome, remarks } = row;
    const isLeftOut = outcome === 'alert' || outcome === 'refused';
    for (const code of new Set(remarks.map((one) => one.code)))
      if (!isLeftOut || leftOutCodes.includes(code)) add('remark', code, line);
    for (const kind of effectsOf(row)) add('change', kind, line);
  }
}

async function storeCounts(tx: Tx, importId: string, counts: CodeCounts): Promise<void> {
  await sql`insert into register.import_count (import_id, subject, code, count, first_line)
    select ${importId}::uuid, one.* from jsonb_to_recordset(${JSON.stringify([...counts.values()])}::jsonb)
      as one (subject text, code text, count integer, line integer)`.execute(tx);
}

/** Gives rows the id of the actor that the import has created. They come in the order of the file. */
export async function nameCreatedActors(
  tx: Tx,
  importId: string,
  rows: readonly PlannedRow[],
): Promise<void> {
  if (rows.length === 0) return;
  const actors = JSON.stringify(Object.fromEntries(rows.map(({ line, actor }) => [line, actor])));
  await sql`update register.import_row set actor_id = (${actors}::jsonb ->> line::text)::uuid
    where import_id = ${importId}::uuid and line between ${rows[0]?.line} and ${rows.at(-1)?.line}
      and jsonb_exists(${actors}::jsonb, line::text)`.execute(tx);
}

/** The rows of a draft as they were read, in the order of the file. */
export async function readStoredRows(db: ReadDb, importId: string): Promise<CompactList<ChosenRow>> {
  const all = new CompactList<ChosenRow>();
  for (const { first, last } of await lineRanges(db, importId, outcomes)) {
    const { rows } = await sql<ChosenRow>`select line, cells, remarks @> '[{"code": "ROW_HIDDEN"}]' as hidden,
        remarks @> '[{"code": "CELLS_BEYOND"}]' as ragged from register.import_row
      where import_id = ${importId}::uuid and line between ${first} and ${last} order by line`.execute(db);
    for (const row of rows) all.add(row);
  }
  return all;
}
