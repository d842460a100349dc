import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { debatePermissions } from '../core/permissions.ts';
import type { Refused } from '../model/refusals.rules.ts';
import {
  type InterventionNow,
  type ItemNow,
  type SeatNow,
  type SittingNow,
  seatOf,
} from '../model/sitting.rules.ts';
import type { CouncilTables, DebateTables } from '../model/sitting.tables.ts';
import {
  type SpeechEventName,
  speechEventKinds,
  speechStateOf,
  speechStates,
} from '../model/speech-state.rules.ts';
import { sitterRefusal } from '../model/substitute.rules.ts';
import { speechChecks } from '../sittings/checks.rules.ts';
import { askingOf, conducts } from '../sittings/conduct.rules.ts';
import { moveSpeaker } from '../sittings/speaker-order.rules.ts';
import { takeStep } from '../sittings/steps.rules.ts';
import {
  runSittingAction,
  type SittingActed,
  sittingEvent,
  storeSpeechEvent,
} from '../sittings/transaction.actions.ts';
import { speechEffects } from './speech-effects.rules.ts';

export interface NewIntervention {
  readonly kind: InterventionNow['kind'];
  /** Seconds; null: no quota. */
  readonly quotaS: number | null;
  readonly askedBy: 'desk' | 'member';
}

/** Does this seat wait or speak already on this item, for the same thing? */
export function onList(item: ItemNow, seat: SeatNow, kind: NewIntervention['kind']): boolean {
  return item.interventions.some((one) => {
    const state = speechStateOf(one);
    return one.seatId === seat.id && one.kind === kind && state !== 'ended' && state !== 'withdrawn';
  });
}

/** Puts a seat at the end of the list of speakers, charged to its group. Answers its rank. */
export async function storeIntervention(
  tx: Tx,
  item: ItemNow,
  seat: SeatNow,
  asked: NewIntervention,
  at: Date,
): Promise<number> {
  const rank = Math.max(0, ...item.interventions.map((one) => one.rank)) + 1;
  const turns = item.interventions.filter((one) => one.seatId === seat.id).length;
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.intervention')
    .values({
      id: newId(at),
      item_id: item.id,
      rank,
      kind: asked.kind,
      group_id: asked.kind === 'presentation' ? null : seat.groupId,
      speaker: `Siège ${seat.number}`,
      quota_s: asked.quotaS,
      seat_id: seat.id,
      turn: turns + 1,
      asked_by: asked.askedBy,
    })
    .execute();
  return rank;
}

export interface AskedIntervention {
  readonly slug: string;
  readonly rank: number;
  readonly seatNumber: number;
  readonly kind: InterventionNow['kind'];
  /** Whole minutes; null: no quota. */
  readonly minutes: number | null;
  readonly once: string;
}

/** Puts a member on the list of speakers of an item, charged to their group unless it is the presentation or a point of order. */
export function addIntervention(ctx: Ctx, viewer: Viewer, asked: AskedIntervention): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, asked, {
    find: (sitting) => found(sitting.items.find((one) => one.rank === asked.rank)),
    work: async (tx, sitting, at, item) => {
      const seat = sitting.seats.find((one) => one.number === asked.seatNumber);
      const refusals = [...addInterventionRefusals(sitting, item, seat, viewer, asked.kind)];
      if (refusals.length > 0 || !seat) return refuse(...refusals);
      const quotaS = asked.minutes === null ? null : asked.minutes * 60;
      const rank = await storeIntervention(tx, item, seat, { kind: asked.kind, quotaS, askedBy: 'desk' }, at);
      return ok([
        sittingEvent(sitting, 'intervention.added', {
          item: item.rank,
          intervention: rank,
          seat: seat.number,
        }),
      ]);
    },
  });
}

function* addInterventionRefusals(
  sitting: SittingNow,
  item: ItemNow,
  seat: SeatNow | undefined,
  viewer: Viewer,
  kind: AskedIntervention['kind'],
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  if (item.state !== 'scheduled' && item.state !== 'under_discussion')
    yield { code: 'ITEM_NOT_UNDER_DISCUSSION' };
  if (!seat) yield { code: 'SEAT_UNKNOWN' };
  else if (seat.presence === 'absent') yield { code: 'VOTER_NOT_PRESENT' };
  if (seat && onList(item, seat, kind)) yield { code: 'ALREADY_ON_LIST' };
}

export interface AskedFloor {
  readonly slug: string;
  readonly kind: 'group' | 'point_of_order';
  readonly once: string;
}

/** A member asks for the floor from their own seat, on the item under discussion; the chair gives it (L2121-16 CGCT). */
export function askForFloor(ctx: Ctx, viewer: Viewer, asked: AskedFloor): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, asked, {
    work: async (tx, sitting, at) => {
      const item = sitting.items.find((one) => one.state === 'under_discussion');
      const seat = seatOf(sitting, viewer.personId);
      const refusals = [...askForFloorRefusals(sitting, item, seat, viewer, asked.kind)];
      if (refusals.length > 0 || !seat || !item) return refuse(...refusals);
      const wanted = { kind: asked.kind, quotaS: null, askedBy: 'member' } as const;
      const rank = await storeIntervention(tx, item, seat, wanted, at);
      return ok([
        sittingEvent(sitting, 'floor.asked', { item: item.rank, intervention: rank, seat: seat.number }),
      ]);
    },
  });
}

