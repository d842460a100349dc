import { type RawBuilder, sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { shareNext } from '#kit/base/shared-reads.ts';
import { createPinnedCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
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

/** The subjects written after that row, for a cache to read only those again. */
export async function subjectsAfter({ db }: Pick<Ctx, 'db'>, seq: bigint): Promise<readonly string[]> {
  const { rows } = await sql<{ subject: string }>`
    select distinct subject from journal.entry where seq > ${seq}`.execute(db);
  return rows.map((row) => row.subject);
}

/** Whether every row after that one, under these subjects or under any, has one of these events. */
export async function hasOnlyEventsAfter(
  { db }: Pick<Ctx, 'db'>,
  seq: bigint,
  events: readonly string[],
  subjects?: readonly string[],
): Promise<boolean> {
  const prefixes = subjects?.map((one) => `${one}/`) ?? [''];
  const { rows } = await sql`
    select seq from journal.entry
    where seq > ${seq} and event <> all(${events}::text[]) and (subject || '/') ^@ any(${prefixes}::text[])
    order by seq limit 1`.execute(db);
  return rows.length === 0;
}

/** How many rows came after that one, not counting those under these subjects that sealed nothing in this schema. */
export async function countEntriesAfter(
  { db }: Pick<Ctx, 'db'>,
  seq: bigint,
  except: { readonly subjects: readonly string[]; readonly unlessSealing: string },
): Promise<number> {
  const prefixes = except.subjects.map((one) => `${one}/`);
  const { rows } = await sql<{ count: number }>`
    select count(*)::integer as count from journal.entry as e
    where e.seq > ${seq} and (not (e.subject || '/') ^@ any(${prefixes}::text[])
      or exists (select from journal.seal as s where s.batch = e.batch and s.name ^@ ${`${except.unlessSealing}.`}))`.execute(
    db,
  );
  return rows[0]?.count ?? 0;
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
  seq: bigint,
  schema: string,
): Promise<Map<string, string[]> | null> {
  const { rows } = await sql<{ name: string; lines: string | null }>`
    select split_part(split_part(name, '#', 1), '.', 2) as name, case when sum(octet_length(lines)) over () <= ${sealBytesMax} then lines end as lines
    from (select s.name, s.lines from journal.entry as e,
      lateral (select name, lines from journal.seal where batch = e.batch offset 0) as s where e.seq > ${seq}) as written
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

/** Whether this handle reads inside a transaction, whose own writes a cache must not keep. */
export function isInTransaction({ db }: Pick<Ctx, 'db'>): boolean {
  return 'isTransaction' in db && db.isTransaction === true;
}

export interface LatestEntry extends JournalPosition {
  readonly at: Date;
}

/** The journal as this process last saw it. */
export interface JournalState {
  /** New when the journal no longer has a row seen before, as after a restore: nothing read under another one may be kept. */
  readonly series: string;
  readonly position: JournalPosition;
  /** The latest row under each `module/kind`. */
  readonly byKind: ReadonlyMap<string, LatestEntry>;
}

/** The hash of the last row, for a statement that selects more. See `pageRead.head`. */
export const headHash: RawBuilder<string> = sql`coalesce((select hash from journal.head), '')`;

const stateReaders = memoize((db: ReadDb) => {
  const cache = createPinnedCache<JournalState>(1);
  let lastSeq: bigint | null = null;
  const at = async (hash: string, recent: readonly RecentEntry[] = []): Promise<JournalState> => {
    const state = await cache.get(
      '',
      hash,
      () => stateAfter(db, null),
      async ({ value }) => withEntries(value, recent) ?? stateAfter(db, value),
    );
    lastSeq = state.position.seq;
    return state;
  };
  const now = async (): Promise<JournalState> => {
    const recent = lastSeq ? await recentEntries(db, lastSeq) : [];
    return at((recent.at(-1) ?? (await journalPosition({ db }))).hash, recent);
  };
  return { at, now: shareNext(now) };
});

interface RecentEntry extends LatestEntry {
  readonly subject: string;
}

/** The last few rows from this one on, oldest first. They say whether the journal moved and how, in one statement. */
async function recentEntries(db: ReadDb, from: bigint): Promise<RecentEntry[]> {
  const { rows } = await sql<RecentEntry>`${prepared}
    select seq, hash, at, subject from journal.entry where seq >= ${from} order by seq desc limit 16`.execute(
    db,
  );
  return rows.reverse();
}

/** Null unless the entries go back to the last row of `before`. */
function withEntries(before: JournalState, entries: readonly RecentEntry[]): JournalState | null {
  const known = entries.findIndex((one) => one.hash === before.position.hash);
  if (known === -1) return null;
  const byKind = new Map(before.byKind);
  let { position } = before;
  for (const { subject, ...entry } of entries.slice(known + 1)) {
    const [module, kind = ''] = subject.split('/');
    byKind.set(`${module}/${kind}`, entry);
    position = entry;
  }
  return { series: before.series, position, byKind };
}

const statesOfPages = new WeakMap<object, Promise<JournalState>>();

/** One statement for all who ask at once or for one page, and one more after many writes. Not for use inside a transaction. */
export function journalState({ db, pageRead }: Pick<Ctx, 'db' | 'pageRead'>): Promise<JournalState> {
  const { at, now } = stateReaders(db);
  if (!pageRead || pageRead.isOver) return now();
  const state = statesOfPages.get(pageRead) ?? (pageRead.head === undefined ? now() : at(pageRead.head));
  statesOfPages.set(pageRead, state);
  return state;
}

async function stateAfter(db: ReadDb, before: JournalState | null): Promise<JournalState> {
  const from = before?.position ?? { seq: 0n, hash: '' };
  const { rows } = await sql<LatestEntry & { kind: string }>`
    select kind, seq, hash, at from (
      select split_part(subject, '/', 1) || '/' || split_part(subject, '/', 2) as kind, max(seq) as seq
      from journal.entry where seq > ${from.seq} group by 1
      union all select '', ${from.seq}::bigint
    ) as latest, lateral (select hash, at from journal.entry where seq = latest.seq limit 1) as entry order by seq`.execute(
    db,
  );
  if (before && rows.find((row) => row.kind === '')?.hash !== from.hash) return stateAfter(db, null);
  const added = rows.filter((row) => row.kind !== '').map((row) => [row.kind, row] as const);
  return {
    series: before?.series ?? crypto.randomUUID(),
    position: rows.at(-1) ?? from,
    byKind: new Map([...(before?.byKind ?? []), ...added]),
  };
}

/** Whether a subject is one of these, or below one. */
export function isUnder(subject: string, subjects: readonly string[]): boolean {
  return subjects.some((one) => subject.startsWith(one) && (subject[one.length] ?? '/') === '/');
}

/** The latest row under one of these subjects, each a `module` or a `module/kind`. */
export function latestIn({ byKind }: JournalState, subjects: readonly string[]): LatestEntry | null {
  const entries: LatestEntry[] = [];
  byKind.forEach((entry, kind) => {
    if (isUnder(kind, subjects)) entries.push(entry);
  });
  return latestOf(entries);
}

function latestOf(entries: readonly LatestEntry[]): LatestEntry | null {
  return entries.reduce<LatestEntry | null>((last, one) => (last && last.seq > one.seq ? last : one), null);
}

/**
 * The latest row about one of these subjects or below them. Searching the journal backwards takes as long as the subject has been
 * quiet, so each process keeps the latest row of each kind of subject and reads only the rows added since.
 */
export async function latestEntry(
  ctx: Pick<Ctx, 'db'>,
  subjects: readonly string[],
): Promise<LatestEntry | null> {
  const state = isInTransaction(ctx) ? null : await journalState(ctx);
  const found: LatestEntry[] = [];
  for (const subject of subjects) {
    const isKept = state !== null && subject.split('/').length <= 2;
    const entry = isKept ? latestIn(state, [subject]) : (await listEntries(ctx, { subject, limit: 1 }))[0];
    if (entry) found.push(entry);
  }
  return latestOf(found);
}
