// The cells that an import edits as the team would in its table: those edited in an export, and the news in the team's own list.

import { withPauses } from '#kit/base/sequence.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { Standing } from '#register/actors/actors/values.rules.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import { sectorField, shippedField } from '#register/actors/fields/describe.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { communeValue } from '#register/actors/fields/parse.rules.ts';
import { editFaults, ownColumns, storedActors } from '#register/actors/fields/queries.ts';
import { readVersion } from '#register/actors/fields/version.rules.ts';
import { withBuiltIn } from '#register/actors/figures/built-in.rules.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { sameContent } from '#register/actors/model/actor-fields.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { Difference } from '#register/actors/model/import-plan.rules.ts';
import { isAlert, type RowRemark } from '#register/actors/model/import-row.rules.ts';
import { isMembershipKey, membershipColumns } from '#register/community/memberships/cells.rules.ts';
import { isYear } from '#register/community/memberships/rules.ts';
import { raisedEditFaults } from '#register/team-table/table/amounts/queries.ts';
import type { ChangedCell } from '#register/team-table/table/change.rules.ts';
import { isFigure } from '#register/team-table/table/columns.rules.ts';
import { withFigures } from '#register/team-table/table/figures.queries.ts';
import { linkColumns, withLinkParser } from '#register/team-table/table/links/rules.ts';
import {
  readActors,
  readTableFields,
  readTableYears,
  type TableReader,
} from '#register/team-table/table/rows.queries.ts';
import type { ExportEdits } from '../batches/row-list.rules.ts';
import { givesUnknownSize, withoutAssumedSize } from '../kinds/plan.rules.ts';
import { filledColumns } from '../own-columns.rules.ts';
import { chosenTerms } from '../own-terms.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { cellRemarks, editRemark, exportedFields, isReadByHeading } from './export-cells.rules.ts';

export function isOwnFile({ source, fileName }: ImportNow): boolean {
  return source.title === fileName && source.url === null;
}

/** A list of another source may carry profile IDs too: its values stay that source's, and its blanks clear nothing. */
export function isExport(one: ImportNow, columns: readonly MappedColumn[]): boolean {
  const isOurs = columns.some(({ field, heading }) => field === 'version' || heading === 'kind_fr');
  return columns.some(({ field }) => field === 'slug') && (isOurs || isOwnFile(one));
}

/** With the sectors and kinds that the import will create. */
function withNewTerms(field: Field, columns: readonly MappedColumn[]): Field {
  if (field.key !== 'domains' && field.key !== 'kind') return field;
  const terms = chosenTerms(columns, field.key);
  const created = terms
    .filter(({ parent }) => parent !== null)
    .map(({ code, name, parent }) => ({ code, label: { fr: name, en: name }, parent }));
  const own = [...field.choices.filter(({ parent }) => parent !== null), ...created];
  const addsUnknownSize = givesUnknownSize(columns) && !own.some(({ code }) => code === unknownSizeKind.code);
  if (field.key === 'kind') return shippedField('kind', addsUnknownSize ? [...own, unknownSizeKind] : own);
  const replaced = terms
    .filter(({ parent, code }) => parent === null && /^\S+$/.test(code))
    .map(({ key, name, code }) => ({ code: `.${key}`, label: { fr: name, en: name }, into: code }));
  return sectorField(own, [...(field.formerSectors ?? []), ...replaced]);
}

/** With the membership columns of the years in the file's headings: it may have been exported in another year. */
function withExportedYears(fields: readonly Field[], columns: readonly MappedColumn[]): readonly Field[] {
  if (!fields.some(({ key }) => isMembershipKey(key))) return fields;
  const years = new Set(columns.map(({ heading }) => heading.slice(-4)).filter(isYear));
  const dated = [...years].flatMap((year) => membershipColumns(Number(year)));
  return [...fields, ...dated.filter(({ key }) => !fields.some((field) => field.key === key))];
}

/** The headings of an export whose edits are applied although no field was chosen for them. */
export async function appliedHeadings(ctx: TableReader, columns: readonly MappedColumn[]): Promise<string[]> {
  return withExportedYears(await readTableFields(ctx), columns)
    .filter(({ key, editable }) => editable && isReadByHeading(key))
    .flatMap(({ label }) => [label.fr, label.en]);
}

export type ActorReader = (ids: readonly string[]) => Promise<ReadonlyMap<string, StoredActor>>;

/** `readActors` for one batch after another. In a transaction, it would count the years of all the figures for each. */
export async function actorReader(ctx: TableReader, keys: readonly string[]): Promise<ActorReader> {
  const years = keys.some(isFigure) ? await readTableYears(ctx, keys) : null;
  const others = keys.filter((key) => !isFigure(key));
  return async (ids) => {
    if (ids.length === 0) return new Map();
    const actors = await readActors(ctx, { ids }, others);
    return new Map((years ? await withFigures(ctx, actors, years) : actors).map((one) => [one.id, one]));
  };
}

