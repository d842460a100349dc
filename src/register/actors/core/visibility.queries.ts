// The one filter for team-only actors. A read leaves them out unless its caller asks for them with `teamReader`.
import { type RawBuilder, sql } from 'kysely';
import type { ActorName } from './actor.rules.ts';
import { owned, type Reader } from './territory.queries.ts';

/** The same reader, which also gets its territory's team-only actors. The caller checks that it reads for that territory's team. */
export function teamReader<Context extends Reader>(ctx: Context): Context {
  return { ...ctx, seesTeamOnly: true };
}

export function publicReader<Context extends Reader>(ctx: Context): Context {
  return ctx.seesTeamOnly ? { ...ctx, seesTeamOnly: false } : ctx;
}

function column(name: string, table: string | undefined): RawBuilder<unknown> {
  return sql.ref(table ? `${table}.${name}` : name);
}

/** SQL condition on a row of `register.actor`: this reader may know of it. */
export function visibleTo(ctx: Reader, table?: string): RawBuilder<boolean> {
  const isPublic = sql<boolean>`${column('visibility', table)} = 'public'`;
  return ctx.seesTeamOnly ? sql`(${isPublic} or ${owned(ctx, table)})` : isPublic;
}

/** The same, and it is neither archived, withdrawn nor merged. */
export function listedFor(ctx: Reader, table?: string): RawBuilder<boolean> {
  return sql`(${column('state', table)} = 'listed' and ${visibleTo(ctx, table)})`;
}

const selectTeamOnly = sql`select id from register.actor where visibility = 'team'`;

/** SQL condition: this column names a public actor. For counts of links, which are the same for every reader. */
export function namesPublicActor(idColumn: string): RawBuilder<boolean> {
  return sql`${sql.ref(idColumn)} not in (${selectTeamOnly})`;
}

/** In every territory. */
export async function teamOnlyIds({ db }: Reader): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`${selectTeamOnly}`.execute(db);
  return new Set(rows.map((row) => row.id));
}

/** Those of these actors that are team-only, with the profiles merged into them. */
export async function teamOnlyActors(ctx: Reader, ids: readonly string[]): Promise<ActorName[]> {
  if (ids.length === 0) return [];
  const { rows } = await sql<ActorName>`select slug, name from register.actor
    where visibility = 'team' and ${owned(ctx)} and coalesce(survivor_id, id) = any(${ids}::uuid[])`.execute(
    ctx.db,
  );
  return rows;
}
