// The state of a past year, and which territories are in it.
import { civilDay } from '#kit/dates/instant.ts';
import type { Territories } from '#label/public.ts';
import { type Member, yearOf } from '../model/member.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import type { YearStatus } from '../model/year.rules.ts';
import type { ResultSubject } from './label-on-day.rules.ts';
import { hasSource, territoryOfMember } from './sources.rules.ts';

export const yearsPath = '/reseau/annees';

/** Owns the years of the office's network. */
export const networkOwner = '00000000-0000-0000-0000-000000000000';

export interface KeptSubject extends Omit<ResultSubject, 'member'> {
  readonly memberId: string;
  readonly name: string;
  readonly isDeclared: boolean;
  readonly championSirens: readonly string[];
}

/** A row of `network.year`, without its content. Lists of them are oldest first. */
export interface YearRow {
  readonly ownerId: string;
  readonly year: number;
  readonly version: number;
  readonly directoryId: string;
  readonly cause: 'new_year' | 'deadline' | 'office' | 'removal';
  readonly reason: string | null;
  readonly subject: KeptSubject | null;
  readonly at: Date;
}

export function yearStatusOf(rows: readonly YearRow[], year: number): YearStatus {
  const own = rows.filter((one) => one.year === year);
  const closings = new Map(
    own.filter(({ cause }) => cause === 'deadline' || cause === 'office').map((one) => [one.version, one]),
  );
  const versions = [...closings.values()].map(({ at, reason }) => ({ on: civilDay(at), reason }));
  const open = own.some(({ cause }) => cause === 'new_year') ? 'provisional' : 'reconstructed';
  return { year, state: versions.length > 0 ? 'final' : open, versions };
}

export function yearsFrom(first: number, today: string): number[] {
  return Array.from({ length: Math.max(0, yearOf(today) - first) }, (_, rank) => first + rank);
}

/** Who counted is frozen only if nothing was read since that year ended. Values are frozen after the next 30 June. */
export function dueVersions(
  rows: readonly YearRow[],
  lastReadOn: string,
  today: string,
): Pick<YearRow, 'year' | 'cause'>[] {
  const unread = yearsFrom(yearOf(lastReadOn), today);
  return [...new Set([...rows.map((one) => one.year), ...unread])].flatMap((year) => {
    const { state } = yearStatusOf(rows, year);
    const isNew = state === 'reconstructed' && unread.includes(year);
    if (today > `${year + 1}-06-30` && (isNew || state === 'provisional'))
      return { year, cause: 'deadline' as const };
    return isNew ? { year, cause: 'new_year' as const } : [];
  });
}

export interface YearSubject extends ResultSubject {
  readonly kept?: YearRow;
}

export function isSameTerritory(
  one: Omit<ResultSubject, 'member'>,
  other: Pick<ResultSubject, 'label' | 'territoryId'>,
): boolean {
  return (
    one.label.slug === other.label.slug || (one.territoryId !== null && one.territoryId === other.territoryId)
  );
}

/** The network on the last day of a year, as today's records describe it. */
interface YearToday {
  readonly live: readonly ResultSubject[];
  /** Those that count on that day first. */
  readonly members: readonly Member[];
  readonly replaced: ReadonlyMap<string, unknown>;
  readonly territories: Territories;
}

/** Whether what an open year keeps gives way to what its territory has now. */
function isOutdated(
  subject: YearSubject,
  versions: readonly YearRow[],
  { live, replaced }: YearToday,
): boolean {
  if (replaced.has(subject.territoryId ?? '')) return true;
  const successor = subject.member ?? live.find((one) => one.member && isSameTerritory(one, subject))?.member;
  if (!successor) return false;
  // A spreadsheet's past does not give way to a new directory.
  if (subject.kept?.subject?.isDeclared)
    return successor.series !== undefined && live.some((one) => one.member?.id === successor.id);
  return versions.every(({ cause }) => cause === 'removal') && successor.kind !== 'spreadsheet';
}

/** The directories that one year's `rows` keep, then the other subjects of its last day: with their own only while the year is open. */
export function subjectsOfYear(rows: readonly YearRow[], today: YearToday, isFinal: boolean): YearSubject[] {
  const { live, members, territories } = today;
  const stored = [...Map.groupBy(rows, (one) => one.directoryId)].flatMap(([id, own]): YearSubject | [] => {
    const kept = own.at(-1);
    if (!kept?.subject) return [];
    const { label, isLabelled, earlier, memberId, replaces } = kept.subject;
    const territoryId =
      territoryOfMember({ ...kept.subject, labelSlug: label.slug }, territories)?.id ??
      kept.subject.territoryId;
    const member =
      members.find((one) => hasSource(one, memberId)) ?? members.find((one) => one.remoteId === id);
    const subject = { label, isLabelled, earlier, territoryId, replaces, member, kept };
    if (isFinal) return subject;
    if (isOutdated(subject, own, today)) return [];
    return { ...subject, ...(member && live.find((one) => one.member?.id === member.id)) };
  });
  // Of a territory's directories, those still read count, or else the last kept. A final year has one for each label.
  const kept = [
    ...Map.groupBy(stored, (one) => (!isFinal && one.territoryId) || one.label.slug).values(),
  ].flatMap((same) => {
    const read = new Map(
      same
        .filter((one) => one.member)
        .reverse()
        .map((one) => [one.label.slug, one]),
    );
    return read.size > 0
      ? [...read.values()]
      : same.sort((a, b) => (a.kept?.version ?? 0) - (b.kept?.version ?? 0)).slice(-1);
  });
  const others = live.flatMap((one): YearSubject | [] => {
    if (kept.some(({ label }) => label.slug === one.label.slug)) return [];
    const isCounted =
      isFinal ||
      kept.some((other) => (other.member ? other.member.id === one.member?.id : isSameTerritory(one, other)));
    if (!isCounted) return one;
    return one.isLabelled ? { ...one, member: undefined } : [];
  });
  return [...kept, ...others];
}

/** A spreadsheet's figures, as a text to compare. An earlier figure may be the year's baseline, or still its latest. */
export function figuresUpTo(totals: readonly Total[], last: number): string {
  return totals
    .filter(({ year }) => (year ?? 0) <= last)
    .map(({ measure, year, value }) => `${measure} ${year} ${value}`)
    .sort()
    .join();
}
