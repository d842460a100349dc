import { isSingular } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { decimalEuros, formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { FactSource, Mark } from '../core/actor.rules.ts';
import { type Indicator, type UnknownReason, unknownReasons } from './indicator.rules.ts';

/** What one source says: a number in decimal text, an amount in cents, its own words, or why it gives none. */
export type FigureContent =
  | { readonly is: 'number'; readonly number: string }
  | { readonly is: 'money'; readonly cents: bigint }
  | { readonly is: 'words'; readonly words: string }
  | { readonly is: 'unknown'; readonly reason: UnknownReason };

/** One value of an indicator for an actor and a period, that nobody withdrew. */
export interface ActorFigure {
  readonly id: string;
  readonly period: PartialDate;
  readonly content: FigureContent;
  readonly note: string | null;
  readonly source: FactSource;
  readonly mark: Mark;
  readonly readOn: string;
  /** Grows with each figure entered. */
  readonly rank: number;
}

/** The columns that hold a content; all null but one. */
export interface ContentColumns {
  readonly number: string | null;
  readonly amount_cents: bigint | null;
  readonly words: string | null;
  readonly unknown_reason: UnknownReason | null;
}

export function columnsOf(content: FigureContent): ContentColumns {
  return {
    number: content.is === 'number' ? content.number : null,
    amount_cents: content.is === 'money' ? content.cents : null,
    words: content.is === 'words' ? content.words : null,
    unknown_reason: content.is === 'unknown' ? content.reason : null,
  };
}

/** The content of a row; the database holds that exactly one column is filled. */
export function contentOf(row: ContentColumns): FigureContent {
  if (row.number !== null) return { is: 'number', number: plainNumber(row.number) };
  if (row.amount_cents !== null) return { is: 'money', cents: BigInt(row.amount_cents) };
  if (row.words !== null) return { is: 'words', words: row.words };
  return { is: 'unknown', reason: row.unknown_reason ?? 'not_published' };
}

/** « 12.50 » is « 12.5 », so that two sources that say the same are seen to. */
export function plainNumber(text: string): string {
  return text.includes('.') ? text.replace(/(?<!0)0+$/, '').replace(/\.$/, '') : text;
}

export function sameFigure(a: FigureContent, b: FigureContent): boolean {
  return rawContent(a) === rawContent(b);
}

/** As a file writes it: a number in its unit, an amount in euros; words and reasons as they are. */
export function rawContent(content: FigureContent): string {
  if (content.is === 'number') return content.number;
  if (content.is === 'money') return decimalEuros(content.cents);
  return content.is === 'words' ? content.words : content.reason;
}

/** Units are stored in the plural. Only the usual ones have a known singular: « mois » or "news" must not lose their s. */
const singularUnits: ReadonlyMap<string, string> = new Map([
  ...[
    'emploi, salarié, personne, étudiant, chercheur, brevet, entreprise, organisation, adhérent, client',
    'job, employee, student, researcher, patent, member, customer',
  ]
    .flatMap((words) => words.split(', '))
    .map((one) => [`${one}s`, one] as const),
  ['people', 'person'],
  ['companies', 'company'],
]);

/** The unit that follows this number: « 1 emploi », "2 jobs". */
export function unitAfter(number: string, { unit }: Pick<Indicator, 'unit'>, lang: Lang): string {
  return isSingular(number, lang) ? (singularUnits.get(unit[lang]) ?? unit[lang]) : unit[lang];
}

/** A value with its unit in the reader's language: « 1 234 étudiants », « 12 000 € », « env. 40 », « non connu : confidentiel ». */
export function figureSaid(content: FigureContent, indicator: Pick<Indicator, 'unit'>, lang: Lang): string {
  if (content.is === 'money') return formatAmount(content.cents, lang);
  if (content.is === 'number')
    return `${formatNumber(Number(content.number), lang)}\u00a0${unitAfter(content.number, indicator, lang)}`;
  if (content.is === 'words') return content.words;
  const unknown: Said = { fr: 'non connu : ', en: 'not known: ' };
  return unknown[lang] + unknownReasons[content.reason][lang];
}

/** A column that holds a figure: what it counts, of which year, and in thousands or millions of euros where its heading says so. */
export interface FigureColumn {
  /** The column that gives each row's year, instead of `year`. */
  readonly yearAt?: number;
  /** Stored with each of its figures. */
  readonly note?: string;
  readonly code: string;
  readonly year: string;
  /** Of ten: 3 for « (k€) ». */
  readonly power: number;
  readonly confidential?: true;
}

/** A figure that a row of a list brings. */
export interface PlannedFigure {
  readonly note?: string;
  readonly indicator: Pick<Indicator, 'id' | 'measure' | 'kind'>;
  readonly period: string;
  readonly content: FigureContent;
  readonly confidential?: boolean;
}

/** Names what one actor has of one subject, such as `headcount`, in one year. */
export function yearKey(actorId: string, subject: string, year: string): string {
  return `${actorId} ${subject} ${year}`;
}
