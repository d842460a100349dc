import { type RawBuilder, sql } from 'kysely';
import { commitmentOnlyEvents, isWithdrawn } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type Territories, type TerritoryRecords, territoriesOf } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

type StoredLabel = TerritoryRecords['labels'][number] & { readonly at: string | null };

async function loadTerritories({ db }: Reader): Promise<Territories> {
  const listOf = (query: RawBuilder<unknown>): RawBuilder<unknown> =>
    sql`(select coalesce(json_agg(one), '[]') from (${query}) as one)`;
  const { rows } = await sql<Omit<TerritoryRecords, 'labels'> & { labels: StoredLabel[] }>`select
    ${listOf(sql`select id, slug, name from people.organisation where kind = 'territory' order by slug`)} as entries,
    ${listOf(sql`select territory_id as "territoryId", other_id as "otherId", kind, since
      from label.territory_link order by 1, 2`)} as links,
    ${listOf(sql`select territory_id as "territoryId", name, shown_since as "shownSince"
      from label.territory_name order by shown_since, name_key`)} as names,
    ${listOf(sql`select distinct on (c.slug) c.slug, c.organisation_id as "territoryId", c.title_fr as title,
        t.at, t.known_date as since, t.details ->> 'until' as until, t.details @> '{"thematic": true}' as "isThematic",
        array(select department from label.place where candidature_id = c.id) as departments
      from label.candidature as c join label.corrected_transition as t on t.candidature_id = c.id and t.event = 'labelled'
      where c.standing <> 'rehearsal' and not ${isWithdrawn('label/candidature', 'c.id')}
      order by c.slug, t.number`)} as labels`.execute(db);
  const records = present(rows[0], 'a select without a table gives one row');
  const labels = records.labels
    .map(({ at, ...label }) => ({ ...label, since: at ? civilDay(new Date(at)) : label.since }))
    .sort((a, b) => (a.since ?? '').localeCompare(b.since ?? ''));
  return territoriesOf({ ...records, labels });
}

/** Every territory of this site, once. */
export const readTerritories: (ctx: Reader) => Promise<Territories> = cached({
  dependsOn: ['label', 'evidence', 'people/organisation'],
  ignoredEvents: commitmentOnlyEvents,
  load: loadTerritories,
});
