import { requiresBallot } from '../law/item-kind.rules.ts';
import { electionRecord } from '../model/election.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';

/** A member elected president or vice-president. */
export interface ElectedRole {
  readonly role: 'president' | 'vice_president';
  readonly personId: string;
  readonly name: string;
  readonly post: string | null;
  /** Of a vice-president, where the post's name starts with it. */
  readonly rank: number | null;
}

/** Later, the role may have passed to somebody else. */
const remindedMs = 31 * 24 * 3600 * 1000;

/** Those whom this sitting elected lately to a role that Totem keeps. Other members of the executive committee have none. */
export function electedRoles(
  { items, seats }: Pick<SittingNow, 'items' | 'seats'>,
  now: Date,
): ElectedRole[] {
  return items.flatMap((item) => {
    if (!requiresBallot(item.kind) || now.getTime() - (item.changedAt ?? now).getTime() > remindedMs)
      return [];
    const post = item.nomination?.post ?? null;
    const role = item.kind === 'election_president' ? 'president' : 'vice_president';
    if (role === 'vice_president' && post !== null && !/vice|adjoint|deputy|\bvp\b/i.test(post)) return [];
    const rank = (item.nomination?.posts === 1 && Number.parseInt(post ?? '', 10)) || null;
    return (electionRecord(item)?.filled ?? []).flatMap(({ candidacy: { seatId, name } }): ElectedRole[] => {
      const seat = seats.find((one) => one.id === seatId);
      return seat ? [{ role, personId: seat.personId, name, post, rank }] : [];
    });
  });
}
