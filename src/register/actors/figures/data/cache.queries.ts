import { type RawBuilder, sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { among, preparedIfFew } from '#kit/db/parameters.ts';
import { cachedRows, type RowsOptions, type Those } from '../../core/cache.queries.ts';
import { keptUntilAct } from '../../core/last-change.queries.ts';
import { owned, type Reader } from '../../core/territory.queries.ts';
import { listedFor } from '../../core/visibility.queries.ts';
import { actorsWithPrivateFigures, readFigures } from './figures.queries.ts';
import type { ActorFigures } from './figures.rules.ts';

export const indicatorTables = ['indicator', 'indicator_withdrawal'];

/** A query for the companies whose facts name these actors. */
function namingCompanies(ids: readonly string[]): RawBuilder<{ id: string }> {
  return sql`select distinct coalesce(c.survivor_id, c.id) as id
    from register.company_fact_party as p join register.company_fact as f on f.id = p.fact_id
    join register.actor as c on c.id = f.actor_id
    where p.actor_id = any(array(select id from register.actor where ${among('id', ids)}
      union all select id from register.actor where ${among('survivor_id', ids)}))`;
}

/** What changes an actor's figures from outside: the indicators, and the investors and buyers that its facts name. */
const figureDependencies: RowsOptions<unknown> = {
  reloadOn: indicatorTables,
  dependents: async ({ db }, ids) => (await namingCompanies(ids).execute(db)).rows.map((row) => row.id),
};

/** An edit changes no figure: it can only list or unlist an actor that has some, or rename an investor. */
async function figuresAfterEdits(
  ctx: Reader,
  ids: readonly string[],
  held: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`${preparedIfFew(ids)} ${namingCompanies(ids)}
    union all select a.id from register.actor as a where ${among('a.id', ids)} and (${among('a.id', held)}) <> (${listedFor(ctx, 'a')} and coalesce(
      (select true from register.actor_figure where actor_id = a.id limit 1),
      (select true from register.company_fact where actor_id = a.id limit 1),
      (select true from register.actor where survivor_id = a.id limit 1), false))`.execute(ctx.db);
  return rows.map((row) => row.id);
}

export interface HeldFigures extends ActorFigures {
  readonly id: string;
}

export interface FiguresRow extends HeldFigures {
  readonly rank: number;
}

/** The public figures of the territory's listed actors. An actor with none is absent. */
export const publicFigureRows = cachedRows(
  async (ctx: Reader, those: Those): Promise<FiguresRow[]> => {
    const figures = await readFigures(ctx, 'public', those.ids);
    if (figures.size === 0) return [];
    const { rows } = await sql<{ id: string; rank: number }>`select id, rank from register.actor
    where ${among('id', [...figures.keys()])} and ${listedFor(ctx)} and ${owned(ctx)}`.execute(ctx.db);
    return rows.flatMap((row) => {
      const own = figures.get(row.id);
      return own ? { id: row.id, rank: row.rank, facts: own.facts, years: own.years } : [];
    });
  },
  { ...figureDependencies, afterEdits: figuresAfterEdits },
);

export type FiguresById = ReadonlyMap<string, ActorFigures>;

export const figuresById = memoize(
  (rows: readonly HeldFigures[]): FiguresById => new Map(rows.map((one) => [one.id, one])),
);

export async function publicFiguresById(ctx: Reader): Promise<FiguresById> {
  return figuresById(await publicFigureRows(ctx));
}

const keptPrivateActors = keptUntilAct(actorsWithPrivateFigures);

/** For the team alone: all the figures of the actors of which it sees more than the public, listed or not. */
export const privateFigureRows = cachedRows(
  async (ctx: Reader, { ids }: Those): Promise<HeldFigures[]> => {
    const hidden = await keptPrivateActors(ctx);
    const asked = ids === 'all' ? [...hidden] : ids.filter((id) => hidden.has(id));
    return [...(await readFigures(ctx, 'team', asked))].map(([id, { facts, years }]) => ({
      id,
      facts,
      years,
    }));
  },
  { ...figureDependencies, batchSize: 25_000 },
);
