import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { present } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { correctPerson, enterPerson, openMandate, type Revocation } from '#people/writes.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import { storeCommune } from '../members/communes.actions.ts';
import { storeGroup } from '../members/groups.actions.ts';
import { memberEvent, type Notice, storeMember } from '../members/seats.actions.ts';
import { storeSubstitute } from '../members/substitutes.actions.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { PrecedenceTables } from '../model/member.tables.ts';
import { newGroupsOf, type Planned, type PlannedMember } from './import.rules.ts';
import { councilRoles } from './roster.queries.ts';

export type JournalledSpec<Place, Item> = UnstoredImportSpec<Place, Item, JournalEvent>;

/** Who stores a list, into which locked assembly. */
export interface Importing extends Revocation {
  readonly assembly: AssemblyNow;
  readonly grantedBy: string;
  /** Both are null when nobody is to be mailed. */
  readonly notice: Notice | null;
  readonly substituteNotice: Notice | null;
}

/** Runs an import or a renewal, all or nothing, with the assembly locked. */
export function writeList(
  { ctx, viewer }: ActionContext,
  { once, work }: ImportWrite<JournalEvent>,
): ImportResult<unknown> {
  return runAction(ctx, {
    allowed: hidden(memberPermissions, 'members.keep'),
    once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: (tx) => work(tx),
    events: (events) => events,
    constraints: {
      seat_held_once: 'SEATS_TAKEN_MEANWHILE',
      seat_person_once: 'PERSON_SITS_MEANWHILE',
      SUBSTITUTE_HAS_SEAT: 'PERSON_SITS_MEANWHILE',
      MEMBER_SUBSTITUTES: 'PERSON_SUBSTITUTES',
      substitute_person_once: 'PERSON_SUBSTITUTES',
      person_email_key: 'IMPORT_CHANGED',
    },
  });
}

/** Creates the missing groups, adds their events, and gives the id of a new member's group. */
export async function storeGroups(
  tx: Tx,
  { assembly, at }: Importing,
  people: readonly Planned[],
  events: JournalEvent[],
): Promise<(member: PlannedMember) => string> {
  const groups = [...assembly.groups];
  for (const name of newGroupsOf(assembly, people)) {
    const { group, event } = await storeGroup(tx, { ...assembly, groups }, name, at);
    groups.push(group);
    events.push(event);
  }
  return ({ seating }) =>
    present(
      groups.find((one) => one.name === seating?.group),
      'a new member has a group',
    ).id;
}

/** Gives everybody an account, and changes the addresses that the preview announced. */
export async function storePeople(
  tx: Tx,
  { assembly, at, data }: Importing,
  people: readonly Planned[],
  events: JournalEvent[],
): Promise<(Planned & { readonly personId: string })[]> {
  const managed = { organisationId: assembly.organisationId, roles: councilRoles };
  const stored: (Planned & { readonly personId: string })[] = [];
  for (const one of people) {
    const person = { name: one.name, email: one.email || null };
    const personId = one.personId ?? (await enterPerson(tx, { ...person, standing: 'user' }, at));
    if (one.readdress && (await correctPerson(tx, { id: personId, ...person }, managed, { at, data })).ok)
      events.push(correctionEvent(assembly, { ...one, personId }, 'email'));
    stored.push({ ...one, personId });
  }
  return stored;
}

function correctionEvent(assembly: AssemblyNow, { number, personId }: Planned, fields: string): JournalEvent {
  return memberEvent('member.corrected', assembly, {
    seat: number,
    person: personId,
    fields,
    imported: true,
  });
}

async function storeRank(
  tx: Tx,
  { assembly, grantedBy, at }: Importing,
  personId: string,
  rank: number,
  startsOn: string,
): Promise<void> {
  const { id, organisationId } = assembly;
  if (rank === 0)
    return openMandate(tx, { personId, organisationId, role: 'council_president', startsOn, grantedBy }, at);
  const db = tx.withTables<PrecedenceTables>();
  // A former member may still have this rank.
  await db
    .updateTable('council.member_precedence')
    .set({ vice_president_rank: null })
    .where('assembly_id', '=', id)
    .where('vice_president_rank', '=', rank)
    .execute();
  await db
    .insertInto('council.member_precedence')
    .values({ assembly_id: id, person_id: personId, vice_president_rank: rank, born: null })
    .onConflict((conflict) =>
      conflict.columns(['assembly_id', 'person_id']).doUpdateSet({ vice_president_rank: rank }),
    )
    .execute();
}

/** Seats the new members, completes the others, and names the substitutes. */
export async function importMembers(
  tx: Tx,
  how: Importing,
  planned: readonly Planned[],
  today: string,
): Promise<JournalEvent[]> {
  const { assembly, grantedBy, at } = how;
  const seats = planned.filter((one) => one.kind === 'member' && one.seating !== null).length;
  const events = [memberEvent('members.imported', assembly, { seats })];
  const groupIdOf = await storeGroups(tx, how, planned, events);
  const people = await storePeople(tx, how, planned, events);
  const members = people.filter((one) => one.kind === 'member');
  for (const one of members) {
    const { personId, seating, commune, rank } = one;
    if (seating !== null) {
      const given = { ...one, ...seating, commune: commune ?? undefined, groupId: groupIdOf(one) };
      events.push(
        await storeMember(tx, assembly, given, { begunBy: 'installed', grantedBy, notice: how.notice }, at),
      );
    } else if (commune !== null && (await storeCommune(tx, assembly.id, personId, commune)))
      events.push(correctionEvent(assembly, one, 'commune'));
    if (rank !== null) await storeRank(tx, how, personId, rank, seating?.startsOn ?? today);
  }
  for (const one of people) {
    if (one.kind !== 'substitute' || one.startsOn === null) continue;
    const given = { ...one, startsOn: one.startsOn };
    events.push(await storeSubstitute(tx, assembly, given, { grantedBy, notice: how.substituteNotice }, at));
  }
  if (members.every((one) => one.rank === null)) return events;
  const president = members.find((one) => one.rank === 0)?.personId ?? null;
  const vicePresidents = members.filter((one) => one.rank).length;
  return [...events, memberEvent('members.ranked', assembly, { vicePresidents, president, imported: true })];
}
