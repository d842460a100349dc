import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import {
  enterAgain,
  enterFacts,
  restoreChoices,
  showValues,
  withdrawValues,
} from '../actors/values.actions.ts';
import { type EnteredValue, holdValues, standingValues } from '../actors/values.queries.ts';
import { batchIds, type DecisionBatch, storedBatch } from '../core/decision-batch.queries.ts';
import { livingPermissions } from '../core/permissions.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { LivingTables } from '../model/tables.ts';
import type { Answer } from '../model/updates.rules.ts';
import { editionSource } from '../sources/reference.rules.ts';
import { carriedUnits, listProposals, missingReadings } from './proposals.queries.ts';
import { mayAccept, type Proposal, type UnitReading } from './proposals.rules.ts';

export interface DecisionOrigin {
  readonly mandateId: string;
  readonly at: Date;
}

export interface NewDecision {
  readonly id: string;
  readonly proposal: Proposal;
  readonly valueId: string | null;
}

const atOnce = 1_000;

/** Adds these decisions and what they make of the units that are read; the constraint on turns refuses a second answer. */
export async function storeDecisions(
  tx: Tx,
  decisions: readonly NewDecision[],
  answer: Answer,
  { mandateId, at }: DecisionOrigin,
): Promise<void> {
  for (let from = 0; from < decisions.length; from += atOnce) {
    const rows = decisions.slice(from, from + atOnce).map(({ id, proposal: one, valueId }) => ({
      id,
      actor_id: one.actorId,
      siren: one.siren,
      kind: one.kind,
      said: one.said,
      turn: one.turn,
      edition_title: one.edition.title,
      edition_day: one.edition.publishedOn,
      value_id: valueId,
    }));
    await sql`insert into register.reference_decision
        (id, actor_id, siren, kind, said, turn, answer, edition_title, edition_day, value_id, at, mandate_id)
      select one.id, one.actor_id, one.siren, one.kind, one.said, one.turn, ${answer}, one.edition_title, one.edition_day,
        one.value_id, ${at}::timestamptz, ${mandateId}::uuid
      from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, actor_id uuid, siren text, kind text, said text,
        turn integer, edition_title text, edition_day date, value_id uuid)`.execute(tx);
  }
  if (answer !== 'accepted') return;
  const read = decisions.flatMap(({ id, proposal }) =>
    proposal.reads === null ? [] : [{ decisionId: id, subject: proposal, reading: proposal.reads }],
  );
  await storeReadings(tx, read, { mandateId, at });
}

export interface NewReading {
  /** Null for what is read first. */
  readonly decisionId: string | null;
  readonly subject: Pick<Proposal, 'actorId' | 'siren' | 'edition'>;
  readonly reading: UnitReading;
}

/** Keeps what the reference was read to say; a first reading that somebody made meanwhile is left as it is. */
export async function storeReadings(
  tx: Tx,
  readings: readonly NewReading[],
  { mandateId, at }: DecisionOrigin,
): Promise<void> {
  for (let from = 0; from < readings.length; from += atOnce) {
    const rows = readings.slice(from, from + atOnce).map(({ decisionId, subject, reading }) => ({
      id: newId(at),
      actor_id: subject.actorId,
      siren: subject.siren,
      ...reading,
      edition_title: subject.edition.title,
      edition_day: subject.edition.publishedOn,
      decision_id: decisionId,
    }));
    await sql`insert into register.unit_reading
        (id, actor_id, siren, aspect, content, nomenclature, edition_title, edition_day, decision_id, at, mandate_id)
      select one.id, one.actor_id, one.siren, one.aspect, one.content, one.nomenclature, one.edition_title, one.edition_day,
        one.decision_id, ${at}::timestamptz, ${mandateId}::uuid
      from rows from (jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as (id uuid, actor_id uuid, siren text, aspect text,
        content text, nomenclature text, edition_title text, edition_day date, decision_id uuid))
        with ordinality as one (id, actor_id, siren, aspect, content, nomenclature, edition_title, edition_day, decision_id, place)
      order by one.place
      on conflict (actor_id, siren, aspect) where decision_id is null do nothing`.execute(tx);
  }
}

export type ReadRefusal = Repeated | 'NOTHING_TO_READ';

/**
 * Keeps what the reference says today of the units never read before: legal name, activity, diffusion. Later differences are told from
 * there: the name people use never was the legal one, so nothing else can tell a renaming.
 */
