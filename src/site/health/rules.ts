import type { TaskState } from '#journal/public.ts';
import type { HostingProblem } from '#kit/http/workspace.ts';

/** A hosting problem, or one that `/readyz?strict` leaves out. */
export type Problem = Omit<HostingProblem, 'code'> & { readonly code: string };

/** Well above the point where writes stop, since an alert is itself a write. */
export const lowDiskBytes = 300_000_000;

export function isFailing({ failedAt, succeededAt }: TaskState): boolean {
  return failedAt !== null && (succeededAt === null || failedAt >= succeededAt);
}

/** When each problem was last mailed, by its code. */
export type Alerted = Readonly<Record<string, string>>;

const hourMs = 3_600_000;

/** A problem that lasts is mailed each week; one that comes and goes, twice a day at most. */
export function stillAlerted(alerted: Alerted, codes: readonly string[], now: Date): Alerted {
  const isRecent = ([code, at]: [string, string]): boolean =>
    Math.abs(now.getTime() - Date.parse(at)) < (codes.includes(code) ? 7 * 24 : 12) * hourMs;
  return Object.fromEntries(Object.entries(alerted).filter(isRecent));
}
