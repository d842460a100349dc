/** Mail leaves in this order. Each message stores its number. */
export const priorities = { link: 0, single: 1, notice: 2, mailing: 3, bulk: 4 } as const;

/** An action that queues more messages than this writes to many. */
export const singlesMax = 5;

const linkLifeMs = 3_600_000;

interface Queued {
  readonly at: Date;
  readonly usefulUntil?: Date | undefined;
  readonly mailingId?: string | undefined;
  readonly bulk?: boolean | undefined;
}

export function priorityOf({ at, usefulUntil, mailingId, bulk }: Queued, isToMany: boolean): number {
  if (bulk) return priorities.bulk;
  if (mailingId) return priorities.mailing;
  if (usefulUntil && usefulUntil.getTime() - at.getTime() <= linkLifeMs) return priorities.link;
  return isToMany ? priorities.notice : priorities.single;
}
