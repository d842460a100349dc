import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import type { CommitmentReport } from '../core/commitment-report.rules.ts';

/** Replaces all that one site reported, by subject. No commitment, event or finding of this site changes. */
export async function replaceCommitmentReports(
  tx: Tx,
  memberId: string,
  reports: ReadonlyMap<string, CommitmentReport>,
  today: string,
): Promise<JournalEvent[]> {
  const removed = await sql`delete from evidence.commitment_report
    where member_id = ${memberId} and subject <> all(${[...reports.keys()]}::text[])`.execute(tx);
  const stored =
    await sql`insert into evidence.commitment_report as report (subject, member_id, content, read_on)
    select key, ${memberId}::uuid, value, ${today}::date from jsonb_each(${JSON.stringify(Object.fromEntries(reports))}::jsonb)
    on conflict (subject) do update set member_id = excluded.member_id, content = excluded.content, read_on = excluded.read_on
      where (report.member_id, report.content) <> (excluded.member_id, excluded.content)`.execute(tx);
  if (!removed.numAffectedRows && !stored.numAffectedRows) return [];
  return [{ event: 'commitments.reported', subject: `evidence/commitment-report/${memberId}` }];
}
