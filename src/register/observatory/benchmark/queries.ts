import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { cacheKey, owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';
import type { Finding } from '../findings/model/finding.rules.ts';
import { type Benchmark, type Comparison, compare } from './comparison.rules.ts';
import type { ListCounts } from './counts.rules.ts';
import { findingsOf } from './findings.rules.ts';
import { hiddenPeriods, hidingActors } from './hidden.queries.ts';

interface Row {
  readonly id: string;
  /** Of the first import of any version of the list, even undone, so that its findings keep their keys. */
  readonly number: string | null;
  readonly replaces: readonly string[];
  readonly source: ImportSource;
  readonly isPublic: boolean;
  readonly counts: ListCounts | null;
  /** Several of its rows were about one organisation of the directory. */
  readonly hasRepeats: boolean;
}

/** Whether this import, applied or not, has counts of the whole country. */
export async function hasBenchmark(db: ReadDb, importId: string): Promise<boolean> {
  const { rows } = await sql`select from register.benchmark
    where import_id = ${importId}::uuid and counts is not null`.execute(db);
  return rows.length > 0;
}

const dayOf = ({ source }: Row): string => source.published ?? source.readOn;

async function readBenchmarks(ctx: Reader): Promise<Benchmark[]> {
  const { rows } = await sql<Row>`
    select b.id, b.replaces, b.source, b.is_public as "isPublic", b.counts,
      exists (select from register.import_count where import_id = b.id and code = 'SAME_AS_LINE') as "hasRepeats",
      (select min(same.number)::text from register.import as one join register.import as same
          on (same.organisation_id, same.file_sha256) = (one.organisation_id, one.file_sha256)
          and same.sheet is not distinct from one.sheet and same.state in ('applied', 'undone')
        where one.id = any(b.id || b.replaces)) as number
    from register.benchmark as b left join register.import as i on i.id = b.import_id
    where ${owned(ctx, 'b')} and (i.id is null or i.state = 'applied') order by i.number nulls last`.execute(
    ctx.db,
  );
  const replaced = new Set(rows.flatMap(({ replaces }) => replaces));
  const current = rows.filter(({ id, counts }) => counts !== null && !replaced.has(id));
  const hiding = current.some(({ isPublic, counts }) => isPublic && !counts?.invented)
    ? await hidingActors(ctx)
    : [];
  const lists: Benchmark[] = [];
  // A file that was imported twice is one list.
  for (const [key, imports] of Map.groupBy(current, ({ number }) => number ?? 'example')) {
    const row = imports.findLast(({ isPublic }) => isPublic) ?? imports.at(-1);
    if (!row?.counts) continue;
    const { id, counts, source, isPublic } = row;
    const day = dayOf(row);
    const before = rows.findLast(
      (one) => row.replaces.includes(one.id) && dayOf(one) < day && !day.startsWith(dayOf(one)),
    );
    const earlier = before?.counts
      ? { day: dayOf(before), counts: before.counts, isPublic: before.isPublic }
      : null;
    const hidden = isPublic ? await hiddenPeriods(ctx, { id, counts }, hiding) : [];
    const needsRecount = counts.spread === undefined && row.hasRepeats;
    const importIds = imports.map((one) => one.id);
    lists.push({
      key,
      importIds,
      source,
      day,
      counts,
      isPublic,
      earlier,
      needsRecount,
      hiddenPeriods: hidden,
    });
  }
  return lists;
}

/** One for each list, private ones included. Two lists are never added. */
export const readComparisons: (ctx: Reader) => Promise<Comparison[]> = cached({
  dependsOn: ['register'],
  key: (ctx: Reader) => cacheKey(ctx, ctx.places),
  limit: territoriesCached,
  load: async (ctx: Reader): Promise<Comparison[]> => {
    const lists = await readBenchmarks(ctx);
    if (lists.length === 0) return [];
    const places = (ctx.places ?? (await perimeterCodes(ctx))).flatMap((code) => findTerritory(code) ?? []);
    return lists.flatMap((list) => compare(list, places) ?? []);
  },
});

export async function benchmarkFindings(ctx: Reader): Promise<Finding[]> {
  return (await readComparisons(ctx)).flatMap(findingsOf);
}

export async function chosenPeers(ctx: Reader): Promise<string[]> {
  const { rows } = await sql<{ peers: string[] | null }>`
    select peers from register.perimeter where ${owned(ctx)}`.execute(ctx.db);
  return rows[0]?.peers ?? [];
}
