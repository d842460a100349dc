import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { addMonths, lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { shortcut, type Task, type Tool, tab } from '#kit/http/workspace.ts';
import { externalCallsPath } from '../../candidature/candidatures/navigation.component.tsx';
import { isCounted } from '../../candidature/commitments/status.queries.ts';
import { readFollowUp } from '../../held/follow-up/queries.ts';
import { sharingWords } from '../../held/follow-up/sharing.messages.ts';
import { isFiledAtOffice } from '../../model/office-application.rules.ts';
import { externalWords } from './messages.ts';
import { officeRecordWords } from './office-record.messages.ts';
import { awaitsAudit, endAtOffice, latestDossier } from './office-record.rules.ts';
import { externalApplications } from './queries.ts';

const renewalNoticeMonths = 6;

export function externalTools(role: Role): Tool[] {
  return [
    tab('ownApplications', externalCallsPath, externalWords.title, ['/candidatures']),
    ...(role === 'territory_lead' ? [shortcut(`${externalCallsPath}/nouveau`, externalWords.shortcut)] : []),
  ];
}

/** Drafts to finish; for a label that was won, its open commitments and its renewal. */
export async function externalTasks(ctx: Ctx, organisationId: string, role: Role): Promise<Task[]> {
  const isLead = role === 'territory_lead';
  const today = civilDay(ctx.now());
  const tasks: Task[] = [];
  const all = await externalApplications(ctx, [organisationId]);
  for (const one of all) {
    if (one.isDeleted) continue;
    const add = (
      what: Said,
      about: Said,
      path: string,
      due: string | null,
      slug: string = one.slug,
    ): number =>
      tasks.push({
        path: `/candidatures/${slug}/${path}`,
        label: { fr: `${what.fr} : ${about.fr}`, en: `${what.en}: ${about.en}` },
        due: due && lastDay(due),
      });
    if (one.filed_on === null && one.decision === null && !isFiledAtOffice(one))
      add(externalWords.finish, one.title, 'dossier', one.closes);
    if (one.decision !== 'awarded' || endAtOffice(one)) continue;
    const followed = await readFollowUp(ctx, one.candidature_id, true);
    if (isLead && one.office_record && one.shared_commitments === null && followed.length > 0)
      add(sharingWords.task, one.title, 'suivi#transmis', null);
    for (const { commitment, standing } of followed) {
      const { id, wording, now } = commitment;
      if (now.due === null || !isCounted(commitment) || ['kept', 'not_kept', 'void'].includes(standing))
        continue;
      add(externalWords.commitment, { fr: wording.fr, en: wording.en ?? wording.fr }, `suivi/${id}`, now.due);
    }
    // A renewal has the dates of its label, which gives the reminder.
    const until = one.office_record?.application.renews ? null : one.label_until;
    if (until === null || until < today || until > addMonths(today, renewalNoticeMonths)) continue;
    const latest = latestDossier(one, all);
    if (awaitsAudit(one)) add(officeRecordWords.prepareAudit, one.title, 'suivi', until);
    else if (isLead && latest.label_until === until)
      add(externalWords.renew, one.title, 'externe?renouveler=1#renouveler', until, latest.slug);
  }
  return tasks;
}
