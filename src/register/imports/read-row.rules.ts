import { bareAddress } from '#kit/base/pasted-address.ts';
import { isGarbled } from '#kit/base/text.ts';
import { readWebsite } from '#kit/base/web-address.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import { type CleanCell, cleanCell, isPlaceholderDate, readDate } from '#kit/fields/cells.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import { readSiren } from '#register/actors/actors/identifier.rules.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import type { Kind, RelationType } from '#register/actors/core/vocabulary.rules.ts';
import type { ActorField, FieldContent } from '#register/actors/model/actor-fields.rules.ts';
import {
  gatheredFields,
  headingKey,
  type ImportField,
  linkTypes,
  type MappedColumn,
} from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { readInclusion } from '#register/actors/model/inclusion.rules.ts';
import { parsePosition, readPosition } from '#register/actors/model/position.rules.ts';
import { readDomains } from '#register/actors/model/sector-names.rules.ts';
import type { GivenSite } from '#register/actors/model/site.rules.ts';
import { partsOf, readKind, readLayer } from '#register/actors/model/taxonomy.rules.ts';
import { type RowOrigin, readOrigin } from '#register/actors/sources/rules.ts';
import { isNoName, splitFormerNames } from '#sirene/public.ts';
import { dateText, holdsDates } from './column-values.rules.ts';
import { areasOf, departmentsOfRow, type RowSide, sideOfRow } from './perimeter/side.rules.ts';
import { rowPlace } from './places/row.rules.ts';
import { withoutListing } from './proposals/listing-links.rules.ts';
import { saysMissing } from './proposals/samples.rules.ts';
import { readSummaries } from './proposals/summaries.rules.ts';

/** A link as a row gives it: the other end by the name that the cell writes. */
export interface GivenLink {
  readonly type: RelationType;
  readonly to: string;
  readonly fromDate: PartialDate | null;
  readonly untilDate: PartialDate | null;
  /** Set if the import was asked about its column's unlisted names. `acronyms` is the cell beside it. */
  readonly targets?: {
    readonly kind: Kind | null;
    readonly acronyms: string;
    readonly isWholeCell: boolean;
    readonly identifiers?: { readonly column: number; readonly cell: string };
  };
}

/**
 * The links that a row gives: « CEA-Leti (2006) | Inria (depuis 2008) | UJF (jusqu’au 31/12/2015) ». A date in a column of its own
 * goes with the row's only link without dates; where there are several, with the only membership: lists of members date those.
 */
export function readLinks(
  cell: (field: ImportField) => string,
  remarks: RowRemark[],
  byColumn?: GivenLink[],
): GivenLink[] {
  const links =
    byColumn ??
    linkTypes.flatMap(({ field, type }) =>
      cell(field) === ''
        ? []
        : partsOf(cell(field), 'bars only').map((part) => ({ type, ...readPart(part) })),
    );
  return withColumnDates(links, cell, remarks).map((link) => inOrder(link, remarks));
}

/** Undefined unless the import was asked about unlisted names, which it is for each column. */
function linksByColumn(row: ChosenRow, columns: readonly MappedColumn[]): GivenLink[] | undefined {
  if (!columns.some(({ linkTargets }) => linkTargets)) return undefined;
  const textOf = (column?: MappedColumn): string =>
    column?.field ? cellsOf(row, [column], [])(column.field) : '';
  return columns.flatMap((column) => {
    const type = linkTypes.find(({ field }) => field === column.field)?.type;
    if (!type) return [];
    const { kind = null, acronymsAt = -1, identifiersAt = -1 } = column.linkTargets ?? {};
    const parts = partsOf(textOf(column), 'bars only');
    const cell = row.cells[identifiersAt];
    const targets = {
      kind,
      acronyms: textOf(columns[acronymsAt]),
      isWholeCell: parts.length === 1,
      ...(cell && { identifiers: { column: identifiersAt, cell } }),
    };
    return parts.map((part) => ({ type, ...readPart(part), targets }));
  });
}

function withColumnDates(
  links: readonly GivenLink[],
  cell: (field: ImportField) => string,
  remarks: RowRemark[],
): readonly GivenLink[] {
  const fromDate = linkDate('link_from', cell('link_from'), remarks);
  const untilDate = linkDate('link_until', cell('link_until'), remarks);
  if (fromDate === null && untilDate === null) return links;
  const open = links.filter((link) => link.fromDate === null && link.untilDate === null);
  const memberships = open.filter((link) => link.type === 'member_of');
  const dated = open.length === 1 ? open[0] : memberships.length === 1 ? memberships[0] : undefined;
  if (dated !== undefined)
    return links.map((link) => (link === dated ? { ...link, fromDate, untilDate } : link));
  remarks.push({ code: 'LINK_DATE_UNPLACED', text: [fromDate, untilDate].filter(Boolean).join(' – ') });
  return links;
}

