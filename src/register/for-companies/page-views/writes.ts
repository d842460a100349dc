import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { CountedViews } from './rules.ts';

/** Rows are written in one order, so that two processes cannot lock each other. */
export async function addViews(tx: Tx, counted: readonly CountedViews[]): Promise<void> {
  const rows = JSON.stringify(counted.map(({ page, ...rest }) => ({ ...page, ...rest })));
  await sql`insert into register.page_view as stored (territory_id, month, path, actor_id, lang, kind, count)
    select one."territoryId", one.month, one.path, a.id, one.lang, one.kind, sum(one.count)
    from jsonb_to_recordset(${rows}::jsonb)
      as one ("territoryId" uuid, month text, path text, slug text, lang text, kind text, count int)
    left join register.actor as a on a.slug = one.slug and a.territory_id = one."territoryId"
    where one.path is not null or a.id is not null
    group by 1, 2, 3, 4, 5, 6 order by 1, 2, 3, 4, 5, 6
    on conflict on constraint page_view_once do update set count = stored.count + excluded.count`.execute(tx);
}

export async function storeViewCounting(tx: Tx, territoryId: string, countsViews: boolean): Promise<void> {
  await sql`insert into register.company_settings as stored (territory_id, content)
    values (${territoryId}, ${JSON.stringify({ countsViews })}::jsonb)
    on conflict (territory_id) do update set content = stored.content || excluded.content`.execute(tx);
}