interface ExportRow {
  /** The row without the cells that were compared, for whatever else it brings, such as links. */
  readonly rest: ChosenRow;
  readonly edits: ExportEdits;
}

/** Gives those rows of a batch that are about a listed actor, by line. */
export type ExportReader = (rows: readonly ChosenRow[]) => Promise<ReadonlyMap<number, ExportRow>>;

const twinsKept = 10;

interface ExportedSlugs {
  /** Of the listed actors, by slug or alias. */
  readonly ids: ReadonlyMap<string, string>;
  /** The first lines of those that stand on several rows. */
  readonly twins: ReadonlyMap<string, readonly number[]>;
}

async function exportedSlugs(
  rows: Iterable<ChosenRow>,
  slugOf: (row: ChosenRow) => string,
  known: ActorIndex,
): Promise<ExportedSlugs> {
  const ids = new Map<string, string>();
  const [firstLines, twins] = [new Map<string, number>(), new Map<string, number[]>()];
  for await (const row of withPauses(rows)) {
    const slug = slugOf(row);
    const actor = known.withSlug(slug);
    if (actor?.state === 'listed') ids.set(slug, actor.id);
    const first = firstLines.get(slug);
    if (first !== undefined)
      twins.set(slug, [...(twins.get(slug) ?? [first]), row.line].slice(0, twinsKept + 1));
    else if (ids.has(slug)) firstLines.set(slug, row.line);
  }
  return { ids, twins };
}

export async function exportReader(
  ctx: TableReader,
  columns: readonly MappedColumn[],
  all: Iterable<ChosenRow>,
  known: ActorIndex,
): Promise<ExportReader> {
  const dated = withExportedYears(await readTableFields(ctx), columns);
  const hasLinks = linkColumns.some(({ label }) =>
    columns.some(({ heading }) => heading === label.fr || heading === label.en),
  );
  const directory = hasLinks ? known : null;
  const fields = dated.map((field) => withLinkParser(withNewTerms(field, columns), directory));
  const indicators = withBuiltIn(await readIndicators(ctx.db, ctx.territory));
  const own = filledColumns(columns, await ownColumns(ctx), fields);
  const exported = exportedFields(
    columns,
    fields,
    own,
    indicators.find(({ type }) => type === 'headcount')?.code,
  );
  const compared = new Set(exported.flatMap(({ groups }) => groups.flat().map(({ index }) => index)));
  const cellOf = (row: ChosenRow, field: string): string =>
    row.cells[columns.findIndex((one) => one.field === field)]?.trim() ?? '';
  const slugs = await exportedSlugs(all, (row) => cellOf(row, 'slug'), known);
  const readSome = await actorReader(
    ctx,
    exported.map(({ field }) => field.key),
  );
  return async (rows) => {
    const actors = await readSome(rows.flatMap((row) => slugs.ids.get(cellOf(row, 'slug')) ?? []));
    const read = new Map<number, ExportRow>();
    for await (const row of withPauses(rows)) {
      const slug = cellOf(row, 'slug');
      const actor = actors.get(slugs.ids.get(slug) ?? '');
      if (!actor || row.ragged || row.cells.slice(columns.length).some(Boolean)) continue;
      const twins = (slugs.twins.get(slug) ?? []).filter((line) => line !== row.line);
      const version = readVersion(slug, cellOf(row, 'version'));
      let remarks: RowRemark[];
      if (twins.length > 0) remarks = [{ code: 'SLUG_REPEATED', lines: twins.slice(0, twinsKept) }];
      else if (slug !== actor.slug)
        remarks = [{ code: 'PROFILE_MERGED', actors: [String(actor.values['name'])] }];
      else remarks = exported.flatMap((one) => cellRemarks(one, row.cells, actor, version));
      if (version === null && remarks.some(({ edit }) => edit)) remarks.push({ code: 'VERSION_MISSING' });
      const cells = columns.map(({ index, field }) => {
        if (field === 'name') return String(actor.values['name']);
        const isRead = compared.has(index) || field?.startsWith('source_') || twins.length > 0;
        return isRead && field !== 'slug' ? '' : (row.cells[index] ?? '');
      });
      read.set(row.line, { rest: { line: row.line, cells }, edits: { cells: row.cells, remarks } });
    }
    return read;
  };
}

