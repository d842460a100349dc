import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Entry } from './origins.page.ts';

/** Whom a decision on these items may mail. */
export async function toRequesters(visit: Visit, entries: readonly Entry[]): Promise<Mailed> {
  let to = 0;
  for (const [origin, own] of Map.groupBy(entries, (one) => one.origin)) {
    const rows = own.map((one) => one.row);
    to += (await origin.countMailed?.(visit, rows)) ?? (origin.mails ? rows.length : 0);
  }
  return { to, atMost: true };
}
