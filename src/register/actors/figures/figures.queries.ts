import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import { withProgress } from '#kit/jobs/export-progress.ts';
import { readSource, type SourceJson } from '../actors/actor.queries.ts';
import { listedActor } from '../actors/lookup.queries.ts';
import type { ActorName, Mark } from '../core/actor.rules.ts';
import { cachedForActors, idsOfSlugs } from '../core/cache.queries.ts';
import { actorOwner, owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, publicReader } from '../core/visibility.queries.ts';
import { type ActorFigure, type ContentColumns, contentOf } from '../model/figure.rules.ts';
import { type ActorFilters, countFilters } from '../model/filters.rules.ts';
import { matchedActors } from '../search/filters.queries.ts';
import { passingRows } from '../search/passing-rows.queries.ts';
import { asTotalled, indicatorOfYear, type TypedIndicator, withBuiltIn } from './built-in.rules.ts';
import { publicFiguresById } from './data/cache.queries.ts';
import { noFacts } from './data/count-once.rules.ts';
import type { FactsByType } from './data/fact.rules.ts';
import { type Audience, readFigures } from './data/figures.queries.ts';
import type { Figure, YearFigures } from './data/figures.rules.ts';
import { type FigureBecause, whyShown } from './data/why-shown.rules.ts';
import type { FileFigure } from './export.rules.ts';
import { readIndicators } from './indicators.queries.ts';

/** How a figure came into the register. */
interface FigureEntry {
  /** The number of the import that brought it; null for what came otherwise. */
  readonly importNumber: string | null;
  readonly enteredAt: Date;
  /** Did somebody enter it, or did it come with the register's first loading? */
  readonly byHand: boolean;
}

/** A figure with what tells where it comes from. */
export interface ToldFigure extends Figure {
  /** Null for a company fact. */
  readonly entry: FigureEntry | null;
}

/** A figure that no longer stands, and since when. */
export interface GoneFigure extends ActorFigure {
  readonly withdrawnAt: Date | null;
}

/** The figures of one indicator and one year, side by side, the shown one first. */
export interface FiguresOfYear {
  readonly year: number;
  readonly figures: readonly ToldFigure[];
  readonly shownId: string;
  readonly because: FigureBecause;
}

export interface FiguresOfIndicator {
  readonly indicator: TypedIndicator;
  /** The most recent first. */
  readonly years: readonly FiguresOfYear[];
  /** Corrected or withdrawn, the last entered first. Empty for the public. */
  readonly gone: readonly GoneFigure[];
}

interface HistoryRow extends ContentColumns, FigureEntry {
  readonly id: string;
  readonly code: string;
  readonly period: PartialDate;
  readonly note: string | null;
  readonly source: SourceJson;
  readonly mark: Mark;
  readonly readOn: string;
  readonly rank: number;
  readonly withdrawnAt: Date | null;
}

/** Every figure ever entered for an actor, the last first. */
async function readHistory(ctx: Pick<Ctx, 'db'>, id: string): Promise<HistoryRow[]> {
  const actors = sql<boolean>`(a.id = ${id}::uuid or a.survivor_id = ${id}::uuid)`;
  const { rows } = await sql<HistoryRow>`
    select f.id, i.code, f.period, f.number::text as number, f.amount_cents, f.words, f.unknown_reason, f.note, to_jsonb(s) as source,
      f.mark, f.read_on as "readOn", f.rank::int, m.number::text as "importNumber", f.entered_at as "enteredAt",
      f.mandate_id is not null as "byHand", w.at as "withdrawnAt"
    from register.actor as a join register.actor_figure as f on f.actor_id = a.id
    join register.indicator as i on i.id = f.indicator_id
    join register.source as s on s.id = f.source_id
    left join register.import as m on m.id = f.import_id
    left join register.figure_withdrawal as w on w.figure_id = f.id
    where ${actors}
    order by f.rank desc`.execute(ctx.db);
  return rows;
}