/** Puts the edits of an export's row into its plan. */
export function withExportEdits(row: PlannedRow, read: ExportEdits | undefined): PlannedRow {
  if (!read) return row;
  const { cells } = read;
  if (read.remarks.some(({ code }) => code === 'SLUG_REPEATED'))
    return { ...row, cells, outcome: 'refused', remarks: read.remarks, changes: [], links: [], site: null };
  return {
    ...row,
    cells,
    changes: row.changes.filter(({ field, kind }) => field !== 'name' && kind !== 'confirms'),
    remarks: [...read.remarks, ...row.remarks.filter((one) => !isAlert(one))],
  };
}

interface NewsContext {
  readonly one: ImportNow;
  /** The ids of the values that the list's earlier versions gave. */
  readonly earlier: ReadonlySet<string>;
  readonly standing: ReadonlyMap<string, Standing>;
  readonly fields: readonly Field[];
  /** Whether several rows of the list are about this actor. */
  isRepeated(actor: string): boolean;
}

/**
 * In the team's own list, a value that nobody gave before replaces the one shown, whatever the dates of their sources. A value that
 * was replaced earlier does not come back: the list is then the one that is out of date. Another source's list
 * replaces only the name that its earlier version gave.
 */
export async function withOwnNews(
  ctx: TableReader,
  rows: readonly PlannedRow[],
  { one: file, earlier, standing, fields, isRepeated }: NewsContext,
): Promise<readonly PlannedRow[]> {
  const newsOf = ({ actor, outcome, changes }: PlannedRow): Difference[] =>
    changes.filter(({ field, kind, before, after }) => {
      const values = standing.get(actor ?? '')?.values ?? [];
      const isSaid = values.some((one) => one.field === field && sameContent(one.content, after));
      const isRenamed =
        field === 'name' && values.some((one) => earlier.has(one.id) && one.content === before);
      const mayReplace = isRenamed || isOwnFile(file);
      return mayReplace && outcome === 'updated' && kind === 'beside' && values.length > 0 && !isSaid;
    });
  const ids = rows.flatMap((row) => (newsOf(row).length > 0 ? (row.actor ?? []) : []));
  if (ids.length === 0) return rows;
  const actors = new Map((await storedActors(ctx, { ids })).map((one) => [one.id, one]));
  return rows.map((row) => {
    const actor = actors.get(row.actor ?? '');
    // Rows that disagree about one organisation are left to the usual rule.
    if (!actor || isRepeated(actor.id)) return row;
    const news = newsOf(row).filter(({ field }) => fields.some((one) => one.key === field && !one.many));
    const edits = withoutAssumedSize({ ...row, changes: news }).flatMap(({ field: key, after }) =>
      fields
        .filter((field) => field.key === key)
        .map((field) =>
          editRemark(field, field.read(actor), typeof after === 'string' ? after : communeValue(after)),
        ),
    );
    return {
      ...row,
      changes: row.changes.filter((one) => !news.includes(one)),
      remarks: [...edits, ...row.remarks],
    };
  });
}

function isStored(actorId: string): boolean {
  return !actorId.startsWith('line:');
}

export function editedCells(rows: readonly PlannedRow[]): (ChangedCell & { readonly remark: RowRemark })[] {
  return rows.flatMap(({ actor: actorId, remarks }) =>
    remarks.flatMap((remark) => {
      if (!remark.edit || actorId === null) return [];
      const { key, before, value } = remark.edit;
      return [{ actorId, key, before, value, remark }];
    }),
  );
}

/** Leaves out the edits that the table would refuse, and says whether each row still changes something, and something that shows. */
export async function withFinalOutcomes(
  ctx: TableReader,
  rows: readonly PlannedRow[],
): Promise<PlannedRow[]> {
  const edits = editedCells(rows).filter(({ actorId }) => isStored(actorId));
  const faulty = [...(await editFaults(ctx, edits)).keys(), ...(await raisedEditFaults(ctx, edits)).keys()];
  const refused = new Set(faulty.map((one) => one.remark));
  return rows.map((row) => {
    if (row.outcome !== 'updated' && row.outcome !== 'unchanged') return row;
    const remarks = row.remarks.map((one): RowRemark => {
      const [label, , after] = one.edit?.shown.fr ?? [];
      return refused.has(one) ? { code: 'CELL_UNREAD', text: `${label} : ${after}` } : one;
    });
    const shows =
      row.changes.some(({ kind }) => kind !== 'beside' && kind !== 'confirms') ||
      row.links.length > 0 ||
      row.site !== null ||
      remarks.some(
        (one) =>
          one.edit ??
          one.superseded ??
          one.own ??
          one.contact ??
          ['FIGURE_ADDED', 'FIGURE_CONFIDENTIAL', 'MAIL_REFUSED'].includes(one.code),
      );
    if (shows) return { ...row, remarks, outcome: 'updated' };
    if (row.changes.length === 0 && !row.figures?.length) return { ...row, remarks, outcome: 'unchanged' };
    return { ...row, remarks: [...remarks, { code: 'NOTHING_SHOWN' }] };
  });
}
