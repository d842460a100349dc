// The API's addresses name a record by its id alone, whatever its territory.
import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { findScope } from '#people/public.ts';

type Db = Pick<Ctx, 'db'>;

/** The territory of a row that has one; null if there is no such row. */
export async function territoryOfRow(
  ctx: Db,
  table: 'own_column' | 'membership' | 'introduction',
  id: string,
): Promise<Scope | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<{ id: string }>`
    select territory_id as id from ${sql.id('register', table)} where id = ${id}`.execute(ctx.db);
  return rows[0] ? findScope(ctx, 'territory', rows[0].id) : null;
}

export interface OwningActor {
  readonly id: string;
  readonly slug: string;
  readonly isListed: boolean;
  readonly isTeamOnly: boolean;
  readonly territory: Scope;
}

/** The profile that shows the contact, note, survey answer, fact or figure with this id. */
export async function actorOfRow(ctx: Db, id: string): Promise<OwningActor | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<Omit<OwningActor, 'territory'> & { territoryId: string }>`
    select id, slug, state = 'listed' as "isListed", visibility = 'team' as "isTeamOnly", territory_id as "territoryId"
    from register.actor
    where id = (select register.survivor(actor_id) from (
      select actor_id from register.contact where id = ${id}
      union all select actor_id from register.note where id = ${id}
      union all select from_id from register.relation where id = ${id}
      union all select actor_id from register.survey_invitation where id = (select invitation_id from register.survey_answer where id = ${id})
      union all select actor_id from register.company_fact where id = ${id}
      union all select actor_id from register.actor_figure where id = ${id}) as one limit 1)`.execute(ctx.db);
  const [row] = rows;
  const territory = row && (await findScope(ctx, 'territory', row.territoryId));
  return row && territory
    ? { id: row.id, slug: row.slug, isListed: row.isListed, isTeamOnly: row.isTeamOnly, territory }
    : null;
}

/** This id, and those of the facts or figures that corrected it one after the other. */
export async function withCorrections({ db }: Db, id: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`with recursive chain (id) as (
      select ${id}::uuid union select later.id from chain, lateral (
        select id from register.company_fact where replaces = chain.id
        union all select id from register.actor_figure where replaces = chain.id) as later)
    select id from chain`.execute(db);
  return rows.map((row) => row.id);
}
