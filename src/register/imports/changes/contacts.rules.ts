import { fieldOfHeading, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isContactKey } from '#register/community/contacts/cells.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';

/** A payment's reference is not among the cells that are kept, since it may name a person. */
function isRead({ field, figure, own, keep, dues }: MappedColumn): boolean {
  return Boolean(field ?? figure ?? own ?? keep ?? (dues && dues !== 'reference'));
}

/** Imported as a contact, or left out under a contact's heading. */
export function isContactColumn(column: MappedColumn): boolean {
  const field = isRead(column) ? column.field : fieldOfHeading(column.heading);
  return field?.startsWith('contact_') ?? false;
}

/** The row without its contact. Columns that were not imported are blanked too: they may hold a second address or phone. */
export function withoutContact(row: PlannedRow, columns: readonly MappedColumn[]): PlannedRow {
  // In a row with too many cells, the contact may have moved to any later column.
  const isShifted = row.remarks.some(({ code }) => code === 'CELLS_BEYOND');
  const end = isShifted ? columns.findIndex(isContactColumn) : columns.length;
  const cells = row.cells.map((cell, index) => {
    const column = columns[index];
    return column && index < end && isRead(column) && !isContactColumn(column) ? cell : '';
  });
  const headings = columns.filter(isContactColumn).map((column) => column.heading);
  const remarks = row.remarks.map((remark) => {
    if (isContactKey(remark.edit?.key ?? '')) return { code: 'CONTACT' as const };
    const { text: _text, shown: _shown, contact: _contact, ...rest } = remark;
    const quotesContact = headings.some((heading) => remark.text?.startsWith(`${heading} : `));
    return isShifted || quotesContact || remark.code === 'CONTACT' || remark.code === 'EMAIL_UNREAD'
      ? rest
      : remark;
  });
  return { ...row, cells, remarks };
}