export async function readReference(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
): Promise<Result<number, ReadRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, livingPermissions, 'reference.decide')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<number, ReadRefusal>(ctx, {
    allowed: those(livingPermissions, 'reference.decide'),
    once,
    events: (actors) => ({ event: 'reference.read', subject: 'register/reference', data: { actors } }),
    work: async (tx) => {
      await holdValues(tx);
      const met = await carriedUnits({ ...ctx, db: tx }, null);
      const readings = met.flatMap(({ carried, unit }) =>
        missingReadings(carried, unit).map((reading) => ({
          decisionId: null,
          subject: { actorId: carried.actorId, siren: carried.siren, edition: unit.edition },
          reading,
        })),
      );
      if (readings.length === 0) return refuse('NOTHING_TO_READ');
      await storeReadings(tx, readings, { mandateId: acting.id, at });
      return ok(new Set(readings.map((one) => one.subject.actorId)).size);
    },
  });
}

export type DecideRefusal = Repeated | 'PROPOSAL_MOVED' | 'END_UNKNOWN';

interface Answered {
  readonly proposals: readonly Proposal[];
  readonly batch: DecisionBatch;
  /** The values that accepting entered, with their organisation's name. */
  readonly entered: readonly (EnteredValue & { readonly name: string })[];
}

export interface GivenDecision {
  readonly answer: Exclude<Answer, 'later'>;
  readonly keys: readonly string[];
  readonly shown: 'chosen' | 'by rule';
  readonly once: string;
}

/**
 * Answers what the reference says otherwise, one or several in one act: accepted, a value enters with the edition as its source;
 * refused, it is not asked again until the reference says something else. What is decided is what was read:
 * when one of them moved since, nothing is.
 */
export async function decideProposals(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenDecision,
): Promise<Result<Answered, DecideRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, livingPermissions, 'reference.decide')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<Answered, DecideRefusal>(ctx, {
    allowed: those(livingPermissions, 'reference.decide'),
    once: given.once,
    events: ({ proposals }) => eventsOf(proposals, given),
    work: async (tx) => {
      await holdValues(tx);
      const asked = await askedFor({ ...ctx, db: tx }, given.keys);
      if (!asked.ok) return asked;
      const proposals = asked.value;
      if (given.answer === 'accepted' && !proposals.every(mayAccept)) return refuse('END_UNKNOWN');
      const decisions = await write(tx, proposals, given, { mandateId: acting.id, at });
      const entered = decisions.flatMap(({ proposal: { actorId, name, enters }, valueId }) =>
        enters && valueId ? [{ actorId, name, field: enters.field, valueId }] : [],
      );
      const batch = await storedBatch(tx, 'register.reference_decision', acting.id, proposals.length);
      return ok({ proposals, batch, entered });
    },
    constraints: { reference_decision_turn: 'PROPOSAL_MOVED' },
  });
}

async function askedFor(
  { db, territory }: Reader,
  asked: readonly string[],
): Promise<Result<readonly Proposal[], DecideRefusal>> {
  const actors = [...new Set(asked.map((key) => key.slice(0, 36)))];
  if (!actors.every(isId)) return refuse('PROPOSAL_MOVED');
  const proposals = await listProposals(db, actors, territory);
  const keys = new Set(asked);
  const ticked = proposals.filter((one) => keys.has(one.key));
  return ticked.length === keys.size ? ok(ticked) : refuse('PROPOSAL_MOVED');
}

async function write(
  tx: Tx,
  proposals: readonly Proposal[],
  { answer, shown }: GivenDecision,
  by: { readonly mandateId: string; readonly at: Date },
): Promise<NewDecision[]> {
  const accepted = answer === 'accepted';
  const decisions = proposals.map((proposal) => ({
    id: newId(by.at),
    proposal,
    valueId: accepted && proposal.enters !== null ? newId(by.at) : null,
  }));
  if (accepted) {
    const facts = decisions.flatMap(({ proposal, valueId }) =>
      proposal.enters === null || valueId === null
        ? []
        : [
            {
              id: valueId,
              actorId: proposal.actorId,
              ...proposal.enters,
              source: editionSource(proposal.edition),
            },
          ],
    );
    await enterFacts(tx, facts, { ...by, shown });
  }
  await storeDecisions(tx, decisions, answer, by);
  if (!accepted) return decisions;
  for (const { id, proposal } of decisions)
    if (proposal.kind === 'reopened' || proposal.kind === 'masked') await takeOff(tx, id, proposal, by);
  return decisions;
}

