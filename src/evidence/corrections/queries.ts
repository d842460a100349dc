import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Correction, type StoredContent, withContent } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

interface Options {
  /** Keeps withdrawn records, for their correction form. */
  readonly withdrawn?: boolean;
}

/** These rows with their corrected values, without the withdrawn ones. */
export async function corrected<Row>(
  { db }: Reader,
  kind: string,
  rows: readonly Row[],
  idOf: (row: Row) => string,
  { withdrawn = false }: Options = {},
): Promise<Row[]> {
  if (rows.length === 0) return [];
  const latest = await sql<{ id: string; action: string; content: StoredContent }>`
    select id, action, content from unnest(${rows.map(idOf)}::text[]) as id, lateral (
      select action, content from evidence.correction
      where kind = ${kind} and record_id = id order by number desc limit 1) as latest`.execute(db);
  const byId = new Map(latest.rows.map((one) => [one.id, one]));
  return rows.flatMap((row) => {
    const correction = byId.get(idOf(row));
    return correction?.action === 'withdrawn' && !withdrawn ? [] : [withContent(row, correction?.content)];
  });
}

/** SQL: the corrected values of the record whose id is in `column`, for `withContent`. Saves a query on a busy path. */
export function correctedContent(kind: string, column: string): RawBuilder<StoredContent | null> {
  return sql`(select latest.content from evidence.latest_correction as latest
    where latest.kind = ${sql.lit(kind)} and latest.record_id = ${sql.ref(column)}::text)`;
}

/** SQL: whether the record whose id is in `column` is withdrawn. */
export function isWithdrawn(kind: string, column: string): RawBuilder<boolean> {
  return sql`exists (select from evidence.latest_correction as latest
    where latest.kind = ${sql.lit(kind)} and latest.record_id = ${sql.ref(column)}::text and latest.action = 'withdrawn')`;
}

async function read({ db }: Reader, table: string, where: RawBuilder<unknown>): Promise<Correction[]> {
  const { rows } = await sql<Correction>`
    select kind, record_id as id, number, action, former, reason, title, listed_on as "listedOn", form_path as "formPath", at
    from ${sql.table(`evidence.${table}`)} where ${where} order by at desc, number desc, kind, record_id`.execute(
    db,
  );
  return rows;
}

/** The listed corrections of one record, latest first. */
export function correctionsOf(ctx: Reader, kind: string, id: string): Promise<Correction[]> {
  return read(ctx, 'correction', sql`kind = ${kind} and record_id = ${id} and listed_on <> ''`);
}

/** The corrections that a page lists, latest first. */
export function correctionsOn(ctx: Reader, path: string): Promise<Correction[]> {
  return read(ctx, 'correction', sql`listed_on = ${path}`);
}

/** SQL: the path and the date of each correction that is listed on a page whose path starts with this. */
export function correctionDates(prefix: string): RawBuilder<unknown> {
  return sql`select listed_on, at from evidence.correction where starts_with(listed_on, ${prefix})`;
}

/** The withdrawals in force, for records whose own page is gone. */
export function withdrawalsOf(ctx: Reader, ...kinds: readonly string[]): Promise<Correction[]> {
  return read(ctx, 'latest_correction', sql`kind = any(${kinds}::text[]) and action = 'withdrawn'`);
}
