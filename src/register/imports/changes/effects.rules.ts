// What each value of a row does to what is shown, for the counts of a preview.

import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import type { DifferenceKind } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';

function effectOf({ code, edit, own, replaced }: RowRemark): DifferenceKind | null {
  if (code === 'FIGURE_CONFIRMS') return 'confirms';
  if (code === 'FIGURE_ADDED' || code === 'FIGURE_CONFIDENTIAL') return replaced ? 'shown' : 'new';
  if (edit) return edit.shown.fr[1] === '' ? 'new' : 'shown';
  // An unknown size is counted with its kind.
  if (own && own.value !== unknownSizeKind.code) return own.before === null ? 'new' : 'shown';
  return null;
}

/** Figures, own columns and the cells that are written as edits of the table are among the row's remarks. */
export function effectsOf({ changes, remarks }: PlannedRow): DifferenceKind[] {
  return [...changes.map(({ kind }) => kind), ...remarks.map(effectOf).filter((kind) => kind !== null)];
}
