import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { labelStarts } from '#label/public.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import { directoryToKeep, type YearReading } from '../model/year.rules.ts';
import { labelsOfTerritory } from './label-on-day.rules.ts';
import { activeMembers } from './queries.ts';
import { championSirens, resultSubjects, subjectDirectory, yearReading, yearRows } from './years.queries.ts';
import { networkOwner, type YearRow, type YearSubject, yearsFrom } from './years.rules.ts';

type Version = Pick<YearRow, 'ownerId' | 'year' | 'version' | 'cause' | 'reason' | 'at'>;
export type NewVersion = Omit<Version, 'version'>;

/** Versions are written one at a time. */
export async function lockYears(tx: Tx): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('network.year'))`.execute(tx);
}

export async function numbered(tx: Tx, version: NewVersion): Promise<Version> {
  const { rows } = await sql<{ last: number | null }>`
    select max(version) as last from network.year where owner_id = ${version.ownerId} and year = ${version.year}`.execute(
    tx,
  );
  return { ...version, version: (rows[0]?.last ?? 0) + 1 };
}

export function versionEvent({ ownerId, year, version, cause }: Version): JournalEvent {
  const about = { subject: `network/year/${ownerId}`, data: { year, version } };
  return cause === 'office'
    ? { event: 'results_year.published', ...about }
    : { event: 'results_year.frozen', ...about };
}

/** Without `kept`, the directory is left out from this version on. */
export async function insertYear(
  tx: Tx,
  version: Version,
  directoryId: string,
  kept: { readonly subject: object; readonly directory: ReadDirectory } | null,
): Promise<void> {
  const { ownerId, year, cause, reason, at } = version;
  const subject = kept && JSON.stringify(kept.subject);
  const content = kept && JSON.stringify(directoryToKeep(kept.directory, year));
  await sql`insert into network.year (owner_id, year, version, directory_id, cause, reason, subject, content, at)
    values (${ownerId}, ${year}, ${version.version}, ${directoryId}, ${cause}, ${reason}, ${subject}::jsonb, ${content}::jsonb, ${at})`.execute(
    tx,
  );
}

/** Answers its directory's id, or null if it has none. */
async function keepSubject(
  tx: Tx,
  version: Version,
  one: YearSubject,
  reading: YearReading,
): Promise<string | null> {
  const reader = { db: readOnly(tx) };
  const { member, kept, ...labelled } = one;
  // A stored year would later add fictitious figures to real ones.
  if (member?.kind === 'example') return null;
  const directory = await subjectDirectory(reader, one, version.year, reading);
  if (!directory) return null;
  const subject: YearRow['subject'] = {
    ...labelled,
    memberId:
      (member?.sheets && directory.declared ? directory.id : member?.id) ?? kept?.subject?.memberId ?? '',
    name: directory.name,
    isDeclared: directory.declared !== null,
    championSirens: await championSirens(reader, one),
  };
  await insertYear(tx, version, directory.id, { subject, directory });
  return directory.id;
}

/** A new version of the whole network's year, without the removed directories of `leftOut`. No event if it has no directory. */
export async function storeYear(
  tx: Tx,
  asked: Omit<NewVersion, 'ownerId'>,
  leftOut: readonly string[] = [],
): Promise<JournalEvent[]> {
  const reader = { db: readOnly(tx) };
  const version = await numbered(tx, { ...asked, ownerId: networkOwner });
  const reading = asked.cause === 'office' ? 'corrected' : 'provisional';
  const before = (await yearRows(reader, networkOwner)).filter(({ year }) => year === asked.year);
  const ids: (string | null)[] = [];
  for (const one of await resultSubjects(reader, `${asked.year}-12-31`, reading))
    if (one.member || !leftOut.includes(one.kept?.directoryId ?? ''))
      ids.push(await keepSubject(tx, version, one, reading));
  for (const id of new Set(before.map((one) => one.directoryId)))
    if (!ids.includes(id)) await insertYear(tx, version, id, null);
  return before.length > 0 || ids.some(Boolean) ? [versionEvent(version)] : [];
}

/** Before a member's copy is deleted: each past year keeps what it shows now, so that nothing hidden comes back. */
export async function keepPastYears(tx: Tx, memberId: string, at: Date): Promise<JournalEvent[]> {
  const reader = { db: readOnly(tx) };
  const member = (await activeMembers(reader)).find(({ id }) => id === memberId);
  if (!member) return [];
  await lockYears(tx);
  const firstYears = [
    ...[member, ...(member.sheets ?? [])].map(({ addedAt }) => yearOf(civilDay(addedAt))),
    ...labelsOfTerritory(await labelStarts(reader), member.labelSlug).flatMap(({ since }) =>
      since ? yearOf(since) : [],
    ),
    ...(await yearRows(reader, networkOwner)).slice(0, 1).map(({ year }) => year),
  ];
  const events: JournalEvent[] = [];
  for (const year of yearsFrom(Math.min(...firstYears), civilDay(at))) {
    const reading = await yearReading(reader, year);
    const own = (await resultSubjects(reader, `${year}-12-31`, reading)).find(
      (one) => one.member?.id === memberId,
    );
    if (!own) continue;
    const version = await numbered(tx, { ownerId: networkOwner, year, cause: 'removal', reason: null, at });
    if (await keepSubject(tx, version, own, reading)) events.push(versionEvent(version));
  }
  return events;
}