/** An actor's figures, with its headcount and turnover, by indicator and year; for the team, also those that no longer stand. */
export async function actorFigures(
  ctx: Pick<Ctx, 'db'>,
  slug: string,
  audience: Audience = 'public',
): Promise<FiguresOfIndicator[]> {
  const { rows } = await sql<{ id: string }>`select id from register.actor where slug = ${slug}`.execute(
    ctx.db,
  );
  const id = rows[0]?.id;
  if (id === undefined) return [];
  const read = (await readFigures(ctx, audience, [id])).get(id)?.years ?? [];
  const years = read.filter((one) => one.type !== 'round').sort((a, b) => b.year - a.year);
  const readIds = new Set(years.flatMap((one) => [...one.shown, ...one.competing]).map((one) => one.id));
  const history = (await readHistory(ctx, id)).filter((row) => audience === 'team' || readIds.has(row.id));
  if (years.length + history.length === 0) return [];
  const indicators = withBuiltIn(await readIndicators(ctx.db, (await actorOwner(ctx, slug)) ?? undefined));
  return byIndicator(indicators, years, history);
}

function byIndicator(
  indicators: ReturnType<typeof withBuiltIn>,
  years: readonly YearFigures[],
  history: readonly HistoryRow[],
): FiguresOfIndicator[] {
  const standing = new Set(years.flatMap((one) => [...one.shown, ...one.competing]).map((one) => one.id));
  const entries = new Map(history.map((row) => [row.id, row]));
  return indicators.flatMap((indicator) => {
    const own = years.filter((one) => indicatorOfYear(one, indicators) === indicator);
    const gone = history.filter((row) => row.code === indicator.code && !standing.has(row.id));
    if (own.length + gone.length === 0) return [];
    return [{ indicator, years: own.flatMap((one) => toldYear(one, entries)), gone: gone.map(goneOf) }];
  });
}

/** The public facts and figures of one of the territory's actors in one read, without the figures' history. */
export async function profileFigures(
  ctx: Reader,
  slug: string,
): Promise<{ facts: FactsByType; figures: FiguresOfIndicator[] }> {
  const id = (await listedActor(ctx.db, slug))?.id;
  const read = id === undefined ? undefined : (await readFigures(ctx, 'public', [id])).get(id);
  const years = (read?.years ?? []).filter((one) => one.type !== 'round').sort((a, b) => b.year - a.year);
  const indicators = years.length === 0 ? [] : withBuiltIn(await readIndicators(ctx.db, ctx.territory));
  return { facts: read?.facts ?? noFacts, figures: byIndicator(indicators, years, []) };
}

/** The public figures of a few actors that a page presents, by slug. */
export const portraitFigures = cachedForActors({
  actors: idsOfSlugs,
  load: async (
    ctx,
    slugs: readonly string[],
  ): Promise<ReadonlyMap<string, readonly FiguresOfIndicator[]>> => {
    const bySlug = new Map<string, FiguresOfIndicator[]>();
    for (const slug of slugs) bySlug.set(slug, await actorFigures(ctx, slug));
    return bySlug;
  },
});

function toldYear(
  { type, year, shown: [shown], competing }: YearFigures,
  entries: ReadonlyMap<string, FigureEntry>,
): FiguresOfYear[] {
  if (shown === undefined) return [];
  const figures = [shown, ...competing].map((one) => ({ ...one, entry: entries.get(one.id) ?? null }));
  return [{ year, figures, shownId: shown.id, because: whyShown(shown, competing, type) }];
}

function goneOf(row: HistoryRow): GoneFigure {
  const { id, period, note, mark, readOn, rank, withdrawnAt } = row;
  const source = readSource(row.source);
  return { id, period, content: contentOf(row), note, source, mark, readOn, rank, withdrawnAt };
}

export interface ActorWithFigures extends ActorName {
  readonly activeUntil: PartialDate | null;
  readonly years: readonly YearFigures[];
}

