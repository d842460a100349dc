// The one read of company facts and indicator figures. Confidential rows are left out in SQL, so nothing in a public answer holds them.

import { type RawBuilder, sql } from 'kysely';
import { recentResults } from '#kit/base/recent-results.ts';
import { pause } from '#kit/base/sequence.ts';
import { sharedText } from '#kit/cache/share-values.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { readSource, type SourceJson } from '../../actors/actor.queries.ts';
import type { FactSource, Mark } from '../../core/actor.rules.ts';
import { owned, type Reader } from '../../core/territory.queries.ts';
import { namesPublicActor } from '../../core/visibility.queries.ts';
import { type ContentColumns, contentOf } from '../../model/figure.rules.ts';
import { batchesByCount, factsAtOnce } from './batches.rules.ts';
import type { FactReport, FactsByType, Party } from './fact.rules.ts';
import {
  type ActorFigures,
  combineFigures,
  type IndicatorFigure,
  raisedToDate,
  type YearlyType,
} from './figures.rules.ts';

/** The team also reads confidential facts and figures. */
export type Audience = 'public' | 'team';

/** A condition on `register.actor as a`. It must include the profiles merged into those wanted. */
type Actors = RawBuilder<boolean>;

/** Whether the indicator `i` is the headcount or the turnover. */
export const indicatorType: RawBuilder<YearlyType | null> = sql`case when i.topic in ('headcount', 'turnover') then i.topic end`;

/** The values that a choice names. They include the figures that an earlier release hid only when reading. */
const namedValues = sql`select value_id from register.figure_choice where value_id is not null`;
const everHidden = sql`select figure_id from register.figure_visibility where confidential union all ${namedValues}`;

/** Whether the figure `f` is stored as confidential. */
export const keptConfidential: RawBuilder<boolean> = sql`(coalesce((select v.confidential from register.figure_visibility as v
  where v.figure_id = f.id order by v.rank desc limit 1), false) or f.id in (${namedValues}))`;

/**
 * Whether the fact or figure `f` of the actor `a` is confidential: it is stored so, or it is a total that includes a confidential round,
 * which a reader could work out. A year's total covers its year, and an indicator of funding every year.
 */
export function isConfidential(actors: Actors, table: 'fact' | 'figure'): RawBuilder<boolean> {
  const owner = sql`coalesce(a.survivor_id, a.id)`;
  const hiddenRounds = sql`register.actor as a join register.standing_company_fact as c on c.actor_id = a.id
    where ${actors} and c.confidential and c.type = 'round'`;
  if (table === 'figure')
    return sql`(${keptConfidential} or i.topic = 'funding' and ${owner} in (select ${owner} from ${hiddenRounds}))`;
  return sql`(f.confidential or case when ${kindOf('f')} = 'year_total' then (${owner}, f.date) in (
    select ${owner}, left(c.date, 4) from ${hiddenRounds} and ${kindOf('c')} is distinct from 'year_total') else false end)`;
}

/**
 * A query for the headcounts and turnovers that are kept confidential as figures, withdrawn or not. It has the columns of a fact:
 * `actor_id`, `type` and `date`.
 */
export const confidentialYearlyFigures: RawBuilder<unknown> = sql`select * from (
  select f.actor_id, case when i.topic = 'funding' then 'round' else ${indicatorType} end as type, left(f.period, 4) as date
  from register.actor_figure as f join register.indicator as i on i.id = f.indicator_id
  where f.id in (${everHidden}) and ${keptConfidential}
  ) as one where type is not null`;

/** A party that left the register is no longer named, unless the import that listed it was merely undone. Only the team reads a team-only one. */
const parties = (audience: Audience): RawBuilder<unknown> => sql`(
  select jsonb_agg(jsonb_build_object('name', case when s.state = 'listed' then s.name else p.name end,
    'slug', case when s.state = 'listed' then s.slug end) order by p.position)
  from register.company_fact_party as p
  left join register.actor as o on o.id = p.actor_id
  left join register.actor as s on s.id = coalesce(o.survivor_id, o.id)
  where p.fact_id = f.id and (s.id is null or s.state = 'listed' or s.id not in (select actor_id from register.actor_left))
    ${audience === 'public' ? sql`and (s.id is null or ${namesPublicActor('s.id')})` : sql``})`;

interface ReportRow extends Omit<FactReport, 'source' | 'parties'> {
  readonly actorId: string;
  readonly sourceId: string;
  readonly parties: readonly Party[] | null;
}

/** The kind of a fact, including the yearly totals that surveys stored without one. */
export function kindOf(alias: string): RawBuilder<string | null> {
  return sql`case when ${sql.ref(`${alias}.id`)} in (select fact_id from register.earlier_year_total) then 'year_total'
    else ${sql.ref(`${alias}.kind`)} end`;
}

