import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { columnsIn, type DeclaredTable, declaredTables, referencesIn } from '#kit/context/declared-tables.ts';
import { mentionsAny, nameOrders } from '#kit/db/mentions.ts';
import { refersTo } from '#kit/db/refers-to.ts';
import { readErasedPerson } from './erased-person.queries.ts';
import { keysOf, type Subject } from './subject.queries.ts';

type Reader = Pick<Ctx, 'db' | 'data'>;

export interface MentionCount {
  readonly module: string;
  readonly count: number;
  /** The pages that show them. Some records have none, such as the journal. */
  readonly paths: readonly string[];
}

/** How many records will still spell out this person's name or address after their erasure, by module. */
export async function countMentions(ctx: Reader, subject: Subject): Promise<MentionCount[]> {
  const person = await readErasedPerson(ctx, subject);
  const terms = person.terms.flatMap(nameOrders);
  const keys = await keysOf(ctx, subject, person.addresses);
  const searched = declaredTables(ctx.data).filter((one) => one.text || one.personal);
  const found: MentionCount[] = [];
  for (const [module, tables] of Map.groupBy(searched, ({ table }) => table.replace(/\..*/, ''))) {
    const records = tables.map(
      (one) =>
        sql`select ${idsIn(one)} as ids from ${sql.table(one.table)} as record where ${mentionsAny(keptText(one, keys), terms)}`,
    );
    const { rows } = await sql<{ ids: string[] }>`${sql.join(records, sql` union all `)}`.execute(ctx.db);
    if (rows.length > 0) found.push({ module, count: rows.length, paths: await pagesOf(ctx, rows) });
  }
  return found;
}

/** The ids that a row holds, its own first. None for a jury's rows: an administrator must not learn which application they are about. */
function idsIn(table: DeclaredTable): RawBuilder<string[]> {
  if (referencesIn(table).some((one) => one.kind === 'jury')) return sql`'{}'::text[]`;
  return sql`array(select value from jsonb_each_text(to_jsonb(record))
    where value ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' order by key <> 'id', key)`;
}

async function pagesOf(
  ctx: Reader,
  mentions: readonly { readonly ids: readonly string[] }[],
): Promise<string[]> {
  const selects = declaredTables(ctx.data).flatMap(({ table, page }) =>
    page
      ? sql`select id, ${sql.raw(page)} as path from ${sql.table(table)} where id in (select id from wanted)`
      : [],
  );
  const { rows } = await sql<{ id: string; path: string | null }>`
    with wanted as (select unnest(${mentions.flatMap((one) => one.ids)}::uuid[]) as id) ${sql.join(selects, sql` union all `)}`.execute(
    ctx.db,
  );
  const paths = new Map(rows.map((row) => [row.id, row.path]));
  return [...new Set(mentions.flatMap(({ ids }) => ids.flatMap((id) => paths.get(id) ?? []).slice(0, 1)))];
}

/** A row's texts, without those that the erasure removes. */
function keptText(table: DeclaredTable, keys: readonly string[]): RawBuilder<string> {
  const references = referencesIn(table);
  const texts = columnsIn(table.text, table.personal).map((column) => {
    const erased = references
      .filter(({ erase }) =>
        typeof erase === 'object' ? columnsIn(erase.clear).includes(column) : erase !== 'keep',
      )
      .map((reference) => refersTo(reference, keys));
    if (erased.length === 0) return sql.ref(column);
    return sql`case when ${sql.join(erased, sql` or `)} then null else ${sql.ref(column)} end`;
  });
  return sql`concat_ws('|', ${sql.join(texts)})`;
}
