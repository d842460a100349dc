import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { shareNext } from '#kit/base/shared-reads.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { listEntries } from './entries.queries.ts';

/** A row of the journal. Rows are numbered in the order of their commits. */
export interface JournalPosition {
  readonly seq: bigint;
  readonly hash: string;
}

export async function journalPosition({ db }: Pick<Ctx, 'db'>): Promise<JournalPosition> {
  const { rows } = await sql<JournalPosition>`select seq, hash from journal.head`.execute(db);
  return rows[0] ?? { seq: 0n, hash: '' };
}

const positionReaders = memoize((db: ReadDb) => shareNext(() => journalPosition({ db })));

/** The same, in one statement for all who ask at once. */
export function sharedPosition({ db }: Pick<Ctx, 'db'>): Promise<JournalPosition> {
  return positionReaders(db)();
}

/** A position as the version of a cached value. Null stands for the start of the journal. */
export function versionOf(position: JournalPosition | null): string {
  return `${position?.seq ?? 0} ${position?.hash ?? ''}`;
}

export function positionOf(version: string): JournalPosition {
  const [seq = '0', hash = ''] = version.split(' ');
  return { seq: BigInt(seq), hash };
}

/** The subjects of one module written after that row, for a cache to read only those again. */
export async function subjectsAfter(
  { db }: Pick<Ctx, 'db'>,
  from: JournalPosition,
  module: string,
): Promise<readonly string[]> {
  const { rows } = await sql<{ subject: string }>`select distinct subject from journal.entry
    where seq > ${from.seq} and split_part(subject, '/', 1) = ${module}`.execute(db);
  return rows.map((row) => row.subject);
}

/** About 100,000 rows. */
const sealBytesMax = 10_000_000;

/** A line of a seal is a sign, a SHA-256 in hexadecimal, then the key. */
const keyStart = 65;

/**
 * By table of a schema, the first key column of the sealed rows written after that journal row, however few entries name them. Null when they
 * are too many to read.
 */
export async function keysWrittenAfter(
  { db }: Pick<Ctx, 'db'>,
  from: JournalPosition,
  schema: string,
): Promise<Map<string, string[]> | null> {
  const { rows } = await sql<{ name: string; lines: string | null }>`
    select split_part(split_part(name, '#', 1), '.', 2) as name, case when sum(octet_length(lines)) over () <= ${sealBytesMax} then lines end as lines
    from (select s.name, s.lines from journal.entry as e,
      lateral (select name, lines from journal.seal where batch = e.batch offset 0) as s where e.seq > ${from.seq}) as written
    where split_part(name, '.', 1) = ${schema}`.execute(db);
  const written = new Map<string, string[]>();
  for (const { name, lines } of rows) {
    if (lines === null) return null;
    const keys = written.get(name) ?? [];
    for (const line of lines.split('\n')) keys.push(line.slice(keyStart).split('/', 1).join());
    written.set(name, keys);
  }
  return written;
}

/** False when the journal no longer has that row, as after a restore: nothing read before may then be kept. */
export async function stillHolds(db: ReadDb, { seq, hash }: JournalPosition): Promise<boolean> {
  const { rows } = await sql`select seq from journal.entry where seq = ${seq} and hash = ${hash}`.execute(db);
  return rows.length > 0;
}

/** Whether this handle reads inside a transaction, whose own writes a cache must not keep. */
export function isInTransaction({ db }: Pick<Ctx, 'db'>): boolean {
  return 'isTransaction' in db && db.isTransaction === true;
}

export interface LatestEntry extends JournalPosition {
  readonly at: Date;
}

/** The latest row under each `module/kind`. */
type Latest = ReadonlyMap<string, LatestEntry>;

const latestCaches = memoize((_db: ReadDb) => createCache<Latest>(1));

/**
 * The latest row about one of these subjects or below them. Searching the journal backwards takes as long as the subject has been
 * quiet, so each process keeps the latest row of each kind of subject and reads only the rows added since.
 */
export async function latestEntry(
  ctx: Pick<Ctx, 'db'>,
  subjects: readonly string[],
): Promise<LatestEntry | null> {
  const found: LatestEntry[] = [];
  const byKind = isInTransaction(ctx) ? null : await latestByKind(ctx);
  for (const subject of subjects) {
    if (!byKind || subject.split('/').length > 2)
      found.push(...(await listEntries(ctx, { subject, limit: 1 })));
    else for (const [kind, entry] of byKind) if (`${kind}/`.startsWith(`${subject}/`)) found.push(entry);
  }
  return found.reduce<LatestEntry | null>((last, one) => (last && last.seq > one.seq ? last : one), null);
}

async function latestByKind({ db }: Pick<Ctx, 'db'>): Promise<Latest> {
  const load = (): Promise<Latest> => latestAfter(db, 0n);
  return latestCaches(db).get(
    '',
    versionOf(await sharedPosition({ db })),
    load,
    async ({ value, version }) => {
      const since = positionOf(version);
      return (await stillHolds(db, since))
        ? new Map([...value, ...(await latestAfter(db, since.seq))])
        : load();
    },
  );
}

async function latestAfter(db: ReadDb, after: bigint): Promise<Latest> {
  const { rows } = await sql<LatestEntry & { kind: string }>`
    select kind, seq, hash, at from (
      select split_part(subject, '/', 1) || '/' || split_part(subject, '/', 2) as kind, max(seq) as seq
      from journal.entry where seq > ${after} group by 1
    ) as latest, lateral (select hash, at from journal.entry where seq = latest.seq limit 1) as entry`.execute(
    db,
  );
  return new Map(rows.map((row) => [row.kind, row]));
}
