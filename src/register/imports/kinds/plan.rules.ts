// What a row does to a company whose size is unknown, in the file or in the directory.

import { valueList } from '#kit/fields/field.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { GivenTo } from '../batches/given.rules.ts';
import { editRemark } from '../changes/export-cells.rules.ts';
import { ownRemark } from '../own-columns.rules.ts';
import type { MatchedRow, PlannedRow } from '../plan-import.rules.ts';
import { doubtOf } from './default-kind.rules.ts';

export interface SizeContext {
  readonly columns: readonly MappedColumn[];
  readonly kindField: Field;
  readonly stored: ReadonlyMap<string, StoredActor>;
  readonly givenTo: GivenTo;
}

/** Whether these columns may give a company an unknown size. */
export function givesUnknownSize(columns: readonly MappedColumn[]): boolean {
  return columns.some(
    ({ defaultsToUnknownSize, findsOld, field, values = {} }) =>
      defaultsToUnknownSize ||
      findsOld ||
      (field === 'kind' && Object.values(values).some(({ option }) => option === unknownSizeKind.code)),
  );
}

/** Marks the size as unknown where the row's `sme` only means a company. A stated kind replaces that, whatever its source. */
export function withSize(
  planned: PlannedRow,
  { row, creates }: MatchedRow,
  { columns, kindField, stored, givenTo }: SizeContext,
): PlannedRow {
  const { actor, changes, remarks } = planned;
  const from = columns.find(({ field }) => field === 'kind') ?? columns.find(({ field }) => field === 'name');
  if (actor === null || !from || remarks.some(({ own }) => own?.column === from.index)) return planned;
  const { code, label } = unknownSizeKind;
  const written = givenTo(actor).own;
  const held = valueList(stored.get(actor)?.values['kind'] ?? null)[1] ?? null;
  const before = written.has(from.index) ? (written.get(from.index) ?? null) : held;
  const withOwnKind = (value: string | null, was: string, now: string): PlannedRow => {
    written.set(from.index, value);
    const remark = ownRemark({ column: from.index, value, before }, kindField.label.fr, was, now);
    return { ...planned, remarks: [...remarks, remark] };
  };
  const stated = row.values.find(({ field }) => field === 'kind')?.content;
  const change = changes.find(({ field }) => field === 'kind');
  const isDefault =
    stated === undefined &&
    creates !== 'no' &&
    (columns.some((one) => one.defaultsToUnknownSize) || doubtOf(row.cells, columns) === 'old');
  if (isDefault || row.isSizeUnknown)
    return change?.after === unknownSizeKind.parent && before !== code
      ? withOwnKind(code, '', label.fr)
      : planned;
  if (before !== code || typeof stated !== 'string') return planned;
  if (stated === 'sme') return withOwnKind(null, label.fr, kindField.show(stated, 'fr'));
  if (change?.kind !== 'beside' || held !== code) return planned;
  written.set(from.index, null);
  return {
    ...planned,
    changes: changes.filter((one) => one !== change),
    remarks: [editRemark(kindField, code, stated), ...remarks],
  };
}

/** The changes to show: the `sme` that is stored for a company of unknown size is not what the file says. */
export function withoutAssumedSize({
  changes,
  remarks,
}: Pick<PlannedRow, 'changes' | 'remarks'>): PlannedRow['changes'] {
  const isUnknown = remarks.some(({ own }) => own?.value === unknownSizeKind.code);
  return isUnknown
    ? changes.map((one) => (one.field === 'kind' ? { ...one, after: unknownSizeKind.code } : one))
    : changes;
}
