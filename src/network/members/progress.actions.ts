import type { CommitmentReport } from '#evidence/public.ts';
import { replaceCommitmentReports } from '#evidence/writes.ts';
import type { JournalEvent } from '#journal/record.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { publicApplications } from '#label/public.ts';
import { applicationsOf } from './applicants.rules.ts';
import { lockMember } from './queries.ts';

/**
 * Gives the follow-up what this member's last reading says of its commitments and its plans. Call it after a reading, and after a change of its
 * label or its applicant. What it says of anybody else's application is ignored.
 */
export async function storeProgress(tx: Tx, memberId: string, at: Date): Promise<JournalEvent[]> {
  const [reader, today] = [{ db: readOnly(tx) }, civilDay(at)];
  const member = await lockMember(reader, memberId);
  const { commitments: progress = [], plans = [] } = member?.content?.parts ?? {};
  const reports = new Map<string, CommitmentReport>();
  if (member?.kind === 'instance' && member.url && progress.length + plans.length > 0) {
    const site = { name: member.name, url: member.url };
    const own = applicationsOf(member, await publicApplications(reader, today)).filter(
      (one) => one.application.decision === 'awarded',
    );
    // A renewal's commitments are matched with its own, and its label's page lists those that match none.
    const labels = new Map(own.map(({ application: { slug, renews } }) => [slug, renews ?? slug]));
    for (const { id, application } of own) {
      const commitments = progress.filter((one) =>
        [one.application, labels.get(one.application)].includes(application.slug),
      );
      const plan = plans.find((one) => one.application === application.slug);
      if (plan || commitments.length > 0) reports.set(`label/candidature/${id}`, { site, commitments, plan });
    }
  }
  return replaceCommitmentReports(tx, memberId, reports, today);
}
