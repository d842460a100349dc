import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';

interface Listed {
  readonly all: number;
  readonly startups: number;
}

export async function countListed(ctx: Reader): Promise<Listed> {
  const rows = await listedRows(ctx);
  return { all: rows.length, startups: rows.filter((row) => row.kind === 'startup').length };
}

/** Null for an actor that is not, or no longer, in this territory's directory. */
export async function listedName(ctx: Reader, id: string): Promise<ActorName | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<ActorName>`
    select a.slug, a.name from register.actor as a
    where a.id = ${id} and a.state = 'listed' and ${owned(ctx, 'a')}`.execute(ctx.db);
  return rows[0] ?? null;
}
