import type { Said } from '#kit/base/i18n.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import {
  type Figure,
  type Indicator,
  type Mark,
  marks,
  type Precision,
  type Source,
} from './figure.rules.ts';
import { isPercentage, type Measured, percentageFault } from './percentage.rules.ts';

type Dated = Readonly<Record<'at' | 'notBefore' | 'notAfter', string | null>>;

/** Keeps the order of entry, except that an event moves ahead of the first one it certainly precedes. */
export function inDateOrder<T extends Dated>(events: readonly T[]): T[] {
  const ordered: T[] = [];
  for (const event of events) {
    const later = ordered.findIndex((other) =>
      isBefore(event.at ?? event.notAfter, other.at ?? other.notBefore),
    );
    ordered.splice(later < 0 ? ordered.length : later, 0, event);
  }
  return ordered;
}

/** Compares at the precision both dates have: 2025 is neither before nor after 2025-06. */
export function isBefore(a: string | null, b: string | null): boolean {
  return a !== null && b !== null && a.slice(0, b.length) < b.slice(0, a.length);
}

// Reads what is typed in the forms for indicators, sources, figures and events.

export type EntryRefusal =
  | 'DATE_INVALID'
  | 'DATE_OR_BOUNDS'
  | 'BOUNDS_REVERSED'
  | 'NUMBER_INVALID'
  | 'NUMBER_AMBIGUOUS'
  | 'SHARE_OUT_OF_RANGE'
  | 'PERCENTAGE_UNCONFIRMED'
  | 'ONE_VALUE'
  | 'URL_INVALID'
  | 'CHOSEN_AND_NEW'
  | 'INDICATOR_EXISTS'
  | 'NO_LONGER_IN_FORCE';
export type EntryReader = FormReader<EntryRefusal>;

export type IndicatorEntry = Pick<Indicator, 'name' | 'definition' | 'unit' | 'reading' | 'note'>;

export interface SourceEntry extends Pick<Source, 'publisher' | 'title' | 'url' | 'published'> {
  readonly internal?: boolean;
  readonly note?: Said | null;
}

export interface FigureEntry
  extends Pick<Figure, 'perimeter' | 'unit' | 'asOf' | 'mark' | 'standing' | 'note'> {
  readonly says: { value: number; precision: Precision } | { text: Said } | { unknownReason: Said };
}

export interface EventEntry {
  readonly at: PartialDate | null;
  readonly notBefore: PartialDate | null;
  readonly notAfter: PartialDate | null;
  /** The date as the source says it, when a date alone would say too much: « été 2014 ». */
  readonly dateWords: Said | null;
  /** How well the date is established, when that differs from the fact. */
  readonly dateMark: Mark | null;
  readonly title: Said;
  readonly text: Said | null;
  readonly mark: Mark;
}

const longText = 2000;

export function readIndicator(read: EntryReader): IndicatorEntry {
  return {
    name: read.said('name'),
    definition: read.said('definition', longText),
    unit: optionalSaid(read, 'unit') ?? { fr: '', en: '' },
    reading: read.has('rivals') ? 'rivals' : 'series',
    note: optionalSaid(read, 'indicatorNote', longText),
  };
}

/** Without a URL the source is an internal document, unless its page is said not to have been recorded. */
export function readSource(read: EntryReader): SourceEntry {
  const url = read.has('sourceUrl') ? read.text('sourceUrl', longText) : null;
  // A published cohort's source is a page of this site.
  const isOwnPage = /^\/[a-z][a-z0-9/-]*$/.test(url ?? '');
  if (url !== null && !isOwnPage && !(/^https?:\/\/\S+$/.test(url) && URL.canParse(url)))
    read.object('sourceUrl', 'URL_INVALID');
  return {
    title: read.said('sourceTitle', 500),
    publisher: read.text('sourcePublisher'),
    url,
    internal: url === null && !read.has('sourcePageUnknown'),
    published: optionalDate(read, 'sourcePublished'),
    note: optionalSaid(read, 'sourceNote', longText),
  };
}

export function describesSource(read: EntryReader): boolean {
  return ['sourceTitleFr', 'sourceTitleEn', 'sourceUrl', 'sourcePublished', 'sourceNoteFr'].some((field) =>
    read.has(field),
  );
}

