import type { MeetingJury, MeetingKind } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may } from '#kit/context/viewer.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { hiddenFromDemo, programmeIssuerId } from '#people/public.ts';
import { sessionConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { stepPath } from '../../candidature/candidatures/selection.component.ts';
import { briefingWords } from '../../core/briefing.messages.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { selectionStepNames } from '../../core/selection.messages.ts';
import { worstVerdict } from '../../model/label-request.rules.ts';
import { activeConflicts } from '../jury/jury.queries.ts';
import { isSeated, sessionDesk } from '../jury/session-detail.queries.ts';
import { briefingPath, meetingKind, sessionSubject } from '../jury/session-slug.rules.ts';
import { findJury, type ReviewedJurySession } from '../jury/sessions.queries.ts';
import { readRanking } from '../scoring/ranking.queries.ts';
import { outcomeNames } from './advice.messages.ts';
import { meanText } from './briefing/sheet.component.ts';

/** A session whose experts meet outside a council sitting, for the jury's meeting record. */
export const labelSessions: MeetingKind = {
  key: meetingKind,
  find: async (visit, slug) => {
    const { ctx, viewer, lang } = visit;
    if (!may(viewer, officePermissions, 'jury.keep')) throw new Stop('NOT_FOUND');
    const conflict = (await sessionConflicts(ctx, viewer)).get(slug);
    if (conflict) throw new Stop('FORBIDDEN', conflictOfInterest(conflict));
    const session = found(await findJury(ctx, 'slug', slug));
    const jury = await meetingJury(ctx, session, viewer.acting?.organisationId, lang);
    const hidden = await hiddenFromDemo(visit);
    const summaries = await dossierSummaries(ctx, session, lang);
    return {
      ...jury,
      applications: jury.applications.map((one) => ({ ...one, summary: summaries.get(one.id) })),
      briefing: { path: briefingPath(slug, 'office'), label: briefingWords.title[lang] },
      jurors: jury.jurors.map((one) => (hidden.has(one.id) ? { ...one, name: '–' } : one)),
      hidesNames: jury.jurors.some((one) => hidden.has(one.id)),
    };
  },
  read: async (ctx, subject, lang) => {
    const prefix = sessionSubject('');
    const session = subject.startsWith(prefix)
      ? await findJury(ctx, 'id', subject.slice(prefix.length))
      : null;
    return session && meetingJury(ctx, session, (await programmeIssuerId(ctx)) ?? undefined, lang);
  },
};

/** By candidature: the label asked for, the mean score and the rules' result. */
async function dossierSummaries(
  ctx: Ctx,
  session: ReviewedJurySession,
  lang: Lang,
): Promise<Map<string, string>> {
  const { rows, requests, scale } = await readRanking(ctx, session);
  return new Map(
    rows.map((row) => {
      const verdict = worstVerdict(requests.get(row.id)?.rules ?? []);
      const parts = [
        row.label?.name[lang],
        meanText(row, scale.max, lang),
        verdict && labelRequestWords[verdict][lang],
      ];
      return [row.id, parts.filter(Boolean).join(' – ')];
    }),
  );
}

async function meetingJury(
  ctx: Ctx,
  { id, slug, title, dossiers, content }: NonNullable<Awaited<ReturnType<typeof findJury>>>,
  officeId: string | undefined,
  lang: Lang,
): Promise<MeetingJury> {
  const conflicts = await activeConflicts(
    ctx,
    dossiers.map((one) => one.id),
  );
  const isAllowed = content.parameters.outsideAdvice !== false;
  return {
    kind: meetingKind,
    slug,
    title,
    subject: sessionSubject(id),
    path: `/jury/${slug}`,
    office: { role: 'programme_office', organisationId: officeId },
    next: { path: `${stepPath('avis', slug)}?selection=tout`, label: selectionStepNames.avis[lang] },
    meetingName: outsideAdviceWords.meeting[lang],
    outcomes: outcomeNames,
    reasonsHint: outsideAdviceWords.meetingReasons[lang],
    warning: isAllowed ? undefined : outsideAdviceWords.notAllowed[lang],
    jurors: (await sessionDesk(ctx, id, 'with former experts')).experts
      .filter((one) => one.state !== 'free')
      .map(({ expert, state }) => ({
        id: expert.id,
        name: expert.name || '–',
        hasName: Boolean(expert.name),
        isSeated: isSeated(state),
      })),
    applications: dossiers.map((one) => ({
      id: one.id,
      name: one.title[lang],
      conflicts: conflicts
        .filter((conflict) => conflict.candidatureId === one.id)
        .map((conflict) => conflict.expertId),
      next:
        isAllowed && one.state === 'proposed'
          ? { path: `/instruction/${one.slug}/avis`, label: outsideAdviceWords.title[lang] }
          : undefined,
    })),
  };
}
