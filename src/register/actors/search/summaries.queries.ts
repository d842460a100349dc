import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { cachedCounts, type Those } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';

/** By language, how many public organisations have a summary in that language only. */
export const countUntranslatedSummaries: (ctx: Reader) => Promise<ReadonlyMap<Lang, number>> = cachedCounts(
  (ctx: Reader, those: Those) => sql<{ rank: number; value: Lang }>`
    select rank, case when summary_en is null then 'fr' else 'en' end as value from register.actor
    where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')} and (summary_fr is null) <> (summary_en is null)`,
);
