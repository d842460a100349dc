import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, publicReader } from '../core/visibility.queries.ts';
import type { Picture } from '../model/pictures.rules.ts';

/** Whether each view that can be empty has something to show to a visitor. */
export type FilledViews = Readonly<Partial<Record<Picture | 'saved', boolean>>>;

export const filledViews: (ctx: Reader) => Promise<FilledViews> = cached({
  dependsOn: ['register'],
  key: ({ territory }: Reader) => territory?.id ?? '',
  limit: 256,
  load: async (reader: Reader): Promise<FilledViews> => {
    const ctx = publicReader(reader);
    const actors = sql`select from register.actor where ${listedFor(ctx)} and ${owned(ctx)}`;
    const links = sql`select from register.standing_relation as r
      join register.actor as a on a.id = r.from_id join register.actor as b on b.id = r.to_id
      where ${listedFor(ctx, 'a')} and ${listedFor(ctx, 'b')} and (${owned(ctx, 'a')} or ${owned(ctx, 'b')})`;
    const { rows } = await sql<FilledViews>`
      select listed as map, listed as landscape, listed as dashboard, exists (${links}) as graph,
        exists (${actors} and coalesce(active_from, active_until) is not null)
          or exists (${links} and coalesce(r.from_date, r.until_date) is not null) as timeline,
        exists (select from register.saved_view where ${owned(ctx)} and picture <> 'table'
          and id not in (select view_id from register.saved_view_withdrawal)) as saved
      from (select exists (${actors}) as listed) as directory`.execute(ctx.db);
    return rows[0] ?? {};
  },
});
