import type { Said } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { plainWords } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { decisionOf, statusWords } from '#kit/imports/decision-words.ts';
import type { ImportQuestion } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import {
  closedVocabulary,
  type ImportTarget,
  type TargetField,
  type ValueOption,
  type Vocabulary,
} from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { ProposedTerritory } from '../../candidature/territories/names.rules.ts';
import type { TerritoryLink } from '../../candidature/territories/rules.ts';
import type { SourceRef } from '../../model/call-content.rules.ts';
import { departmentsIn } from '../../model/past-step.rules.ts';
import { freeSlug } from './paths.rules.ts';
import { type LabelPlace, noPlace, readLabelPlace } from './place.rules.ts';

/** What a file is compared with. The values of calls and territories are their ids. */
export interface ImportContext {
  readonly calls: readonly ValueOption[];
  readonly territories: readonly ValueOption[];
  readonly ownTerritories: readonly string[];
  /** The past labels that stand. */
  readonly recorded: readonly LabelFacts[];
  /** Of every candidature that stands. */
  readonly slugs: ReadonlySet<string>;
  readonly withdrawn: ReadonlySet<string>;
  readonly today: string;
}

export interface LabelFacts extends LabelPlace {
  readonly title: string;
  readonly date: PartialDate | null;
  readonly until: PartialDate | null;
  readonly carrier: string;
  readonly territoryId: string | null;
  readonly callId: string | null;
}

export interface PlannedLink extends Pick<TerritoryLink, 'kind' | 'since'> {
  readonly territory: ProposedTerritory;
  readonly other: ProposedTerritory;
}

export interface PlannedLabel extends LabelFacts {
  readonly line: number;
  readonly slug: string;
  /** As the file writes it. */
  readonly callName: string;
  readonly kind: string;
  /** Proposed by its name, where the file names no known one. */
  readonly territory?: ProposedTerritory;
  /** What its import says of other territories. */
  readonly links?: readonly PlannedLink[];
  readonly source: SourceRef;
}

export type RowFault =
  | 'REFUSED'
  | 'PENDING'
  | 'LEFT_OUT'
  | 'END_MISSING'
  | 'DIFFERS'
  | 'REPLACED'
  | 'NO_TITLE'
  | 'TOO_LONG'
  | 'DATE_INVALID'
  | 'DAY_TO_COME'
  | 'ENDS_BEFORE'
  | 'DEPARTMENT_INVALID'
  | 'URL_INVALID'
  | 'OWN_TERRITORY'
  | 'KNOWN'
  | 'REPEATED';

/** What an unknown status may stand for. */
const statusNames = {
  granted: { fr: 'Label attribué', en: 'Label awarded' },
  ended: { fr: 'Label attribué, et terminé depuis', en: 'Label awarded, and ended since' },
  refused: { fr: 'Refusé ou retiré : ne pas importer', en: 'Refused or withdrawn: do not import' },
  pending: { fr: 'Pas encore décidé : ne pas importer', en: 'Not decided yet: do not import' },
} as const;

const blankStatusQuestion: ImportQuestion = {
  name: 'blank-status',
  label: {
    fr: 'Les lignes sans statut sont-elles des labels attribués ?',
    en: 'Are the rows without a status labels that were awarded?',
  },
  options: [
    { value: 'granted', label: { fr: 'Oui, ils sont attribués', en: 'Yes, they were awarded' } },
    { value: 'skip', label: { fr: 'Ne pas importer ces lignes', en: 'Do not import these rows' } },
  ],
};

/** A blank, or a word that is said of requests and of labels alike. The plan asks about it. */
const unclear = 'unclear';

function statusOf(text: string): keyof typeof statusNames | typeof unclear | undefined {
  const words = statusWords(text);
  if (text === '') return unclear;
  if (/^(?:(?:labell?is|renouvel)ee?s?|actif|active|en vigueur|labell?ed|renewed|in force)$/.test(words))
    return 'granted';
  if (/^(?:(?:expir|termin)ee?s?|echue?s?|expired|ended|lapsed)$/.test(words)) return 'ended';
  if (/^(?:non labell?isee?s?|(?:revoqu|radi)ee?s?|revoked)$/.test(words)) return 'refused';
  return /^(?:en attente|pending|candidate?)$/.test(words) ? 'pending' : decisionOf(text);
}

function optionNamed(options: readonly ValueOption[], text: string): string | undefined {
  const key = plainWords(text);
  return options.find(({ label }) => plainWords(label.fr) === key || plainWords(label.en) === key)?.value;
}

function vocabularyOf(options: readonly ValueOption[]): Vocabulary | undefined {
  return options.length > 0
    ? { options, knows: (text) => optionNamed(options, text) !== undefined }
    : undefined;
}

