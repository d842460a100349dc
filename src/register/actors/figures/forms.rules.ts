import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { plainText } from '#kit/base/text.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import type { FigureContent } from '../model/figure.rules.ts';
import type { Topic } from '../model/indicator.rules.ts';
import {
  type FigureKind,
  figureKinds,
  type Indicator,
  isPeriodOf,
  type Measure,
  type UnknownReason,
  unknownReasons,
  yearOf,
} from '../model/indicator.rules.ts';
import type { GivenSource } from '../sources/rules.ts';
import type { TypedIndicator } from './built-in.rules.ts';
import { readBracket } from './data/bracket.rules.ts';
import { raisedToDateCode } from './data/figures.rules.ts';
import { localJobsCode } from './measured-figures.rules.ts';
import { readHeadcount } from './read-headcount.rules.ts';
import { type NumberFault, readNumber } from './read-number.rules.ts';

/** A source as the forms of figures give it: one that the register names already, by its slug, or a new one. */
export interface GivenFigureSource extends GivenSource {
  readonly known: string;
}

interface Known {
  readonly slug: string;
  readonly title: string;
  readonly publisher: string;
  readonly url: string | null;
  readonly published: string | null;
  readonly licence: string | null;
}

/** The source in full: of a known one, only the day it was read and what it is worth are new. */
export function fullSource(given: GivenFigureSource, known: readonly Known[]): GivenSource {
  const one = known.find((each) => each.slug === given.known);
  if (one === undefined) return given;
  return {
    title: one.title,
    publisher: one.publisher,
    url: one.url ?? '',
    published: one.published ?? '',
    licence: one.licence ?? '',
    readOn: given.readOn,
    mark: given.mark,
  };
}

/** A figure as the form gives it; one of `value`, `words` and `reason` is filled. */
export interface GivenFigure {
  readonly lang?: Lang | undefined;
  readonly indicator: string;
  readonly period: string;
  readonly value: string;
  readonly words: string;
  readonly reason: string;
  readonly note: string;
}

/** `accounts`: confidential if it is an amount of money, else public. */
export const figureVisibilities = ['accounts', 'confidential', 'public'] as const;
export type FigureVisibility = (typeof figureVisibilities)[number];

export function isKeptConfidential(
  visibility: FigureVisibility,
  { measure }: Pick<Indicator, 'measure'>,
): boolean {
  return visibility === 'accounts' ? measure === 'money' : visibility === 'confidential';
}

export type FigureFaultCode =
  | 'INDICATOR_MISSING'
  | 'PERIOD_INVALID'
  | 'PERIOD_TO_COME'
  | 'SAYS_NOTHING'
  | 'SAYS_TWO_THINGS'
  | 'VALUE_IN_WORDS'
  | 'WORDS_TOO_LONG'
  | 'REASON_UNKNOWN'
  | 'NOTE_TOO_LONG'
  | NumberFault;

export interface FigureFault {
  readonly field: keyof GivenFigure;
  readonly code: FigureFaultCode;
}

export interface ReadFigure {
  readonly indicator: Indicator;
  readonly period: string;
  readonly content: FigureContent;
  readonly note: string | null;
}

/** Reads a figure against what the territory counts, or says everything that is wrong with it; `today` is the civil day. */
export function readFigure(
  given: GivenFigure,
  indicators: readonly Indicator[],
  today: string,
): Result<ReadFigure, FigureFault> {
  const faults: FigureFault[] = [];
  const indicator = indicators.find((one) => one.code === given.indicator);
  if (indicator === undefined) faults.push({ field: 'indicator', code: 'INDICATOR_MISSING' });
  const period =
    indicator === undefined ? isPartialDate(given.period) : isPeriodOf(indicator.kind, given.period);
  if (!period) faults.push({ field: 'period', code: 'PERIOD_INVALID' });
  else if (yearOf(given.period) > yearOf(today)) faults.push({ field: 'period', code: 'PERIOD_TO_COME' });
  if (given.note.length > 500) faults.push({ field: 'note', code: 'NOTE_TOO_LONG' });
  const content = contentGiven(given, indicator ?? { measure: 'number' }, faults);
  if (faults.length > 0 || indicator === undefined || content === null)
    return { ok: false, refusals: faults };
  return ok({ indicator, period: given.period, content, note: given.note === '' ? null : given.note });
}

