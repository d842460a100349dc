// Finds where months without a year start again, in a file that lists them in order.
import { withPauses } from '#kit/base/sequence.ts';
import { lacksYear, parseDate } from '#kit/dates/parse-date.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';

export const monthsRestartField = 'monthsRestart';

export interface MonthRestarts {
  /** The first line of each other year. */
  readonly lines: readonly number[];
  /** -1 if the file goes back in time. */
  readonly step: 1 | -1;
}

function monthOf(cell: string, mayBeNumber: boolean): number | null {
  if (mayBeNumber && /^(?:0?[1-9]|1[0-2])$/.test(cell)) return Number(cell);
  const read = lacksYear(cell) ? parseDate(`${cell} 2000`) : null;
  return read?.ok ? Number(read.value.slice(5, 7)) : null;
}

/** Undefined if the months never start again, or are in no order. One month back is only a row out of place. */
export async function monthRestarts(
  { columns }: Choices,
  rows: Iterable<ChosenRow>,
): Promise<MonthRestarts | undefined> {
  const column =
    columns.find(({ field }) => field === 'date') ?? columns.find(({ field }) => field === 'month');
  const changes: { line: number; by: number }[] = [];
  let last: number | null = null;
  for await (const { line, cells } of withPauses(rows)) {
    const month = monthOf(cells[column?.index ?? -1]?.trim() ?? '', column?.field === 'month');
    if (month !== null && last !== null && month !== last) changes.push({ line, by: month - last });
    last = month ?? last;
  }
  // A few distant months show no order.
  const gapMax = changes.length < 3 ? 2 : 5;
  const step = ([1, -1] as const).find(
    (way) => changes.filter(({ by }) => (by * way + 12) % 12 <= gapMax).length * 5 >= changes.length * 4,
  );
  const lines = changes.filter(({ by }) => step && by * step < -1).map(({ line }) => line);
  return step && lines.length > 0 ? { lines, step } : undefined;
}

/** `year` is that of the first rows. */
export function yearAtLine(
  year: string | undefined,
  restarts: MonthRestarts | undefined,
  line: number,
): string {
  if (!year || !restarts) return year ?? '';
  return String(Number(year) + restarts.step * restarts.lines.filter((one) => one <= line).length);
}
