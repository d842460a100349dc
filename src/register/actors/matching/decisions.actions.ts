import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { earliestDay, isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Edition } from '#sirene/public.ts';
import { showValues, storeValues } from '../actors/values.actions.ts';
import { holdValues } from '../actors/values.queries.ts';
import { matchPermissions } from '../core/permissions.ts';
import { ownedActor } from '../core/territory.queries.ts';
import type { Answer, LinkMethod, LinkReason } from '../model/match-state.rules.ts';
import type { MatchTables } from '../model/tables.ts';
import { storeSource } from '../sources/actions.ts';
import { editionSource, onlineSource } from '../sources/reference.rules.ts';
import type { Asked } from './matcher.rules.ts';
import { findQuestion } from './question.queries.ts';
import { type SirenRefusal, unitToLink } from './units.queries.ts';

/** Who decides, and when. */
export interface DecidedBy {
  readonly mandateId: string;
  readonly at: Date;
}

export interface NewQuestion {
  readonly id: string;
  readonly actorId: string;
  readonly nth: number;
  readonly asked: Asked;
  readonly facts: string;
}

const atOnce = 1_000;

/** Keeps askings; a second one of the same rank violates `match_question_nth`. */
export async function storeQuestions(
  tx: Tx,
  questions: readonly NewQuestion[],
  reference: { readonly fingerprint: string; readonly edition: Edition },
  by: DecidedBy,
): Promise<void> {
  for (let from = 0; from < questions.length; from += atOnce) {
    const rows = questions.slice(from, from + atOnce).map(({ id, actorId, nth, asked, facts }) => ({
      id,
      actor_id: actorId,
      nth,
      outcome: asked.outcome,
      method: asked.method,
      candidates: JSON.stringify(asked.candidates),
      facts,
      reference: reference.fingerprint,
      edition_title: reference.edition.title,
      edition_day: reference.edition.publishedOn,
      asked_at: by.at,
      mandate_id: by.mandateId,
    }));
    await tx.withTables<MatchTables>().insertInto('register.match_question').values(rows).execute();
  }
}

export interface NewLink {
  readonly actorId: string;
  readonly questionId: string | null;
  readonly siren: string;
  readonly method: LinkMethod;
  readonly score: number | null;
  readonly reasons: readonly LinkReason[];
  /** The edition that holds the unit, or who told it online and when: the source of the value. */
  readonly edition: Edition;
  readonly from: PartialDate | null;
  readonly until: PartialDate | null;
}

/**
 * Links actors to legal units: the decision, and the SIREN as a value of the edition that holds it (or of the online register, that day),
 * beside those that lists gave; what is shown is picked by the one rule. What the program inferred is marked I, what a person read S.
 */
export async function storeLinks(tx: Tx, links: readonly NewLink[], by: DecidedBy): Promise<void> {
  for (const together of Map.groupBy(links, originOf).values()) {
    const [first] = together;
    if (first === undefined) continue;
    const { edition, method } = first;
    const source = method === 'online' ? onlineSource(edition.publishedOn) : editionSource(edition);
    const values = await storeValues(
      tx,
      together.map(({ actorId, siren }) => ({
        actorId,
        field: 'siren' as const,
        content: siren,
        line: null,
      })),
      {
        ...by,
        sourceId: await storeSource(tx, source, by.at),
        mark: method === 'rule' ? 'I' : source.mark,
        readOn: source.readOn,
        importId: null,
      },
    );
    const rows = together.map((link, rank) => decisionRow(link, present(values[rank], 'a value a link'), by));
    for (let from = 0; from < rows.length; from += atOnce)
      await tx
        .withTables<MatchTables>()
        .insertInto('register.unit_decision')
        .values(rows.slice(from, from + atOnce))
        .execute();
  }
  await showValues(tx, [...new Set(links.map((link) => link.actorId))]);
}

/** Links whose values have one source and one mark. */
function originOf({ edition, method }: NewLink): string {
  return [edition.title, edition.publishedOn, method === 'rule'].join('\n');
}

function decisionRow(link: NewLink, valueId: string, by: DecidedBy) {
  return {
    id: newId(by.at),
    actor_id: link.actorId,
    question_id: link.questionId,
    answer: 'linked' as const,
    siren: link.siren,
    method: link.method,
    score: link.score,
    reasons: JSON.stringify(link.reasons),
    edition_title: link.edition.title,
    edition_day: link.edition.publishedOn,
    from_date: link.from,
    until_date: link.until,
    value_id: valueId,
    at: by.at,
    mandate_id: by.mandateId,
  };
}

/** Answers a question by no unit. A second answer violates `answered_once`. */
export async function storeAnswer(
  tx: Tx,
  given: {
    readonly actorId: string;
    readonly questionId: string;
    readonly answer: Exclude<Answer, 'linked'>;
  },
  by: DecidedBy,
): Promise<string> {
  const id = newId(by.at);
  await tx
    .withTables<MatchTables>()
    .insertInto('register.unit_decision')
    .values({
      id,
      actor_id: given.actorId,
      question_id: given.questionId,
      answer: given.answer,
      siren: null,
      method: 'answer',
      score: null,
      reasons: '[]',
      edition_title: null,
      edition_day: null,
      from_date: null,
      until_date: null,
      value_id: null,
      at: by.at,
      mandate_id: by.mandateId,
    })
    .execute();
  return id;
}

