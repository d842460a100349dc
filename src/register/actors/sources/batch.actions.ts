// Stores the sources of a long file, in which each row may cite its own.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { newSlug } from '../core/actor.rules.ts';
import { sourceName } from '../core/source-name.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';

type Source = Omit<ImportSource, 'mark'>;

const columns = sql`id uuid, slug text, title text, publisher text, url text, published text, "readOn" date, licence text`;

function keyOf({ title, publisher, url, published, readOn, licence }: Source): string {
  return JSON.stringify([title, publisher, url, published, readOn, licence]);
}

/** Gives free slugs. It remembers the last number of each title, which thousands of articles may share. */
async function slugMaker(tx: Tx): Promise<(title: string) => string> {
  const { rows } = await sql<{ slug: string }>`select slug from register.source`.execute(tx);
  const taken = new Set(rows.map((row) => row.slug));
  const numbers = new Map<string, number>();
  return (title) => {
    const stem = newSlug(title, new Set());
    let [slug, number] = [stem, numbers.get(stem) ?? 1];
    while (taken.has(slug)) {
      number += 1;
      slug = `${stem}-${number}`;
    }
    if (number > 1) numbers.set(stem, number);
    taken.add(slug);
    return slug;
  };
}

/** Does what `storeSource` does for each source of a batch, in two statements. Its result gives the id of each. */
export type SourceWriter = (sources: readonly Source[]) => Promise<(source: Source) => string>;

export function sourceWriter(tx: Tx, at: Date): SourceWriter {
  let slugs: ReturnType<typeof slugMaker> | undefined;
  return async (sources) => {
    const byKey = new Map(sources.map((source) => [keyOf(source), source]));
    const wanted = [...byKey].map(([key, source]) => ({ key, row: { ...source, id: newId(at) } }));
    // Equalities, so that PostgreSQL can hash every column.
    const { rows } = await sql<{ id: string; storedId: string }>`select one.id, s.id as "storedId"
      from jsonb_to_recordset(${rowsAsJson(wanted.map(({ row }) => row))}::jsonb) as one (${columns})
      join register.source as s on s.title = one.title and s.publisher = one.publisher and s.consulted_on = one."readOn"
        and coalesce(s.url, '') = coalesce(one.url, '') and coalesce(s.published, '') = coalesce(one.published, '')
        and s.licence is not distinct from one.licence`.execute(tx);
    const stored = new Map(rows.map(({ id, storedId }) => [id, storedId]));
    const missing = wanted.filter(({ row }) => !stored.has(row.id));
    if (missing.length > 0) {
      slugs ??= slugMaker(tx);
      const slugOf = await slugs;
      const added = rowsAsJson(missing.map(({ row }) => ({ ...row, slug: slugOf(sourceName(row)) })));
      await sql`insert into register.source (id, slug, title, publisher, url, published, consulted_on, licence)
        select * from jsonb_to_recordset(${added}::jsonb) as one (${columns})`.execute(tx);
    }
    const ids = new Map(wanted.map(({ key, row }) => [key, stored.get(row.id) ?? row.id]));
    return (source) => present(ids.get(keyOf(source)), 'the source is one of the batch');
  };
}