/** `indicator` is undefined when the form names none that exists. */
export function readFigure(read: EntryReader, indicator: Measured | undefined): FigureEntry {
  const unit = optionalSaid(read, 'ownUnit');
  const says = readValue(read, indicator !== undefined && isPercentage(indicator, unit));
  const fault = indicator && 'value' in says ? percentageFault(indicator, says.value, unit) : null;
  // Only the page asks for a confirmation: a program's post has no `checksPercentage`.
  if (fault === 'SHARE_OUT_OF_RANGE' || (fault && read.has('checksPercentage') && !read.has('aboveHundred')))
    read.object('value', fault);
  if (!read.has('asOf') && !read.has('dateUnknown')) read.object('asOf', 'REQUIRED');
  return {
    says,
    asOf: optionalDate(read, 'asOf'),
    perimeter: read.said('perimeter', 500),
    unit,
    mark: optionalChoice(read, 'mark', marks) ?? 'S',
    standing: optionalChoice(read, 'standing', ['most_sources', 'minority']) ?? 'equal',
    note: optionalSaid(read, 'note', longText),
  };
}

export function readEvent(read: EntryReader): EventEntry {
  const title = read.said('title');
  const at = optionalDate(read, 'at');
  const notBefore = optionalDate(read, 'notBefore');
  const notAfter = optionalDate(read, 'notAfter');
  if (at !== null && (notBefore ?? notAfter) !== null) read.object('at', 'DATE_OR_BOUNDS');
  if (isBefore(notAfter, notBefore)) read.object('notAfter', 'BOUNDS_REVERSED');
  return {
    title,
    at,
    notBefore,
    notAfter,
    dateWords: optionalSaid(read, 'dateWords'),
    dateMark: optionalChoice(read, 'dateMark', marks),
    text: optionalSaid(read, 'text', longText),
    mark: optionalChoice(read, 'mark', marks) ?? 'S',
  };
}

function readValue(read: EntryReader, allowsPercentSign: boolean): FigureEntry['says'] {
  const text = optionalSaid(read, 'valueText', 500);
  const unknownReason = optionalSaid(read, 'unknownReason', longText);
  if ([read.has('value'), text, unknownReason].filter(Boolean).length !== 1)
    read.object('value', 'ONE_VALUE');
  if (text) return { text };
  if (unknownReason) return { unknownReason };
  const written = read.text('value').replace(/\s/g, '').replace(',', '.');
  const typed = allowsPercentSign ? written.replace(/%$/, '') : written;
  if (!/^-?\d+(\.\d{1,6})?$/.test(typed) || typed.replace(/\D/g, '').length > 15)
    read.object('value', 'NUMBER_INVALID');
  // « 1,250 » is a thousand times larger in English than in French.
  if (/^-?[1-9]\d{0,2}\.\d{3}$/.test(typed)) read.object('value', 'NUMBER_AMBIGUOUS');
  return {
    value: Number(typed),
    precision: optionalChoice(read, 'precision', ['about', 'more_than']) ?? 'exact',
  };
}

function optionalSaid(read: EntryReader, field: string, lengthMax?: number): Said | null {
  return read.has(`${field}Fr`) || read.has(`${field}En`) ? read.said(field, lengthMax) : null;
}

function optionalChoice<const T extends string>(
  read: EntryReader,
  field: string,
  among: readonly T[],
): T | null {
  return read.has(field) ? read.choice(field, among) : null;
}

/** 2025, 06/2025, 30/06/2025, or the same in ISO order. */
function optionalDate(read: EntryReader, field: string): PartialDate | null {
  if (!read.has(field)) return null;
  const date = read
    .text(field)
    .split('/')
    .reverse()
    .map((part) => part.padStart(2, '0'))
    .join('-');
  if (isPartialDate(date) && date >= '1000') return date;
  read.object(field, 'DATE_INVALID');
  return null;
}

type Stored = Said | string | number | boolean | null | undefined;

/** Stored values as form fields. English that only repeats the French is left blank, so that it follows an edit. */
export function formValues(stored: Readonly<Record<string, Stored>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(stored).flatMap(([name, value]) => {
      if (value === null || value === undefined || value === false) return [];
      if (typeof value !== 'object') return [[name, String(value)]];
      return [
        [`${name}Fr`, value.fr],
        [`${name}En`, value.en === value.fr ? '' : value.en],
      ];
    }),
  );
}
