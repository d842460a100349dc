// What the grid's script asks of the server.
import assert from 'node:assert/strict';
import type { GridAnswer, GridRow, TypedRow } from '#register/team-table/table/grid.rules.ts';
import type { Visitor } from './visitor.ts';

const table = '/territoire/acteurs';

export async function rowsOf(reader: Visitor, query = ''): Promise<GridRow[]> {
  return JSON.parse((await reader.get(`${table}/lignes.json?${query}`)).body).rows;
}

/** What these cells show now. Nothing is saved: a cell that was seen otherwise is refused, and comes back with its text. */
export async function cellsNow(writer: Visitor, id: string, columns: string[]): Promise<GridRow['cells']> {
  if (columns.length === 0) return {};
  const cells = columns.map((column) => ({ column, text: '', seen: 'never shown' }));
  const answer = await writer.post(`${table}/cellules.json`, { rows: JSON.stringify([{ id, cells }]) });
  return JSON.parse(answer.body).rows[0]?.row?.cells ?? {};
}

/** Types these texts in these rows, as they were seen. A column that the row lacks is read first. A null row is a new one. */
export async function save(
  writer: Visitor,
  ...typed: [GridRow | null | undefined, Record<string, string>][]
): Promise<GridAnswer> {
  const rows: TypedRow[] = [];
  for (const [row, cells] of typed) {
    const unread = Object.keys(cells).filter((column) => row?.cells[column] === undefined);
    const seen = row ? { ...(await cellsNow(writer, row.id, unread)), ...row.cells } : {};
    rows.push({
      id: row?.id ?? null,
      cells: Object.entries(cells).map(([column, text]) => ({ column, text, seen: seen[column] })),
    });
  }
  const answer = await writer.post(`${table}/cellules.json`, { rows: JSON.stringify(rows) });
  return JSON.parse(answer.body);
}

export async function undo(writer: Visitor, answer: GridAnswer): Promise<GridAnswer> {
  return JSON.parse((await writer.post(answer.undo ?? assert.fail(answer.message), {})).body);
}
