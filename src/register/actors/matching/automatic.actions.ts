import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { mapWithPauses } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { jobOn, reportProgress, takeTurn, workOn } from '#kit/jobs/progress.ts';
import {
  findKnownUnits,
  findUnits,
  frenchTerritories,
  knownUnitIndex,
  type ReferenceStanding,
  referenceStanding,
  type Unit,
  type UnitIndex,
} from '#sirene/public.ts';
import { holdValues } from '../actors/values.queries.ts';
import { matchPermissions } from '../core/permissions.ts';
import type { Reader } from '../core/territory.queries.ts';
import { askedAgain } from '../model/match-state.rules.ts';
import { type DecidedBy, type NewLink, storeLinks, storeQuestions } from './decisions.actions.ts';
import { type Asked, askMatcher, doubtShared } from './matcher.rules.ts';
import { linkedSirens, listedActorIds, type MatchedActor, matchingNow } from './queue.queries.ts';

export type MatchRefusal = Repeated | 'NO_REFERENCE' | 'REFERENCE_TOO_LARGE' | 'UNDER_WAY';

/** How many actors were asked about, and what came of it. */
export interface MatchCounts {
  readonly asked: number;
  readonly match: number;
  readonly review: number;
  readonly none: number;
}

/** Under which name the progress of a matching is told: one at a time in each territory. */
export const matchingWork = (ctx: Reader): string => `rapprochement/${ctx.territory?.id ?? ''}`;

interface Answered {
  readonly actorId: string;
  /** How often it was asked about before. */
  readonly nth: number;
  readonly facts: string;
  /** From `stateOf`. */
  readonly state: string;
  readonly asked: Asked;
  /** The edition that holds its first candidate. */
  readonly edition: Unit['edition'] | undefined;
}

interface Answers {
  readonly list: CompactList<Answered>;
  /** The units that are linked already, or that several actors would be linked to. */
  readonly shared: Set<string>;
  /** The state of each unit that is somebody's first candidate. */
  readonly states: Map<string, Unit['state']>;
}

const actorsAtOnce = 1_000;

/**
 * Asks the matcher about every listed actor that waits for it: a match becomes a link decided by the rule, a doubt a question with its
 * candidates, and nobody found is kept too. Run again, it asks only about what changed.
 */
export async function matchActors(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
): Promise<Result<MatchCounts, MatchRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, matchPermissions, 'match.decide')) throw new Stop('NOT_FOUND');
  const by = { mandateId: acting.id, at: ctx.now() };
  if (jobOn(ctx, matchingWork(ctx))?.state === 'running') return refuse('UNDER_WAY');
  workOn(ctx, matchingWork(ctx));
  const reference = await referenceStanding(ctx);
  if (reference === null) return refuse('NO_REFERENCE');
  await takeTurn(ctx, 'large');
  const index = await knownUnitIndex(ctx);
  if (index === null) return refuse('REFERENCE_TOO_LARGE');
  if (index.units.length === 0) return refuse('NO_REFERENCE');
  const answers = await askAll(ctx, index, reference);
  if (answers.list.length === 0) return ok({ asked: 0, match: 0, review: 0, none: 0 });
  reportProgress(ctx, 'writing');
  return runAction<MatchCounts, MatchRefusal>(ctx, {
    allowed: those(matchPermissions, 'match.decide'),
    once,
    events: (counts) => ({ event: 'actors.matched', subject: 'register/matching', data: { ...counts } }),
    work: async (tx) => {
      await holdValues(tx);
      const counts = { asked: 0, match: 0, review: 0, none: 0 };
      let done = 0;
      for (const batch of answers.list.batches(actorsAtOnce)) {
        const doubted = doubtShared(
          batch.map(({ asked }) => asked),
          answers.shared,
        );
        const settled = batch.map((one, rank) => ({ ...one, asked: doubted[rank] ?? one.asked }));
        const fresh = await unmoved({ ...ctx, db: tx }, settled);
        await write(tx, fresh, answers.states, reference, by);
        counts.asked += fresh.length;
        for (const { asked } of fresh) counts[asked.outcome] += 1;
        done += batch.length;
        reportProgress(ctx, 'writing', done, answers.list.length);
      }
      return ok(counts);
    },
    constraints: { match_question_nth: 'UNDER_WAY' },
  });
}

