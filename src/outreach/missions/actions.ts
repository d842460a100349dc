import type { CohortWithMembers } from '#champions/public.ts';
import { measures, measuresOf } from '#funding/public.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { writeAct } from '../core/actions.ts';
import { readPlace, readSource, readTie, type Tie } from '../core/fields.rules.ts';
import type { Refusal } from '../core/messages.ts';
import type { Mission } from '../core/model.rules.ts';
import { actorsCalled } from './queries.ts';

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
  const { id, standing } = readTie(read, ties);

  const slug = mission?.slug ?? newSlug ?? slugOf(name.fr);
  const data = { ...place, name: JSON.stringify(name), starts_on: starts, ends_on: ends, award_id: id };
  return writeAct(hand, sent, read, { event: 'mission.planned', slug, data }, async (tx) => {
    if (!mission) await tx.insertInto('outreach.mission').values({ slug, standing }).execute();
    await tx
      .insertInto('outreach.mission_plan')
      .values({ ...data, mission: slug })
      .execute();
  });
}

// The journal names no actor: it is public for ever, and a profile may be withdrawn from the register.

export async function joinMission(hand: ActionContext, { slug, turns }: Mission, sent: Sent) {
  const read = new FormReader<Refusal>(sent.form);
  const text = read.text('actor');
  const named = read.sound('actor') ? await actorsCalled(hand.ctx, text) : [];
  if (named.length !== 1) read.object('actor', named.length > 1 ? 'NAMESAKES' : 'ACTOR_UNKNOWN', { text });
  const actor = named[0]?.slug ?? '';
  if (turns.some((one) => one.goes?.slug === actor)) read.object('actor', 'GOES_ALREADY');
  const turn = (turns.find((one) => one.actor === actor)?.turn ?? 0) + 1;
  return writeAct(hand, sent, read, { event: 'mission.joined', slug }, (tx) =>
    tx.insertInto('outreach.delegate_turn').values({ mission: slug, actor, turn }).execute(),
  );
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
export function leaveMission(hand: ActionContext, { slug, turns }: Mission, sent: Sent) {
  const read = new FormReader<Refusal>(sent.form);
  const member = read.text('actor');
  const rows = turns
    .filter((one) => one.goes?.slug === member)
    .map(({ actor, turn }) => ({ mission: slug, actor, turn: turn + 1 }));
  if (rows.length === 0) read.object('actor', 'NOT_OFFERED');
  return writeAct(hand, sent, read, { event: 'mission.left', slug }, (tx) =>
    tx.insertInto('outreach.delegate_turn').values(rows).execute(),
  );
}

export function recordResults(hand: ActionContext, { slug, startsOn }: Mission, sent: Sent) {
  const read = new FormReader<Refusal>(sent.form);
  const results = measuresOf.event_abroad
    .filter((measure) => read.has(measure))
    .map((measure) => ({
      measure,
      value: measures[measure].unit ? BigInt(read.count(measure)) : read.amountOrZero(measure),
    }));
  if (results.length === 0) read.object(null, 'NO_RESULT');
  const told = { as_of: read.day('asOf', hand.today), source: JSON.stringify(readSource(read)) };
  if (told.as_of < startsOn) read.object('asOf', 'TOO_EARLY', { day: startsOn });

  const data = { ...told, ...Object.fromEntries(results.map((one) => [one.measure, String(one.value)])) };
  const rows = results.map((one) => ({ ...one, ...told, mission: slug }));
  return writeAct(hand, sent, read, { event: 'mission.measured', slug, data }, (tx) =>
    tx.insertInto('outreach.mission_result').values(rows).execute(),
  );
}
