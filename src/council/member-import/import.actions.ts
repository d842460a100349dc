import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import { storeGroup } from '../members/groups.actions.ts';
import { memberEvent, type Notice, storeMember } from '../members/seats.actions.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { judgeMembersFile } from './import.queries.ts';
import type { JudgedRow } from './import.rules.ts';

export type ImportRefusal =
  | 'IMPORT_NOT_IN_REHEARSAL'
  | 'FILE_HAS_FAULTS'
  | 'GROUPS_NOT_ACCEPTED'
  | 'SEATS_TAKEN_MEANWHILE'
  | 'PERSON_SITS_MEANWHILE'
  | 'PERSON_SUBSTITUTES';

export interface MembersFile {
  /** As previewed: read and judged again here. */
  readonly text: string;
  /** The new groups that the secretariat agreed to create. */
  readonly acceptedGroups: readonly string[];
  readonly once: string;
}

/**
 * Installs every member of a file and creates its new groups, all or nothing: while one fault remains, or one new group was
 * not agreed to, nothing is written.
 */
export async function importMembers(
  ctx: Ctx,
  viewer: Viewer,
  given: MembersFile,
  notice: Notice,
): Promise<Result<readonly JournalEvent[], ImportRefusal | Repeated>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: hidden(memberPermissions, 'members.keep'),
    once: given.once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: async (tx, assembly): Promise<Result<readonly JournalEvent[], ImportRefusal>> => {
      if (assembly.standing === 'rehearsal') return refuse('IMPORT_NOT_IN_REHEARSAL');
      const judged = await judgeMembersFile(tx, assembly, given.text);
      if (!judged.ok || judged.value.faulty.length > 0) return refuse('FILE_HAS_FAULTS');
      const accepted = new Set(given.acceptedGroups.map(plainWords));
      if (judged.value.newGroups.some((name) => !accepted.has(plainWords(name))))
        return refuse('GROUPS_NOT_ACCEPTED');
      const groups = await storeGroups(tx, assembly, judged.value.newGroups, at);
      const how = { begunBy: 'installed', grantedBy: viewer.acting?.id ?? '', notice } as const;
      const events: JournalEvent[] = [
        memberEvent('members.imported', assembly, { seats: judged.value.rows.length }),
        ...groups.events,
      ];
      for (const row of judged.value.rows)
        events.push(await storeMember(tx, groups.assembly, memberOf(row, groups.assembly), how, at));
      return ok(events);
    },
    events: (events) => events,
    constraints: {
      seat_held_once: 'SEATS_TAKEN_MEANWHILE',
      seat_person_once: 'PERSON_SITS_MEANWHILE',
      MEMBER_SUBSTITUTES: 'PERSON_SUBSTITUTES',
    },
  });
}

export async function storeGroups(tx: Tx, before: AssemblyNow, names: readonly string[], at: Date) {
  const events: JournalEvent[] = [];
  let assembly = before;
  for (const name of names) {
    const { group, event } = await storeGroup(tx, assembly, name, at);
    events.push(event);
    assembly = { ...assembly, groups: [...assembly.groups, group] };
  }
  return { assembly, events };
}

export function memberOf(row: JudgedRow, assembly: AssemblyNow) {
  const group = plainWords(row.cells.group);
  const found = assembly.groups.find((one) => plainWords(one.name) === group);
  return {
    number: present(row.number, 'a row without faults has its seat'),
    name: row.cells.name,
    email: row.cells.email,
    groupId: present(found, 'a row without faults has its group').id,
    startsOn: present(row.startsOn, 'a row without faults has its day'),
  };
}
