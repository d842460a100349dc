// What the upgrade hid, until the team has looked at it.
import { type RawBuilder, sql } from 'kysely';
import { type CitedFigure, figuresWithdrawnByUpgrade } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import { owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { keptConfidential } from '#register/actors/figures/data/figures.queries.ts';
import { figureStands } from '#register/actors/publishing/queries.ts';
import type { Side } from '#register/actors/publishing/rules.ts';

export const exposuresSubject = 'register/exposures';

export interface Exposure {
  readonly id: string;
  readonly actorId: string;
  readonly territoryId: string;
  readonly company: string;
  readonly kind: 'figure' | 'need' | 'text';
  readonly side: Side;
  readonly cause: 'company' | 'team' | 'late_answer' | 'merge' | 'import';
  /** For a text: its field, the value that the answer brought, and the newer one that it replaced. */
  readonly text: {
    readonly key: 'name' | 'website' | 'summary_fr' | 'summary_en';
    readonly value: string | null;
    readonly before: string | null;
  } | null;
}

/** Of `register.hidden_item as h` and its `register.actor as a`. */
export const exposureColumns: RawBuilder<unknown> = sql`h.id, a.id as "actorId", a.territory_id as "territoryId", a.name as company,
  h.kind, h.side, h.exposed_by as cause, h.texts || jsonb_build_object('key', h.subject) as text`;

/** Those that are still hidden, by company. */
export async function readExposures(ctx: Reader): Promise<Exposure[]> {
  const { rows } = await sql<Exposure>`select ${exposureColumns}
    from register.hidden_item as h join register.actor as a on a.id = register.survivor(h.actor_id)
    where h.exposed_by is not null and h.hidden_at is not null and ${owned(ctx, 'a')} and a.state = 'listed' and case h.kind
      when 'text' then to_jsonb(a) -> h.subject = coalesce(h.texts -> 'before', 'null')
      when 'need' then exists (select from register.standing_need where actor_id = a.id and id = h.id)
      else exists (select from register.standing_company_fact where id = h.id)
        or exists (select from register.actor_figure as f where f.id = h.id and ${figureStands} and ${keptConfidential}) end
    order by a.sort_name, a.id, h.kind, h.id`.execute(ctx.db);
  return rows;
}

/** The territory's own figures that the upgrade took off its pages, because they were typed for a private dossier. */
export async function readDossierFigures(ctx: Reader, territoryId: string): Promise<CitedFigure[]> {
  const figures = await figuresWithdrawnByUpgrade(ctx, territoryId);
  if (figures.length === 0) return [];
  const { rows } = await sql`select from journal.entry where subject = ${exposuresSubject}
    and event = 'exposures.closed' and data ->> 'territory' = ${territoryId}`.execute(ctx.db);
  return rows.length > 0 ? [] : figures;
}

/** Nothing is marked after the upgrade, so edits cost nothing where there is no item. */
const hasItems = cached({
  dependsOn: [exposuresSubject],
  limit: territoriesCached,
  load: async ({ db }: Reader, territoryId: string): Promise<boolean> => {
    const { rows } =
      await sql`select from register.hidden_item as h join register.actor as a on a.id = h.actor_id
      where h.exposed_by is not null and h.hidden_at is not null and a.territory_id = ${territoryId} limit 1`.execute(
        db,
      );
    return rows.length > 0 || (await readDossierFigures({ db }, territoryId)).length > 0;
  },
});

export async function countExposures(ctx: Reader, territoryId: string): Promise<number> {
  if (!(await hasItems(ctx, territoryId))) return 0;
  return (await readExposures(ctx)).length + (await readDossierFigures(ctx, territoryId)).length;
}
