// The record of obligations that is kept beside the backups. See docs/BACKUP.md.
import { z } from 'zod';

/** Times are in milliseconds. */
export const obligationRecordShape = z.object({
  format: z.literal(1),
  at: z.number(),
  /** The length of the journal. */
  seq: z.number(),
  /** When its writer was restored or moved, else zero. Each writer has its own file. */
  since: z.number(),
  /** Its writer has the site's data up to this time. */
  inheritsUntil: z.number(),
  /** Its writer was restored without a record. */
  hasGap: z.boolean(),
  isConfirmed: z.boolean(),
  obligations: z.record(z.string(), z.array(z.unknown())),
  numbers: z.record(z.string(), z.array(z.string())),
});

export type ObligationRecord = z.infer<typeof obligationRecordShape>;

export const recordPrefix = 'obligations-';

export function recordName(siteId: string, since: number): string {
  return `${recordPrefix}${siteId}-${since}`;
}

/** Null unless it is a record of this site. */
export function recordSince(name: string, siteId: string): number | null {
  const since = Number(name.split('-').at(-1));
  return name === recordName(siteId, since) ? since : null;
}

/** A record whose content is unchanged follows the journal this often. */
export const recordRefreshMs = 600_000;

type BackupMoment = Pick<ObligationRecord, 'at' | 'seq' | 'since'>;

export interface RecordChoice {
  /** The oldest first. */
  readonly records: readonly ObligationRecord[];
  /** Null if something may be missing right after the backup. */
  readonly knownUntil: Date | null;
}

/** The record of the site that made the backup, and those of the sites that took its place. */
export function chooseRecords(found: readonly ObligationRecord[], backup: BackupMoment): RecordChoice {
  const inOrder = found.toSorted((a, b) => a.since - b.since || a.seq - b.seq || a.at - b.at);
  const latest = new Map(inOrder.map((one) => [one.since, one]));
  const own = latest.get(backup.since);
  // An unconfirmed site that ran beside the live one was a trial.
  const successors = [...latest.values()].filter(
    (one) => one !== own && one.since > backup.at && (one.isConfirmed || !own || own.at <= one.since),
  );
  const isOwnLater = own && (own.seq > backup.seq || (own.seq === backup.seq && own.at >= backup.at));
  const isOwnCurrent = own && (own.seq >= backup.seq || own.at >= backup.at - 2 * recordRefreshMs);
  const records = [...(isOwnLater ? [own] : []), ...successors];
  const isKnown = isOwnCurrent || successors.some((one) => !one.hasGap);
  return {
    records,
    knownUntil: isKnown ? new Date(Math.max(backup.at, ...records.map((one) => one.at))) : null,
  };
}

/** A site that was restored from an older backup lacks rows that nobody ended. */
export function knowsAllOf(record: ObligationRecord, backup: BackupMoment): boolean {
  return record.since === backup.since || record.inheritsUntil >= backup.at;
}
