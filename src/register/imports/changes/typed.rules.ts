// A value that was typed or accepted since the last import stays, unless the team ticks its row in the preview.
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { yearlyAmountOf } from '#register/team-table/table/amounts/rules.ts';
import type { GivenTo } from '../batches/given.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';

export interface Imported {
  /** The last value that a list gave to each cell of this actor. Undefined if no import named it. */
  valuesOf(actor: string): ReadonlyMap<string, CellValue> | undefined;
  /** The key of the own column that a column of the file fills. */
  keyOf(column: number): string;
  /** Whether the team entered or chose the value shown in this shipped field. */
  isChosen(actor: string, key: string): boolean;
}

export function keptRemark(column: string, kept: string, given: string): RowRemark {
  return { code: 'TYPED_KEPT', text: `${column} : ${kept || '–'} ≠ ${given}`.slice(0, 300).toWellFormed() };
}

export function withTypedKept(row: PlannedRow, imported: Imported, givenTo: GivenTo): PlannedRow {
  const { actor } = row;
  const last = actor === null ? undefined : imported.valuesOf(actor);
  if (actor === null || last === undefined) return row;
  const remarks = row.remarks.map((remark) => {
    const { own, edit, text = '' } = remark;
    if (own) {
      const [, column = '', before = '', after = ''] = /^(.*?) : (?:(.*?) → )?(.*)$/s.exec(text) ?? [];
      const [met, cell] = [givenTo(actor).typed, own.column];
      if (!met.has(cell))
        met.set(cell, sameValue(own.before, last.get(imported.keyOf(own.column)) ?? null) ? null : before);
      const typed = met.get(cell) ?? null;
      return typed === null ? remark : keptRemark(column, typed, after);
    }
    if (!edit) return remark;
    const isTyped = yearlyAmountOf(edit.key)
      ? !sameValue(edit.before, last.get(edit.key) ?? null)
      : imported.isChosen(actor, edit.key) && !sameValue(edit.before, last.get(edit.key) ?? ['']);
    return isTyped ? keptRemark(...edit.shown.fr) : remark;
  });
  return { ...row, remarks };
}
