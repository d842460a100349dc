import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { aboutRole } from '#people/public.ts';
import { addMessage, endMandates, enterPerson, openMandate } from '#people/writes.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import { type AssemblyNow, fictitiousName } from '../model/assembly.rules.ts';
import { type Beginning, departures, type Ending, type Holding } from '../model/holding.rules.ts';
import type { MemberTables } from '../model/member.tables.ts';
import { storeCommune } from './communes.actions.ts';
import {
  type Departing,
  departureFaults,
  heldNow,
  type MemberFault,
  memberConstraints,
  type NewMember,
  replacementFaults,
  seatingFaults,
} from './faults.rules.ts';
import { lapseProxies } from './lapsed-proxies.actions.ts';

// What the acts on members write, inside the transaction that locked their assembly. The journal names seats, never people.

/** How a new member hears of it: null when nothing is sent. */
export type Notice = (
  number: number,
  startsOn: string,
) => { readonly subject: string; readonly body: string };

/** After this long, the news of a seat is no longer news. */
export const noticeDays = 30;

/** Seats somebody: the person, the holding, the mandate to act as a member, the message to their address if there is one. */
export async function storeMember(
  tx: Tx,
  assembly: AssemblyNow,
  given: NewMember & { readonly personId?: string | undefined },
  how: { readonly begunBy: Beginning; readonly grantedBy: string; readonly notice: Notice | null },
  at: Date,
): Promise<JournalEvent> {
  const rehearsal = assembly.standing === 'rehearsal';
  const email = rehearsal || given.email === '' ? null : given.email.toLowerCase();
  const name = rehearsal ? fictitiousName(assembly, given.number) : given.name;
  const standing = rehearsal ? 'fictitious' : 'user';
  const personId = given.personId ?? (await enterPerson(tx, { name, email, standing }, at));
  if (!rehearsal && given.commune) await storeCommune(tx, assembly.id, personId, given.commune);
  const substituted = await endSubstitution(tx, assembly, personId, given.startsOn);
  const held = { ...given, personId, begunBy: how.begunBy, wasSubstituteOf: substituted };
  const event = await storeHolding(tx, assembly, held, at);
  const { organisationId } = assembly;
  const { startsOn } = given;
  const role = 'council_member' as const;
  await openMandate(tx, { personId, organisationId, role, startsOn, grantedBy: how.grantedBy }, at);
  if (email !== null && how.notice) {
    const about = aboutRole({ organisationId, role });
    const usefulUntil = new Date(at.getTime() + noticeDays * 86_400_000);
    await addMessage(tx, { recipient: email, ...how.notice(given.number, startsOn), usefulUntil, about }, at);
  }
  return event;
}

/**
 * The substitute is the next on the list (L273-10 code électoral): who takes a seat stops being one, and keeps the mandate
 * they voted under. Answers the number of the seat they were the substitute of. Who sat that day is left to be ended by hand.
 */
async function endSubstitution(
  tx: Tx,
  assembly: AssemblyNow,
  personId: string,
  startsOn: string,
): Promise<number | null> {
  const named = assembly.substitutes.find((one) => one.personId === personId && one.endsOn === null);
  if (!named || named.startsOn >= startsOn || (named.seenOn !== null && named.seenOn >= startsOn))
    return null;
  await tx
    .withTables<MemberTables>()
    .updateTable('council.substitute')
    .set({ ends_on: startsOn, ended_by: 'takes_seat' })
    .where('id', '=', named.id)
    .execute();
  return named.number;
}

export async function storeHolding(
  tx: Tx,
  assembly: Pick<AssemblyNow, 'id'>,
  holding: Pick<Holding, 'number' | 'groupId' | 'personId' | 'startsOn' | 'begunBy'> & {
    readonly wasSubstituteOf?: number | null;
  },
  at: Date,
): Promise<JournalEvent> {
  const id = newId(at);
  const was = holding.wasSubstituteOf ?? null;
  await tx
    .withTables<MemberTables>()
    .insertInto('council.seat')
    .values({
      id,
      assembly_id: assembly.id,
      number: holding.number,
      group_id: holding.groupId,
      person_id: holding.personId,
      starts_on: holding.startsOn,
      ends_on: null,
      begun_by: holding.begunBy,
      ended_by: null,
    })
    .execute();
  return memberEvent('member.seated', assembly, {
    seat: holding.number,
    group: holding.groupId,
    person: holding.personId,
    starts_on: holding.startsOn,
    cause: holding.begunBy,
    ...(was !== null && { was_substitute_of: was }),
  });
}

