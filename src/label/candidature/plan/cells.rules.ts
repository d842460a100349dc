// The cells of the plan's tables: what each one shows, and the changes that typed cells make.
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { readAmount, typedAmount } from '#kit/base/money.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { standardDate } from '#kit/dates/parse-date.ts';
import { formatShortDate } from '#kit/dates/partial-date.ts';
import { funderKinds, type PlanAction, type PlanAmount } from '../../model/plan.rules.ts';
import { cellName, cellOf, headRow, newActionRow, newLineRow } from './cell-names.rules.ts';
import {
  type FundingDraft,
  newAction,
  newFundingLine,
  type PlanChange,
  type PlanDraft,
  type PlanFaultCode,
  type PlanHead,
  planFaults,
} from './draft.rules.ts';
import { centsWithoutYear } from './sums.rules.ts';

export type CellRecord = PlanHead | PlanAction | Pick<FundingDraft, 'funder' | 'funderKind' | 'amount'>;

export interface TypedCell {
  readonly name: string;
  readonly text: string;
  /** The hash of what the cell showed. */
  readonly seen: string;
}

export type UnreadCell = 'AMOUNT_UNREAD' | 'DATE_INVALID' | 'CELL_UNKNOWN';

export interface CellFault {
  readonly name: string;
  readonly code: PlanFaultCode | UnreadCell | 'CHANGED_MEANWHILE' | 'ROW_REMOVED';
  /** The row's title; blank for a new row. */
  readonly rowTitle: string;
  /** What somebody else saved in the cell, or what was typed in a row that is gone. */
  readonly text: string;
}

