// What the grid's script asks of the server.
import assert from 'node:assert/strict';
import type { GridAnswer, GridRow } from '#register/table/grid.rules.ts';
import type { Visitor } from './visitor.ts';

const table = '/territoire/acteurs';

export async function rowsOf(reader: Visitor, query = ''): Promise<GridRow[]> {
  return JSON.parse((await reader.get(`${table}/lignes.json?${query}`)).body).rows;
}

/** Types these texts in these rows, as they were seen. A null row is a new one. */
export async function save(
  writer: Visitor,
  ...typed: [GridRow | null | undefined, Record<string, string>][]
): Promise<GridAnswer> {
  const rows = typed.map(([row, cells]) => ({
    id: row?.id ?? null,
    cells: Object.entries(cells).map(([column, text]) => ({ column, text, seen: row?.cells[column] })),
  }));
  const answer = await writer.post(`${table}/cellules.json`, { rows: JSON.stringify(rows) });
  return JSON.parse(answer.body);
}

export async function undo(writer: Visitor, answer: GridAnswer): Promise<GridAnswer> {
  return JSON.parse((await writer.post(answer.undo ?? assert.fail(answer.message), {})).body);
}
