import type { CohortWithMembers } from '#champions/public.ts';
import type { UntypedCorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, untypedCorrectRecord } from '#evidence/writes.ts';
import { measuresOf } from '#funding/public.ts';
import { parseSiren } from '#kit/base/siren.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { those } from '#kit/http/route-line.ts';
import type { Actor } from '#register/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { writeAct } from '../core/actions.ts';
import { readPlace, readSource, readTie, type Tie } from '../core/fields.rules.ts';
import type { Refusal } from '../core/messages.ts';
import {
  budgetLines,
  type Delegate,
  delegatesOf,
  type Mission,
  type MissionMeasure,
} from '../core/model.rules.ts';
import { missionMeasures } from '../core/outcome.rules.ts';
import { actorsCalled, actorsWithSiren } from './queries.ts';

/** Announces a mission, or changes its plan: its address stays. */
export function planMission(
  hand: ActionContext,
  { mission, ties }: { mission: Mission | null; ties: readonly Tie[] },
  sent: Sent,
  newSlug?: string,
) {
  const read = new FormReader<Refusal>(sent.form);
  const [name, place] = [read.said('name'), readPlace(read)];
  const [starts, ends] = [read.day('startsOn'), read.day('endsOn')];
  if (read.sound('startsOn') && ends < starts) read.object('endsOn', 'TOO_EARLY', { day: starts });
  const { id, standing, owner } = readTie(read, ties);

  const slug = mission?.slug ?? newSlug ?? slugOf(name.fr);
  const data = { ...place, name: JSON.stringify(name), starts_on: starts, ends_on: ends, award_id: id };
  return writeAct(hand, sent, read, { event: 'mission.planned', slug, data }, async (tx) => {
    if (!mission)
      await tx
        .insertInto('outreach.mission')
        .values({ slug, standing, owner_id: owner?.id ?? null })
        .execute();
    await tx
      .insertInto('outreach.mission_plan')
      .values({ ...data, mission: slug })
      .execute();
  });
}

// The journal names no actor: it is public for ever, and a profile may be withdrawn from the register.

/** Adds an organisation of any territory's register, or a company that is in none, by its name and SIREN. */
export async function joinMission(hand: ActionContext, mission: Mission, sent: Sent) {
  const { slug, turns, companies } = mission;
  const read = new FormReader<Refusal>(sent.form);
  const name = read.text('actor');
  const siren = read.has('siren') ? parseSiren(read.text('siren')) : null;
  if (read.has('siren') && siren === null) read.object('siren', 'SIREN_INVALID');
  const actor = read.sound('actor', 'siren') ? await chosenActor(hand, read, name, siren) : null;
  const number = actor?.siren ?? siren;
  // Two profiles may share a SIREN, as the sites of one company do.
  const isSame = (one: Delegate): boolean =>
    actor && one.actor ? one.key === actor.slug : number !== null && one.siren === number;
  if (delegatesOf(mission).some(isSame)) read.object('actor', 'GOES_ALREADY');
  const last = actor
    ? turns.find((one) => one.actor === actor.slug)
    : companies.find((one) => one.siren === siren);
  const row = { mission: slug, turn: (last?.turn ?? 0) + 1 };
  return writeAct(hand, sent, read, { event: 'mission.joined', slug }, (tx) =>
    actor
      ? tx
          .insertInto('outreach.delegate_turn')
          .values({ ...row, actor: actor.slug })
          .execute()
      : tx
          .insertInto('outreach.company_turn')
          .values({ ...row, name, siren: siren ?? '' })
          .execute(),
  );
}

/** Null after a fault, or for a SIREN that no register has. */
async function chosenActor(
  { ctx }: ActionContext,
  read: FormReader<Refusal>,
  text: string,
  siren: string | null,
): Promise<Actor | null> {
  const named = await actorsCalled(ctx, text);
  if (siren === null) {
    if (named.length !== 1) read.object('actor', named.length > 1 ? 'NAMESAKES' : 'ACTOR_UNKNOWN', { text });
    return named[0] ?? null;
  }
  const same = named.find((one) => one.siren === siren);
  if (same) return same;
  const [other] = await actorsWithSiren(ctx, siren);
  if (other) read.object('siren', 'SIREN_DIFFERS', { text: other.name });
  return null;
}

