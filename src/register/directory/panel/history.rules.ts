// An organisation's history: what a source is asked, what it answers, and the order of the entries.
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CompanyReader } from '#register/community/companies/company.rules.ts';

/** An organisation, with the profiles that were merged into it. Each list starts with its own value. */
export interface HistorySubject {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly ids: readonly string[];
  readonly slugs: readonly string[];
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  /** Its contacts' e-mail addresses, in lower case. */
  readonly addresses: readonly string[];
  /** Set when one of its own people reads, and absent for the territory's team. */
  readonly reader?: CompanyReader;
}

/** What one recipient was sent. */
export interface SentCopy {
  readonly recipient: string;
  readonly state: 'sent' | 'waiting' | 'failed';
  /** When it left, or else when it was written, in ISO 8601. */
  readonly at: string;
  /** Without its personal links. Null if it was not kept. */
  readonly text: string | null;
}

export interface HistoryEntry {
  /** Gives its colour. */
  readonly kind: 'note' | 'mail' | 'event' | 'survey' | 'application' | 'change';
  /** A moment, or only a day. */
  readonly when: Date | PartialDate;
  /** What happened, in the reader's language: « Relance envoyée ». */
  readonly label: string;
  /** What it is about: a mail's subject, an event's title. */
  readonly title?: string | null;
  /** Where the title leads. The reader must be allowed there. The entry is left out while that address's area is switched off. */
  readonly path?: string;
  /** Shown one under the other. */
  readonly lines?: readonly string[];
  /** Short facts, shown on one line. Null is left out. */
  readonly details?: readonly (string | null)[];
  /** Of a mail, for the team only. */
  readonly copies?: readonly SentCopy[];
  /** Of its author. */
  readonly mandateId?: string | null;
}

export const firstEntries = 8;
const moreEntries = 25;

/** How many entries the address asks for. */
export function askedEntries(asked: string | null): number {
  return /^\d{1,5}$/.test(asked ?? '') ? Math.max(Number(asked), firstEntries) : firstEntries;
}

export function withOlderEntries(shown: number): number {
  return shown + Math.max(moreEntries, shown);
}

/** The newest first. On one day, an entry without an hour comes first; `dayOf` gives a moment's day in the site's time zone. */
export function newestFirst<Entry extends Pick<HistoryEntry, 'when'>>(
  entries: readonly Entry[],
  dayOf: (at: Date) => string,
): Entry[] {
  const keyOf = ({ when }: Entry): string =>
    typeof when === 'string' ? `${when} 9` : `${dayOf(when)} ${when.toISOString()}`;
  return entries
    .map((entry) => ({ entry, key: keyOf(entry) }))
    .sort((a, b) => Number(a.key < b.key) - Number(a.key > b.key))
    .map(({ entry }) => entry);
}
