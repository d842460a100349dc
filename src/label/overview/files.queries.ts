import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay, timeZone } from '#kit/dates/instant.ts';
import { namePattern } from '#kit/db/mentions.ts';
import type { Slice } from '#kit/lists/list.ts';
import {
  type FileNow,
  fileOf,
  filesNow,
  isFiled,
  withEditions,
} from '../candidature/candidatures/progress.queries.ts';
import { type FileFilters, type FileSort, filedStates } from './file-filters.rules.ts';

export interface FileList {
  readonly files: readonly FileNow[];
  /** How many the filters keep, all pages together; 0 beyond the last page. */
  readonly total: number;
}

/** The first day that anything is due. It orders and filters only: what people read comes from `expectedNow`. */
const due =
  (): RawBuilder<unknown> => sql`least(owed.due, case when c.state = 'filed' then ((c.clock_from at time zone ${timeZone()}::text)::date
  + make_interval(months => (select months from edition where id = c.edition_id)))::date end)`;

const contacts = sql`select from label.contact where candidature_id = c.id and ended_at is null`;

const orders = (way: RawBuilder<unknown>): Readonly<Record<FileSort, RawBuilder<unknown>>> => ({
  echeance: sql`${due()} ${way} nulls last, since, slug`,
  depuis: sql`since ${way} nulls last, slug`,
  nom: sql`sought ${way}, slug`,
  etat: sql`array_position(array[${sql.join(filedStates)}]::text[], c.state) ${way}, since, slug`,
});

/** A slice of the filed candidatures (null: all), for the office only, in one statement. `me`: who looks. */
export async function listFiles(
  ctx: Pick<Ctx, 'db' | 'now'>,
  { state, contact, late, q, sort, descending, withClosed }: FileFilters,
  me: string,
  slice: Slice | null,
): Promise<FileList> {
  const today = ctx.now();
  const kept = [isFiled];
  // A closed request for renewal is listed when asked for: its label has a line already.
  if (state !== null) kept.push(sql`c.state = ${state}`);
  else if (!withClosed) kept.push(sql`c.state <> 'closed'`);
  if (contact === 'nobody') kept.push(sql`not exists (${contacts})`);
  else if (contact !== null)
    kept.push(sql`exists (${contacts} and contact_id = ${contact === 'me' ? me : contact})`);
  for (const word of q.split(/\s+/)) if (word) kept.push(sql`c.sought ~ ${namePattern(word)}`);
  if (late !== null) kept.push(sql`${due()} < ${civilDay(today)}`);
  const order = orders(descending ? sql`desc` : sql`asc`)[sort];
  // The page is cut from ids alone; only its fifty are read whole.
  const all = sql`from label.candidature as c left join (
      select candidature_id, min(due) as due from label.request where state not in ('resolved', 'answered') group by 1
    ) as owed on owed.candidature_id = c.id where ${sql.join(kept, sql` and `)}`;
  const { rows } = await sql<Parameters<typeof fileOf>[0] & { total: number }>`
    ${withEditions} select (select count(*)::int ${all}) as total, ${filesNow}
    join unnest(array(select c.id ${all} order by ${order} limit ${slice?.limit ?? null} offset ${slice?.offset ?? 0}))
      with ordinality as page (id, rank) on page.id = c.id order by page.rank`.execute(ctx.db);
  return { files: rows.map((row) => fileOf(row, today)), total: rows[0]?.total ?? 0 };
}

/** The people who are the contact of some candidature. */
export async function fileContactIds({ db }: Pick<Ctx, 'db'>): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select distinct contact_id as id from label.contact where ended_at is null order by 1`.execute(db);
  return rows.map((row) => row.id);
}

/** The ids of the candidatures that the office's list can show, by the slug of their call. */
export async function filedByCall(ctx: Pick<Ctx, 'db'>): Promise<Map<string, readonly string[]>> {
  const { rows } = await sql<{ slug: string; ids: string[] }>`
    select edition.slug, jsonb_agg(c.id) as ids
    from label.candidature as c join label.edition on edition.id = c.edition_id
    where ${isFiled} group by edition.slug`.execute(ctx.db);
  return new Map(rows.map(({ slug, ids }) => [slug, ids]));
}

/** Those of one call, in all its versions. */
export async function filesOfCall(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<FileNow[]> {
  const { rows } = await sql<Parameters<typeof fileOf>[0]>`${withEditions} select ${filesNow}
    where ${isFiled} and c.edition_id in (select id from label.edition where slug = ${slug})
    order by c.slug`.execute(ctx.db);
  return rows.map((row) => fileOf(row, ctx.now()));
}

/** The slugs of the calls that have a candidature waiting for its decision. */
export async function callsUnderReview(ctx: Pick<Ctx, 'db'>): Promise<Set<string>> {
  const { rows } = await sql<{ slug: string }>`
    select distinct edition.slug from label.candidature as c join label.edition on edition.id = c.edition_id
    where ${isFiled} and c.state in ('summary_received', 'filed', 'to_complete', 'co_construction', 'proposed',
      'in_committee', 'advised')`.execute(ctx.db);
  return new Set(rows.map((row) => row.slug));
}
