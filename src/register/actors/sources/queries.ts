import { sql } from 'kysely';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { among } from '#kit/db/parameters.ts';
import { cachedByActor, type Those, thoseActors } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { RegisterTables } from '../model/tables.ts';

export interface ListedSource {
  readonly id: string;
  readonly slug: string;
  readonly title: string;
  readonly publisher: string;
  readonly url: string | null;
  readonly published: PartialDate | null;
  readonly licence: string | null;
  readonly readOn: string;
}

/** The sources that the register already names, by title. */
export const listedSources = cachedByActor({
  load: (ctx: Reader): Promise<ListedSource[]> => readSources(ctx, thoseActors(), []),
  // The rows that cite a source are never removed, so the list only grows.
  update: (known, changed, ctx) => readSources(ctx, thoseActors(changed), known),
});

async function readSources(
  ctx: Reader,
  those: Those,
  known: readonly ListedSource[],
): Promise<ListedSource[]> {
  const actors = sql`(select id from register.actor where ${owned(ctx)} and ${those('id')})`;
  const rows = await ctx.db
    .withTables<RegisterTables>()
    .selectFrom('register.source')
    .select(['id', 'slug', 'title', 'publisher', 'url', 'published', 'licence', 'consulted_on'])
    .where(sql<boolean>`id in (
      select source_id from register.field_value where actor_id in ${actors}
      union select source_id from register.actor_figure where actor_id in ${actors}
      union select source_id from register.actor_site where actor_id in ${actors}
      union select source_id from register.relation where from_id in ${actors}
      union select source_id from register.indicator where ${owned(ctx)}
      union select id from register.source where ${among(
        'id',
        known.map((one) => one.id),
      )})`)
    .orderBy('title')
    .orderBy('slug')
    .execute();
  return rows.map(({ consulted_on: readOn, ...row }) => ({ ...row, readOn }));
}
