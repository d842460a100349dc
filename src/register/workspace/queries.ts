import { cached } from '#journal/public.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { listedRows } from '../core/listed.queries.ts';
import { type Reader, territoriesCached } from '../core/territory.queries.ts';
import { teamReader } from '../core/visibility.queries.ts';
import { unfinishedImports } from './drafts.queries.ts';

interface Listed {
  readonly all: number;
  readonly startups: number;
}

export async function countListed(ctx: Reader): Promise<Listed> {
  const rows = await listedRows(ctx);
  return { all: rows.length, startups: rows.filter((row) => row.kind === 'startup').length };
}

/** Team-only ones included. */
export async function hasActors(ctx: Reader): Promise<boolean> {
  return (await listedRows(teamReader(ctx))).length > 0;
}

export const draftImports = cached({
  dependsOn: ['register/import', 'register/company-fact-import', 'register/memberships'],
  limit: territoriesCached,
  load: async (ctx: Reader, territoryId: string): Promise<{ id: string; title: string }[]> =>
    (await unfinishedImports(ctx.db, territoryId)).map(({ id, source }) => ({ id, title: source.title })),
});

/** Null for an actor that is not, or no longer, in this territory's directory. */
export async function listedName(ctx: Reader, id: string): Promise<ActorName | null> {
  return (await listedRows(teamReader(ctx))).find((row) => row.id === id) ?? null;
}
