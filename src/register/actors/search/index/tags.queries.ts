import { type RawBuilder, sql } from 'kysely';
import type { Reader } from '../../core/territory.queries.ts';

/** What a value of a public column or an own kind is called, in both languages. A column of texts has a null code. */
const terms = sql`
  with shown as (select * from register.own_column where public and removed_at is null)
  select territory_id, key, choice ->> 'code' as code, concat_ws(' | ', choice ->> 'name', choice ->> 'nameEn') as words
    from shown, jsonb_array_elements(choices) as choice where type in ('choice', 'choices') and choice -> 'removed' = 'false'
  union all select territory_id, key, 'yes', name_fr || ' | ' || name_en from shown where type = 'boolean'
  union all select territory_id, key, null, null from shown where type = 'text'
  union all select territory_id, 'kind', code, name_fr || ' | ' || name_en from register.own_kind where removed_at is null`;

interface TagsRow {
  readonly rank: number;
  readonly slug: string;
  /** Plain already. */
  readonly words: string;
}

/**
 * What a public search finds besides an actor's own row: its own kind and its values in public columns. `which` is a condition on the
 * value `v` and its actor `a`. Whatever changes one of these names, or makes a column private, marks the actors that it concerns.
 */
async function readTags({ db }: Reader, which: RawBuilder<unknown>): Promise<TagsRow[]> {
  return (await selectTags(which).execute(db)).rows;
}

export function selectTags(which: RawBuilder<unknown>): RawBuilder<TagsRow> {
  return sql`with term as materialized (${terms}),
    held as materialized (
      select a.rank, a.slug, a.territory_id, v.field, one.text
      from register.standing_own_value as v join register.actor as a on a.id = v.actor_id,
        jsonb_array_elements_text(case jsonb_typeof(v.value) when 'array' then v.value else jsonb_build_array(v.value) end) as one (text)
      where exists (select from term) and v.field = any(array(select distinct key from term)) and ${which}
        and (v.field <> 'kind' or starts_with(one.text, a.kind || '.')))
    select rank, slug, register.plain(string_agg(words, ' | ')) as words from (
      select rank, slug, words from held join term on (term.territory_id, key, code) = (held.territory_id, field, text)
      union all select rank, slug, text from held join term on (term.territory_id, key) = (held.territory_id, field) and code is null
    ) as tag group by rank, slug`;
}

/** The same by slug, in any territory. */
export async function publicTags(ctx: Reader, slugs: readonly string[]): Promise<Map<string, string>> {
  const ids = sql`array(select id from register.actor where slug = any(${slugs}::text[]))`;
  return new Map((await readTags(ctx, sql`v.actor_id = any(${ids})`)).map((row) => [row.slug, row.words]));
}