export async function storeEnd(
  tx: Tx,
  assembly: Pick<AssemblyNow, 'id'>,
  held: Holding,
  end: { readonly endsOn: string; readonly endedBy: Ending; readonly lapsedProxies?: number },
): Promise<JournalEvent> {
  await tx
    .withTables<MemberTables>()
    .updateTable('council.seat')
    .set({ ends_on: end.endsOn, ended_by: end.endedBy })
    .where('id', '=', held.id)
    .execute();
  return memberEvent('member.left_seat', assembly, {
    seat: held.number,
    person: held.personId,
    ends_on: end.endsOn,
    cause: end.endedBy,
    ...(end.lapsedProxies ? { lapsed_proxies: end.lapsedProxies } : {}),
  });
}

/** Who no longer sits no longer presides either. */
export async function storeMandatesEnd(
  tx: Tx,
  assembly: Pick<AssemblyNow, 'organisationId'>,
  held: Holding,
  endsOn: string,
  at: Date,
): Promise<void> {
  const { organisationId } = assembly;
  const roles = ['council_member', 'council_president'] as const;
  await endMandates(tx, { personId: held.personId, organisationId, roles }, endsOn, civilDay(at));
}

export function memberEvent(
  event: string,
  assembly: Pick<AssemblyNow, 'id'>,
  data: JournalEvent['data'],
): JournalEvent {
  return { event, subject: `council/assembly/${assembly.id}`, ...(data === undefined ? {} : { data }) };
}

export type MembersChanged = Result<JournalEvent | readonly JournalEvent[], MemberFault>;

/** Runs an action on the members of the viewer's own assembly, with that assembly locked. */
export function changeMembers(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
  work: (tx: Tx, assembly: AssemblyNow, at: Date) => Promise<MembersChanged>,
): Promise<MembersChanged> {
  const at = ctx.now();
  return runAction<JournalEvent | readonly JournalEvent[], MemberFault, AssemblyNow>(ctx, {
    allowed: hidden(memberPermissions, 'members.keep'),
    once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: (tx, assembly) => work(tx, assembly, at),
    events: (events) => events,
    constraints: memberConstraints,
  });
}

/** Installs a member in a seat that nobody holds from that day on, in the viewer's own assembly. */
export function installMember(
  ctx: Ctx,
  viewer: Viewer,
  given: NewMember & { readonly once: string },
  notice: Notice,
): Promise<MembersChanged> {
  return changeMembers(ctx, viewer, given.once, async (tx, assembly, at) => {
    const faults = seatingFaults(assembly, given);
    if (faults.length > 0) return refuse(...faults);
    const how = { begunBy: 'installed', grantedBy: viewer.acting?.id ?? '', notice } as const;
    return ok(await storeMember(tx, assembly, given, how, at));
  });
}

/** Records that a member left: the seat is vacant from that day, and the member's mandates here end with it. */
export function recordDeparture(
  ctx: Ctx,
  viewer: Viewer,
  given: Departing & { readonly number: number; readonly once: string },
): Promise<MembersChanged> {
  return changeMembers(ctx, viewer, given.once, async (tx, assembly, at) => {
    const held = heldNow(assembly, given.number, given.holdingId);
    if ('code' in held) return refuse(held);
    const faults = departureFaults(held, given, civilDay(at));
    if (faults.length > 0) return refuse(...faults);
    const { endsOn } = given;
    const endedBy = present(
      departures.find((one) => one === given.cause),
      'a departure without faults has its cause',
    );
    await storeMandatesEnd(tx, assembly, held, endsOn, at);
    const lapsedProxies = await lapseProxies(tx, held.id, endsOn, at);
    return ok(await storeEnd(tx, assembly, held, { endsOn, endedBy, lapsedProxies }));
  });
}

export type Replacement = Departing & NewMember & { readonly once: string };

/** One leaves and another takes the seat, that day or later: both are written, or neither. Every fault of both at once. */
export function replaceMember(
  ctx: Ctx,
  viewer: Viewer,
  given: Replacement,
  notice: Notice,
): Promise<MembersChanged> {
  return changeMembers(ctx, viewer, given.once, async (tx, assembly, at) => {
    const held = heldNow(assembly, given.number, given.holdingId);
    if ('code' in held) return refuse(held);
    const { endsOn } = given;
    const faults = replacementFaults(assembly, held, given, civilDay(at));
    if (faults.length > 0) return refuse(...faults);
    const endedBy = present(
      departures.find((one) => one === given.cause),
      'a departure without faults has its cause',
    );
    const lapsedProxies = await lapseProxies(tx, held.id, endsOn, at);
    const left = await storeEnd(tx, assembly, held, { endsOn, endedBy, lapsedProxies });
    await storeMandatesEnd(tx, assembly, held, endsOn, at);
    const how = { begunBy: 'replaces', grantedBy: viewer.acting?.id ?? '', notice } as const;
    return ok([left, await storeMember(tx, assembly, given, how, at)]);
  });
}
