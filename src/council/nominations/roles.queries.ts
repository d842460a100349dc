import type { Ctx } from '#kit/context/ctx.ts';
import { teamOf } from '#people/public.ts';
import { readPrecedence } from '../members/precedence.queries.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { type ElectedRole, electedRoles } from './roles.rules.ts';

export interface RoleToRecord extends ElectedRole {
  /** Somebody else is recorded as president. */
  readonly isTaken: boolean;
}

/** The roles that this sitting gave and that are not recorded yet. */
export async function findRolesToRecord(ctx: Ctx, sitting: SittingNow): Promise<RoleToRecord[]> {
  const elected = sitting.standing === 'real' ? electedRoles(sitting, ctx.now()) : [];
  if (elected.length === 0) return [];
  const ranks = await readPrecedence(ctx.db, sitting.assembly.id);
  const team = await teamOf(ctx, sitting.assembly.organisationId);
  const presidents = team.filter((one) => one.role === 'council_president');
  const isRecorded = ({ role, personId, rank }: ElectedRole): boolean => {
    if (role === 'president') return presidents.some((one) => one.personId === personId);
    const held = ranks.get(personId)?.vicePresidentRank ?? null;
    return held !== null && (rank === null || held === rank);
  };
  return elected
    .filter((one) => !isRecorded(one))
    .map((one) => ({ ...one, isTaken: one.role === 'president' && presidents.length > 0 }));
}
