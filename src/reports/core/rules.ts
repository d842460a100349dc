import { isDeepStrictEqual } from 'node:util';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Block } from '#kit/blocks/block.ts';
import type { Unit } from '#kit/blocks/value.ts';
import type { Period } from '#kit/dates/period.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { Finding } from '#register/public.ts';

export const teamPath = '/territoire/rapports';
export const publicPath = '/rapports-annuels';
/** Published when a report appears or is withdrawn: the site's menu depends on it. */
export const reportsTopic = 'reports/published';

export const dataSections = [
  'plan',
  'findings',
  'cohort',
  'companies',
  'map',
  'jobs',
  'funding',
  'members',
  'events',
  'missions',
  'survey',
  'results',
  'goals',
] as const;
/** Those that the preview names when they are empty. Keeping findings is a choice. */
export type DataSection = Exclude<(typeof dataSections)[number], 'findings'>;
export const sectionKeys = ['introduction', 'targets', 'highlights', ...dataSections, 'outlook'] as const;
export type SectionKey = (typeof sectionKeys)[number];

export const formats = ['pdf', 'docx'] as const;
export type Format = (typeof formats)[number];

/** Stored as a JPEG, which a PDF and a DOCX take as it is. */
export interface Photo extends ImageFile {
  readonly alt: Said;
  /** May be blank. */
  readonly credit: string;
}

/** A company or a moment of the year, in a few lines of plain text. */
export interface Highlight {
  readonly title: Said;
  readonly text: Said;
  readonly photo: Photo | null;
}

/** Typed in a report up to release 0.11: on one of its figures, or on something that the team counted itself. */
export type FormerTarget = { readonly target: number } & (
  | { readonly measure: string }
  | { readonly name: Said; readonly result: number | null }
);

/** What the team chose and wrote. Older drafts and editions lack the optional ones. */
export interface Settings {
  /** Absent from an annual report. */
  readonly period?: Period | undefined;
  /** See `withTargetsAsText`. */
  readonly targets?: readonly FormerTarget[];
  /** Markdown. Either language may be blank. */
  readonly texts: Readonly<Partial<Record<SectionKey, Said>>>;
  readonly hiddenSections: readonly SectionKey[];
  readonly hiddenQuestions: readonly string[];
  /** Commitments made to an external call are private unless the team says so. */
  readonly externalCommitments: boolean;
  /** So are unpaid dues, lapsed memberships and the companies that left the cohort. */
  readonly internalFigures?: boolean;
  /** The keys of the figures that open the report, in order. */
  readonly headlines?: readonly string[];
  /** The slug of the cohort to show. Blank for the year's own. */
  readonly cohort?: string;
  /** Who signs the foreword. */
  readonly signedBy?: string;
  readonly highlights?: readonly Highlight[];
  readonly cover?: Photo | null;
}

export interface Draft {
  /** In its addresses and in the column `year`: see `reportKey`. */
  readonly key: number;
  /** Of its last day. */
  readonly year: number;
  readonly settings: Settings;
}

export interface Note {
  readonly definition: Said;
  readonly perimeter: Said;
  readonly source: Said;
  /** Blank when there is nothing to add to the perimeter. */
  readonly coverage: Said;
  /** The day on which the source was read. */
  readonly day: string;
}

export interface Bar {
  readonly label: Said;
  readonly value: number;
  readonly text: Said;
  /** Editions up to 0.11 have none of these. */
  readonly unit?: Unit | null;
  readonly note?: Said;
  readonly isHighlighted?: boolean;
}

export interface Champion {
  readonly name: string;
  /** The hash of its logo on that day. */
  readonly logo: string | null;
  /** It was not in the previous cohort. False in a first cohort. */
  readonly isNew: boolean;
  /** Its place by public funds raised, then by headcount. Older editions have none. */
  readonly rank?: number;
  /** Its sector and its town; blank if neither is known. */
  readonly detail: Said;
  readonly summary: Said<string | null>;
}

/** An event or a mission. */
export interface DatedItem {
  readonly when: Said;
  readonly title: Said;
  readonly details: readonly Said[];
}

export type Display =
  /** A null text is an unknown value, which only older editions show. `value` is that of a count. */
  | { readonly kind: 'figure'; readonly text: Said | null; readonly value?: number | undefined }
  | { readonly kind: 'chart'; readonly bars: readonly Bar[]; readonly shape?: Finding['picture']['kind'] }
  | { readonly kind: 'block'; readonly block: Said<Block> }
  | { readonly kind: 'champions'; readonly champions: readonly Champion[] }
  | { readonly kind: 'timeline'; readonly items: readonly DatedItem[] }
  | { readonly kind: 'map'; readonly svg: string; readonly credit: string; readonly towns: readonly Bar[] }
  | { readonly kind: 'table'; readonly head: readonly Said[]; readonly rows: readonly (readonly Said[])[] };

export type Withheld = 'unsafe' | 'changed';

