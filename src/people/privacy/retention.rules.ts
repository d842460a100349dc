import type { Expiry } from '#kit/context/declaration-shape.ts';
import type { Purpose } from '#kit/context/purposes.ts';

/** Periods in days; null keeps without limit. */
export interface RetentionPeriods {
  readonly mailDays: number | null;
  readonly withdrawnFileDays: number | null;
  /** Jurors and applicants, from the end of their call. */
  readonly callDays: number | null;
}

export interface Retention extends RetentionPeriods {
  /** On an upgraded instance, the day the periods were introduced: what is older counts from then. */
  readonly countedFrom: Date | null;
  /** On an upgraded instance, until its administrator chooses `callDays`. */
  readonly asksCallDays: boolean;
  /** The periods that tables declare. */
  readonly fixed?: readonly (Expiry & { readonly purpose: Purpose | undefined })[];
}

/**
 * Mail: a notification may be disputed for two months, again after an informal appeal (R421-1 CJA, L411-2 CRPA), and up to a year
 * when it did not state these limits (CE, 13 July 2016, Czabaj). Files: a quarter to notice a withdrawal made by mistake.
 * Calls: the five years in which a claim may be brought (code civil, art. 2224).
 */
export const defaultRetention: Retention = {
  mailDays: 365,
  withdrawnFileDays: 90,
  callDays: 1825,
  asksCallDays: false,
  countedFrom: null,
};

/** How long a team's contacts and notes outlive their organisation's place in the directory. */
export const contactRetentionYears = 3;

/** How long the register keeps earlier values and removed columns, so that the team can undo a mistake. */
export const undoDays = 90;

/** How long a request for an introduction keeps its sender's data: without a confirmation, and after its last answer. */
export const introductionRetention = { unconfirmedDays: 7, months: 12 } as const;

/** How long a followed search and its address are kept: without a confirmation, and after the last one. */
export const followedSearchRetention = {
  unconfirmedDays: 7,
  months: 24,
} as const;

export const retentionDaysMin = 30;
export const retentionDaysMax = 3650;

/** What dates from before this moment has expired; null when nothing has. */
export function expiredBefore(retention: Retention, period: keyof RetentionPeriods, now: Date): Date | null {
  const days = retention[period];
  if (days === null) return null;
  const limit = new Date(now.getTime() - days * 86_400_000);
  if (period === 'callDays') return limit;
  return retention.countedFrom !== null && limit < retention.countedFrom ? null : limit;
}
