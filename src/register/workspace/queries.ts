import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import { waitingRequests } from '../company-facts/requests.queries.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { cachedForActors } from '../core/cache.queries.ts';
import { listedRows } from '../core/listed.queries.ts';
import { owned, type Reader, territoriesCached } from '../core/territory.queries.ts';
import { listImports } from '../imports/queries.ts';
import { waitingLogos } from '../logos/queries.ts';
import { countWaiting } from '../updates/corrections.queries.ts';

interface Listed {
  readonly all: number;
  readonly startups: number;
}

export async function countListed(ctx: Reader): Promise<Listed> {
  const rows = await listedRows(ctx);
  return { all: rows.length, startups: rows.filter((row) => row.kind === 'startup').length };
}

interface Queues {
  readonly corrections: number;
  readonly logos: number;
  readonly facts: number;
}

/** How many of the organisations' own requests wait for an answer. */
export const countRequests = cachedForActors({
  actors: () => sql`select actor_id from register.claim where id in (
    select claim_id from register.logo_proposal except select claim_id from register.logo_answer)`,
  load: async (ctx): Promise<Queues> => ({
    corrections: await countWaiting(ctx),
    logos: (await waitingLogos(ctx)).length,
    facts: (await waitingRequests(ctx)).length,
  }),
});

/** The imports that were begun and not applied. */
export const draftImports = cached({
  dependsOn: ['register/import'],
  limit: territoriesCached,
  load: async (ctx: Reader, territoryId: string): Promise<{ id: string; title: string }[]> =>
    (await listImports(ctx.db, territoryId))
      .filter((one) => one.state === 'draft')
      .map(({ id, source }) => ({ id, title: source.title })),
});

/** Null for an actor that is not, or no longer, in this territory's directory. */
export async function listedName(ctx: Reader, id: string): Promise<ActorName | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<ActorName>`
    select a.slug, a.name from register.actor as a
    where a.id = ${id} and a.state = 'listed' and ${owned(ctx, 'a')}`.execute(ctx.db);
  return rows[0] ?? null;
}
