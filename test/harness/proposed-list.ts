// Reads a list of organisations as an empty instance proposes it, without a database.
import { type Review, reviewChoices } from '#kit/imports/review.ts';
import { cellWriter, readRows } from '#kit/imports/rows.ts';
import { storeSheets } from '#kit/tables/read-sheets.ts';
import { importFieldNames } from '../../src/register/actors/actors/fields.messages.ts';
import { shippedField } from '../../src/register/actors/fields/describe.rules.ts';
import type { Field } from '../../src/register/actors/fields/field.rules.ts';
import { withBuiltIn } from '../../src/register/actors/figures/built-in.rules.ts';
import { actorsTarget, mappedColumns } from '../../src/register/imports/actors-target.rules.ts';
import { proposeChoices } from '../../src/register/imports/choices.rules.ts';
import { asText } from '../../src/register/imports/column-values.rules.ts';
import { factsTarget } from '../../src/register/imports/facts-target.rules.ts';
import { withPrivateColumns } from '../../src/register/imports/new-columns.rules.ts';
import { looksLikeFacts } from '../../src/register/imports/proposals/file-content.rules.ts';
import { withListingHosts } from '../../src/register/imports/proposals/listing-links.rules.ts';
import { withUsualLanguage } from '../../src/register/imports/proposals/summary-columns.rules.ts';
import { type ReadRow, readRow } from '../../src/register/imports/read-row.rules.ts';

interface ProposedList {
  readonly isFacts: boolean;
  /** By column. A new private column is `private`. */
  readonly fields: readonly (string | null)[];
  readonly review: Review;
  readonly rows: readonly ReadRow[];
}

/** The year is 2026. `own` are the territory's own columns. */
export async function proposedList(
  content: string | Uint8Array,
  own: readonly Field[] = [],
): Promise<ProposedList> {
  const target = actorsTarget({
    names: importFieldNames,
    indicators: withBuiltIn([]).filter(({ type }) => type !== 'round'),
    fields: [shippedField('kind'), shippedField('domains'), ...own],
    thisYear: 2026,
  });
  const file = await storeSheets(typeof content === 'string' ? Buffer.from(content) : content);
  const { sheet, choices: proposed } = proposeChoices(target, file.seen.sheets);
  const rows = await readRows(file, target, sheet, proposed.headerLine);
  const choices = await withPrivateColumns(proposed, rows, { target, isListed: () => false });
  const review = await reviewChoices({ target, sheet, choices }, async () => rows, { made: choices });
  const columns = withListingHosts(withUsualLanguage(mappedColumns(review.choices), rows), rows);
  return {
    isFacts: looksLikeFacts(proposeChoices(factsTarget, file.seen.sheets), proposed, target, false),
    fields: choices.columns.map(({ field }) => (field?.endsWith(':new') ? 'private' : field)),
    review,
    rows: [...rows]
      .map(cellWriter(target, review.choices))
      .map((row) => readRow(asText(row, columns), columns)),
  };
}
