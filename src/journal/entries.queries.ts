import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { madePrivate } from './chain.rules.ts';
import type { JournalTables } from './tables.ts';

export interface JournalRow {
  readonly seq: bigint;
  readonly at: Date;
  readonly authorKind: 'person' | 'link' | 'system';
  readonly authorId: string;
  readonly mandateId: string | null;
  readonly event: string;
  readonly subject: string;
  /** Done behind closed doors: see `veiled` in `record.ts`. */
  readonly veiled: boolean;
  /** A step of a debate in closed session: neither its author nor its action is shown. */
  readonly closedDebate: boolean;
  /** Its subject is private: only its number, date and hash are shown. */
  readonly isPrivate: boolean;
  readonly hash: string;
  readonly previous: string;
}

/** SQL condition on `journal.entry`: the row is about the list of speakers, and a closed session of its sitting was under way. */
export const isClosedDebate: RawBuilder<boolean> = sql<boolean>`case
  when split_part(entry.event, '.', 1) in ('floor', 'intervention', 'speaker', 'group_times') then coalesce((
    select earlier.event = 'closed_session.granted' from journal.entry as earlier
    where earlier.subject = entry.subject and earlier.seq < entry.seq
      and earlier.event in ('closed_session.granted', 'closed_session.ended')
    order by earlier.seq desc limit 1), false)
  else false end`;

const isPrivate = sql<boolean>`subject in (select subject from journal.entry where event = ${sql.lit(madePrivate)})`;

/** Rows of the journal, newest first. `subject` keeps one subject and what is below it; `before` pages back. */
export async function listEntries(
  ctx: Pick<Ctx, 'db'>,
  options: { subject?: string; before?: bigint; limit: number; withoutPrivate?: boolean },
): Promise<JournalRow[]> {
  let query = ctx.db
    .withTables<JournalTables>()
    .selectFrom('journal.entry')
    .select(['seq', 'at', 'event', 'subject', 'hash', 'previous'])
    .select(['author_kind as authorKind', 'author_id as authorId', 'mandate_id as mandateId'])
    .select(sql<boolean>`data -> 'veil' is not null`.as('veiled'))
    .select(isClosedDebate.as('closedDebate'))
    .select(isPrivate.as('isPrivate'))
    .orderBy('seq', 'desc')
    .limit(options.limit);
  if (options.withoutPrivate) query = query.where(({ not }) => not(isPrivate));
  if (options.before !== undefined) query = query.where('seq', '<', options.before);
  const { subject } = options;
  if (subject !== undefined) {
    query = query.where((where) =>
      where.or([
        where('subject', '=', subject),
        where('subject', 'like', `${subject.replace(/[%_\\]/g, '\\$&')}/%`),
      ]),
    );
  }
  return query.execute();
}

/** The rows of these events as a subquery, for a module to compare with its own tables in one statement, so at one instant. */
export function eventRows(...events: readonly string[]) {
  return sql`(select seq, subject, data from journal.entry where event in (${sql.join(events)}))`;
}

export interface RecentEntry extends Pick<JournalRow, 'seq' | 'at' | 'event' | 'subject'> {
  readonly mandateId: string;
}

/** No index covers the author, so only the end of the journal is read. */
const recentRows = 5000;

/** The latest rows of these events under these mandates, newest first. Rows whose author is withheld are left out. */
export async function recentEntries(
  ctx: Pick<Ctx, 'db'>,
  events: readonly string[],
  mandateIds: readonly string[],
  limit: number,
): Promise<RecentEntry[]> {
  const { rows } = await sql<RecentEntry>`
    select seq, at, event, subject, mandate_id as "mandateId" from journal.entry
    where seq > (select seq from journal.head) - ${recentRows} and event = any(${events}::text[])
      and mandate_id = any(${mandateIds}::uuid[]) and data -> 'veil' is null
    order by seq desc limit ${limit}`.execute(ctx.db);
  return rows;
}

/** By key, when the subject `<kind>/<key>` was last written. For subjects whose entries are all public. */
export async function lastWritten(
  { db }: Pick<Ctx, 'db'>,
  kind: string,
  keys: readonly string[],
): Promise<Map<string, Date>> {
  const { rows } = await sql<{ key: string; at: Date }>`
    select key, max(at) as at from unnest(${keys}::text[]) as key
    join journal.entry on subject = ${kind}::text || '/' || key group by key`.execute(db);
  return new Map(rows.map(({ key, at }) => [key, at]));
}

/** SQL: when one of these events last happened to the subject `<kind>/<id>`. For subjects that also have private events. */
export function lastEventAt(
  kind: string,
  idColumn: string,
  events: readonly string[],
): RawBuilder<Date | null> {
  return sql`(select max(logged.at) from journal.entry as logged
    where logged.subject = ${kind}::text || '/' || ${sql.ref(idColumn)} and logged.event = any(${events}::text[])
      and logged.data -> 'veil' is null)`;
}
