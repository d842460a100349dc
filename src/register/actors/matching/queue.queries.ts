import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import { mapWithPauses } from '#kit/base/sequence.ts';
import { runStepsWithPauses, sortInSteps } from '#kit/base/steps.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { cachedCounts, cachedRows, keptDuringEdits, type Those, thoseActors } from '../core/cache.queries.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { owned, ownedActor, type Reader } from '../core/territory.queries.ts';
import type { Kind } from '../core/vocabulary.rules.ts';
import type { Answer, LastAsking, MatchState, SeenCandidate } from '../model/match-state.rules.ts';
import type { MatchFacts } from './matcher.rules.ts';
import { inQueueOrder, type RankReason, rankQuestion } from './rank.rules.ts';

/** A listed actor with what the matcher is told of it, and what was asked and decided about it before. */
export interface MatchedActor {
  readonly id: string;
  readonly facts: MatchFacts;
  /** Of the facts. */
  readonly fingerprint: string;
  readonly links: number;
  /** How often it was asked about. */
  readonly asked: number;
  readonly last: (LastAsking & { readonly shown: ReadonlySet<string> }) | null;
  /** Those whose link to this actor somebody took back. */
  readonly undone: ReadonlySet<string>;
}

interface MatchingNowRow {
  readonly id: string;
  readonly name: string;
  readonly other_names: readonly string[];
  readonly kind: Kind;
  readonly commune: string | null;
  readonly commune_code: string | null;
  readonly website: string | null;
  readonly sirens: readonly string[];
  readonly links: number;
  readonly nth: number | null;
  readonly last_facts: string | null;
  readonly last_reference: string | null;
  readonly answer: Answer | null;
  readonly shown: readonly string[];
  readonly reopened: boolean;
  readonly undone: readonly string[];
}