/** Adds the ticked members of a published cohort. */
export function joinFromCohort(
  hand: ActionContext,
  { mission: { slug, turns }, cohort }: { mission: Mission; cohort: CohortWithMembers },
  sent: Sent,
): ReturnType<typeof writeAct> {
  const read = new FormReader<Refusal>(sent.form);
  const rows = cohort.members
    .filter(
      (member) => read.has(`actor-${member.slug}`) && !turns.some((one) => one.goes?.slug === member.slug),
    )
    .map(({ slug: actor }) => ({
      mission: slug,
      actor,
      turn: (turns.find((one) => one.actor === actor)?.turn ?? 0) + 1,
    }));
  if (rows.length === 0) read.object(null, 'NOBODY_TICKED');
  return writeAct(hand, sent, read, { event: 'mission.joined', slug, data: { cohort: cohort.slug } }, (tx) =>
    tx.insertInto('outreach.delegate_turn').values(rows).execute(),
  );
}

/** A member leaves with every profile that was merged into it. */
export function leaveMission(hand: ActionContext, { slug, turns, companies }: Mission, sent: Sent) {
  const read = new FormReader<Refusal>(sent.form);
  const member = read.text('actor');
  const rows = turns
    .filter((one) => one.goes?.slug === member)
    .map(({ actor, turn }) => ({ mission: slug, actor, turn: turn + 1 }));
  const company = companies.find(({ siren, turn }) => `siren:${siren}` === member && turn % 2 === 1);
  if (rows.length === 0 && !company) read.object('actor', 'NOT_OFFERED');
  return writeAct(hand, sent, read, { event: 'mission.left', slug }, (tx) =>
    company
      ? tx
          .insertInto('outreach.company_turn')
          .values({ ...company, mission: slug, turn: company.turn + 1 })
          .execute()
      : tx.insertInto('outreach.delegate_turn').values(rows).execute(),
  );
}

export function recordResults(hand: ActionContext, mission: Mission, sent: Sent) {
  return recordMeasures(hand, mission, sent, false);
}

/** A budget is planned, and deposits are paid, before the mission starts. */
export function recordBudget(hand: ActionContext, mission: Mission, sent: Sent): ReturnType<typeof writeAct> {
  return recordMeasures(hand, mission, sent, true);
}

function recordMeasures(
  hand: ActionContext,
  { slug, startsOn }: Mission,
  sent: Sent,
  isBudget: boolean,
): ReturnType<typeof writeAct> {
  const read = new FormReader<Refusal>(sent.form);
  const asked: readonly MissionMeasure[] = isBudget ? budgetLines : measuresOf.event_abroad;
  const results = asked
    .filter((measure) => read.has(measure))
    .map((measure) => ({
      measure,
      value: readMeasure(read, measure),
    }));
  if (results.length === 0) read.object(null, isBudget ? 'NO_AMOUNT' : 'NO_RESULT');
  const told = { as_of: read.day('asOf', hand.today), source: JSON.stringify(readSource(read)) };
  if (!isBudget && told.as_of < startsOn) read.object('asOf', 'TOO_EARLY', { day: startsOn });

  const data = { ...told, ...Object.fromEntries(results.map((one) => [one.measure, String(one.value)])) };
  const rows = results.map((one) => ({ ...one, ...told, mission: slug }));
  return writeAct(hand, sent, read, { event: 'mission.measured', slug, data }, (tx) =>
    tx.insertInto('outreach.mission_result').values(rows).execute(),
  );
}

function readMeasure(read: FormReader<Refusal>, measure: MissionMeasure): bigint {
  return missionMeasures[measure].unit ? BigInt(read.count(measure)) : read.amountOrZero(measure);
}

export function correctResult(
  { ctx, today }: ActionContext,
  { slug, startsOn }: Mission,
  measure: MissionMeasure,
  request: UntypedCorrectionRequest,
): CorrectionResult<Refusal> {
  return untypedCorrectRecord<Refusal>(ctx, request, {
    allowed: those(outreachPermissions, 'mission.write'),
    subject: `outreach/mission/${slug}`,
    read: (read) => {
      const [value, asOf] = [readMeasure(read, measure), read.day('asOf', today)];
      const isBudget = budgetLines.some((line) => line === measure);
      if (!isBudget && asOf < startsOn) read.object('asOf', 'TOO_EARLY', { day: startsOn });
      return { value, asOf, source: readSource(read) };
    },
  });
}

export function withdrawMission(
  { ctx }: ActionContext,
  { slug }: Mission,
  request: UntypedCorrectionRequest,
): CorrectionResult {
  return untypedCorrectRecord(ctx, request, {
    allowed: those(outreachPermissions, 'mission.write'),
    subject: `outreach/mission/${slug}`,
  });
}
