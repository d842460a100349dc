import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { aboutRole } from '#people/public.ts';
import { addMessage, endMandates, enterPerson, openMandate } from '#people/writes.ts';
import { readRules } from '../assemblies/profile.queries.ts';
import {
  type AssemblyNow,
  fictitiousSubstitute,
  openSubstitute,
  type SubstituteSeen,
} from '../model/assembly.rules.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import type { SubstituteTables } from '../model/sitting.tables.ts';
import { substituteEndings } from '../model/substitute.rules.ts';
import { type NewSubstitute, namingEndFaults, namingFaults } from './faults.rules.ts';
import { changeMembers, type MembersChanged, memberEvent, type Notice, noticeDays } from './seats.actions.ts';

// What the acts on substitutes write, inside the transaction that locked their assembly. The journal names seats.

/** Names somebody: the person, the designation, the mandate to vote when they sit, the message to their address. */
export async function storeSubstitute(
  tx: Tx,
  assembly: AssemblyNow,
  given: NewSubstitute & { readonly personId?: string | undefined },
  how: { readonly grantedBy: string; readonly notice: Notice | null },
  at: Date,
): Promise<JournalEvent> {
  const rehearsal = assembly.standing === 'rehearsal';
  const email = rehearsal || given.email === '' ? null : given.email.toLowerCase();
  const name = rehearsal ? fictitiousSubstitute(assembly, given.number) : given.name;
  const standing = rehearsal ? 'fictitious' : 'user';
  const personId = given.personId ?? (await enterPerson(tx, { name, email, standing }, at));
  const { number, startsOn } = given;
  await tx
    .withTables<SubstituteTables>()
    .insertInto('council.substitute')
    .values({
      id: newId(at),
      assembly_id: assembly.id,
      number,
      person_id: personId,
      starts_on: startsOn,
      ends_on: null,
      ended_by: null,
    })
    .execute();
  const { organisationId } = assembly;
  const role = 'council_member' as const;
  await openMandate(tx, { personId, organisationId, role, startsOn, grantedBy: how.grantedBy }, at);
  if (email !== null && how.notice) {
    const about = aboutRole({ organisationId, role });
    const usefulUntil = new Date(at.getTime() + noticeDays * 86_400_000);
    await addMessage(tx, { recipient: email, ...how.notice(number, startsOn), usefulUntil, about }, at);
  }
  return memberEvent('substitute.named', assembly, { seat: number, person: personId, starts_on: startsOn });
}

export async function storeSubstituteEnd(
  tx: Tx,
  assembly: Pick<AssemblyNow, 'id' | 'organisationId'>,
  named: SubstituteSeen,
  end: { readonly endsOn: string; readonly endedBy: (typeof substituteEndings)[number] },
  at: Date,
): Promise<JournalEvent> {
  await tx
    .withTables<SubstituteTables>()
    .updateTable('council.substitute')
    .set({ ends_on: end.endsOn, ended_by: end.endedBy })
    .where('id', '=', named.id)
    .execute();
  const { organisationId } = assembly;
  const held = { personId: named.personId, organisationId, roles: ['council_member'] as const };
  await endMandates(tx, held, end.endsOn, civilDay(at));
  return memberEvent('substitute.ended', assembly, {
    seat: named.number,
    person: named.personId,
    ends_on: end.endsOn,
    cause: end.endedBy,
  });
}

/** Names who sits in a seat when its member is away: the commune has no other one (L5211-6 CGCT). */
export function nameSubstitute(
  ctx: Ctx,
  viewer: Viewer,
  given: NewSubstitute & { readonly once: string },
  notice: Notice,
): Promise<MembersChanged> {
  return changeMembers(ctx, viewer, given.once, async (tx, assembly, at) => {
    const rules = await readRules(tx.withTables<ProfileTables>(), assembly);
    const faults = namingFaults(assembly, rules, given);
    if (faults.length > 0) return refuse(...faults);
    const how = { grantedBy: viewer.acting?.id ?? '', notice };
    return ok(await storeSubstitute(tx, assembly, given, how, at));
  });
}

export interface EndedSubstitute {
  readonly number: number;
  /** The designation that the form showed: another one since, and the act is refused. */
  readonly substituteId: string;
  readonly cause: string;
  /** As typed; the first day they no longer are. */
  readonly endsOn: string;
  readonly once: string;
}

/** Records that a substitute is one no longer: the seat has none from that day, and their mandate here ends with it. */
export function endSubstitute(ctx: Ctx, viewer: Viewer, given: EndedSubstitute): Promise<MembersChanged> {
  return changeMembers(ctx, viewer, given.once, async (tx, assembly, at) => {
    const named = openSubstitute(assembly, given.number);
    if (named?.id !== given.substituteId) return refuse({ field: null, code: 'SUBSTITUTE_CHANGED' });
    const faults = namingEndFaults(named, given, civilDay(at));
    if (faults.length > 0) return refuse(...faults);
    const endedBy = present(
      substituteEndings.find((one) => one === given.cause),
      'an end without faults has its cause',
    );
    return ok(await storeSubstituteEnd(tx, assembly, named, { endsOn: given.endsOn, endedBy }, at));
  });
}