async function readReports(db: ReadDb, actors: Actors, audience: Audience): Promise<ReportRow[]> {
  const { rows } = await sql<ReportRow>`
    select coalesce(a.survivor_id, a.id) as "actorId", f.id, f.type, f.date, f.until, ${kindOf('f')} as kind, f.cents, f.currency,
      f.euro_cents as "euroCents", f.number, f.country, f.city, f.separate, f.beyond_total as "beyondTotal", ${isConfidential(actors, 'fact')} as confidential,
      f.note, f.source_id as "sourceId", f.mark,
      f.read_on as "readOn", f.rank::int, false as "fromFigures", f.import_id as "importId",
      f.id in (select disputes from register.waiting_fact_request where disputes is not null) as disputed,
      case when f.type in ('round', 'grant', 'debt', 'exit', 'held_share') then ${parties(audience)} end as parties
    from register.actor as a join register.standing_company_fact as f on f.actor_id = a.id
    where ${actors} ${audience === 'public' ? sql`and not ${isConfidential(actors, 'fact')}` : sql``} order by f.rank`.execute(
    db,
  );
  return rows;
}

interface FigureRow extends ContentColumns {
  readonly actorId: string;
  readonly id: string;
  readonly code: string;
  readonly type: YearlyType | null;
  readonly period: PartialDate;
  readonly note: string | null;
  readonly sourceId: string;
  readonly mark: Mark;
  readonly readOn: string;
  readonly rank: number;
  readonly confidential: boolean;
}

async function readIndicatorFigures(db: ReadDb, actors: Actors, audience: Audience): Promise<FigureRow[]> {
  // `not in` reads its subquery once. As joins, on tables too small to have statistics, the planner may read it again for each row.
  const { rows } = await sql<FigureRow>`select * from (
    select coalesce(a.survivor_id, a.id) as "actorId", f.id, i.code, ${indicatorType} as type, f.period,
      f.number::text, f.amount_cents, f.words, f.unknown_reason, f.note, f.source_id as "sourceId", f.mark, f.read_on as "readOn",
      f.rank::int, ${isConfidential(actors, 'figure')} as confidential
    from register.actor as a join register.actor_figure as f on f.actor_id = a.id
    join register.indicator as i on i.id = f.indicator_id
    where ${actors} and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
      and f.id not in (select c.replaces from register.actor_figure as c where c.replaces is not null
        and not exists (select from register.figure_withdrawal as w where w.figure_id = c.id))
    ) as one ${audience === 'public' ? sql`where not confidential` : sql``} order by rank`.execute(db);
  return rows;
}

/**
 * The ids of the territory's actors of which the team may read more than the public: they are team-only, name a team-only party, or
 * have something confidential.
 */
