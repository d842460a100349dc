import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import { cachedCounts, type Those } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import type { FindCohorts } from '../directory/marks.rules.ts';
import type { Summary } from './rules.ts';

const needsTranslation = sql`summary_fr is not null and (summary_en is null or translated_hash is not null)`;

const counts = cachedCounts(
  (ctx: Reader, those: Those) => sql<{ rank: number; value: 'waiting' }>`
    select rank, 'waiting' as value from register.actor
    where ${listedFor({ db: ctx.db })} and ${owned(ctx)} and ${those('id')} and ${needsTranslation}`,
);

/** The public summaries whose English is missing or outdated. */
export async function countToTranslate(ctx: Reader): Promise<number> {
  return (await counts(ctx)).get('waiting') ?? 0;
}

export type Waiting = Pick<Summary, 'id' | 'reasons'>;

/** Those that `firsts` name, in that order; then the outdated ones; then by name. */
export async function waitingSummaries(ctx: Ctx, firsts: readonly FindCohorts[]): Promise<Waiting[]> {
  const { rows } = await sql<{ id: string; slug: string }>`
    select id, slug from register.actor where ${listedFor({ db: ctx.db })} and ${owned(ctx)} and ${needsTranslation}
    order by summary_en is null, sort_name, rank`.execute(ctx.db);
  const slugs = rows.map((row) => row.slug);
  const named = await Promise.all(firsts.map((find) => find(ctx, slugs)));
  const ordered = new Set([
    ...named.flatMap((titles) => rows.filter(({ slug }) => titles.has(slug))),
    ...rows,
  ]);
  return [...ordered].map(({ id, slug }) => ({
    id,
    reasons: named.flatMap((titles) => titles.get(slug) ?? []),
  }));
}

/** In the order given, without those that are not the territory's. */
export async function readSummaries(ctx: Reader, wanted: readonly Waiting[]): Promise<Summary[]> {
  const ids = wanted.map((one) => one.id);
  const { rows } = await sql<Omit<Summary, 'reasons'>>`
    select id, slug, name, coalesce(summary_fr, '') as fr, summary_en as en, translated_hash is not null as "isOutdated"
    from register.actor where ${owned(ctx)} and ${among('id', ids)}`.execute(ctx.db);
  return wanted.flatMap(({ id, reasons }) =>
    rows.filter((row) => row.id === id).map((row) => ({ ...row, reasons })),
  );
}