function linkDate(field: 'link_from' | 'link_until', cell: string, remarks: RowRemark[]): PartialDate | null {
  if (cell === '') return null;
  const { date } = readDate(cell);
  if (date === null) remarks.push({ code: 'DATE_UNREAD', field, text: cell.slice(0, 80) });
  return date;
}

function inOrder(link: GivenLink, remarks: RowRemark[]): GivenLink {
  const { fromDate, untilDate } = link;
  if (fromDate === null || untilDate === null || earliestDay(fromDate) <= earliestDay(untilDate)) return link;
  remarks.push({ code: 'LINK_DATES_REVERSED', text: `${link.to} (${fromDate} – ${untilDate})` });
  return { ...link, fromDate: null, untilDate: null };
}

/** Parentheses that hold no date belong to the name: « Le Village by CA (Grenoble) ». */
function readPart(part: string): Omit<GivenLink, 'type'> {
  const [, name, inside] = /^(.+?)\s*\(([^()]*)\)$/.exec(part) ?? [];
  const dates = inside === undefined ? null : readDates(inside);
  if (name === undefined || dates === null) return { to: part, fromDate: null, untilDate: null };
  return { to: name, ...dates };
}

function readDates(text: string): { fromDate: PartialDate | null; untilDate: PartialDate | null } | null {
  const words = text.trim().toLowerCase().replace(/[’']/g, "'");
  const until = /^(?:jusqu'(?:au|en|à) |until )(.+)$/.exec(words)?.[1];
  if (until !== undefined) {
    const { date } = readDate(until);
    return date === null ? null : { fromDate: null, untilDate: date };
  }
  const bare = words.replace(/^(?:depuis(?: le)?|dès|en|le|de|du|since|from|in) /, '');
  const [first = '', last, ...more] = bare.split(/\s*[→–—]\s*|\s+(?:-|à|au|to)\s+|(?<=^\d{4})-(?=\d{4}$)/);
  const fromDate = readDate(first).date;
  const untilDate = last === undefined ? null : readDate(last).date;
  if (fromDate === null || more.length > 0 || (last !== undefined && untilDate === null)) return null;
  return { fromDate, untilDate };
}

export interface GivenValue {
  readonly field: ActorField;
  readonly content: FieldContent;
}

/** A row of a list as it was understood, before anybody looks in the register. */
export interface ReadRow {
  readonly line: number;
  readonly cells: readonly string[];
  readonly name: string;
  /** Those that the name's cell gives, as in « Ecliria (ex-Dervanne) ». */
  readonly formerNames: readonly string[];
  readonly slug: string;
  readonly siren: string | null;
  readonly communeCode: string | null;
  readonly website: string | null;
  readonly email: string;
  readonly address: string;
  readonly values: readonly GivenValue[];
  readonly links: readonly GivenLink[];
  readonly site: GivenSite | null;
  readonly origin: RowOrigin;
  /** Its kind says only that it is a company. */
  readonly isSizeUnknown?: boolean;
  /** Set if the import was asked about the perimeter. */
  readonly side?: RowSide;
  /** Set if the rows are checked, and this one has no town. */
  readonly departments?: readonly string[];
  readonly remarks: readonly RowRemark[];
}

const nameLengthMax = 300;
const markedFields: readonly ImportField[] = ['name', 'other_names', 'summary_fr', 'summary_en', 'commune'];

/** Reads one row by the columns that were chosen: every value that is sure, and everything to say about the others. */
export function readRow(
  row: ChosenRow,
  columns: readonly MappedColumn[],
  ownDomains: ReadonlyMap<string, string> = new Map(),
  ownKinds: ReadonlyMap<string, string> = new Map(),
  perimeter: readonly string[] = [],
): ReadRow {
  const remarks: RowRemark[] = [];
  const cell = cellsOf(row, columns, remarks);
  const values: GivenValue[] = [];
  const give = (field: ActorField, content: FieldContent | null | '') => {
    if (content !== null && content !== '') values.push({ field, content });
  };
  const { name, formerNames } = splitFormerNames(cell('name').replace(/\n/g, ' '));
  if (name === '' || (isNoName(name) && !/^(?:https?:|www)/i.test(name)))
    remarks.push({ code: 'NAME_MISSING', field: 'name' });
  if (name.length > nameLengthMax) remarks.push({ code: 'NAME_TOO_LONG', field: 'name' });
  give('name', name);
  for (const other of [...formerNames, ...partsOf(cell('other_names'), 'bars only')])
    if (other !== name && !isNoName(other)) give('other_names', other.slice(0, nameLengthMax));
  const chosenKind = ownKinds.get(headingKey(cell('kind')));
  give(
    'kind',
    coded(readKind(chosenKind?.split('.')[0] || cell('kind')), cell('kind'), 'KIND_UNKNOWN', remarks),
  );
  const identifier = readSiren(cell('siren'), cell('siret'));
  give('siren', identifier.siren);
  const place = rowPlace(cell, row.cells, columns, perimeter);
  const areas = areasOf(row.cells, columns);
  remarks.push(...identifier.remarks, ...place.remarks);
  give('commune', place.commune);
  give('city', place.abroad?.city ?? null);
  give('country', place.abroad?.country ?? null);
  give('position', positionOf(cell, remarks));
  if (cell('layer') !== '')
    give('layer', coded(readLayer(cell('layer')), cell('layer'), 'LAYER_UNKNOWN', remarks));
  const read = readDomains(cell('domains'), ownDomains);
  for (const domain of read.domains) give('domains', domain);
  if (read.unknown.length > 0)
    remarks.push({ code: 'DOMAIN_UNKNOWN', field: 'domains', text: read.unknown.join(', ') });
  for (const part of partsOf(cell('inclusion'), 'bars only'))
    give('inclusion', coded(readInclusion(part), part, 'INCLUSION_UNREAD', remarks));
  for (const field of ['active_from', 'active_until'] as const)
    give(field, activityDate(field, cell(field), remarks));
  const link = withoutListing(cell('website'), name, columns, remarks);
  const website = readWebsite(link);
  give('website', coded(website, link, 'WEBSITE_UNREAD', remarks));
  values.push(...readSummaries(cell, columns, remarks));
  return {
    line: row.line,
    cells: row.cells,
    name,
    formerNames,
    slug: cell('slug'),
    siren: identifier.siren,
    communeCode: place.commune?.code ?? null,
    website,
    email: bareAddress(cell('contact_email')).split(' ')[0] ?? '',
    address: [cell('address'), cell('postcode')].filter((one) => one !== '').join(' '),
    values,
    links: readLinks(cell, remarks, linksByColumn(row, columns)),
    site: identifier.siret === null ? null : { siret: identifier.siret, commune: place.commune },
    origin: readOrigin(cell, remarks),
    ...(chosenKind === unknownSizeKind.code && { isSizeUnknown: true }),
    ...(columns.some(({ localRows }) => localRows) && { side: sideOfRow(place, cell, perimeter, areas) }),
    ...(!place.commune && { departments: departmentsOfRow(place, cell, areas) }),
    remarks,
  };
}

/** The cleaned text of a field; several columns of one field are read one after the other. */
export function cellsOf(
  row: ChosenRow,
  columns: readonly MappedColumn[],
  remarks: RowRemark[],
): (field: ImportField) => string {
  const texts = new Map<ImportField, string[]>();
  for (const column of columns) {
    const { field, index } = column;
    if (row.cells[index] === notCalculated && (field !== null || column.figure || column.own))
      remarks.push({ code: 'NOT_CALCULATED', text: column.heading });
    if (field === null || row.cells[index] === notCalculated) continue;
    const cleaned: CleanCell = cleanCell(row.cells[index] ?? '');
    if (field !== 'name' && saysMissing(cleaned.text)) continue;
    if (holdsDates(column) && isPlaceholderDate(cleaned.text)) {
      remarks.push({ code: 'DATE_PLACEHOLDER', field, text: cleaned.text.slice(0, 80) });
      continue;
    }
    if (cleaned.marks === 'removed') remarks.push({ code: 'HIDDEN_MARKS', field });
    if (markedFields.includes(field) && isGarbled(cleaned.text))
      remarks.push({ code: 'GARBLED', field, text: cleaned.text.slice(0, 80) });
    const text =
      cleaned.text !== '' && holdsDates(column) ? dateText(cleaned.text, column, remarks) : cleaned.text;
    if (text !== '') texts.set(field, [...(texts.get(field) ?? []), text]);
  }
  if (row.ragged || row.cells.slice(columns.length).some((cell) => cell !== ''))
    remarks.push({ code: 'CELLS_BEYOND' });
  if (row.hidden) remarks.push({ code: 'ROW_HIDDEN' });
  return (field) => texts.get(field)?.join(gatheredFields.includes(field) ? ' | ' : ' ') ?? '';
}

function coded<T>(read: T | null, cell: string, code: RowRemark['code'], remarks: RowRemark[]): T | null {
  if (read === null && cell !== '') remarks.push({ code, text: cell.slice(0, 80) });
  return read;
}

function positionOf(cell: (field: ImportField) => string, remarks: RowRemark[]): string | null {
  const apart = [cell('latitude'), cell('longitude')] as const;
  if (apart.some((text) => text !== ''))
    return coded(readPosition(...apart), apart.join(' ; '), 'POSITION_UNREAD', remarks);
  if (cell('position') === '') return null;
  return coded(parsePosition(cell('position')), cell('position'), 'POSITION_UNREAD', remarks);
}

function activityDate(
  field: 'active_from' | 'active_until',
  cell: string,
  remarks: RowRemark[],
): string | null {
  if (cell === '') return null;
  const { date, from } = readDate(cell);
  if (date === null) remarks.push({ code: 'DATE_UNREAD', field, text: cell.slice(0, 80) });
  else if (from === 'number') remarks.push({ code: 'DATE_FROM_NUMBER', field, text: date });
  return date;
}