/** Takes decisions back, and the values they entered. A second time violates `unit_decision_ended_once`. */
export async function endDecisions(
  tx: Tx,
  decisionIds: readonly string[],
  importId: string | null,
  by: DecidedBy,
): Promise<void> {
  if (decisionIds.length === 0) return;
  await sql`insert into register.unit_decision_end (decision_id, at, mandate_id, import_id)
    select id, ${by.at}::timestamptz, ${by.mandateId}::uuid, ${importId}::uuid
    from unnest(${decisionIds}::uuid[]) as one (id)`.execute(tx);
  const { rows } = await sql<{ actor_id: string }>`
    with gone as (
      insert into register.value_withdrawal (value_id, at, mandate_id, import_id)
      select d.value_id, ${by.at}::timestamptz, ${by.mandateId}::uuid, ${importId}::uuid
      from register.unit_decision as d where d.id = any(${decisionIds}::uuid[]) and d.value_id is not null
        and not exists (select from register.value_withdrawal as w where w.value_id = d.value_id)
      returning value_id
    )
    select distinct v.actor_id from gone join register.field_value as v on v.id = gone.value_id`.execute(tx);
  await showValues(
    tx,
    rows.map((row) => row.actor_id),
  );
}

export type UndoDecisionRefusal = Repeated | 'ALREADY_UNDONE';

/**
 * Takes a decision about a legal unit back, whoever took it, the rule included: the SIREN it had entered is withdrawn, and its question
 * is open again. Nothing is erased, and the rule does not make that link again.
 */
export async function undoDecision(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly id: string; readonly once: string },
): Promise<Result<string, UndoDecisionRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, matchPermissions, 'match.decide')) throw new Stop('NOT_FOUND');
  if (!isId(given.id)) throw new Stop('NOT_FOUND');
  const by = { mandateId: acting.id, at: ctx.now() };
  return runAction<string, UndoDecisionRefusal>(ctx, {
    allowed: those(matchPermissions, 'match.decide'),
    once: given.once,
    events: (actorId) => ({
      event: 'decision.undone',
      subject: `register/actor/${actorId}`,
      data: { decision: given.id },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const decision = await tx
        .withTables<MatchTables>()
        .selectFrom('register.unit_decision')
        .select('actor_id')
        .where('id', '=', given.id)
        .where(ownedActor(ctx, 'actor_id'))
        .executeTakeFirst();
      if (decision === undefined) throw new Stop('NOT_FOUND');
      await endDecisions(tx, [given.id], null, by);
      return ok(decision.actor_id);
    },
    constraints: { unit_decision_ended_once: 'ALREADY_UNDONE' },
  });
}

export type AddUnitRefusal =
  | SirenRefusal
  | 'TWO_UNITS'
  | 'ALREADY_LINKED'
  | 'NOT_A_UNIT_STANDS'
  | 'FROM_UNREAD'
  | 'UNTIL_UNREAD'
  | 'DATES_REVERSED';

export interface GivenUnit {
  readonly slug: string;
  /** The number typed, and the one chosen among those that the online register told: one of the two, the other empty. */
  readonly typed: string;
  readonly chosen: string;
  /** Empty while not known. */
  readonly from: string;
  readonly until: string;
  readonly once: string;
}

/** Links an actor to a legal unit without being asked: a second one, or one with its dates. */
export async function addUnit(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenUnit,
): Promise<Result<string, AddUnitRefusal | Repeated>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, matchPermissions, 'match.decide')) throw new Stop('NOT_FOUND');
  if ((await findQuestion(ctx.db, given.slug)) === null) throw new Stop('NOT_FOUND');
  const { slug, typed, chosen } = given;
  const unit = await unitToLink(ctx, slug, typed || chosen, typed === '' ? 'online' : 'reference');
  const faults = [...(unit.ok ? twoUnits(unit.value.siren, chosen) : unit.refusals), ...dateFaults(given)];
  if (!unit.ok || faults.length > 0) return refuse(...faults);
  const by = { mandateId: acting.id, at: ctx.now() };
  return runAction<string, AddUnitRefusal>(ctx, {
    allowed: those(matchPermissions, 'match.decide'),
    once: given.once,
    events: (actorId) => ({
      event: 'unit.linked',
      subject: `register/actor/${actorId}`,
      data: { siren: unit.value.siren },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const question = found(await findQuestion(tx, given.slug));
      if (question.state === 'not_a_unit') return refuse('NOT_A_UNIT_STANDS');
      const { siren, edition, heard } = unit.value;
      const link = {
        siren,
        edition,
        actorId: question.actorId,
        questionId: null,
        method: heard === null ? ('typed' as const) : ('online' as const),
        score: heard?.score ?? null,
        reasons: heard?.reasons ?? [],
        from: given.from || null,
        until: given.until || null,
      };
      await storeLinks(tx, [link], by);
      return ok(question.actorId);
    },
    constraints: { linked_once: 'ALREADY_LINKED' },
  });
}

/** Which one was meant is not ours to guess. */
function twoUnits(siren: string, chosen: string): AddUnitRefusal[] {
  return chosen === '' || chosen === siren ? [] : ['TWO_UNITS'];
}

function dateFaults({ from, until }: GivenUnit): AddUnitRefusal[] {
  const faults: AddUnitRefusal[] = [];
  if (from !== '' && !isPartialDate(from)) faults.push('FROM_UNREAD');
  if (until !== '' && !isPartialDate(until)) faults.push('UNTIL_UNREAD');
  // « 2014 » may end within what begins in « 2014-05 »: only what cannot be is refused.
  const precision = Math.min(from.length, until.length);
  const reversed =
    from !== '' &&
    until !== '' &&
    earliestDay(until).slice(0, precision) < earliestDay(from).slice(0, precision);
  if (faults.length === 0 && reversed) faults.push('DATES_REVERSED');
  return faults;
}
