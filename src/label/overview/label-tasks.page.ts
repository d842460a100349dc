// The tasks that a label gives after its award. Each is listed only while its page has something to do.

import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { openEditions } from '../call/calls/queries.ts';
import { isTeamRole } from '../candidature/candidatures/membership.queries.ts';
import type { FileNow } from '../candidature/candidatures/progress.queries.ts';
import { renewalsOf } from '../candidature/candidatures/renewal.queries.ts';
import { lastLabelDay, standingOn } from '../candidature/candidatures/shown-state.rules.ts';
import { commitmentsWithRenewals } from '../candidature/commitments/label-commitments.queries.ts';
import { isCounted } from '../candidature/commitments/status.queries.ts';
import { reportsOf } from '../examination/decisions/queries.ts';
import { firstRenewalDay } from '../held/audits/label-act.rules.ts';
import { labelActWords, renewalWords } from '../held/audits/renewal.messages.ts';
import { deadlineNames } from '../held/deadlines/messages.ts';
import { listDeadlines, type OpenDeadline } from '../held/deadlines/queries.ts';
import { cachedLabelsOn } from '../held/network/labels.queries.ts';
import { type Audience, deadlinePages, isDeadlineNear } from '../model/label-deadlines.rules.ts';

export const labelTaskWords = {
  addCommitments: { fr: 'Ajouter les engagements', en: 'Add the commitments' },
  publishCommitments: { fr: 'Publier les engagements', en: 'Publish the commitments' },
  trackCommitments: { fr: 'Suivre les engagements', en: 'Track the commitments' },
  report: { fr: 'Envoyer le rapport du bilan', en: 'Send the audit report' },
  reviewPast: {
    fr: 'Examiner les résultats avant la fin du label',
    en: 'Review the results before the label ends',
  },
  prepareCall: { fr: 'Prévoir un appel pour le renouvellement', en: 'Plan a call for the renewal' },
} as const;

export interface LabelTask {
  readonly what: Said;
  readonly file: Pick<FileNow, 'slug' | 'title'>;
  /** With `:slug` for the label's. */
  readonly path: string;
  readonly due: string | null;
}

const audiences: Partial<Readonly<Record<Role, Audience>>> = {
  territory_lead: 'team',
  programme_office: 'office',
  deciding_authority: 'authority',
};

export async function labelTasks(ctx: Ctx, role: Role, files: readonly FileNow[]): Promise<LabelTask[]> {
  const today = civilDay(ctx.now());
  const tasks: LabelTask[] = [];
  for (const file of files) {
    if (isTeamRole(role) && standingOn(file, today).kind === 'held')
      tasks.push(...(await commitmentTasks(ctx, role, file)));
    if (
      file.state === 'in_audit' &&
      role === 'programme_office' &&
      (await reportsOf(ctx, file)).length === 0
    ) {
      const end = lastLabelDay(file, today);
      tasks.push({
        what: labelTaskWords.report,
        file,
        path: '/instruction/:slug/audit',
        due: end && lastDay(end),
      });
    }
  }
  const audience = audiences[role];
  if (audience === undefined) return tasks;
  const bySlug = new Map(files.map((one) => [one.slug, one]));
  for (const task of await pastLabelReviews(ctx, today))
    if (audience === 'office' || bySlug.has(task.file.slug)) tasks.push(task);
  // An open renewal is a task at once, however far its deadline.
  const near = (await listDeadlines(ctx)).filter(
    (one) => bySlug.has(one.slug) && (one.kind === 'renewal_end' || isDeadlineNear(one.due, today)),
  );
  const hasCall = near.some((one) => one.kind === 'period_end') && (await openEditions(ctx)).length > 0;
  for (const deadline of near) {
    const [file, path] = [bySlug.get(deadline.slug), deadlinePages[deadline.kind][audience]];
    if (!file || !path) continue;
    const what = await deadlineTask(ctx, { deadline, file, audience, hasCall });
    if (what !== null) tasks.push({ what, file, path, due: deadline.due });
  }
  return tasks;
}

/** A label that was recorded from sources has no audit or stored deadline: its follow-up page is its review. */
async function pastLabelReviews(ctx: Ctx, today: string): Promise<LabelTask[]> {
  return (await cachedLabelsOn(ctx, today)).flatMap((file) => {
    const { historical, standing } = file;
    if (!historical || standing.kind !== 'held' || standing.until === null) return [];
    const due = lastDay(standing.until);
    const task = { what: labelTaskWords.reviewPast, file, path: '/candidatures/:slug/suivi', due };
    return isDeadlineNear(due, today) ? task : [];
  });
}

async function commitmentTasks(ctx: Ctx, role: Role, file: FileNow): Promise<LabelTask[]> {
  const commitments = (await commitmentsWithRenewals(ctx, file.id)).filter(isCounted);
  const isFirstPeriod = file.state === 'labelled_trial' || file.state === 'in_audit';
  const task = (what: Said, page: string): LabelTask => ({
    what,
    file,
    path: `/candidatures/:slug/${page}`,
    due: null,
  });
  const tasks: LabelTask[] = [];
  if (isFirstPeriod && commitments.length === 0)
    tasks.push(task(labelTaskWords.addCommitments, 'dossier/engagements'));
  if (role === 'territory_lead' && commitments.some((one) => one.publishedAt === null))
    tasks.push(task(labelTaskWords.publishCommitments, 'engagements'));
  if (isFirstPeriod && commitments.some((one) => one.publishedAt !== null))
    tasks.push(task(labelTaskWords.trackCommitments, 'suivi'));
  return tasks;
}

interface NearDeadline {
  readonly deadline: OpenDeadline;
  readonly file: FileNow;
  readonly audience: Audience;
  readonly hasCall: boolean;
}

/** What a deadline asks of this audience now; null when they can do nothing about it. */
async function deadlineTask(
  ctx: Ctx,
  { deadline, file, audience, hasCall }: NearDeadline,
): Promise<Said | null> {
  const { kind, due } = deadline;
  const today = civilDay(ctx.now());
  if (file.state === 'suspended') return null;
  if (kind === 'reply_end') return due < today ? null : deadlineNames[kind];
  if (kind === 'trial_end') return deadlineNames[kind];
  if (audience === 'authority') return labelActWords.title;
  const requests = (await renewalsOf(ctx, file.id)).filter((one) => !one.spent);
  if (audience === 'office') {
    if (today >= firstRenewalDay(due)) return deadlineNames[kind];
    // A draft is its team's own: the office's task must not tell that there is one.
    const isAsked = requests.some((one) => one.filed === 'yes');
    return hasCall || isAsked ? null : labelTaskWords.prepareCall;
  }
  return requests.length === 0 && (hasCall || kind === 'renewal_end') ? renewalWords.title : null;
}
