import { sql } from 'kysely';
import { listCohorts } from '#champions/public.ts';
import { setPickedCohort, withdrawPickedCohort } from '#champions/writes.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { type Application, type LinkedActor, sirenOf } from '../calls/application.rules.ts';
import { callPath, hasPublicWinners, type PlaceCall } from '../calls/call.rules.ts';
import { winnersOf } from '../calls/queries.ts';
import { watchDelegation } from '../missions/news.actions.ts';
import { findTrip, receivingSlugs } from '../missions/withdrawn.queries.ts';
import { type Change, changeDelegation, type Traveller } from '../missions/writes.ts';
import { cohortWithdrawal } from './messages.ts';

/** A cohort takes only organisations of the register; a delegation also takes a company by its SIREN. */
function seatDue(call: PlaceCall, application: Application): string | null {
  if (!hasPublicWinners(call) || application.state !== 'chosen' || call.prize === 'list') return null;
  // A seat is public. One that was given before the organisation was hidden stays.
  if (application.actor?.isTeamOnly && application.seat !== application.actor.slug) return null;
  if (application.actor) return application.actor.slug;
  return call.prize === 'mission' && application.siret ? `siren:${sirenOf(application)}` : null;
}

/** Of the profiles that share a SIREN, the first to apply counts. */
function cohortMembers(actors: readonly LinkedActor[]): string[] {
  return [...Map.groupBy(actors, ({ id, siren }) => siren ?? id).values()].flatMap(
    ([first]) => first?.id ?? [],
  );
}

function traveller(application: Application, seat: string): Traveller {
  const [, siren] = seat.split(':');
  return { slug: siren ? null : seat, siren: siren ?? sirenOf(application), name: application.name };
}

/** The winners of a call that a merge moved also join its first mission, and so go back with it. */
async function changeSeats(tx: Tx, callId: string, mission: string, change: Change): Promise<void> {
  const { rows } = await sql<{ first: string }>`
    select coalesce(first_mission, mission) as first from outreach.call where id = ${callId}`.execute(tx);
  const first = rows[0]?.first ?? mission;
  const receivers = await receivingSlugs({ db: readOnly(tx) }, first);
  const missions = receivers.includes(mission) ? [first, ...receivers] : [mission];
  for (const [rank, slug] of missions.entries()) await changeDelegation(tx, slug, change, rank > 0);
}

/**
 * Brings the mission's delegation, or the cohort, in line with the call's public winners. Call it under the call's lock, after any
 * change to either. Only what changed since the last time is done, so a company that the team took out by hand stays out.
 */
export async function updateSeats(ctx: Ctx, tx: Tx, call: PlaceCall): Promise<JournalEvent[]> {
  const trip = await findTrip({ ...ctx, db: readOnly(tx) }, call.mission);
  // A territory that no longer runs the mission changes nothing in it, but a company that gives up its seat still leaves.
  const isForeign = trip !== null && call.owner.kind === 'territory' && trip.owner?.id !== call.owner.id;
  const rows = (await winnersOf({ db: readOnly(tx) }, call)).map((one) => ({
    ...one,
    due: isForeign && one.state !== 'renounced' ? one.seat : seatDue(call, one),
  }));
  const changed = rows.filter((one) => one.due !== one.seat);
  const isWithdrawn = call.prize === 'cohort' && !hasPublicWinners(call);
  if (changed.length === 0 && !isWithdrawn) return [];
  await sql`update outreach.application as a set seat = given.due
    from jsonb_to_recordset(${JSON.stringify(changed.map(({ id, due }) => ({ id, due })))}::jsonb) as given (id uuid, due text)
    where a.id = given.id`.execute(tx);
  if (call.mission === null) {
    const former = (await listCohorts({ db: readOnly(tx) })).find((one) => one.ruleSetId === call.id);
    if (isWithdrawn) return former ? withdrawPickedCohort(ctx, tx, former, cohortWithdrawal) : [];
    return setPickedCohort(ctx, tx, {
      ruleSetId: call.id,
      owner: call.owner,
      title: call.title,
      actorIds: cohortMembers(rows.flatMap(({ due, actor }) => (due && actor ? actor : []))),
      former,
      callPath: callPath(call),
    });
  }
  const kept = new Set(rows.map((one) => one.due));
  const teamId = trip?.holderId === call.owner.id ? call.owner.id : null;
  const joining = changed.flatMap((one) => (one.due ? { ...traveller(one, one.due), teamId } : []));
  const leaving = changed.flatMap((one) => (one.seat && !kept.has(one.seat) ? traveller(one, one.seat) : []));
  await changeSeats(tx, call.id, call.mission, { joining, leaving });
  const event = joining.length > 0 ? 'mission.joined' : 'mission.left';
  return [{ event, subject: `outreach/mission/${call.mission}` }];
}

/** `updateSeats`. With `tells`, the visitors of the companies that join or leave are told, and with `everybody` those companies too. */
export async function updateSeatsAndTell(
  hand: ActionContext,
  tx: Tx,
  call: PlaceCall,
  tells: boolean,
  whom: 'visitors' | 'everybody' = 'visitors',
): Promise<JournalEvent[]> {
  const tell = await watchDelegation(tx, tells ? hand : null, call.mission, {
    visitorsOnly: whom === 'visitors',
  });
  const events = await updateSeats(hand.ctx, tx, call);
  await tell();
  return events;
}