function plain(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

export function cellHash(text: string): string {
  return sha256(plain(text)).slice(0, 8);
}

/** The cells that a post lists, with the hash of what each one showed. */
export function seenCells(list: string): Map<string, string> {
  const entries = list.split(' ').map((entry) => entry.split(':'));
  return new Map(entries.flatMap(([name, hash]) => (name && hash ? [[name, hash]] : [])));
}

function amountTexts({ totalCents, byYear }: PlanAmount, lang: Lang): Record<string, string> {
  const years = Object.entries(byYear).map(([year, cents]) => [year, typedAmount(BigInt(cents), lang)]);
  const total = totalCents === null ? '' : typedAmount(BigInt(totalCents), lang);
  return { ...Object.fromEntries(years), total };
}

/** By column. A year without an amount is left out. */
export function cellTexts(record: CellRecord, lang: Lang): Record<string, string> {
  if ('ambition' in record) return { ambition: plain(record.ambition) };
  if ('funder' in record)
    return {
      funder: plain(record.funder),
      funderKind: record.funderKind ?? '',
      ...amountTexts(record.amount, lang),
    };
  return {
    title: plain(record.title),
    lead: plain(record.lead ?? ''),
    start: record.start ? formatShortDate(record.start, lang) : '',
    end: record.end ? formatShortDate(record.end, lang) : '',
    ...amountTexts(record.cost, lang),
  };
}

/**
 * The total follows the years, unless a part of it has no year: an amount typed in a year is then taken from that part.
 * A blank total is the sum of the years.
 */
export function withAmountCell(amount: PlanAmount, column: string, cents: number | null): PlanAmount {
  const entries = Object.entries(amount.byYear).filter(([year]) => year !== column);
  if (column !== 'total' && cents !== null) entries.push([column, cents]);
  const byYear = Object.fromEntries(entries);
  const sum = entries.length > 0 ? entries.reduce((total, [, one]) => total + one, 0) : null;
  if (column === 'total') return { totalCents: cents ?? sum, byYear };
  const hasRest = (centsWithoutYear(amount) ?? 0) > 0;
  return { totalCents: hasRest ? Math.max(amount.totalCents ?? 0, sum ?? 0) : sum, byYear };
}

function readAmountCell(
  amount: PlanAmount,
  column: string,
  text: string,
  lang: Lang,
): PlanAmount | UnreadCell {
  if (!/^(total|\d{4})$/.test(column)) return 'CELL_UNKNOWN';
  const read = readAmount(/^[-–—]$/.test(text) ? '' : text, lang);
  if (!read.ok) return 'AMOUNT_UNREAD';
  return withAmountCell(amount, column, read.value === null ? null : Number(read.value));
}

/** The change with one more cell typed in its record. */
function withCell(change: RowChange, column: string, text: string, lang: Lang): RowChange | UnreadCell {
  if (change.kind === 'head')
    return column === 'ambition' ? { ...change, head: { ...change.head, ambition: text } } : 'CELL_UNKNOWN';
  if (change.kind === 'funding') {
    const { line } = change;
    if (column === 'funder') return { ...change, line: { ...line, funder: text } };
    if (column === 'funderKind') {
      const funderKind = funderKinds.find((kind) => kind === text) ?? null;
      return funderKind || text === '' ? { ...change, line: { ...line, funderKind } } : 'CELL_UNKNOWN';
    }
    const amount = readAmountCell(line.amount, column, text, lang);
    return typeof amount === 'string' ? amount : { ...change, line: { ...line, amount } };
  }
  const { action } = change;
  if (column === 'title') return { ...change, action: { ...action, title: text } };
  if (column === 'lead') return { ...change, action: { ...action, lead: text || null } };
  if (column === 'start' || column === 'end') {
    const date = standardDate(text, lang);
    return date || text === '' ? { ...change, action: { ...action, [column]: date } } : 'DATE_INVALID';
  }
  const cost = readAmountCell(action.cost, column, text, lang);
  return typeof cost === 'string' ? cost : { ...change, action: { ...action, cost } };
}

type RowChange = Extract<PlanChange, { kind: 'head' | 'action' | 'funding' }>;

export interface NewIds {
  readonly action: string;
  readonly line: string;
}

/** The change that leaves the row as it is. Null for a row that is no longer in the plan. */
function storedRow(draft: PlanDraft, row: string, ids: NewIds): RowChange | null {
  if (row === headRow) return { kind: 'head', head: draft.head };
  const id = row === newActionRow ? ids.action : row === newLineRow ? ids.line : row;
  const action = draft.actions.find((one) => one.id === id) ?? (row === newActionRow && newAction(id, ''));
  if (action) return { kind: 'action', action };
  const line = draft.funding.find((one) => one.id === id) ?? (row === newLineRow && newFundingLine(id, ''));
  return line ? { kind: 'funding', line } : null;
}

function recordOf(change: RowChange): PlanHead | PlanAction | FundingDraft {
  if (change.kind === 'head') return change.head;
  return change.kind === 'action' ? change.action : change.line;
}

function readRow(
  stored: RowChange,
  cells: readonly TypedCell[],
  lang: Lang,
): { readonly change: RowChange; readonly faults: CellFault[]; readonly rowTitle: string } {
  const texts = new Map(Object.entries(cellTexts(recordOf(stored), lang)));
  const rowTitle = texts.get('title') ?? texts.get('funder') ?? '';
  const faults: CellFault[] = [];
  let change = stored;
  // The total goes last, since it is checked against the years.
  const isTotal = ({ name }: TypedCell): number => Number(cellOf(name).column === 'total');
  for (const { name, text, seen } of cells.toSorted((a, b) => isTotal(a) - isTotal(b))) {
    const { column } = cellOf(name);
    const theirs = texts.get(column) ?? '';
    const read = withCell(change, column, plain(text), lang);
    const isSame = typeof read !== 'string' && (cellTexts(recordOf(read), lang)[column] ?? '') === theirs;
    if (cellHash(theirs) !== seen && !isSame)
      faults.push({ name, code: 'CHANGED_MEANWHILE', rowTitle, text: theirs });
    else if (typeof read === 'string') faults.push({ name, code: read, rowTitle, text });
    else change = read;
  }
  return { change, faults, rowTitle };
}

/**
 * The changes that these cells make to the plan as it now stands, or every fault. A cell that its author left alone
 * changes nothing, and one that somebody else changed meanwhile is a fault.
 */
export function cellChanges(
  draft: PlanDraft,
  posted: readonly TypedCell[],
  ids: NewIds,
  lang: Lang,
): Result<PlanChange[], CellFault> {
  const edited = posted.filter(({ text, seen }) => cellHash(text) !== seen);
  const changes: PlanChange[] = [];
  const faults: CellFault[] = [];
  const rows = new Map<string | null, { row: string; rowTitle: string; cells: readonly TypedCell[] }>();
  for (const [row, cells] of Map.groupBy(edited, ({ name }) => cellOf(name).row)) {
    const stored = storedRow(draft, row, ids);
    if (!stored) {
      for (const { name, text } of cells) faults.push({ name, code: 'ROW_REMOVED', rowTitle: '', text });
      continue;
    }
    const { change, faults: own, rowTitle } = readRow(stored, cells, lang);
    const record = recordOf(change);
    changes.push(change);
    faults.push(...own);
    rows.set('id' in record ? record.id : null, { row, rowTitle, cells });
  }
  for (const { id, field, code } of planFaults(draft, changes)) {
    const about = (field !== null && rows.get(id)) || [...rows.values()].at(-1);
    if (!about) continue;
    // A fault in a cell that was not edited is shown on the first edit of its row.
    const own = cellName(about.row, field ?? '');
    const isOwn = code === 'TEXT_REQUIRED' || about.cells.some(({ name }) => name === own);
    const name = isOwn ? own : (about.cells[0]?.name ?? own);
    if (!faults.some((fault) => fault.name === name))
      faults.push({ name, code, rowTitle: about.rowTitle, text: '' });
  }
  return faults.length > 0 ? refuse(...faults) : ok(changes);
}
