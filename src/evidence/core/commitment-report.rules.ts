import type { PartialDate } from '#kit/dates/partial-date.ts';
import { isSamePledge } from './same-pledge.rules.ts';

/** What a territory publishes of a commitment on its own site. */
export interface CommitmentProgress {
  /** Its id on that site. */
  readonly id: string;
  readonly wording: { readonly fr: string; readonly en: string | null };
  readonly owner: string;
  readonly due: PartialDate | null;
  readonly isPostponed: boolean;
  /** Null while it is still to be kept. */
  readonly outcome: 'kept' | 'partly_kept' | 'not_kept' | 'void' | null;
  readonly happened: PartialDate | null;
  /** Absent while it has none, and from a site on release 99730aa7. `setOn` dates one that was not in the first pledge. */
  readonly amount?: { readonly cents: number; readonly setOn: PartialDate | null } | undefined;
}

export interface CommitmentReport {
  readonly site: { readonly name: string; readonly url: string };
  readonly commitments: readonly CommitmentProgress[];
  /** The records of its plan, which the label reads. */
  readonly plan?: object | undefined;
}

export interface ReportedCommitment extends CommitmentProgress, Pick<CommitmentReport, 'site'> {
  readonly readOn: string;
}

interface Recorded {
  readonly id: string;
  /** An imported commitment's key ends with its id on the territory's site. */
  readonly key: string | null;
  readonly wording_fr: string;
  readonly owner: string;
}

/** Each commitment's report, by its id here. One that was typed on both sites is found by its wording and owner, if no other has them. */
export function matchReports<Report extends CommitmentProgress>(
  commitments: readonly Recorded[],
  reports: readonly Report[],
): Map<string, Report> {
  const unmatched = new Map(reports.map((one) => [one.id, one]));
  const matches = new Map<string, Report>();
  for (const { id, key } of commitments) {
    const report = unmatched.get(key?.split('/').at(-1) ?? '');
    if (!report) continue;
    matches.set(id, report);
    unmatched.delete(report.id);
  }
  const pairs = commitments
    .filter((one) => !matches.has(one.id))
    .flatMap(({ id, owner, wording_fr: fr }) =>
      [...unmatched.values()]
        .filter((one) => isSamePledge({ owner, wording: { fr } }, one))
        .map((report) => ({ id, report })),
    );
  for (const { id, report } of pairs)
    if (pairs.filter((one) => one.id === id || one.report === report).length === 1) matches.set(id, report);
  return matches;
}
