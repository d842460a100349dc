import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import { readDate } from '#kit/fields/cells.ts';
import type { Mark } from '../core/actor.rules.ts';
import { headingKey, type ImportField } from '../model/import-fields.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';

/** Where a list comes from, as the form gives it. */
export interface GivenSource {
  readonly title: string;
  readonly publisher: string;
  readonly url: string;
  readonly published: string;
  readonly readOn: string;
  readonly licence: string;
  readonly mark: string;
}

export type SourceFaultCode =
  | 'TITLE_REQUIRED'
  | 'PUBLISHER_REQUIRED'
  | 'URL_INVALID'
  | 'PUBLISHED_INVALID'
  | 'READ_ON_INVALID'
  | 'READ_ON_TO_COME'
  | 'MARK_INVALID'
  | 'TEXT_TOO_LONG';

export interface SourceFault {
  readonly field: keyof GivenSource;
  readonly code: SourceFaultCode;
}

const lengths = { title: 300, publisher: 200, licence: 500, url: 1_000 } as const;

/** Everything that is wrong with a source; `today` is the civil day, after which nothing was read yet. */
export function sourceFaults(given: GivenSource, today: string): SourceFault[] {
  const faults: SourceFault[] = [];
  if (given.title === '') faults.push({ field: 'title', code: 'TITLE_REQUIRED' });
  if (given.publisher === '') faults.push({ field: 'publisher', code: 'PUBLISHER_REQUIRED' });
  if (given.url !== '' && (!/^https?:\/\/\S+$/i.test(given.url) || !URL.canParse(given.url)))
    faults.push({ field: 'url', code: 'URL_INVALID' });
  if (given.published !== '' && !isPartialDate(given.published))
    faults.push({ field: 'published', code: 'PUBLISHED_INVALID' });
  if (!isPartialDate(given.readOn) || given.readOn.length !== 10)
    faults.push({ field: 'readOn', code: 'READ_ON_INVALID' });
  else if (given.readOn > today) faults.push({ field: 'readOn', code: 'READ_ON_TO_COME' });
  if (!isMark(given.mark)) faults.push({ field: 'mark', code: 'MARK_INVALID' });
  for (const [field, max] of Object.entries(lengths) as [keyof typeof lengths, number][])
    if (given[field].length > max) faults.push({ field, code: 'TEXT_TOO_LONG' });
  return faults;
}

/** The source of a file. Where none is cited, it is the team's own: the file's name, the team and the day. */
export function withOwnFile(
  given: Partial<GivenSource>,
  fileName: string,
  team: string,
  today: string,
): GivenSource {
  const {
    title = '',
    publisher = '',
    url = '',
    published = '',
    readOn = '',
    licence = '',
    mark = '',
  } = given;
  if (`${title}${publisher}${url}` !== '') return { title, publisher, url, published, readOn, licence, mark };
  return {
    title: fileName,
    publisher: team,
    url,
    published: published || today,
    readOn: readOn || today,
    licence,
    mark: mark || 'S',
  };
}

/** A source without faults, as it is kept. */
export function sourceOf(given: GivenSource): ImportSource {
  return {
    title: given.title,
    publisher: given.publisher,
    url: given.url === '' ? null : withLowerCaseScheme(given.url),
    published: given.published === '' ? null : given.published,
    readOn: given.readOn,
    licence: given.licence === '' ? null : given.licence,
    mark: given.mark as Mark,
  };
}

/** The source of what the team enters without citing another. */
export function teamSource(organisationName: string, today: string): ImportSource {
  return {
    title: 'Saisie de l’équipe',
    publisher: organisationName,
    url: null,
    published: today,
    readOn: today,
    licence: null,
    mark: 'S',
  };
}

/** A source whose blanks are filled in: read today, and the team's own entry unless it has a title or a publisher. */
export function orTeamSource(given: GivenSource, organisationName: string, today: string): GivenSource {
  const { title, publisher, mark } = teamSource(organisationName, today);
  const read = { ...given, readOn: given.readOn || today, mark: given.mark || mark };
  if (given.title !== '' || given.publisher !== '') return read;
  return { ...read, title, publisher, published: given.published || today };
}

/** Phones capitalise the first letter typed; the database accepts only « http ». */
export function withLowerCaseScheme(url: string): string {
  return url.replace(/^https?/i, (scheme) => scheme.toLowerCase());
}

export function isMark(text: string): text is Mark {
  return (['S', 'P', 'I', '?'] as readonly string[]).includes(text);
}

/** The source that a row of a list cites for what it says. */
export interface CitedSource {
  readonly title: string;
  readonly publisher: string;
  readonly url: string | null;
  readonly published: PartialDate | null;
  readonly licence: string | null;
}

export interface RowOrigin {
  /** Null where the row cites none: the list itself is the source. */
  readonly cited: CitedSource | null;
  /** How well the row says it is known; null where the list says it for all. */
  readonly mark: Mark | null;
}

/**
 * What a row cites: an address makes a source, whose title and publisher are read beside it, else taken from the address. Without
 * one, a title and a publisher name an internal document; else the list is the source, and what could not be read is said.
 */
export function readOrigin(cell: (field: ImportField) => string, remarks: RowRemark[]): RowOrigin {
  const [url, mark] = [cell('source_url'), cell('source_mark').toUpperCase()];
  if (mark !== '' && !isMark(mark)) remarks.push({ code: 'MARK_UNKNOWN', text: mark.slice(0, 80) });
  const known = isMark(mark) ? mark : null;
  const isInternal = url === '' && cell('source_title') !== '' && cell('source_publisher') !== '';
  if (!isInternal && (!/^https?:\/\/[^\s/]+\.\S+$/i.test(url) || !URL.canParse(url))) {
    const said = url || cell('source_title') || cell('source_publisher');
    if (said !== '') remarks.push({ code: 'SOURCE_UNREAD', text: said.slice(0, 80) });
    return { cited: null, mark: known };
  }
  const written = cell('source_published');
  const published = written === '' ? null : readDate(written).date;
  if (written !== '' && published === null)
    remarks.push({ code: 'DATE_UNREAD', field: 'source_published', text: written.slice(0, 80) });

  const cited: CitedSource = {
    title: (cell('source_title') || url.replace(/^https?:\/\//i, '')).slice(0, 300),
    publisher: (cell('source_publisher') || new URL(url).host.replace(/^www\./, '')).slice(0, 200),
    url: isInternal ? null : withLowerCaseScheme(url).slice(0, 1_000),
    published,
    licence: cell('source_licence').slice(0, 500) || null,
  };
  return { cited, mark: known };
}

/** The source of a row as it is kept: read on the day on which the list was. */
export function sourceOfRow(
  list: Pick<ImportSource, 'readOn' | 'mark'> & CitedSource,
  { cited, mark }: RowOrigin,
): ImportSource {
  const { title, publisher, url, published, licence } = cited ?? list;
  return { title, publisher, url, published, licence, readOn: list.readOn, mark: mark ?? list.mark };
}

/** What the columns of a list are remembered by: its title and who publishes it, whatever the year in the title. */
export function sourceWords(source: { readonly title: string; readonly publisher: string }): string {
  const words = (text: string) =>
    headingKey(text)
      .replace(/\b(?:19|20)\d{2}\b/g, '')
      .replace(/\s+/g, ' ')
      .trim();
  return `${words(source.publisher)} | ${words(source.title)}`;
}
