import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CommitmentReport, ReportedCommitment } from '../core/commitment-report.rules.ts';

/** What territories report from their own sites, by subject. */
export async function reportedCommitments(
  { db }: Pick<Ctx, 'db'>,
  subjects: readonly string[],
): Promise<Map<string, ReportedCommitment[]>> {
  if (subjects.length === 0) return new Map();
  const { rows } = await sql<{ subject: string; content: CommitmentReport; readOn: string }>`
    select subject, content, read_on::text as "readOn" from evidence.commitment_report
    where subject = any(${subjects}::text[])`.execute(db);
  return new Map(
    rows.map(({ subject, content: { site, commitments }, readOn }) => [
      subject,
      commitments.map((one) => ({ ...one, site, readOn })),
    ]),
  );
}
