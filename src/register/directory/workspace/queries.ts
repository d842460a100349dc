import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import { prepared } from '#kit/db/connection.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { countKinds, directorySize, hasListed } from '#register/actors/core/listed.queries.ts';
import { owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import { unfinishedImports } from './drafts.queries.ts';

interface Listed {
  readonly all: number;
  readonly startups: number;
}

export async function countListed(ctx: Reader): Promise<Listed> {
  return { all: await directorySize(ctx), startups: (await countKinds(ctx)).get('startup') ?? 0 };
}

/** Team-only ones included. */
export async function hasActors(ctx: Reader): Promise<boolean> {
  return (await directorySize(ctx)) > 0 || hasListed(teamReader(ctx));
}

export const draftImports = cached({
  dependsOn: ['register/import', 'register/company-fact-import', 'register/memberships'],
  limit: territoriesCached,
  load: async (ctx: Reader, territoryId: string): Promise<{ id: string; title: string }[]> =>
    (await unfinishedImports(ctx.db, territoryId)).map(({ id, source }) => ({ id, title: source.title })),
});

/** Null for an actor that is not, or no longer, in this territory's directory. */
export const listedName = keptByArguments(async (ctx: Reader, id: string): Promise<ActorName | null> => {
  if (!isId(id)) return null;
  const { rows } = await sql<ActorName>`${prepared}
    select slug, name from register.actor where id = ${id}::uuid and state = 'listed' and ${owned(ctx)}`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
});
