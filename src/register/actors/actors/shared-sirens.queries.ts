import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { listedFor } from '../core/visibility.queries.ts';

export interface SirenHolder {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly siren: string;
  readonly territoryId: string;
  readonly territoryName: string;
  /** When the SIREN was entered on this profile, or on one merged into it. */
  readonly since: Date | null;
}

/** The listed actors whose SIREN another territory also gives, in the order in which they got it. `siren` keeps only that one. */
export async function sharedSirenHolders({ db }: Pick<Ctx, 'db'>, siren?: string): Promise<SirenHolder[]> {
  const { rows } = await sql<SirenHolder>`
    select a.id, a.slug, a.name, a.siren, o.id as "territoryId", o.name as "territoryName", given.since
    from register.actor as a join people.organisation as o on o.id = a.territory_id
    cross join lateral (
      select min(v.rank) as rank, min(v.entered_at) as since
      from register.standing_value as v
      where v.actor_id = any(a.id || array(select id from register.actor where survivor_id = a.id))
        and v.field = 'siren' and v.content = to_jsonb(a.siren::text)) as given
    where ${listedFor({ db }, 'a')} and a.siren in (
      select siren from register.actor where ${listedFor({ db })} and ${siren === undefined ? sql`siren is not null` : sql`siren = ${siren}`}
      group by siren having count(distinct territory_id) > 1)
    order by given.rank nulls last, a.rank`.execute(db);
  return rows;
}
