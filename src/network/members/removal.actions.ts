import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Member } from '../model/member.rules.ts';
import { deleteCopies, unlinkApplicant } from './applicants.writes.ts';
import { keepPastYears } from './year-versions.actions.ts';
/** Past years keep its totals. */
export async function removeMember(tx: Tx, member: Member, at: Date): Promise<JournalEvent[]> {
  return [...(await keepPastYears(tx, member.id, at)), ...(await deleteCopies(tx, member, at))];
}

/** Unlinks a territory's member. It leaves the network, unless it is a site that the office had added on its own. */
export async function releaseMember(tx: Tx, member: Member, at: Date): Promise<JournalEvent[]> {
  if (member.kind === 'instance' && member.needsLabel === null) return unlinkApplicant(tx, member, at);
  return [
    ...(await keepPastYears(tx, member.id, at)),
    ...(await unlinkApplicant(tx, member, at)),
    ...(await deleteCopies(tx, { ...member, territoryId: null }, at)),
  ];
}
