// What a file must not bring back: values that the team removed, and those that a company made confidential.
import type { FactContent } from '#register/actors/figures/data/fact.rules.ts';
import type { FigureContent } from '#register/actors/model/figure.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';

export interface RemovedFigure {
  readonly actor: string;
  /** `headcount`, `turnover`, or the code of another indicator. */
  readonly subject: string;
  readonly year: string;
  readonly content: FigureContent;
}

export interface RemovedFact extends FactContent {
  readonly actor: string;
  readonly wasImported: boolean;
  readonly importId?: string | null;
}

/** An empty own column whose question the company answered in confidence stays empty. `keys` are those columns, by actor. */
export function withConfidentialKept(
  rows: readonly PlannedRow[],
  columns: readonly MappedColumn[],
  keys: ReadonlyMap<string, readonly string[]>,
): PlannedRow[] {
  return rows.map((row) => {
    const hidden = keys.get(row.actor ?? '');
    if (hidden === undefined) return row;
    const remarks = row.remarks.map((remark): RowRemark => {
      const { own, edit } = remark;
      const column = columns[own?.column ?? -1];
      const key = edit?.key ?? column?.own?.key ?? '';
      return hidden.includes(key)
        ? { code: 'CONFIDENTIAL_KEPT', text: edit?.shown.fr[0] ?? column?.heading }
        : remark;
    });
    return { ...row, remarks };
  });
}
