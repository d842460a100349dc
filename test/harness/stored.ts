// What a story left in the database: rows, journal entries and mail.
import { sql } from 'kysely';
import { languages } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';
import { sqlOn } from './other-file.ts';
import { containing, equalTo, type Wording } from './wording.ts';
import type { World } from './world.ts';

type Row = Record<string, unknown>;
type Values = Readonly<Record<string, string | number | boolean | null>>;

/** The rows of `schema.table` that have these values, sorted by their columns from the first. */
export async function storedRows(world: World, table: string, where: Values = {}): Promise<Row[]> {
  const conditions = Object.entries(where).map(
    ([column, value]) => sql`stored.${sql.id(column)} is not distinct from ${value}`,
  );
  const { rows } = await sql<Row>`
    select * from ${sql.table(table)} as stored
    where ${sql.join([sql`true`, ...conditions], sql` and `)} order by stored`.execute(world.parts.database);
  return rows;
}

/** The only such row. */
export async function storedRow(world: World, table: string, where: Values = {}): Promise<Row> {
  const rows = await storedRows(world, table, where);
  if (rows[0] && rows.length === 1) return rows[0];
  const held = rows[0] ? rows : await storedRows(world, table);
  const sample = held.slice(0, 10).map((row) => JSON.stringify(row, bigintAsText));
  throw new Error(
    `${rows.length} rows of ${table} have ${JSON.stringify(where)}. It holds:\n${sample.join('\n')}`,
  );
}

function bigintAsText(_: string, value: unknown): unknown {
  return typeof value === 'bigint' ? `${value}` : value;
}

export interface JournalEntry {
  readonly event: string;
  readonly subject: string;
  readonly data: unknown;
  readonly authorKind: 'person' | 'link' | 'system';
  readonly authorId: string;
  /** The person's name, if the author is one. */
  readonly author: string | null;
  readonly mandateId: string | null;
  /** The role of that mandate. */
  readonly role: Role | null;
}

/** The journal's last entries, oldest first. */
export function lastEntries(world: World, count: number): Promise<JournalEntry[]> {
  return sqlOn<JournalEntry>(
    world,
    `select entry.event, entry.subject, entry.data, entry.author_kind as "authorKind",
       entry.author_id as "authorId", person.name as author, entry.mandate_id as "mandateId", mandate.role
     from (select * from journal.entry order by seq desc limit $1) as entry
     left join people.person on person.id::text = entry.author_id::text
     left join people.mandate on mandate.id = entry.mandate_id
     order by entry.seq`,
    [count],
  );
}

export async function lastEntry(world: World): Promise<JournalEntry> {
  const [entry] = await lastEntries(world, 1);
  if (!entry) throw new Error('The journal is empty.');
  return entry;
}

export interface StoredMail {
  readonly to: string;
  readonly subject: string;
  readonly body: string;
  readonly state: 'waiting' | 'sending' | 'sent' | 'given_up';
}

export interface MailFilter {
  readonly to?: string;
  /** The whole subject, in either language. */
  readonly subject?: Wording;
  /** A part of the text, in either language. */
  readonly body?: Wording;
}

/** The outbox, oldest first. Mail written at the same moment of the story's clock comes in any order. */
export async function outbox(world: World, { to, subject, body }: MailFilter = {}): Promise<StoredMail[]> {
  const mails = await sqlOn<StoredMail>(
    world,
    `select recipient as "to", subject, coalesce(people.whole_text(body, mailing_id), '') as body, state from people.outbox_message
     where $1::text is null or recipient = $1 order by created_at, id`,
    [to ?? null],
  );
  return mails.filter((mail) =>
    languages.some(
      (lang) =>
        (subject === undefined || equalTo(subject, lang).test(mail.subject)) &&
        (body === undefined || containing(body, lang).test(mail.body)),
    ),
  );
}

/** The only such mail. */
export async function storedMail(world: World, filter: MailFilter): Promise<StoredMail> {
  const mails = await outbox(world, filter);
  if (mails[0] && mails.length === 1) return mails[0];
  const held = (await outbox(world)).slice(-10).map((mail) => `${mail.to}: ${mail.subject}`);
  throw new Error(
    `${mails.length} mails match ${JSON.stringify(filter)}. The outbox ends with:\n${held.join('\n')}`,
  );
}