/** A figure, a chart, a list or a map of one year, worded in both languages so that a published one never changes. */
export interface Measure {
  readonly key: string;
  readonly section: SectionKey;
  readonly label: Said;
  readonly display: Display;
  /** How many organisations or answers it rests on, shown beside it. */
  readonly basis?: Said | undefined;
  /** For a total, how many organisations it covers. */
  readonly covered?: number | undefined;
  /** Only in editions up to 0.11. Shown beside it, but not beside next year's. */
  readonly target?: Said | undefined;
  /** It covers too little of the directory to be a headline figure. */
  readonly isSparse?: boolean | undefined;
  /** For a figure of the directory: the perimeter's codes. Editions without it counted the whole directory, by other rules. */
  readonly countedIn?: string | undefined;
  /** For the number of champions: their cohort's id. Editions up to 0.11 have none. */
  readonly cohortId?: string;
  /** Last year's value would say nothing of a change, and is left out. */
  readonly isIncomparable?: boolean | undefined;
  /** The like-for-like change, shown wherever last year's total is. */
  readonly comparison?: Said | undefined;
  /** Says in its note what was left out, such as confidential values. */
  readonly remark?: Said | undefined;
  /** Why its confidential values are not counted: see `Release`. */
  readonly withheld?: Withheld | undefined;
  /** Set when it includes confidential values: see `release`. */
  readonly fingerprint?: string | undefined;
  /** For a survey's question: the last digits of the ids of the companies whose public answer it counts. Never shown. */
  readonly publicAnswers?: readonly string[];
  readonly note: Note;
}

export interface Entry extends Measure {
  /** The number of its note. */
  readonly number: number;
  /** Last year's. `isComputed` when it does not come from a published report. */
  readonly previous: (Measure & { readonly isComputed: boolean }) | null;
}

export interface Section {
  readonly key: SectionKey;
  readonly title: Said;
  readonly text: Said;
  readonly signedBy?: string | undefined;
  readonly entries: readonly Entry[];
  readonly highlights?: readonly Highlight[] | undefined;
}

/** From the territory's letterhead. Each may be blank, or hold several lines. */
export interface Contact {
  readonly address: string;
  readonly details: string;
}

/** The one description of a report, from which its page, PDF and DOCX are drawn. */
export interface Content {
  readonly year: number;
  /** Absent from an annual report. */
  readonly period?: Period | undefined;
  readonly territory: string;
  /** The territory's colour on that day, if it had one. */
  readonly colour?: string | undefined;
  /** The hash of the site's logo, for a cover whose letterhead has none. */
  readonly logo?: string | undefined;
  /** See `headlines`. Older editions have none. */
  readonly headlines?: readonly string[];
  /** The day on which its figures were read. */
  readonly day: string;
  readonly sections: readonly Section[];
  /** The id of the candidature whose plan it reviews. */
  readonly planOf?: string | undefined;
  readonly cover?: Photo | undefined;
  /** The territory's label, as checked on that day. */
  readonly label?: { readonly text: Said; readonly url: string } | undefined;
  /** Older editions have none, and end with their annex. */
  readonly contact?: Contact;
}

/** A published edition, or the one that a draft would become. */
export interface Printed {
  readonly content: Content;
  readonly number: number;
  readonly reason: string;
  readonly publishedAt: Date | null;
}

export interface Edition extends Printed, Draft {
  readonly id: string;
  readonly publishedAt: Date;
  /** The hashes of its stored PDFs. Null for the example's, whose PDFs are made on request. */
  readonly pdf: Said<string | null>;
  /** The same for its DOCX files, which earlier releases did not store either. */
  readonly docx: Said<string | null>;
  readonly withdrawal: { readonly reason: string; readonly day: string } | null;
}

export const noText: Said = { fr: '', en: '' };

export function both(say: (lang: Lang) => string): Said {
  return { fr: say('fr'), en: say('en') };
}

export function entriesOf({ sections }: Content): Entry[] {
  return sections.flatMap((section) => section.entries);
}

export function championsOf(content: Content): Champion[] {
  return entriesOf(content).flatMap(({ display }) => (display.kind === 'champions' ? display.champions : []));
}

/** The cover's, then those of the highlights. */
export function photosOf({ cover, highlights = [] }: Pick<Settings, 'cover' | 'highlights'>): Photo[] {
  return [cover, ...highlights.map((one) => one.photo)].flatMap((photo) => photo ?? []);
}

export function highlightsOf({ sections }: Content): Highlight[] {
  return sections.flatMap((section) => section.highlights ?? []);
}

export function printedPhotos(content: Content): Photo[] {
  return photosOf({ cover: content.cover ?? null, highlights: highlightsOf(content) });
}

export function photoPath(key: number, { sha256 }: Photo): string {
  return `${publicPath}/${key}/photos/${sha256}`;
}

/** `editions` are the latest first. */
export function currentEdition(editions: readonly Edition[], key: number): Edition | undefined {
  return editions.find((one) => one.key === key && one.withdrawal === null);
}

export function editionPath({ key, number }: Edition, file = ''): string {
  return `${publicPath}/${key}${file}?edition=${number}`;
}

/** A year has room for this many reports on other periods. */
const periodsMax = 99;

/**
 * An annual report's key is its year. Another's is the year of its last day, then its rank in two digits: 202601.
 * Null if no rank is left. `others` are the territory's other drafts and editions.
 */
export function reportKey(year: number, period: Period | undefined, others: readonly Draft[]): number | null {
  if (!period) return year;
  const same = others.find(({ settings }) => isDeepStrictEqual(settings.period, period));
  const keys = Array.from({ length: periodsMax }, (_, rank) => 100 * year + rank + 1);
  return same?.key ?? keys.find((key) => !others.some((one) => one.key === key)) ?? null;
}
