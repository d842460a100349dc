// A list's column of a year's funds raised. Its cells are written as edits of the table, which stores the year's total.
import { cleanCell } from '#kit/fields/cells.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import { smallestDeal } from '#register/actors/company-facts/read-fact.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';
import { type FigureColumn, yearKey } from '#register/actors/model/figure.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { yearlyAmountField } from '#register/team-table/table/amounts/rules.ts';
import type { GivenTo } from '../batches/given.rules.ts';
import { raisedCode } from '../column-values.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { editRemark } from './export-cells.rules.ts';

type RaisedColumn = MappedColumn & { readonly figure: FigureColumn };

export function raisedColumns(columns: readonly MappedColumn[]): RaisedColumn[] {
  return columns.filter((one): one is RaisedColumn => one.figure?.code === raisedCode);
}

/** In cents. Null for a cell that says nothing. */
function readRaised(text: string, power: number): bigint | null | 'unread' {
  const read = readNumber(text, 'money', power);
  if (!read.ok) return 'unread';
  if (read.value.is !== 'money') return read.value.is === 'blank' ? null : 'unread';
  const { cents } = read.value;
  return cents !== 0n && cents < smallestDeal ? 'unread' : cents;
}

/** `confidential` has the `yearKey` of the amounts that companies answered in confidence. An empty cell changes nothing. */
export function withRaisedEdits(
  rows: readonly PlannedRow[],
  columns: readonly RaisedColumn[],
  actors: ReadonlyMap<string, StoredActor>,
  confidential: ReadonlySet<string>,
  givenTo: GivenTo,
): PlannedRow[] {
  const remarksOf = (actor: string, cell: string, { heading, figure }: RaisedColumn): RowRemark[] => {
    const { text } = cleanCell(cell);
    const cents = cell === notCalculated ? null : readRaised(text, figure.power);
    const said = `${heading} : ${text}`.slice(0, 120);
    if (cents === null) return [];
    if (cents === 0n) return [{ code: 'RAISED_ZERO', text: said }];
    if (cents === 'unread') return [{ code: 'RAISED_UNREAD', text: said }];
    const { year } = figure;
    const given = givenTo(actor).raised;
    if (given.has(year)) return given.get(year) === cents ? [] : [{ code: 'RAISED_REPEATED', text: said }];
    given.set(year, cents);
    const field = yearlyAmountField({ type: 'raised', year: Number(year) });
    const before = actors.get(actor)?.values[field.key] ?? null;
    if (before === String(cents)) return [];
    if (confidential.has(yearKey(actor, 'raised', year)))
      return [{ code: 'CONFIDENTIAL_KEPT', text: heading }];
    return [editRemark(field, before, String(cents))];
  };
  return rows.map((row) => {
    const { actor, outcome, cells } = row;
    if (actor === null || outcome === 'refused' || outcome === 'alert') return row;
    const remarks = columns.flatMap((column) => remarksOf(actor, cells[column.index] ?? '', column));
    return { ...row, remarks: [...row.remarks, ...remarks] };
  });
}