function contentGiven(
  given: GivenFigure,
  { measure, type }: Pick<Indicator, 'measure'> & Partial<Pick<TypedIndicator, 'type'>>,
  faults: FigureFault[],
): FigureContent | null {
  const { value, words, reason } = given;
  const filled = [value, words, reason].filter((one) => one !== '').length;
  if (filled === 0) faults.push({ field: 'value', code: 'SAYS_NOTHING' });
  if (filled > 1) faults.push({ field: 'value', code: 'SAYS_TWO_THINGS' });
  if (words.length > 200) faults.push({ field: 'words', code: 'WORDS_TOO_LONG' });
  if (value !== '') {
    const read =
      type === 'headcount' ? readHeadcount(value, 0, given.lang) : readNumber(value, measure, 0, given.lang);
    if (type === 'headcount' && read.ok && read.value.is === 'words' && readBracket(value)) return read.value;
    if (!read.ok) faults.push(...read.refusals.map((code) => ({ field: 'value' as const, code })));
    else if (read.value.is === 'words') faults.push({ field: 'value', code: 'VALUE_IN_WORDS' });
    else if (read.value.is === 'blank') faults.push({ field: 'value', code: 'NUMBER_UNREAD' });
    else return read.value;
    return null;
  }
  if (words !== '') return { is: 'words', words };
  if (reason === '') return null;
  if (Object.hasOwn(unknownReasons, reason)) return { is: 'unknown', reason: reason as UnknownReason };
  faults.push({ field: 'reason', code: 'REASON_UNKNOWN' });
  return null;
}

/** An indicator as the form gives it. */
export interface GivenIndicator {
  readonly nameFr: string;
  readonly nameEn: string;
  readonly definitionFr: string;
  readonly definitionEn: string;
  readonly countedFr: string;
  readonly countedEn: string;
  readonly unitFr: string;
  readonly unitEn: string;
  readonly measure: string;
  readonly kind: string;
}

export type IndicatorFaultCode = 'REQUIRED' | 'TEXT_TOO_LONG' | 'NO_LETTER';

export interface IndicatorFault {
  readonly field: keyof GivenIndicator;
  readonly code: IndicatorFaultCode;
}

const lengths = {
  nameFr: 120,
  nameEn: 120,
  definitionFr: 1000,
  definitionEn: 1000,
  countedFr: 500,
  countedEn: 500,
  unitFr: 40,
  unitEn: 40,
} as const;

/** Everything that keeps an indicator from being defined: without a definition and a perimeter, nothing counts. */
export function indicatorFaults(given: GivenIndicator): IndicatorFault[] {
  const faults: IndicatorFault[] = [];
  for (const [field, max] of Object.entries(lengths) as [keyof typeof lengths, number][]) {
    if (given[field] === '' && field.endsWith('Fr')) faults.push({ field, code: 'REQUIRED' });
    if (given[field].length > max) faults.push({ field, code: 'TEXT_TOO_LONG' });
  }
  if (given.nameFr !== '' && indicatorCode(given.nameFr) === '')
    faults.push({ field: 'nameFr', code: 'NO_LETTER' });
  if (!isMeasure(given.measure)) faults.push({ field: 'measure', code: 'REQUIRED' });
  if (!isFigureKind(given.kind)) faults.push({ field: 'kind', code: 'REQUIRED' });
  return faults;
}

export function isMeasure(text: string): text is Measure {
  return text === 'number' || text === 'money';
}

export function isFigureKind(text: string): text is FigureKind {
  return codesOf(figureKinds).some((one) => one === text);
}

/** The word of an indicator's address and files, from its French name: it never changes. */
export function indicatorCode(nameFr: string): string {
  const bare = plainText(nameFr)
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 55)
    .replace(/^-+|-+$/g, '');
  return ['nouveau', 'organisations', 'actives', 'creations'].includes(bare) ? `${bare}-2` : bare;
}

const staffWords =
  /effectif|emploi|salari|(^|-)(employe|headcount|staff|collaborat(eur|rice)|workforce|(etp|fte|personnels?|jobs)($|-))/;

/** What an indicator's name suggests that it measures. Null if it suggests nothing. */
export function proposedTopic(code: string, measure: string, others: readonly Indicator[]): Topic | null {
  if (measure === 'money') {
    if (['chiffre-d-affaires', 'chiffre-affaires', 'ca'].includes(code)) return 'turnover';
    return code === raisedToDateCode ? 'funding' : null;
  }
  const isOnlyCount = code === localJobsCode && others.every(({ topic }) => topic !== 'headcount');
  if (isOnlyCount || ['effectif', 'effectifs'].includes(code)) return 'headcount';
  return staffWords.test(code) ? 'staff' : null;
}
