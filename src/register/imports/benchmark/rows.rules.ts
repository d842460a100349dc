// Counts a national file by its rows, whatever they are: how many each commune has, and the sum of one column.
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { cleanCell, isPlaceholderDate, readDate } from '#kit/fields/cells.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { isSummaryRow } from '#kit/tables/layout.ts';
import { isActiveOn } from '#register/actors/figures/measure.rules.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { ListedRow } from '#register/observatory/benchmark/counts.rules.ts';
import { type NationalFile, placeOf } from './companies.rules.ts';

/** Null unless the cell holds one number that is not negative. */
export function summedValue(cell = ''): number | null {
  const read = readNumber(cleanCell(cell).text, 'number');
  const value = read.ok && read.value.is === 'number' ? Number(read.value.number) : -1;
  return value >= 0 ? value : null;
}

function hasClosed({ cells }: ChosenRow, columns: readonly MappedColumn[], today: string): boolean {
  return columns.some(({ index, field, closedValues }) => {
    const cell = cells[index] ?? '';
    if (field !== 'active_until') return closedValues?.includes(plainWords(cell));
    return !isPlaceholderDate(cell) && !isActiveOn({ foundedOn: null, closedOn: readDate(cell).date }, today);
  });
}

/** One name in one town counts once. If its rows give it several values, as for several years, none is chosen. */
export async function rowsOfList(
  { rows, locations, today }: Pick<NationalFile, 'rows' | 'locations' | 'today'>,
  columns: readonly MappedColumn[],
  summedAt: number,
): Promise<ListedRow[]> {
  const nameAt = columns.find(({ field }) => field === 'name')?.index ?? -1;
  const found = new Map<string, ListedRow>();
  for await (const row of withPauses(rows)) {
    const [name, location] = [plainWords(row.cells[nameAt] ?? ''), locations.get(row.line)];
    if (!location || name === '' || isSummaryRow(row.cells) || hasClosed(row, columns, today)) continue;
    const [place, value] = [placeOf(location), summedValue(row.cells[summedAt])];
    const same = found.get(`${place} ${name}`);
    found.set(`${place} ${name}`, { place, value: same && same.value !== value ? null : value });
  }
  return [...found.values()];
}
