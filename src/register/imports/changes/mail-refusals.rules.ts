import { type MailRefusal, refusalsOfRow } from '#kit/imports/mail-refusals/rows.ts';
import { mailStatusExportName } from '#people/public.ts';
import { readVersion } from '#register/actors/fields/version.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';

function isExportedStatus({ heading }: MappedColumn): boolean {
  return heading === mailStatusExportName.fr || heading === mailStatusExportName.en;
}

/** In the table's export, the status is that of the exported address: it does not pass to one typed in its place. */
export function refusalsOfActorRow(
  cells: readonly string[],
  columns: readonly MappedColumn[],
): MailRefusal[] {
  const refusals = refusalsOfRow(cells, columns);
  if (refusals.length === 0) return refusals;
  const cell = (field: string): string =>
    cells[columns.find((one) => one.field === field)?.index ?? -1] ?? '';
  const version = readVersion(cell('slug'), cell('version'));
  if (!version || cell('slug') === '') return refusals;
  const exported = refusalsOfRow(cells, columns.filter(isExportedStatus));
  const others = columns.filter((one) => !isExportedStatus(one));
  return [
    ...exported.filter(({ email }) => version.held('contact_email', email)),
    ...refusalsOfRow(cells, others),
  ];
}
