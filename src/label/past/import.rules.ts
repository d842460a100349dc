import type { Said } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { plainWords } from '#kit/base/text.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ImportRow, UnreadRow } from '#kit/imports/cells.ts';
import type { ImportTarget, ValueOption, Vocabulary } from '#kit/imports/target.ts';
import type { SourceRef } from '../model/call-content.rules.ts';
import { departmentsIn } from '../model/past-step.rules.ts';
import { freeSlug } from './paths.rules.ts';

/** What a file is compared with. The values of calls and territories are their ids. */
export interface ImportContext {
  readonly calls: readonly ValueOption[];
  readonly territories: readonly ValueOption[];
  readonly ownTerritories: readonly string[];
  /** The `labelKey` of each label that stands, and the slug of each candidature that does. */
  readonly known: ReadonlySet<string>;
  readonly withdrawn: ReadonlySet<string>;
  readonly today: string;
}

export interface PlannedLabel {
  readonly line: number;
  readonly slug: string;
  readonly title: string;
  readonly date: PartialDate | null;
  readonly until: PartialDate | null;
  readonly carrier: string;
  readonly departments: readonly string[];
  readonly territoryId: string | null;
  readonly callId: string | null;
  /** As the file writes it. */
  readonly callName: string;
  readonly source: SourceRef;
}

export type RowFault =
  | UnreadRow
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

export interface ImportPlan {
  readonly labels: readonly PlannedLabel[];
  readonly skipped: readonly { line: number; title: string; fault: RowFault }[];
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

export function labelsTarget({
  calls,
  territories,
}: Pick<ImportContext, 'calls' | 'territories'>): ImportTarget {
  return {
    name: 'past-labels',
    label: { fr: 'Labels antérieurs', en: 'Earlier labels' },
    rowsMax: 1000,
    required: [['title']],
    fields: [
      {
        name: 'title',
        label: { fr: 'Titre', en: 'Title' },
        headings: ['titre', 'nom', 'label', 'intitulé', 'nom du label', 'lauréat', 'title', 'name'],
      },
      {
        name: 'date',
        label: { fr: 'Date du label', en: 'Date awarded' },
        type: 'date',
        headings: [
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
        headings: ['fin', 'date de fin', 'échéance', 'end', 'end date', 'until'],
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
    ],
    // A list of labels is often a list of territories, with no other title.
    review: (fields) =>
      fields.map((field) => (field === 'territory' && !fields.includes('title') ? 'title' : field)),
  };
}

/** Two labels are the same if they have one title and one year. */
export function labelKey(title: string, date: PartialDate | null): string {
  const year = date?.slice(0, 4) ?? '';
  const slug = slugOf(title);
  return slug.includes(year) ? slug : `${slug}-${year}`;
}

/** The sentence of the step that awards an imported label. It keeps the name of a call that is not on this site. */
export function basisOf({ callId, callName }: PlannedLabel): Said {
  return callId === null && callName !== ''
    ? { fr: `Label attribué. Appel : ${callName}.`, en: `Label awarded. Call: ${callName}.` }
    : { fr: 'Label attribué.', en: 'Label awarded.' };
}

function readRow(row: ImportRow, fileSource: SourceRef, context: ImportContext): PlannedLabel | RowFault {
  const { cell } = row;
  const option = (field: string, options: readonly ValueOption[]): string | null =>
    (cell(field) && (optionNamed(options, cell(field)) ?? row.chosen(field))) || null;
  if (row.unread) return row.unread;
  const title = cell('title');
  if (!/[\p{L}\d]/u.test(title)) return 'NO_TITLE';
  const isLong = ['carrier', 'call', 'source'].some((field) => cell(field).length > 256);
  if (isLong || title.length > 150 || cell('url').length > 2000) return 'TOO_LONG';
  const [date, until] = [row.date('date'), row.date('until')];
  if (date === false || until === false) return 'DATE_INVALID';
  if (date !== null && date > context.today) return 'DAY_TO_COME';
  if (date !== null && until !== null && lastDay(until) < date) return 'ENDS_BEFORE';
  // A spreadsheet drops the zero of 06.
  const departments = departmentsIn(cell('departments').replace(/\b\d\b/g, '0$&'));
  if (departments === null) return 'DEPARTMENT_INVALID';
  const url = cell('url') || null;
  if (url !== null && !(/^https?:\/\//.test(url) && URL.canParse(url))) return 'URL_INVALID';
  const territoryId = option('territory', context.territories);
  if (territoryId !== null && context.ownTerritories.includes(territoryId)) return 'OWN_TERRITORY';
  const key = labelKey(title, date);
  const slug = freeSlug(key === 'nouvelle' ? 'nouvelle-1' : key, context.withdrawn);
  if (context.known.has(key) || context.known.has(slug)) return 'KNOWN';
  return {
    line: row.line,
    slug,
    title,
    date,
    until,
    carrier: cell('carrier'),
    departments,
    territoryId,
    callId: option('call', context.calls),
    callName: cell('call'),
    source: cell('source')
      ? { ...fileSource, name: cell('source'), url }
      : { ...fileSource, url: url ?? fileSource.url },
  };
}

/** What each row would add, or why it is skipped. */
export function planImport(
  rows: readonly ImportRow[],
  source: SourceRef,
  context: ImportContext,
): ImportPlan {
  const labels = new Map<string, PlannedLabel>();
  const skipped: ImportPlan['skipped'][number][] = [];
  for (const row of rows) {
    const label = readRow(row, source, context);
    if (typeof label !== 'string' && !labels.has(label.slug)) labels.set(label.slug, label);
    else
      skipped.push({
        line: row.line,
        title: row.cell('title'),
        fault: typeof label === 'string' ? label : 'REPEATED',
      });
  }
  return { labels: [...labels.values()], skipped };
}