export async function actorsWithPrivateFigures(ctx: Reader): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select coalesce(survivor_id, id) as id from register.actor where ${owned(ctx)} and id = any(array(
      select id from register.actor where visibility = 'team'
      union select actor_id from register.company_fact where confidential
      union select f.actor_id from register.company_fact_party as p join register.company_fact as f on f.id = p.fact_id
        join register.actor as o on o.id = p.actor_id join register.actor as s on s.id = coalesce(o.survivor_id, o.id)
        where s.visibility = 'team'
      union select actor_id from register.actor_figure where id in (${everHidden})))`.execute(ctx.db);
  return new Set(rows.map((row) => row.id));
}

/** Adds those that `known` lacks. */
async function readSources(
  db: ReadDb,
  ids: readonly string[],
  known: Map<string, FactSource>,
): Promise<void> {
  const missing = [...new Set(ids)].filter((id) => !known.has(id));
  if (missing.length === 0) return;
  const { rows } = await sql<SourceJson & { id: string }>`
    select * from register.source where id = any(${missing}::uuid[])`.execute(db);
  for (const row of rows) known.set(row.id, readSource(row));
}

const noParties: readonly Party[] = [];
/** The same investors come in many rounds. */
const recentParties = recentResults<Party>(2000);

function same<Text extends string | null>(text: Text): Text {
  return text === null ? text : (sharedText(text) as Text);
}

/** Caches hold every report, so equal texts are shared and no row is spread: V8 may give each spread copy a hidden class of its own. */
function reportOf(row: ReportRow, source: FactSource): FactReport {
  return {
    id: row.id,
    type: same(row.type),
    date: same(row.date),
    until: same(row.until),
    kind: same(row.kind),
    cents: row.cents,
    currency: same(row.currency),
    euroCents: row.euroCents === row.cents ? row.cents : row.euroCents,
    number: row.number,
    country: same(row.country),
    city: row.city,
    separate: row.separate,
    beyondTotal: row.beyondTotal,
    confidential: row.confidential,
    note: row.note,
    mark: row.mark,
    readOn: same(row.readOn),
    rank: row.rank,
    fromFigures: row.fromFigures,
    importId: same(row.importId ?? null),
    disputed: row.disputed,
    parties:
      row.parties?.map((party) => recentParties(`${party.slug ?? ''} ${party.name}`, () => party)) ??
      noParties,
    source,
  };
}

function indicatorFigureOf(row: FigureRow, source: FactSource): IndicatorFigure {
  const { id, code, type, period, note, mark, readOn, rank, confidential } = row;
  return {
    id,
    code: same(code),
    type: same(type),
    period: same(period),
    content: contentOf(row),
    note: same(note),
    source,
    mark,
    readOn: same(readOn),
    rank,
    confidential,
  };
}

async function withMerged(db: ReadDb, ids: readonly string[]): Promise<Actors> {
  const { rows } = await sql<{ id: string }>`
    select id from register.actor where ${among('survivor_id', ids)}`.execute(db);
  return among('a.id', [...ids, ...rows.map((row) => row.id)]);
}

export interface FigureCount {
  /** Of the profile that stands for the actor. */
  readonly id: string;
  /** Its profiles that have facts or figures, merged ones included. */
  readonly profiles: readonly string[];
  /** Withdrawn ones count too. */
  readonly count: number;
}

/** How many facts and figures each actor has, by default in the territory. One with none is absent. */
export async function countFigures(ctx: Reader, actors: Actors = owned(ctx, 'a')): Promise<FigureCount[]> {
  const countIn = (table: string): RawBuilder<unknown> => sql`select a.id, a.survivor_id, count(*) as count
    from register.actor as a join ${sql.id('register', table)} as f on f.actor_id = a.id where ${actors} group by a.id`;
  const { rows } = await sql<{ id: string; profiles: string; count: number }>`
    select coalesce(survivor_id, id) as id, string_agg(id::text, ',') as profiles, sum(count)::int as count
    from (${countIn('company_fact')} union all ${countIn('actor_figure')}) as one group by 1 order by 1`.execute(
    ctx.db,
  );
  return rows.map(({ id, profiles, count }) => ({ id, profiles: profiles.split(','), count }));
}

/** So few actors are read without counting their facts first. */
const fewActors = 50;

async function batchesOf(ctx: Reader, ids: readonly string[] | 'all'): Promise<Actors[]> {
  if (ids.length === 0) return [];
  const actors = ids === 'all' ? owned(ctx, 'a') : await withMerged(ctx.db, ids);
  if (ids !== 'all' && ids.length <= fewActors) return [actors];
  const size = ctx.giveWay ? factsAtOnce / 4 : factsAtOnce;
  const batches = batchesByCount(await countFigures(ctx, actors), (one) => one.count, size);
  return batches.map((batch) => among('a.id', [...new Set(batch.flatMap((one) => one.profiles))]));
}

/** The answer of `readFigures`, a batch of actors at a time. */
async function* eachActorFigures(
  ctx: Reader,
  audience: Audience,
  ids: readonly string[] | 'all',
): AsyncGenerator<[id: string, figures: ActorFigures]> {
  const { db } = ctx;
  const sources = new Map<string, FactSource>();
  for (const actors of await batchesOf(ctx, ids)) {
    await (ctx.giveWay ?? pause)();
    const reports = await readReports(db, actors, audience);
    const figures = await readIndicatorFigures(db, actors, audience);
    const sourceIds = [...reports, ...figures].map((row) => row.sourceId);
    await readSources(db, sourceIds, sources);
    const held = new Map<string, { reports: FactReport[]; figures: IndicatorFigure[] }>();
    const heldBy = (actorId: string): { reports: FactReport[]; figures: IndicatorFigure[] } => {
      const own = held.get(actorId) ?? { reports: [], figures: [] };
      held.set(actorId, own);
      return own;
    };
    for (const row of reports) {
      const source = sources.get(row.sourceId);
      if (source) heldBy(row.actorId).reports.push(reportOf(row, source));
    }
    for (const row of figures) {
      const source = sources.get(row.sourceId);
      if (source) heldBy(row.actorId).figures.push(indicatorFigureOf(row, source));
    }
    for (const [id, own] of held) yield [id, combineFigures(own.reports, own.figures)];
  }
}

/** As `readFigures`, keeping only what `keep` makes of each actor's. An actor for which it answers null is absent. */
export async function readFiguresAs<Kept>(
  ctx: Reader,
  audience: Audience,
  ids: readonly string[] | 'all',
  keep: (figures: ActorFigures) => Kept | null,
): Promise<Map<string, Kept>> {
  const read = new Map<string, Kept>();
  for await (const [id, figures] of eachActorFigures(ctx, audience, ids)) {
    const kept = keep(figures);
    if (kept !== null) read.set(id, kept);
  }
  return read;
}

/**
 * The facts and figures of these actors (of any territory), or of all the territory's, by the id of the profile that stands for
 * them. An actor with none is absent.
 */
export function readFigures(
  ctx: Reader,
  audience: Audience,
  ids: readonly string[] | 'all',
): Promise<Map<string, ActorFigures>> {
  return readFiguresAs(ctx, audience, ids, (figures) => figures);
}

/** The same, as facts. An actor with no fact, headcount or turnover is absent. */
export function readFacts(
  ctx: Reader,
  audience: Audience,
  ids: readonly string[] | 'all',
): Promise<Map<string, FactsByType>> {
  return readFiguresAs(ctx, audience, ids, ({ facts }) =>
    raisedToDate in facts || Object.values(facts).some((one) => one.length > 0) ? facts : null,
  );
}
