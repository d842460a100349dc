import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { cacheKey, owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { type ActorFigures, raisedToDate } from '#register/actors/figures/data/figures.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';
import type { Finding } from '../findings/model/finding.rules.ts';
import { type Benchmark, type Comparison, compare } from './comparison.rules.ts';
import { type ListCounts, toDate } from './counts.rules.ts';
import { findingsOf } from './findings.rules.ts';

/** An amount of a list's sums that is about an organisation of the directory. */
export interface CitedAmount {
  readonly actor: string;
  readonly period: string;
  readonly cents: number;
}

interface Row {
  readonly id: string;
  /** Of the first import of any version of the list, even undone, so that its findings keep their keys. */
  readonly number: string | null;
  readonly replaces: readonly string[];
  readonly source: ImportSource;
  readonly isPublic: boolean;
  readonly counts: ListCounts | null;
}

/** Whether this import, applied or not, has counts of the whole country. */
export async function hasBenchmark(db: ReadDb, importId: string): Promise<boolean> {
  const { rows } = await sql`select from register.benchmark
    where import_id = ${importId}::uuid and counts is not null`.execute(db);
  return rows.length > 0;
}

function shows(figures: ActorFigures | undefined, { period, cents }: CitedAmount): boolean {
  const total = figures?.facts[raisedToDate]?.content;
  if (period === toDate) return total?.is === 'money' && Number(total.cents) === cents;
  return (figures?.facts.round ?? [])
    .flatMap((fact) => [fact.stated ?? fact, ...fact.repeats])
    .some(({ date, euroCents }) => date.startsWith(period) && Number(euroCents) === cents);
}

/**
 * The periods whose sums hold an amount that its company's page does not show, where the company is team-only, is archived or has hidden figures.
 * Such a sum is withheld whole: published again without the amount, it would give it away.
 */
async function hiddenPeriods(ctx: Reader, id: string): Promise<string[]> {
  const { rows } = await sql<CitedAmount & { isUnlisted: boolean }>`
    with hiding as (
      select register.survivor(actor_id) as id from (
        select actor_id from register.figure_choice where confidential
        union select actor_id from register.company_fact where confidential and type = 'round'
        union select actor_id from register.figure_visibility where confidential) as marked)
    select a.id as actor, one.period, one.cents, a.visibility = 'team' or a.state = 'withdrawn' as "isUnlisted"
    from register.benchmark as b, jsonb_to_recordset(b.amounts) as one (actor uuid, period text, cents float8)
    join register.actor as a on a.id = register.survivor(one.actor)
    where b.id = ${id}::uuid and (a.visibility = 'team' or a.state = 'withdrawn' or a.id in (select id from hiding))`.execute(
    ctx.db,
  );
  if (rows.length === 0) return [];
  const figures = await readFigures(ctx, 'public', [...new Set(rows.map(({ actor }) => actor))]);
  const hidden = rows.filter((one) => one.isUnlisted || !shows(figures.get(one.actor), one));
  return [...new Set(hidden.map(({ period }) => period))];
}

const dayOf = ({ source }: Row): string => source.published ?? source.readOn;

async function readBenchmarks(ctx: Reader): Promise<Benchmark[]> {
  const { rows } = await sql<Row>`
    select b.id, b.replaces, b.source, b.is_public as "isPublic", b.counts,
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
    lists.push({ key, source, day, counts, isPublic, earlier, hiddenPeriods: await hiddenPeriods(ctx, id) });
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