/** In the order in which the matcher is asked about them. */
export async function listedActorIds(ctx: Reader): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where state = 'listed' and ${owned(ctx)} order by slug collate "C"`.execute(ctx.db);
  return rows.map((row) => row.id);
}

/** Those of these actors that are listed, as the matcher would be asked about them now. */
export async function matchingNow(ctx: Reader, ids: readonly string[]): Promise<MatchedActor[]> {
  const those = thoseActors(ids);
  const { rows } = await sql<MatchingNowRow>`
    with carried as (
      select v.actor_id, array_agg(distinct v.content #>> '{}') as sirens from register.standing_value as v
      where v.field = 'siren' and jsonb_typeof(v.content) = 'string' and ${those('v.actor_id')}
        -- Values without one shown: the actor denies that it has any.
        and exists (select from register.actor as a where a.id = v.actor_id and a.siren is not null)
        and not exists (select from register.unit_decision as d where d.value_id = v.id)
      group by v.actor_id
    ), undone as (
      select d.actor_id, array_agg(distinct d.siren) as sirens from register.unit_decision as d
      join register.unit_decision_end as e on e.decision_id = d.id
      where d.answer = 'linked' and e.import_id is null and ${those('d.actor_id')} group by d.actor_id
    ), reopened as (
      select distinct d.question_id from register.unit_decision as d
      join register.unit_decision_end as e on e.decision_id = d.id where e.import_id is not null and ${those('d.actor_id')}
    )
    select a.id, a.name, a.other_names, a.kind, a.commune, a.commune_code, a.website,
      coalesce(carried.sirens, '{}') as sirens, m.links, m.nth, m.facts as last_facts, m.reference as last_reference, m.answer,
      coalesce(array(select one ->> 'siren' from jsonb_array_elements(m.candidates) as each (one)), '{}') as shown,
      (reopened.question_id is not null and m.answer is null) as reopened, coalesce(undone.sirens, '{}') as undone
    from register.actor as a
    join register.actor_matching as m on m.actor_id = a.id and ${owned(ctx, 'a')}
    left join carried on carried.actor_id = a.id
    left join undone on undone.actor_id = a.id
    left join reopened on reopened.question_id = m.question_id
    where ${those('a.id')} and ${those('m.actor_id')} order by a.slug collate "C"`.execute(ctx.db);
  return rows.map(matchedActor);
}

function matchedActor(row: MatchingNowRow): MatchedActor {
  const facts: MatchFacts = {
    names: [row.name, ...row.other_names],
    kind: row.kind,
    commune: row.commune,
    communeCode: row.commune_code,
    website: row.website,
    sirens: [...row.sirens].sort(),
  };
  const { last_facts: lastFacts, last_reference: lastReference } = row;
  return {
    id: row.id,
    facts,
    fingerprint: sha256(JSON.stringify(facts)),
    links: row.links,
    asked: row.nth ?? 0,
    last:
      lastFacts === null || lastReference === null
        ? null
        : {
            facts: lastFacts,
            reference: lastReference,
            answer: row.answer,
            reopened: row.reopened ? 'by_undone_import' : 'no',
            shown: new Set(row.shown),
          },
    undone: new Set(row.undone),
  };
}

/** The units that some listed actor is linked to. */
export async function linkedSirens(ctx: Reader): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ siren: string }>`select distinct l.siren from register.unit_link as l
    join register.actor as a on a.id = l.actor_id and a.state = 'listed' and ${owned(ctx, 'a')}`.execute(
    ctx.db,
  );
  return new Set(rows.map((row) => row.siren));
}

/** How many actors are in each state, and how many legal units the links lead to: the two are no same count. */
export interface MatchTotals {
  readonly states: Readonly<Partial<Record<MatchState, number>>>;
  readonly actors: number;
  readonly linkedActors: number;
  readonly linkedUnits: number;
  readonly links: number;
}

/** How many listed actors are in each state. */
const countMatchStates = cachedCounts(
  (ctx: Reader, those: Those) => sql<{ rank: number; value: MatchState }>`
    select a.rank, m.state as value from register.actor_matching as m join register.actor as a on a.id = m.actor_id
    where ${owned(ctx, 'a')} and ${those('a.id')} and ${those('m.actor_id')}`,
);

export async function countMatchesToReview(ctx: Reader): Promise<number> {
  return (await hasQuestions(ctx)) ? ((await countMatchStates(ctx)).get('to_review') ?? 0) : 0;
}

const hasQuestions = keptDuringEdits(async ({ db }): Promise<boolean> => {
  const { rows } = await sql`select 1 from register.match_question limit 1`.execute(db);
  return rows.length > 0;
});

export const matchTotals = keptByArguments(readTotals);

async function readTotals(ctx: Reader): Promise<MatchTotals> {
  const states = await countMatchStates(ctx);
  const links = await sql<{ actors: number; units: number; links: number }>`
    select count(distinct l.actor_id)::int as actors, count(distinct l.siren)::int as units, count(*)::int as links
    from register.unit_link as l join register.actor as a on a.id = l.actor_id and a.state = 'listed' and ${owned(ctx, 'a')}`.execute(
    ctx.db,
  );
  const [linked] = links.rows;
  return {
    states: Object.fromEntries(states),
    actors: [...states.values()].reduce((sum, count) => sum + count, 0),
    linkedActors: linked?.actors ?? 0,
    linkedUnits: linked?.units ?? 0,
    links: linked?.links ?? 0,
  };
}

/** What came of the last time that the matcher was asked: what is asked together is asked at one moment. */
export interface LastMatching {
  readonly at: Date;
  readonly asked: number;
  readonly match: number;
  readonly review: number;
  readonly none: number;
}

export async function lastMatching(ctx: Reader): Promise<LastMatching | null> {
  const { rows } = await sql<LastMatching>`
    select asked_at as at, count(*)::int as asked, count(*) filter (where outcome = 'match')::int as match,
      count(*) filter (where outcome = 'review')::int as review, count(*) filter (where outcome = 'none')::int as none
    from register.match_question where asked_at = (select max(asked_at) from register.match_question where ${ownedActor(ctx, 'actor_id')})
      and ${ownedActor(ctx, 'actor_id')}
    group by asked_at`.execute(ctx.db);
  return rows[0] ?? null;
}

/** An actor of the queue, and why it stands where it does. */
export interface QueuedActor {
  readonly slug: string;
  readonly name: string;
  readonly kind: Kind;
  readonly commune: string | null;
  readonly points: number;
  readonly reasons: readonly RankReason[];
  readonly relations: number;
  /** How many other actors want the SIREN of the first candidate, or bear it. */
  readonly wantedBy: number;
  readonly candidates: number;
  /** Of the first candidate, 0 to 1. */
  readonly score: number;
  readonly deferredAt: Date | null;
  /** Who looks at it now. */
  readonly heldBy: { readonly mandateId: string; readonly since: Date } | null;
}

interface MatchQueueRow {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly kind: Kind;
  readonly commune: string | null;
  readonly relations: number;
  readonly candidates: readonly SeenCandidate[] | null;
  readonly deferred_at: Date | null;
}

/** Everybody in that state, worst consequence first. */
export async function matchQueue(ctx: Reader & Pick<Ctx, 'now'>, state: MatchState): Promise<QueuedActor[]> {
  const queue = await rankedQueue(ctx, state);
  const { rows } = await sql<{ slug: string; mandateId: string; since: Date }>`
    select a.slug, l.mandate_id as "mandateId", l.taken_at as since
    from register.match_lease as l join register.actor as a on a.id = l.actor_id
    where l.until > ${ctx.now()}::timestamptz`.execute(ctx.db);
  const leases = new Map(rows.map(({ slug, ...lease }) => [slug, lease]));
  return queue.map((one) => (leases.has(one.slug) ? { ...one, heldBy: leases.get(one.slug) ?? null } : one));
}

/** Without the leases, which change with the clock. */
const rankedQueue = keptByArguments(readQueue);

const queueRows = cachedRows(readQueueRows);

async function readQueueRows(ctx: Reader, those: Those, state: MatchState): Promise<MatchQueueRow[]> {
  // Joined here: PostgreSQL expects few actors in a state, and would go through every count for each of them.
  const counted = await sql<{ id: string; count: number }>`select id, count(*)::int as count from (
      select from_id as id from register.standing_relation where ${those('from_id')}
      union all select to_id from register.standing_relation where ${those('to_id')}) as ends
    group by id`.execute(ctx.db);
  const relations = new Map(counted.rows.map(({ id, count }) => [id, count]));
  const { rows } = await sql<MatchQueueRow>`
    with deferrals as (
      select question_id, max(at) as at from register.match_deferral group by question_id
    )
    select a.id, a.slug, a.name, a.kind, a.commune, 0 as relations, m.candidates, d.at as deferred_at
    from register.actor_matching as m
    join register.actor as a on a.id = m.actor_id
    left join deferrals as d on d.question_id = m.question_id
    where m.state = ${state} and ${owned(ctx, 'a')} and ${those('a.id')} and ${those('m.actor_id')}`.execute(
    ctx.db,
  );
  return rows.map((row) => Object.assign(row, { relations: relations.get(row.id) ?? 0 }));
}

async function readQueue(ctx: Reader, state: MatchState): Promise<QueuedActor[]> {
  const rows = await queueRows(ctx, state);
  const wanted = await bearers(ctx);
  for (const { candidates } of rows) {
    const first = candidates?.[0]?.siren;
    if (first !== undefined) wanted.set(first, (wanted.get(first) ?? 0) + 1);
  }
  const queue = await mapWithPauses(rows, (row) => queued(row, wanted));
  return runStepsWithPauses(sortInSteps(queue, inQueueOrder));
}

/** How many actors are linked to each legal unit. */
async function bearers(ctx: Reader): Promise<Map<string, number>> {
  const { rows } = await sql<{ siren: string; count: number }>`
    select siren, count(*)::int as count from register.unit_link where ${ownedActor(ctx, 'actor_id')} group by siren`.execute(
    ctx.db,
  );
  return new Map(rows.map((row) => [row.siren, row.count]));
}

function queued(row: MatchQueueRow, wanted: ReadonlyMap<string, number>): QueuedActor {
  const candidates = row.candidates ?? [];
  const [first, second] = candidates;
  const wantedBy = first === undefined ? 0 : (wanted.get(first.siren) ?? 1);
  const ranked = rankQuestion({
    kind: row.kind,
    relations: row.relations,
    wantedBy,
    firstState: first?.state ?? null,
    ahead: first === undefined || second === undefined ? null : first.score - second.score,
  });
  return {
    slug: row.slug,
    name: row.name,
    kind: row.kind,
    commune: row.commune,
    points: ranked.points,
    // A list that was pushed to keeps room for 16 more items.
    reasons: ranked.reasons.slice(),
    relations: row.relations,
    wantedBy: Math.max(0, wantedBy - 1),
    candidates: candidates.length,
    score: first?.score ?? 0,
    deferredAt: row.deferred_at,
    heldBy: null,
  };
}

/** The first question that nobody else looks at; null when none is left. `except` has just been put off. */
export async function nextQuestion(
  ctx: Reader & Pick<Ctx, 'now'>,
  state: MatchState,
  mandateId: string,
  except: string | null,
): Promise<string | null> {
  const queue = await matchQueue(ctx, state);
  const free = queue.find(
    (one) => one.slug !== except && (one.heldBy === null || one.heldBy.mandateId === mandateId),
  );
  return free?.slug ?? null;
}
