// What a file says of a plan.
import { tidyValue } from '#kit/base/text.ts';
import type { PlanHead } from '../draft.rules.ts';
import { amountReader } from './cells.rules.ts';
import { isAmountRole, type List, listsOf } from './columns.rules.ts';
import { type Asker, FileRefusal, type LeftOut, type Reader } from './doubts.rules.ts';
import { headingRole, type Side, sideOf, sideOfHeading, yearsIn } from './headings.rules.ts';
import { type FileLine, linesOf } from './lines.rules.ts';
import { type FileSheet, type Table, tablesOf } from './tables.rules.ts';

const tablesMax = 30;
const tableRowsMax = 600;

const rolesRead: Readonly<Record<Side, RegExp>> = {
  cost: /^(?!(wording|funderKind|kind|state|statedDay|mayBeNamed|action)$)/,
  income: /^(?!(priority|lead|start|end|target|startValue|value|isRunningCosts)$)/,
  target: /^(title|action|startValue|value|end|id)$/,
};

export interface FilePlan {
  /** Only Totem's own workbook gives it. */
  readonly head: PlanHead | null;
  readonly lines: readonly FileLine[];
  readonly leftOut: readonly LeftOut[];
}

/** The sheets of Totem's workbook that only repeat the others. */
export function isCerfaSheet(name: string): boolean {
  return /^Cerfa 12156, /.test(name);
}

/** The first sheet of Totem's workbook: the ambition, the priorities, then the years above the balance. */
function headOf({ rows }: FileSheet): PlanHead | null {
  const [ambition = [], priorities = [], years = []] = rows.map(({ cells }) =>
    cells.slice(cells.findIndex(Boolean)).map(tidyValue),
  );
  if (ambition[0] !== 'Ambition' || !/^Priorit(és|ies)$/.test(priorities[0] ?? '')) return null;
  const period = years.filter((cell) => /^\d{4}$/.test(cell)).map(Number);
  return {
    ambition: ambition[1] ?? '',
    priorities: [...new Set(priorities.slice(1).filter(Boolean))],
    period: period.length > 0 ? { first: Math.min(...period), last: Math.max(...period) } : null,
  };
}

function namesSide({ sheet, titles, header, rows }: Table): boolean {
  const texts = [sheet, ...[...titles, ...rows].flatMap(({ cells }) => cells)];
  const isActions = header.cells.some((cell) => /^(lead|start)$/.test(headingRole(cell) ?? ''));
  return isActions || header.cells.some(sideOfHeading) || texts.some(sideOf);
}

/** Some cells mean something only beside another. */
function isRead({ side, cells, amount }: FileLine, role: string): boolean {
  if (!rolesRead[side].test(role)) return false;
  if (role === 'year')
    return yearsIn(cells[role]?.text ?? '').some((year) => amount?.byYear[year] !== undefined);
  if (role === 'side') return sideOf(cells[role]?.text ?? '') !== undefined;
  if (role === 'statedDay') return Boolean(cells['state']?.text);
  if (role === 'description') return side === 'cost' || !cells['wording'];
  return side !== 'cost' || !/^(startValue|value)$/.test(role) || Boolean(cells['target']?.text);
}

/** The filled cells that no line takes, or their column if that is all of them. Of two columns for one field, the last is read. */
function unreadCells(
  { sheet, header, rows }: Table,
  { columns }: List,
  lines: readonly FileLine[],
): LeftOut[] {
  const own = lines.filter((line) => line.cells['title']);
  return columns.flatMap(({ index, heading, role }, rank): LeftOut[] => {
    const mayRepeat = isAmountRole(role) || role === 'funder' || role === 'funderAmount';
    const isReplaced = !mayRepeat && columns.slice(rank + 1).some((other) => other.role === role);
    const filled = own.filter((line) => line.cells[role]?.text);
    const unread = filled.filter((line) => !isRead(line, role));
    if (
      isReplaced
        ? rows.some(({ cells }) => cells[index])
        : unread.length > 0 && unread.length === filled.length
    )
      return [{ place: { sheet, line: header.line, column: index }, text: heading, reason: 'column' }];
    return unread.map(({ place, cells }) => ({
      place: { ...place, column: index },
      text: cells[role]?.text ?? '',
      reason: 'cell',
    }));
  });
}

/** `first` is the sheet's first table. With `isAmongMany`, the table may be one to leave out. */
function readTable(table: Table, first: Table, isAmongMany: boolean, reader: Reader): FileLine[] {
  const { sheet, header, titles, rows } = table;
  const { ask, leftOut } = reader;
  if (rows.length > tableRowsMax) throw new FileRefusal('TOO_LARGE');
  const place = { sheet, line: header.line };
  const text =
    (header.cells.length > 0 ? header : rows[0])?.cells.filter(Boolean).slice(0, 4).join(', ') ?? '';
  const isNamed = namesSide(table);
  const options = [isNamed ? 'asWritten' : 'mixed', 'cost', 'income', 'skipped'];
  const answer = ask({
    kind: 'table',
    place,
    texts: [text],
    options,
    suggested: isNamed ? 'asWritten' : undefined,
    isFolded: !isAmongMany,
  });
  if (answer === 'skipped') {
    leftOut.push({ place, text, reason: 'table' });
    return [];
  }
  for (const { line, cells } of titles)
    leftOut.push({ place: { sheet, line }, text: cells.filter(Boolean).join(', '), reason: 'title' });
  const lists = listsOf(table, reader);
  const amounts = lists?.flatMap(({ columns }) =>
    columns.filter(({ role }) => isAmountRole(role) || role === 'funderAmount'),
  );
  const readAmount =
    amounts &&
    amountReader(
      table,
      first.titles,
      amounts.map(({ index }) => index),
      ask,
    );
  if (!answer || !lists || !readAmount) return [];
  if (lists.length === 0) leftOut.push({ place, text, reason: 'table' });
  return lists.flatMap((list) => {
    const isActions = list.columns.some(({ role }) => role === 'lead' || role === 'start');
    const side =
      answer === 'cost' || answer === 'income'
        ? (answer as Side)
        : (list.side ?? (isActions ? 'cost' : undefined));
    const lines = linesOf({
      ...reader,
      table,
      list: { ...list, side },
      readAmount,
      isMixed: answer === 'mixed',
    });
    leftOut.push(...unreadCells(table, list, lines));
    return lines;
  });
}

/** Throws a `FileRefusal`. While a question is open, its lines are incomplete. */
export function readFilePlan(sheets: readonly FileSheet[], ask: Asker): FilePlan {
  const leftOut: LeftOut[] = [];
  const head = sheets.map(headOf).find(Boolean) ?? null;
  const tables = sheets
    .filter((sheet) => !headOf(sheet))
    .map((sheet) => {
      const found = sheet.isHidden ? [] : tablesOf(sheet);
      const reason = sheet.isHidden ? 'hidden' : 'table';
      const text = sheet.rows[0]?.cells.filter(Boolean).join(', ');
      if (found.length === 0 && text && !head)
        leftOut.push({ place: { sheet: sheet.name, line: 1 }, text, reason });
      return found;
    });
  if (tables.flat().length > tablesMax) throw new FileRefusal('TOO_LARGE');
  if (tables.flat().length === 0 && !head) throw new FileRefusal('NO_TABLE');
  const lines = tables.flatMap((found) =>
    found.flatMap((table) =>
      readTable(table, found[0] ?? table, !head && tables.flat().length > 2, { ask, leftOut }),
    ),
  );
  return { head, lines, leftOut };
}
