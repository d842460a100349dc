import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { hidden } from '#kit/http/route-line.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { lastSittingDay } from '../assemblies/renewals.queries.ts';
import { memberPermissions } from '../core/permissions.ts';
import type { AssemblyNow, MemberGroup } from '../model/assembly.rules.ts';
import type { MemberTables } from '../model/member.tables.ts';
import { groupChangeFaults, groupNameFault, heldNow, isGroupNameTaken } from './faults.rules.ts';
import { changeMembers, type MembersChanged, memberEvent, storeEnd, storeHolding } from './seats.actions.ts';

export interface GroupChange {
  readonly number: number;
  readonly holdingId: string;
  readonly groupId: string;
  /** The first day in the new group, as typed. */
  readonly day: string;
  readonly once: string;
}

/**
 * The member keeps seat and mandate, and sits in another group from that day: the past stays in the former one.
 * Dated the holding's first day, it corrects the group, unless the assembly has met since.
 */
export function changeGroup(ctx: Ctx, viewer: Viewer, given: GroupChange): Promise<MembersChanged> {
  return changeMembers(ctx, viewer, given.once, async (tx, assembly, at) => {
    const held = heldNow(assembly, given.number, given.holdingId);
    if ('code' in held) return refuse(held);
    const corrects =
      given.day === held.startsOn &&
      given.groupId !== held.groupId &&
      ((await lastSittingDay(tx, assembly.id)) ?? '') < held.startsOn;
    const faults = groupChangeFaults(assembly, held, given).filter(
      (fault) => !corrects || fault.code !== 'END_BEFORE_START',
    );
    if (faults.length > 0) return refuse(...faults);
    // As for a corrected renewal, a holding is cancelled by an end of term on its first day.
    const endedBy = corrects ? 'term_ended' : 'changes_group';
    const left = await storeEnd(tx, assembly, held, { endsOn: given.day, endedBy });
    const next = {
      number: held.number,
      personId: held.personId,
      groupId: given.groupId,
      startsOn: given.day,
      begunBy: corrects ? held.begunBy : ('changes_group' as const),
    };
    const events = [left, await storeHolding(tx, assembly, next, at)];
    const data = { seat: held.number, person: held.personId, fields: 'group' };
    return ok(corrects ? [...events, memberEvent('member.corrected', assembly, data)] : events);
  });
}

/** Adds a group after the others of this locked assembly; its standing is that of the assembly. */
export async function storeGroup(
  tx: Tx,
  assembly: AssemblyNow,
  name: string,
  at: Date,
): Promise<{ readonly group: MemberGroup; readonly event: JournalEvent }> {
  const rank = Math.max(0, ...assembly.groups.map((one) => one.rank)) + 1;
  const group = { id: newId(at), rank, name };
  await tx
    .withTables<MemberTables>()
    .insertInto('council.political_group')
    .values({
      ...group,
      assembly_id: assembly.id,
      standing: assembly.standing === 'rehearsal' ? 'fictitious' : 'real',
    })
    .execute();
  return { group, event: memberEvent('group.created', assembly, { group: group.id, name, rank }) };
}

export type GroupFault = Fault<
  NonNullable<ReturnType<typeof groupNameFault>> | 'GROUP_NAME_TAKEN' | 'ALREADY_DONE'
>;

/** Creates a political group in the viewer's own assembly (L2121-28 CGCT). Two groups of one name are one. */
export async function createGroup(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly name: string; readonly once: string },
): Promise<Result<JournalEvent, GroupFault>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: hidden(memberPermissions, 'members.keep'),
    once: given.once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: async (tx, assembly): Promise<Result<JournalEvent, GroupFault>> => {
      const code = groupNameFault(given.name, assembly.standing);
      if (code !== null) return refuse<GroupFault>({ field: 'name', code });
      if (isGroupNameTaken(given.name, assembly.groups))
        return refuse<GroupFault>({ field: 'name', code: 'GROUP_NAME_TAKEN' });
      return ok((await storeGroup(tx, assembly, given.name, at)).event);
    },
    events: (event) => event,
    constraints: {
      group_name_once: { field: 'name', code: 'GROUP_NAME_TAKEN' },
    },
  });
}