function* askForFloorRefusals(
  sitting: SittingNow,
  item: ItemNow | undefined,
  seat: SeatNow | null,
  viewer: Viewer,
  kind: AskedFloor['kind'],
): Generator<Refused> {
  if (!may(viewer, debatePermissions, 'floor.ask', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.state !== 'opened') yield { code: 'SITTING_NOT_OPEN' };
  if (!item) yield { code: 'ITEM_NOT_UNDER_DISCUSSION' };
  if (!seat) yield { code: 'NO_SEAT' };
  else if (seat.presence === 'absent') yield { code: 'VOTER_NOT_PRESENT' };
  const other = seat && sitterRefusal(seat, viewer.personId);
  if (other) yield { code: other };
  if (seat && item && onList(item, seat, kind)) yield { code: 'ALREADY_ON_LIST' };
}

/** Moves a waiting speaker one place up or down (L2121-16 CGCT). The new order is one more row; no clock is touched. */
export function moveSpeakerOnList(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly interventionId: string;
    readonly direction: 'up' | 'down';
    readonly once: string;
  },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => interventionOf(sitting, given.interventionId),
    work: async (tx, sitting, at, { item, speech }) => {
      if (!conducts(sitting, viewer)) return refuse<Refused>({ code: 'ROLE_NOT_ALLOWED' });
      const waiting = item.interventions.filter((one) => speechStateOf(one) === 'waiting');
      const order = moveSpeaker(ids(item.interventions), ids(waiting), speech.id, given.direction);
      if (order === null) return refuse<Refused>({ code: 'LIST_END' });
      const db = tx.withTables<DebateTables>();
      await db
        .insertInto('council.speaker_order')
        .values((values) => ({
          item_id: item.id,
          number: values
            .selectFrom('council.speaker_order as before')
            .select(sql<number>`coalesce(max(before.number), 0) + 1`.as('number'))
            .where('before.item_id', '=', item.id),
          intervention_ids: JSON.stringify(order),
          at,
        }))
        .execute();
      const data = { item: item.rank, intervention: speech.rank, direction: given.direction };
      return ok([sittingEvent(sitting, 'speaker.moved', data)]);
    },
  });
}

function ids(listed: readonly { readonly id: string }[]): readonly string[] {
  return listed.map((one) => one.id);
}

/**
 * Gives the floor, pauses, resumes or ends an intervention, at the server's hour. A point of order pauses the speaker and
 * gives the floor back at its end.
 */
export function timeIntervention(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly interventionId: string;
    readonly event: Exclude<SpeechEventName, 'withdraw'>;
    readonly once: string;
  },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => interventionOf(sitting, given.interventionId),
    work: async (tx, sitting, at, { item, speech }) => {
      const asking = askingOf(sitting, viewer);
      const checks = speechChecks(sitting, item, speech);
      const taken = takeStep(speechStates, speechStateOf(speech), given.event, checks, asking);
      if (!taken.ok) return taken;
      const effects = speechEffects(item.interventions, speech, given.event, sitting);
      // One pauses before the other starts, and ends before the other goes on.
      for (const one of effects.filter((effect) => effect.event === 'pause'))
        await storeSpeechEvent(tx, one.speech, one.event, at, speech.id);
      await storeSpeechEvent(tx, speech, given.event, at);
      for (const one of effects.filter((effect) => effect.event === 'resume'))
        await storeSpeechEvent(tx, one.speech, one.event, at, speech.id);
      const event = `intervention.${speechEventKinds[given.event]}`;
      return ok([sittingEvent(sitting, event, { item: item.rank, intervention: speech.rank })]);
    },
  });
}

/**
 * Takes a waiting speaker off the list: a member their own name, the desk anybody's. It adds one event to that speaker
 * and touches no other: a running clock goes on as it was.
 */
export function withdrawIntervention(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly interventionId: string; readonly once: string },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => interventionOf(sitting, given.interventionId),
    work: async (tx, sitting, at, { item, speech }) => {
      const asking = askingOf(sitting, viewer);
      const checks = speechChecks(sitting, item, speech);
      const taken = takeStep(speechStates, speechStateOf(speech), 'withdraw', checks, asking);
      const refusals = [...(taken.ok ? [] : taken.refusals), ...foreign(sitting, speech, viewer)];
      if (refusals.length > 0) return refuse(...refusals);
      await storeSpeechEvent(tx, speech, 'withdraw', at);
      return ok([
        sittingEvent(sitting, 'intervention.withdrawn', { item: item.rank, intervention: speech.rank }),
      ]);
    },
  });
}

function* foreign(sitting: SittingNow, speech: InterventionNow, viewer: Viewer): Generator<Refused> {
  if (conducts(sitting, viewer)) return;
  const seat = seatOf(sitting, viewer.personId);
  if (!seat || seat.id !== speech.seatId) yield { code: 'SPEECH_NOT_YOURS' };
  const other = seat && sitterRefusal(seat, viewer.personId);
  if (other) yield { code: other };
}

function interventionOf(sitting: SittingNow, id: string): { item: ItemNow; speech: InterventionNow } {
  const item = found(sitting.items.find((one) => one.interventions.some((speech) => speech.id === id)));
  return { item, speech: found(item.interventions.find((speech) => speech.id === id)) };
}
