import type { Lang, Said } from '#kit/base/i18n.ts';

export const teamPath = '/territoire/rapports';
export const publicPath = '/rapports-annuels';
/** Published when a report appears or is withdrawn: the site's menu depends on it. */
export const reportsTopic = 'reports/published';

export const dataSections = [
  'companies',
  'jobs',
  'funding',
  'members',
  'events',
  'survey',
  'cohort',
  'goals',
] as const;
export type DataSection = (typeof dataSections)[number];
export const sectionKeys = ['introduction', ...dataSections, 'outlook'] as const;
export type SectionKey = (typeof sectionKeys)[number];

export const formats = ['pdf', 'docx'] as const;
export type Format = (typeof formats)[number];

/** What the team chose and wrote. */
export interface Settings {
  /** Markdown. Either language may be blank. */
  readonly texts: Readonly<Partial<Record<SectionKey, Said>>>;
  readonly hiddenSections: readonly SectionKey[];
  readonly hiddenQuestions: readonly string[];
  /** Commitments made to an external call are private unless the team says so. */
  readonly externalCommitments: boolean;
}

export interface Draft {
  readonly year: number;
  readonly settings: Settings;
}

export interface Note {
  readonly definition: Said;
  readonly perimeter: Said;
  readonly source: Said;
  readonly coverage: Said;
  /** The day on which the source was read. */
  readonly day: string;
}

export interface Bar {
  readonly label: Said;
  readonly value: number;
  readonly text: Said;
}

export type Display =
  /** A null text is an unknown value, which only older editions show. */
  | { readonly kind: 'figure'; readonly text: Said | null }
  | { readonly kind: 'chart'; readonly bars: readonly Bar[] }
  | { readonly kind: 'table'; readonly head: readonly Said[]; readonly rows: readonly (readonly Said[])[] };

/** A figure, a chart or a table of one year, worded in both languages so that a published one never changes. */
export interface Measure {
  readonly key: string;
  readonly section: SectionKey;
  readonly label: Said;
  readonly display: Display;
  /** How many organisations or answers it rests on, shown beside it. */
  readonly basis?: Said | undefined;
  /** The like-for-like change, shown wherever last year's total is. */
  readonly comparison?: Said | undefined;
  /** Says that confidential values were left out. */
  readonly remark?: Said | undefined;
  /** Set when it includes confidential values: see `release`. */
  readonly fingerprint?: string | undefined;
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
  readonly entries: readonly Entry[];
}

/** The one description of a report, from which its page, PDF and DOCX are drawn. */
export interface Content {
  readonly year: number;
  readonly territory: string;
  /** The territory's colour on that day, if it had one. */
  readonly colour?: string | undefined;
  /** The day on which its figures were read. */
  readonly day: string;
  readonly sections: readonly Section[];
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
  readonly pdf: Said;
  readonly withdrawal: { readonly reason: string; readonly day: string } | null;
}

export function both(say: (lang: Lang) => string): Said {
  return { fr: say('fr'), en: say('en') };
}

export function entriesOf({ sections }: Content): Entry[] {
  return sections.flatMap((section) => section.entries);
}

/** `editions` are the latest first. */
export function currentEdition(editions: readonly Edition[], year: number): Edition | undefined {
  return editions.find((one) => one.year === year && one.withdrawal === null);
}

export function editionPath({ year, number }: Edition, file = ''): string {
  return `${publicPath}/${year}${file}?edition=${number}`;
}
