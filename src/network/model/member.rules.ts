import type { PublicKey } from '#journal/public.ts';
import { addressIn, type Lang, type Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PublishedLists } from '#proof/public.ts';
import type { Outline, Total } from './summary.rules.ts';
import type { SummaryParts } from './summary-parts.rules.ts';

export const networkPath = '/reseau';
export const championsPath = '/reseau/champions';
export const comparisonPath = '/labels/reseau/comparaison';
export const membersPath = '/reseau/territoires';
export const selectionPath = '/reseau/territoires/selection';
export const ownNetworkPath = '/territoire/reseau';

export const failures = [
  'NOT_ALLOWED',
  'UNREACHABLE',
  'CERTIFICATE',
  'TOO_SLOW',
  'TOO_LARGE',
  'TOO_MANY_PAGES',
  'REDIRECT',
  'HTTP_ERROR',
  'NOT_TOTEM',
  'INVALID',
  'NEWER_FORMAT',
  'BAD_SIGNATURE',
  'PAGE_ALTERED',
  'SIGNATURE_MISSING',
  'KEY_CHANGED',
  'WRONG_ADDRESS',
  'OTHER_TERRITORY',
  'NAME_TAKEN',
  'ALREADY_MEMBER',
  'EXAMPLE',
] as const;

/** Why a site was not read. */
export type Failure = (typeof failures)[number];

/** The keys with which a site signs its credentials, and their status, as its signed document gave them. */
export interface Issuer {
  readonly origin: string;
  readonly keys: readonly PublicKey[];
  /** Absent when it gave none. */
  readonly statusLists?: PublishedLists | undefined;
}

/** What is kept of a reading, beside the directory. */
export interface Content {
  readonly departments: readonly string[];
  readonly abroad?: Outline['territory']['abroad'];
  readonly totals: readonly Total[];
  /** Absent from a spreadsheet, and from a reading by an earlier release. */
  readonly jobsAtLeast?: readonly Total[];
  /** What counts in the territory. Absent in the same cases. */
  readonly territoryTotals?: readonly Total[];
  readonly withoutSiren: number | null;
  readonly cohort: Outline['cohorts'][number] | null;
  readonly calls: Outline['calls'];
  readonly issuer: Issuer | null;
  /** Absent from a reading by an earlier release. */
  readonly parts?: SummaryParts | undefined;
  /** The office said that this spreadsheet adds to its territory's others. */
  readonly isPart?: boolean | undefined;
}

/** A territory's declared figures: one for each measure and year. */
export interface Series {
  /** Of its first spreadsheet. */
  readonly id: string;
  readonly readOn: string;
  readonly totals: readonly Total[];
  /** No growth is counted from an earlier year, whose figure covers another area. */
  readonly comparableFrom?: number | undefined;
  /** The first label of the predecessors whose figures it includes. */
  readonly since?: string | undefined;
}

export interface Member {
  readonly id: string;
  readonly kind: 'instance' | 'hosted' | 'spreadsheet' | 'example';
  readonly state: 'asked' | 'active' | 'removed';
  readonly name: string;
  readonly url: string | null;
  /** The hosted territory, or the applicant whose site this is. */
  readonly territoryId: string | null;
  /** Null unless the site was added as an applicant's. If true, it is shown in the network only with a label. */
  readonly needsLabel?: boolean | null;
  readonly labelSlug: string | null;
  readonly publicKey: string | null;
  readonly remoteId: string | null;
  readonly content: Content | null;
  readonly addedAt: Date;
  readonly readAt: Date | null;
  readonly triedAt: Date | null;
  readonly version: string | null;
  readonly failure: Failure | null;
  readonly offeredKey: string | null;
  /** Its territory's spreadsheets, as they are stored. Of two that give one figure, the first counts. */
  readonly sheets?: readonly Member[];
  /** What they declare together. */
  readonly series?: Series | undefined;
}

export interface Champion {
  readonly pitch: Said | null;
  /** The hash that its site announced, and that of the image encoded here; null for an image that was refused. */
  readonly logo: { readonly announced: string; readonly hash: string | null } | null;
  readonly credential: { readonly holder: string; readonly sha256: string; readonly isValid: boolean } | null;
}

export function isRead({ kind, state }: Member): boolean {
  return state === 'active' && (kind === 'instance' || kind === 'hosted');
}

const freshDays = { site: 2, spreadsheet: 366 } as const;

/** Its last reading failed, or is more than two days old; a year for a spreadsheet. */
export function isStale(
  { kind, readAt, failure }: Pick<Member, 'kind' | 'readAt' | 'failure'>,
  today: string,
): boolean {
  if (kind === 'example') return false;
  const days = kind === 'spreadsheet' ? freshDays.spreadsheet : freshDays.site;
  return failure !== null || readAt === null || civilDay(readAt) < addDays(today, -days);
}

/** Two names with the same key are one territory's. */
export function nameKey(name: string): string {
  return plainWords(name) || name;
}

/** A label's title without the year that may end it. */
export function placeName(title: string): string {
  return title.replace(/, \d{4}$/, '');
}

/** A territory's address, from that of any of its pages: the origin, and its prefix if it shares a site. */
export function siteAddress(text: string): string {
  const { origin, pathname } = new URL(text);
  return origin + (/^(?:\/en)?(\/territoires\/[a-z0-9-]+)(?:\/|$)/.exec(pathname)?.[1] ?? '');
}

export function fullAddress(url: string | null, publicUrl: string): string | null {
  return url?.startsWith('/') ? publicUrl + url : url;
}

/** The link to a page of a territory's site, in the reader's language. */
export function siteLink(url: string, path: string, lang: Lang): string {
  const origin = URL.canParse(url) ? new URL(url).origin : '';
  return origin + addressIn(lang, url.slice(origin.length) + path || '/');
}

export function yearOf(day: string): number {
  return Number(day.slice(0, 4));
}

/** Its directory counts wherever the companies are, because its site publishes no perimeter. */
export function lacksPerimeter(member: Member | null): boolean {
  return member !== null && isRead(member) && !member.content?.parts?.perimeter?.length;
}