const ownFields: ImportTarget['fields'] = [
  {
    name: 'title',
    label: { fr: 'Titre', en: 'Title' },
    headings: [
      'titre',
      'nom',
      'label',
      'intitulé',
      'nom du label',
      'lauréat',
      'title',
      'name',
      'nom du territoire',
      'candidature',
    ],
  },
  {
    name: 'date',
    label: { fr: 'Date du label', en: 'Date awarded' },
    type: 'date',
    decides: true,
    headings: [
      'date d’attribution',
      'date d’obtention',
      'date de décision',
      'date de début',
      'attribué le',
      'obtenu le',
      'awarded on',
      'start date',
      'date',
      'année',
      'date du label',
      'date de labellisation',
      'labellisé le',
      'début',
      'year',
      'date awarded',
    ],
  },
  {
    name: 'until',
    label: { fr: 'Date de fin', en: 'End date' },
    type: 'date',
    decides: true,
    headings: [
      'fin',
      'date de fin',
      'échéance',
      'date d’échéance',
      'date d’expiration',
      'fin de validité',
      'valable jusqu’au',
      'end',
      'end date',
      'until',
      'valid until',
      'expiry date',
    ],
  },
  {
    name: 'status',
    label: { fr: 'Statut ou décision', en: 'Status or decision' },
    headings: ['statut', 'état', 'décision', 'avis', 'résultat', 'status', 'outcome'],
    decides: true,
    repeats: true,
    vocabulary: closedVocabulary(
      Object.entries(statusNames).map(([value, label]) => ({ value, label })),
      statusOf,
    ),
  },
  {
    name: 'carrier',
    label: { fr: 'Structure porteuse', en: 'Lead organisation' },
    headings: ['structure porteuse', 'porteur', 'structure', 'lead organisation'],
  },
  {
    name: 'departments',
    label: { fr: 'Numéros des départements', en: 'Department numbers' },
    headings: ['département', 'départements', 'department', 'departments'],
  },
];

const kindField: TargetField = {
  name: 'kind',
  label: { fr: 'Type de label', en: 'Kind of label' },
  headings: [
    'type de label',
    'type',
    'catégorie',
    'niveau',
    'kind of label',
    'label type',
    'kind',
    'category',
  ],
};

const cityHeadings = [
  'ville',
  'commune',
  'ville principale',
  'lieu',
  'localisation',
  'city',
  'town',
  'location',
];

const placeFields: readonly TargetField[] = [
  { name: 'city', label: { fr: 'Ville', en: 'City' }, headings: cityHeadings },
  {
    name: 'country',
    label: { fr: 'Pays', en: 'Country' },
    headings: ['pays', 'code pays', 'country', 'country code'],
  },
];

export function labelsTarget({
  calls,
  territories,
}: Pick<ImportContext, 'calls' | 'territories'>): ImportTarget {
  return {
    name: 'past-labels',
    label: { fr: 'Labels antérieurs', en: 'Earlier labels' },
    rowsMax: 1000,
    required: [['title']],
    fillers: ['label', 'labellisation'],
    fields: [
      ...ownFields,
      {
        name: 'territory',
        label: { fr: 'Territoire', en: 'Territory' },
        headings: ['territoire', 'territory'],
        vocabulary: vocabularyOf(territories),
      },
      {
        name: 'call',
        label: { fr: 'Appel', en: 'Call' },
        headings: ['appel', 'appel à candidatures', 'vague', 'call'],
        vocabulary: vocabularyOf(calls),
      },
      { name: 'source', label: { fr: 'Source', en: 'Source' }, headings: ['source'] },
      {
        name: 'url',
        label: { fr: 'Lien vers la source', en: 'Link to the source' },
        headings: ['lien', 'url', 'link'],
      },
      kindField,
      ...placeFields,
    ],
    review: (found, headings, rows) =>
      withoutSharedTitle(found, rows).map((field, index, fields) => {
        const cells = samplesOf(rows, index);
        if (field === 'title' && mostly('yes-no', cells)) return null;
        if (field === 'status' && mostly('date', cells)) return fields.includes('date') ? null : 'date';
        // Words such as « Actif » may be said of something else: under another heading, the page asks.
        const isOther =
          !/^(?:statut|etat|decision|avis|resultat|status|outcome)(?: du label| de la candidature)?$/.test(
            plainWords(headings[index] ?? ''),
          );
        if (field === 'status' && isOther && !cells.some(decisionOf)) return null;
        if (placeFields.some(({ name }) => name === field) && fields.indexOf(field) < index) return null;
        // In a list of towns, their column stays free to be chosen as the title.
        if (field === 'city' && !hasOtherNames(fields, rows)) return null;
        // A list of labels is often a list of territories, with no other title.
        return field === 'territory' && !fields.includes('title') ? 'title' : field;
      }),
    suspects: (_, cells) => mostly('date', cells) || mostly('year', cells),
  };
}

function hasOtherNames(fields: readonly (string | null)[], rows: readonly SheetRow[]): boolean {
  return fields.some((field, index) =>
    field === null ? mostly('name', samplesOf(rows, index)) : field === 'title' || field === 'territory',
  );
}