/** The end of who works again; of who opposed, the names that the reference itself had given and that are not its legal name. */
async function takeOff(
  tx: Tx,
  decisionId: string,
  { actorId, kind }: Proposal,
  by: { readonly mandateId: string; readonly at: Date },
): Promise<void> {
  const values = (await standingValues(tx, [actorId])).get(actorId)?.values ?? [];
  const { rows: legal } = await sql<{ content: string }>`select content from register.standing_reading
    where actor_id = ${actorId}::uuid and aspect = 'legal_name'`.execute(tx);
  const legalNames = new Set<unknown>(legal.map((one) => one.content));
  const gone = values.filter((one) =>
    kind === 'reopened'
      ? one.field === 'active_until'
      : one.field === 'other_names' && one.sourceKey.includes(' | insee | ') && !legalNames.has(one.content),
  );
  const withdrawn = await withdrawValues(
    tx,
    gone.map((one) => one.id),
    by.mandateId,
    by.at,
  );
  if (withdrawn.length === 0) return;
  await tx
    .withTables<LivingTables>()
    .insertInto('register.reference_decision_withdrawal')
    .values(withdrawn.map((one) => ({ decision_id: decisionId, value_id: one.id })))
    .execute();
  await showValues(tx, [actorId]);
}

const eventsMax = 200;

/** One row an actor; for more than a journal can be read for, one with their number. */
function eventsOf(decided: readonly Proposal[], { answer }: GivenDecision): JournalEvent[] {
  if (decided.length > eventsMax)
    return [
      {
        event: 'reference.answered',
        subject: 'register/reference',
        data: { answer, kind: decided[0]?.kind ?? null, count: decided.length },
      },
    ];
  return decided.map(({ actorId, kind, edition }) => ({
    event: 'reference.answered',
    subject: `register/actor/${actorId}`,
    data: { answer, kind, edition: edition.publishedOn },
  }));
}

export type UndoDecisionRefusal = Repeated | 'ALREADY_UNDONE';

interface Decided {
  readonly id: string;
  readonly actor_id: string;
  readonly kind: string;
  readonly value_id: string | null;
}

/**
 * Takes back the answers of a batch, which may be one answer: the value each entered is withdrawn by a row, those it withdrew are
 * entered again, what it read no longer counts, and the proposal comes back if the reference still says so. What a unit that
 * opposed had taken off stays off.
 */
export async function undoDecisions(
  ctx: Ctx,
  viewer: Viewer,
  batch: DecisionBatch,
  once: string,
): Promise<Result<readonly Decided[], UndoDecisionRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, livingPermissions, 'reference.decide')) throw new Stop('NOT_FOUND');
  if (!isId(batch.lastId)) throw new Stop('NOT_FOUND');
  return runAction<readonly Decided[], UndoDecisionRefusal>(ctx, {
    allowed: those(livingPermissions, 'reference.decide'),
    once,
    events: (undone) =>
      undone.map(({ id, actor_id: actorId }) => ({
        event: 'reference.unanswered',
        subject: `register/actor/${actorId}`,
        data: { decision: id },
      })),
    work: async (tx) => {
      await holdValues(tx);
      const ids = await batchIds({ ...ctx, db: tx }, 'register.reference_decision', batch);
      if (ids.length === 0) throw new Stop('NOT_FOUND');
      const { rows } = await sql<Decided>`
        select id, actor_id, kind, value_id from register.reference_decision as d where id = any(${ids}::uuid[])
          and not exists (select from register.reference_decision_undone as u where u.decision_id = d.id)
        order by rank desc`.execute(tx);
      if (rows.length === 0) return refuse('ALREADY_UNDONE');
      await storeUndone(tx, rows, { mandateId: acting.id, at: ctx.now() });
      return ok(rows);
    },
    constraints: { reference_decision_undone_once: 'ALREADY_UNDONE' },
  });
}

async function storeUndone(
  tx: Tx,
  decisions: readonly Decided[],
  { mandateId, at }: DecisionOrigin,
): Promise<void> {
  await sql`insert into register.reference_decision_undone (decision_id, at, mandate_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid from unnest(${decisions.map((one) => one.id)}::uuid[]) as one (id)`.execute(
    tx,
  );
  const entered = decisions.flatMap((one) => one.value_id ?? []);
  if (entered.length > 0) {
    await restoreChoices(tx, entered, mandateId, at);
    await withdrawValues(tx, entered, mandateId, at);
  }
  const reopened = decisions.filter((one) => one.kind === 'reopened').map((one) => one.id);
  const { rows: gone } = await sql<{ value_id: string }>`select value_id
    from register.reference_decision_withdrawal where decision_id = any(${reopened}::uuid[])`.execute(tx);
  if (gone.length > 0)
    await enterAgain(
      tx,
      gone.map((one) => one.value_id),
      mandateId,
      at,
    );
  await showValues(tx, [...new Set(decisions.map((one) => one.actor_id))]);
}
