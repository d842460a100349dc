// An import's rows as they are kept, with what each would become or became.

import { sql } from 'kysely';
import { lazy } from '#kit/base/sequence.ts';
import { copyInto, copyLine } from '#kit/db/bulk-copy.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { outcomes } from '#register/actors/model/import-plan.rules.ts';
import { leftOutCodes } from '#register/actors/model/import-row.rules.ts';
import { effectsOf } from '../changes/effects.rules.ts';
import { clearPreview } from '../choices.actions.ts';
import type { ActorIds } from '../place-plan.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { lineRanges } from '../queries.ts';
import { inRowBatches, preparedAhead } from './limits.rules.ts';

const columns = 'import_id, line, cells, outcome, remarks, changes, links, site, source, actor_id';

/**
 * Keeps these rows of a draft, instead of those kept before. `advance` is told how many more were written. Given the `stored`
 * ones, it writes only those that differ.
 */
export async function storeRows(
  tx: Tx,
  { importId, idOf, stored }: { importId: string; idOf: ActorIds; stored?: Iterator<PlannedRow> | undefined },
  rows: Iterable<PlannedRow>,
  advance: (count: number) => void,
): Promise<void> {
  if (!stored) await clearPreview(tx, importId);
  const counts: CodeCounts = new Map();
  const line = (row: PlannedRow): string => lineOf(importId, row, row.actor && idOf(row.actor));
  const texts = lazy(() => inRowBatches(rows, (row) => row.cells)).map((some) => {
    countCodes(counts, some);
    const changed = stored ? some.filter((row) => jsonOf(row) !== jsonOf(stored.next().value)) : some;
    return { count: some.length, lines: changed.map((row) => row.line), text: changed.map(line).join('') };
  });
  const ofImport = sql`import_id = ${importId}::uuid`;
  for await (const { count, lines, text } of preparedAhead(texts)) {
    if (stored)
      await sql`delete from register.import_row where ${ofImport} and line = any(${lines})`.execute(tx);
    if (text) await copyInto(tx, `register.import_row (${columns})`, text);
    advance(count);
  }
  if (stored) await sql`delete from register.import_count where ${ofImport}`.execute(tx);
  await storeCounts(tx, importId, counts);
}

function jsonOf({ figures: _, ...stored }: PlannedRow): string {
  return JSON.stringify(stored);
}

function lineOf(importId: string, row: PlannedRow, actorId: string | null): string {
  const { line, cells, outcome, remarks, changes, links, site, source } = row;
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
    actorId,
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
