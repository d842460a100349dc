import { decimalText } from '#kit/base/decimal.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { parseNumber, withoutLooseSpaces } from '#kit/base/parse-number.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Figure, Indicator, Mark, Source } from './figure.rules.ts';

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

// What the forms for indicators, sources, figures and events give their actions.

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

export type IndicatorEntry = Pick<Indicator, 'name' | 'definition' | 'unit' | 'reading' | 'note'>;

export interface SourceEntry extends Pick<Source, 'publisher' | 'title' | 'url' | 'published'> {
  readonly internal?: boolean;
  readonly note?: Said | null;
}

/** A figure has a recorded source or a new one, unless its mark is « ? ». */
export interface FigureEntry<Of = Pick<Indicator, 'id'> | IndicatorEntry>
  extends Omit<Figure, 'id' | 'indicatorId' | 'source' | 'replaces' | 'replacedBy' | 'withdrawn'> {
  /** A recorded indicator, or a new one. */
  readonly indicator: Of;
  readonly source: Source | null;
  readonly newSource: SourceEntry | null;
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

export interface SourcedEvent extends EventEntry {
  readonly sources: readonly Source[];
  readonly newSource: SourceEntry | null;
}

/** A figure's number, with or without a per cent sign. */
export function parseFigureValue(
  text: string,
  { lang }: { readonly lang: Lang },
): Result<number, EntryRefusal> {
  const read = parseNumber(withoutLooseSpaces(text.replace(/%$/, '')), 'number', lang);
  if (!read.ok) return refuse(read.refusals[0] === 'NUMBER_UNREAD' ? 'NUMBER_INVALID' : 'NUMBER_AMBIGUOUS');
  const isTooLong = read.value.scale > 6 || /\d{16}/.test(read.value.digits);
  return isTooLong ? refuse('NUMBER_INVALID') : ok(Number(decimalText(read.value)));
}

export function isSourceAddress(url: string): boolean {
  // A published cohort's source is a page of this site.
  return /^\/[a-z][a-z0-9/-]*$/.test(url) || (/^https?:\/\/\S+$/.test(url) && URL.canParse(url));
}
