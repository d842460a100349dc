/** A renewal of the whole assembly. Lists of them are in the order of their days, without those that were corrected. */
export interface Renewal {
  readonly number: number;
  readonly startsOn: string;
  readonly seats: number;
  /** Groups up to this rank existed before it. */
  readonly lastGroupRank: number;
}

export function renewalOn(renewals: readonly Renewal[], day: string): Renewal | undefined {
  return renewals.findLast((one) => one.startsOn <= day);
}

/** The groups of that day: those that have a member, and those created during that term. */
export function groupsOn<Group extends { readonly id: string; readonly rank: number }>(
  groups: readonly Group[],
  seats: readonly { readonly groupId: string }[],
  renewals: readonly Renewal[],
  day: string,
): Group[] {
  const after = renewalOn(renewals, day)?.lastGroupRank ?? 0;
  const upTo = renewals.find((one) => one.startsOn > day)?.lastGroupRank ?? Number.POSITIVE_INFINITY;
  const seated = new Set(seats.map((seat) => seat.groupId));
  return groups.filter(({ id, rank }) => seated.has(id) || (rank > after && rank <= upTo));
}
