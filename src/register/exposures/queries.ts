// What an earlier release may have published against the will of the side that hid it. The upgrade marks these items once.
import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { owned, type Reader, territoriesCached } from '../core/territory.queries.ts';
import { keptConfidential } from '../figure-data/figures.queries.ts';
import { figureStands } from '../publishing/queries.ts';
import type { Side } from '../publishing/rules.ts';

export interface Exposure {
  readonly id: string;
  readonly actorId: string;
  readonly company: string;
  readonly kind: 'figure' | 'need' | 'text';
  readonly side: Side;
  readonly cause: 'company' | 'team' | 'late_answer' | 'merge';
  /** For a text: its field, the value that the answer brought, and the newer one that it replaced. */
  readonly text: {
    readonly key: 'name' | 'website' | 'summary_fr' | 'summary_en';
    readonly value: string | null;
    readonly before: string | null;
  } | null;
}

/** Those that are still public, by company. */
export async function readExposures(ctx: Reader): Promise<Exposure[]> {
  const { rows } = await sql<Exposure>`
    select h.id, a.id as "actorId", a.name as company, h.kind, h.side, h.exposed_by as cause,
      h.texts || jsonb_build_object('key', h.subject) as text
    from register.hidden_item as h join register.actor as a on a.id = register.survivor(h.actor_id)
    where h.exposed_by is not null and ${owned(ctx, 'a')} and a.state = 'listed' and case h.kind
      when 'text' then to_jsonb(a) -> h.subject = h.texts -> 'value'
      when 'need' then exists (select from register.standing_need where actor_id = a.id and id = h.id and public)
      else exists (select from register.standing_company_fact where id = h.id)
        or exists (select from register.actor_figure as f where f.id = h.id and ${figureStands} and not ${keptConfidential}) end
    order by a.sort_name, a.id, h.kind, h.id`.execute(ctx.db);
  return rows;
}

/** No item is marked after the upgrade, so edits cost nothing where there is none. */
const hasMarkedItems = cached({
  dependsOn: ['register/exposures'],
  limit: territoriesCached,
  load: async ({ db }: Reader, territoryId: string): Promise<boolean> => {
    const { rows } =
      await sql`select from register.hidden_item as h join register.actor as a on a.id = h.actor_id
      where h.exposed_by is not null and a.territory_id = ${territoryId} limit 1`.execute(db);
    return rows.length > 0;
  },
});

export async function countExposures(ctx: Reader, territoryId: string): Promise<number> {
  return (await hasMarkedItems(ctx, territoryId)) ? (await readExposures(ctx)).length : 0;
}