async function askAll(ctx: Ctx, index: UnitIndex, reference: ReferenceStanding): Promise<Answers> {
  const ids = await listedActorIds(ctx);
  const answers: Answers = { list: new CompactList(), shared: new Set(), states: new Map() };
  const wanted = new Set<string>();
  for (let from = 0; from < ids.length; from += actorsAtOnce) {
    const actors = await matchingNow(ctx, ids.slice(from, from + actorsAtOnce));
    const answered = await askSome(ctx, index, reference, actors, (done) =>
      reportProgress(ctx, 'checking', from + done, ids.length),
    );
    const firsts = new Set(answered.flatMap(({ asked }) => asked.candidates[0]?.siren ?? []));
    const units = new Map((await findUnits(ctx, [...firsts])).map((unit) => [unit.siren, unit]));
    for (const [siren, { state }] of units) answers.states.set(siren, state);
    for (const { actor, asked } of answered) {
      const siren = asked.candidates[0]?.siren;
      if (asked.outcome === 'match' && siren) (wanted.has(siren) ? answers.shared : wanted).add(siren);
      const { id: actorId, asked: nth, fingerprint: facts } = actor;
      const edition = units.get(siren ?? '')?.edition;
      answers.list.add({ actorId, nth, facts, state: stateOf(actor), asked, edition });
    }
  }
  for (const siren of await linkedSirens(ctx)) answers.shared.add(siren);
  return answers;
}

async function askSome(
  ctx: Ctx,
  index: UnitIndex,
  reference: ReferenceStanding,
  actors: readonly MatchedActor[],
  tell: (done: number) => void,
): Promise<{ readonly actor: MatchedActor; readonly asked: Asked }[]> {
  const due = actors.flatMap((actor, rank) => {
    const now = { facts: actor.fingerprint, reference: reference.fingerprint };
    const again = askedAgain(now, actor.last, actor.links);
    return again === 'no' ? [] : [{ actor, again, rank }];
  });
  const carried = due.flatMap(({ actor }) => actor.facts.sirens);
  const inReference = new Set((await findKnownUnits(ctx, [...new Set(carried)])).keys());
  const territories = frenchTerritories();
  const answered = await mapWithPauses(due, ({ actor, again, rank }) => {
    tell(rank);
    const asked = askMatcher(index, territories, actor.facts, { inReference, undone: actor.undone });
    const somebodyNew = asked.candidates.some((one) => actor.last?.shown.has(one.siren) !== true);
    return again === 'yes' || somebodyNew ? [{ actor, asked }] : [];
  });
  return answered.flat();
}

/** What must not change between asking about an actor and writing the answer. */
function stateOf({ fingerprint, asked, links, last }: MatchedActor): string {
  return [fingerprint, asked, links, last ? String(last.answer) : ''].join(' ');
}

/** Those of whom nothing moved while the matcher was at work: the others are for the next time. */
async function unmoved(ctx: Reader, answered: readonly Answered[]): Promise<Answered[]> {
  const actors = await matchingNow(
    ctx,
    answered.map((one) => one.actorId),
  );
  const states = new Map(actors.map((actor) => [actor.id, stateOf(actor)]));
  return answered.filter(({ actorId, state }) => states.get(actorId) === state);
}

async function write(
  tx: Tx,
  answered: readonly Answered[],
  states: Answers['states'],
  reference: ReferenceStanding,
  by: DecidedBy,
): Promise<void> {
  const questions = answered.map(({ actorId, nth, facts, asked, edition }) => ({
    id: newId(by.at),
    actorId,
    nth: nth + 1,
    asked: withStates(asked, states),
    facts,
    edition,
  }));
  await storeQuestions(tx, questions, reference, by);
  const links = questions.flatMap(({ id, actorId, asked, edition: held }): NewLink[] => {
    const [first] = asked.candidates;
    if (asked.outcome !== 'match' || first === undefined) return [];
    const edition = present(held, 'a unit of the index is in the reference');
    const { siren, score, reasons } = first;
    const method = asked.method === 'identifier' ? 'identifier' : 'rule';
    return [{ actorId, questionId: id, siren, method, score, reasons, edition, from: null, until: null }];
  });
  await storeLinks(tx, links, by);
}

function withStates(asked: Asked, states: Answers['states']): Asked {
  const candidates = asked.candidates.map((one) => ({ ...one, state: states.get(one.siren) ?? null }));
  return { ...asked, candidates };
}
