// Which company each person belongs to when a merge is undone.
import type { CompanyRole } from '#kit/context/viewer.ts';

export const sides = ['survivor', 'absorbed'] as const;
export type Side = (typeof sides)[number];

/** `unknown` leaves a contact where it is, without access. */
export type Placement = Side | 'both' | 'unknown';

export interface StandingMerge {
  readonly absorbedId: string;
  readonly survivorId: string;
  readonly rank: number;
}

export interface ProfileSide {
  readonly side: Side;
  /** The rank of the merge from which it was one company with the other side. */
  readonly joinedBy: number;
}

/** By profile, the company that it is part of once `undone` is taken out of these merges. */
export function profileSides(
  merges: readonly StandingMerge[],
  undone: StandingMerge,
): Map<string, ProfileSide> {
  const reached = new Map<string, ProfileSide>([
    [undone.absorbedId, { side: 'absorbed', joinedBy: undone.rank }],
    [undone.survivorId, { side: 'survivor', joinedBy: undone.rank }],
  ]);
  for (const [id, { side, joinedBy }] of reached)
    for (const { absorbedId, survivorId, rank } of merges) {
      const other = absorbedId === id ? survivorId : absorbedId;
      if ((absorbedId === id || survivorId === id) && !reached.has(other))
        reached.set(other, { side, joinedBy: Math.max(joinedBy, rank) });
    }
  return reached;
}

/** A contact, or a role in force. */
export interface PersonRow {
  readonly id: string;
  readonly actorId: string;
  readonly name: string | null;
  readonly email: string | null;
  /** Null for a contact. */
  readonly role: CompanyRole | null;
  /** For a contact, the first merge that found it there. */
  readonly firstMerge: number | null;
}

export interface MergedPerson extends Pick<PersonRow, 'id' | 'name' | 'email'> {
  readonly contacts: readonly (PersonRow & ProfileSide)[];
  readonly roles: readonly (PersonRow & ProfileSide)[];
  /** Where they were a contact before the merge. */
  readonly before: Placement;
  /** They were added since, or were given a role in the other company. */
  readonly isAsked: boolean;
}

export function sidesOf(placement: Placement): Side[] {
  return sides.filter((side) => placement === side || placement === 'both');
}

/** One address is one person. */
export function mergedPeople(
  rows: readonly PersonRow[],
  profiles: ReadonlyMap<string, ProfileSide>,
): MergedPerson[] {
  const placed = rows.flatMap((row) => {
    const profile = profiles.get(row.actorId);
    return profile ? { ...row, ...profile } : [];
  });
  return [...Map.groupBy(placed, (row) => row.email ?? row.id).values()].flatMap((own): MergedPerson | [] => {
    if (!own[0]) return [];
    const { id, name, email } = own[0];
    const earlier = sides.filter((side) =>
      own.some((row) => row.side === side && row.firstMerge !== null && row.firstMerge <= row.joinedBy),
    );
    return {
      id,
      name,
      email,
      contacts: own.filter((row) => row.role === null),
      roles: own.filter((row) => row.role !== null),
      before: earlier.length === 2 ? 'both' : (earlier[0] ?? 'unknown'),
      isAsked: own.some((row) => !earlier.includes(row.side)),
    };
  });
}