/** The actors that pass the filters, by name, each with its public figures: what totals and comparisons are made from. */
export async function listedFigures(ctx: Reader, filters: ActorFilters): Promise<ActorWithFigures[]> {
  const [rows, read] = await Promise.all([passingRows(ctx, filters), publicFiguresById(ctx)]);
  return rows.map(({ id, slug, name, activeUntil }) => ({
    slug,
    name,
    activeUntil,
    years: read.get(id)?.years ?? [],
  }));
}

/** An SQL condition on `register.actor as a`: it has rows in one of these tables, itself or through a merged profile. */
export function hasRowsIn(...tables: readonly string[]): RawBuilder<boolean> {
  const holders = tables.map(
    (table) => sql`select coalesce(holder.survivor_id, holder.id)
      from ${sql.id('register', table)} as t join register.actor as holder on holder.id = t.actor_id`,
  );
  return sql`a.id in (${sql.join(holders, sql` union all `)})`;
}

export interface NamedHolder extends ActorName {
  readonly id: string;
}

/** The listed actors that meet a condition on `register.actor as a`, by name. */
export async function listedActorsWith(
  ctx: Reader,
  condition: RawBuilder<boolean>,
): Promise<(NamedHolder & { readonly rank: number })[]> {
  const { rows } = await sql<NamedHolder & { rank: number }>`select a.id, a.rank, a.slug, a.name
    from register.actor as a where ${listedFor(ctx, 'a')} and ${owned(ctx, 'a')} and ${condition}
    order by a.sort_name collate "C", a.slug collate "C"`.execute(ctx.db);
  return rows;
}

type JobReader = Reader & Pick<Ctx, 'job'>;

/**
 * Every public figure of these actors, competing ones included, by actor, indicator and period, with the headcounts,
 * turnovers and rounds entered as company facts. A few hundred actors at a time.
 */
export async function* figureBatches(ctx: JobReader, filters: ActorFilters): AsyncGenerator<FileFigure[]> {
  let actors = await listedActorsWith(publicReader(ctx), hasRowsIn('actor_figure', 'company_fact'));
  if (countFilters(filters) > 0) {
    const { total, ranks } = await matchedActors(ctx, filters);
    const wanted = new Set(ranks('name', new Map(), 0, total));
    actors = actors.filter((one) => wanted.has(one.rank));
  }
  yield* figuresOf(ctx, actors, 'public');
}

/** Every figure of these actors, listed or not, confidential ones included. For the territory's team only. */
export function teamFigureBatches(
  ctx: JobReader,
  actors: readonly NamedHolder[],
): AsyncGenerator<FileFigure[]> {
  return figuresOf(ctx, actors, 'team');
}

async function* figuresOf(
  ctx: JobReader,
  actors: readonly NamedHolder[],
  audience: Audience,
): AsyncGenerator<FileFigure[]> {
  const indicators = withBuiltIn(await readIndicators(ctx.db, ctx.territory));
  for await (const some of withProgress(ctx, actors.length, inBatches(actors, 500))) {
    const ids = some.map((one) => one.id);
    const read = await readFigures(ctx, audience, ids);
    yield some.flatMap(({ id, slug, name }) =>
      fileFigures({ slug, name, years: read.get(id)?.years ?? [] }, indicators),
    );
  }
}

function fileFigures(
  { slug, name, years }: Omit<ActorWithFigures, 'activeUntil'>,
  indicators: readonly TypedIndicator[],
): FileFigure[] {
  const place = (one: FileFigure): number => indicators.findIndex(({ code }) => code === one.indicator.code);
  const own = years.flatMap((year) =>
    [...year.shown, ...year.competing].flatMap((one) => {
      // A figure stays under the indicator that it was entered for.
      const totalled = one.code === null && indicatorOfYear(year, indicators);
      const indicator = totalled ? asTotalled(totalled) : indicators.find(({ code }) => code === one.code);
      return indicator ? [{ ...one, actor: { slug, name }, indicator, shown: year.shown.includes(one) }] : [];
    }),
  );
  return own.sort((a, b) => place(a) - place(b) || a.period.localeCompare(b.period) || a.rank - b.rank);
}