/** The row's city and country, as written. */
export function placeCells(row: ImportRow): [city: string, country: string] {
  const title = row.all('title').find(({ column }) => cityHeadings.includes(plainWords(column.heading)));
  const stated = (text = ''): string => (saysNothing(text) ? '' : text.slice(0, 256).toWellFormed());
  return [stated(row.cell('city') || title?.text), stated(row.cell('country'))];
}

/** Two labels are the same if they have one title and one year. */
export function labelKey(
  title: string,
  date: PartialDate | null,
  toSlug: (title: string) => string = slugOf,
): string {
  const year = date?.slice(0, 4) ?? '';
  const slug = toSlug(title);
  return slug.includes(year) ? slug : `${slug}-${year}`;
}

/** The sentence of the step that awards an imported label. It keeps the name of a call that is not on this site. */
export function basisOf({ callId, callName }: PlannedLabel): Said {
  return callId === null && callName !== ''
    ? { fr: `Label attribué. Appel : ${callName}.`, en: `Label awarded. Call: ${callName}.` }
    : { fr: 'Label attribué.', en: 'Label awarded.' };
}

/** Why the row is no label, if it is not. */
function whyNoLabel(row: ImportRow, { ask }: ImportFile): RowFault | null {
  const statuses = row.all('status').map((cell) => cell.option());
  if (statuses.includes('refused')) return 'REFUSED';
  if (statuses.includes('pending')) return 'PENDING';
  if (statuses.includes(undefined)) return 'LEFT_OUT';
  const isBlank = statuses.length > 0 && statuses.every((one) => one === unclear);
  return isBlank && ask(blankStatusQuestion, row.cell('title')) !== 'granted' ? 'LEFT_OUT' : null;
}

export function readRow(
  row: ImportRow,
  file: ImportFile,
  fileSource: SourceRef,
  context: ImportContext,
): PlannedLabel | RowFault {
  const { cell } = row;
  const option = (field: string, options: readonly ValueOption[]): string | null =>
    (cell(field) && (optionNamed(options, cell(field)) ?? row.chosen(field))) || null;
  const title = cell('title');
  if (!/[\p{L}\d]/u.test(title)) return 'NO_TITLE';
  const notLabel = whyNoLabel(row, file);
  if (notLabel) return notLabel;
  const isLong = ['carrier', 'call', 'source', 'kind'].some((field) => cell(field).length > 256);
  if (isLong || title.length > 150 || cell('url').length > 2000) return 'TOO_LONG';
  const [date, until] = [row.date('date'), row.date('until')];
  if (date === false || until === false) return 'DATE_INVALID';
  if (date !== null && date > context.today) return 'DAY_TO_COME';
  if (date !== null && until !== null && lastDay(until) < date) return 'ENDS_BEFORE';
  const isEnded = row.all('status').some((one) => one.option() === 'ended');
  if (isEnded && (until === null || until > context.today)) return 'END_MISSING';
  // A spreadsheet drops the zero of 06, and may write 22 as 22.0.
  const departments = departmentsIn(
    cell('departments')
      .normalize('NFKC')
      .replace(/^(\d+)\.0$/, '$1')
      .replace(/\b\d\b/g, '0$&'),
  );
  if (departments === null) return 'DEPARTMENT_INVALID';
  const url = cell('url') || null;
  if (url !== null && !(/^https?:\/\//.test(url) && URL.canParse(url))) return 'URL_INVALID';
  const territoryId = option('territory', context.territories);
  if (territoryId !== null && context.ownTerritories.includes(territoryId)) return 'OWN_TERRITORY';
  const key = labelKey(title, date);
  const slug = freeSlug(key === 'nouvelle' ? 'nouvelle-1' : key, context.withdrawn);
  return {
    line: row.line,
    slug,
    title,
    date,
    until,
    carrier: cell('carrier'),
    ...(departments.length > 0 ? { departments } : (readLabelPlace(...placeCells(row)) ?? noPlace)),
    territoryId,
    callId: option('call', context.calls),
    callName: cell('call'),
    kind: saysNothing(cell('kind')) ? '' : cell('kind'),
    source: cell('source')
      ? { ...fileSource, name: cell('source'), url }
      : { ...fileSource, url: url ?? fileSource.url },
  };
}

/** A title that several territories have, such as « Capitale », names a kind of label: the territory's name is the title then. */
function withoutSharedTitle(
  fields: readonly (string | null)[],
  sheet: readonly SheetRow[],
): readonly (string | null)[] {
  const rows = sheet.map((row) => row.cells);
  const [title, territory] = [fields.indexOf('title'), fields.indexOf('territory')];
  if (rows.some((row) => row[title] && !row[territory])) return fields;
  const holders = Map.groupBy(
    rows.filter((row) => row[title]),
    (row) => row[title],
  );
  const isShared = [...holders.values()].some((same) => new Set(same.map((row) => row[territory])).size > 1);
  return isShared ? fields.with(title, fields.includes('kind') ? null : 'kind') : fields;
}
