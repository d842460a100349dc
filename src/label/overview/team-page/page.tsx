import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { callWords } from '../../call/calls/messages.ts';
import { lastEdition } from '../../call/calls/queries.ts';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { NextStep } from '../../candidature/candidatures/desk.component.tsx';
import { externalCall } from '../../candidature/candidatures/external.queries.ts';
import { dossierFrame, publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { fileNow } from '../../candidature/candidatures/progress.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import {
  StandingBadge,
  StandingNotice,
  StateBadge,
} from '../../candidature/candidatures/status.component.tsx';
import {
  AwaitedRequests,
  awaitedRequests,
  requestPath,
} from '../../candidature/dossier/awaited-requests.component.tsx';
import { readDraft, type SavedDraft } from '../../candidature/dossier/draft.queries.ts';
import { missingFrom, tasksOf, writingPath } from '../../candidature/dossier/tasks.rules.ts';
import { uploadPath } from '../../candidature/dossier/word/access.page.ts';
import { visibleTeamwork } from '../../candidature/dossier/writing/access.page.ts';
import { draftProgress } from '../../candidature/drafting/progress.queries.ts';
import { draftStages, filedStages } from '../../candidature/drafting/stages.component.ts';
import { AreaLink } from '../../core/area-link.component.tsx';
import { awaitedWords } from '../../core/awaited-requests.messages.ts';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import { DownloadCard } from '../../core/download-links.component.tsx';
import { labelPermissions } from '../../core/permissions.ts';
import { questionnaireWords } from '../../core/questionnaire.messages.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { askedLabelForm } from '../../elsewhere/external/office-call.page.tsx';
import { noLongerAsked, officeSteps } from '../../elsewhere/external/office-steps.page.tsx';
import { ExternalBadge } from '../../elsewhere/external/status.component.tsx';
import { importLinks } from '../../elsewhere/import/links.component.tsx';
import { requestWords } from '../../examination/examination/messages.ts';
import { TeamVisits } from '../../examination/site-visits/plan.component.tsx';
import { siteVisitsOf } from '../../examination/site-visits/queries.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { labelChoices } from '../../model/label-request.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { ChampionsCard, checkPath, missingCard, SupportCards, teamCard } from './cards.component.tsx';
import { OpeningPages } from './opening.component.tsx';
import { readOpening } from './opening.queries.ts';
import { TaskSection } from './task-list.component.tsx';

/** GET /candidatures/:slug/dossier: how far the application is, what is next, how it will read, then every task. */
export const showDossier: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const candidature = await ownDossier(visit);
  const { slug, call, state, standing } = candidature;
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  // There is no draft yet: what there is to read and to do is on the page of the summary.
  if (!isWriter && (state === 'summary_received' || state === 'invited'))
    return redirect(visit, `/candidatures/${slug}/synthese`);
  const draft = await readDraft(ctx, candidature.id);
  if (isWriter) return showToWriter(visit, candidature, draft);
  if (candidature.isExternal) return showExternalDossier(visit, candidature, draft);
  const isOpen = mayStillChange(state);
  const isPast = standing === 'historical';
  const mayWithdraw = eventsFor(visit.viewer.acting?.role, state).includes('withdrawn');
  // In a draft, what is expected is what the page already says: finish it and submit it.
  const file = isPast || state === 'draft' ? null : await fileNow(ctx, slug);
  const requests = await awaitedRequests(visit, candidature);
  const unanswered = requests.find((one) => one.state === 'asked');
  const showsMissing = isOpen && (requests.length === 0 || missingFrom(call.content, draft).length > 0);
  const shared = { visit, candidature, progress: await draftProgress(ctx, candidature) };
  return page(visit, {
    title: w.dossier,
    crumbs: publicCrumbs(lang, slug, candidature.title),
    heading: {
      kicker: call.name[lang],
      text: w.dossierOf(candidature.title[lang]),
      state: (
        <>
          <StateBadge visit={visit} candidature={candidature} />{' '}
          <StandingBadge visit={visit} candidature={candidature} />
        </>
      ),
      lead: file && <NextStep lang={lang} file={file} />,
    },
    stages: file ? await filedStages(visit, file) : await headerStages(visit, candidature),
    actions: [
      unanswered && {
        path: requestPath(candidature, unanswered),
        label: awaitedWords.answer[lang],
        main: true,
      },
      ...(isOpen ? nextSteps(visit, candidature, draft) : []),
      mayWithdraw && {
        path: `/candidatures/${slug}/dossier/retrait`,
        label: requestWords.withdraw[lang],
        destroys: true,
      },
    ],
    body: (
      <>
        {isPast && <StandingNotice visit={visit} candidature={candidature} />}
        <AwaitedRequests visit={visit} candidature={candidature} requests={requests} />
        {await newerCall(visit, candidature)}
        <TeamVisits visit={visit} slug={slug} visits={await siteVisitsOf(ctx, candidature.id)} />
        {showsMissing && (await missingCard(visit, candidature, draft))}
        {await openingPages(visit, candidature, draft)}
        {!isPast && <SupportCards {...shared} />}
        {isOpen ? (
          await taskList(visit, candidature, draft)
        ) : (
          <Closed visit={visit} candidature={candidature} />
        )}
      </>
    ),
    side: isOpen && (
      <>
        <ChampionsCard {...shared} />
        <DownloadCard visit={visit} folder={`/candidatures/${slug}`}>
          {await importLinks(visit, candidature)}
        </DownloadCard>
        {await teamCard(visit, candidature)}
      </>
    ),
  });
};

/** A draft's, without their links, since the tabs are just below. */
async function headerStages(visit: Visit, candidature: Candidature): Promise<Stage[]> {
  const stages = candidature.state === 'draft' ? await draftStages(visit, candidature) : [];
  return stages.map(({ href: _, ...stage }) => stage);
}

async function openingPages(
  visit: Visit,
  candidature: Candidature,
  draft: SavedDraft,
): Promise<VNode | null> {
  const opening = await readOpening(visit.ctx, candidature, draft);
  return opening && <OpeningPages visit={visit} candidature={candidature} opening={opening} />;
}

async function taskList(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<VNode[]> {
  const { slug, call } = candidature;
  const work = await visibleTeamwork(visit, candidature);
  return tasksOf(call.content, draft)
    .filter((group) => group.tasks.length > 0)
    .map((group) => (
      <TaskSection key={group.tasks[0]?.key} {...{ visit, slug, group, work }} waivers={draft.waivers} />
    ));
}

/** The draft alone: an outside writer sees nothing of the examination, nor any filed version. */
async function showToWriter(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<Response> {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const { slug, call, title, state } = candidature;
  const frame = { title: w.dossierOf(title[lang]), heading: { kicker: call.name[lang] } };
  if (!mayStillChange(state)) return page(visit, { ...frame, body: <Notice kind="info" text={w.closed} /> });
  return page(visit, {
    ...frame,
    actions: nextSteps(visit, candidature, draft),
    body: (
      <>
        {await missingCard(visit, candidature, draft)}
        {await openingPages(visit, candidature, draft)}
        {await taskList(visit, candidature, draft)}
      </>
    ),
    side: <DownloadCard visit={visit} folder={`/candidatures/${slug}`} />,
  });
}

async function showExternalDossier(
  visit: Visit,
  candidature: Candidature,
  draft: SavedDraft,
): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(externalWords, lang);
  const { slug, call } = candidature;
  const { crumbs } = dossierFrame(lang, candidature);
  const shared = { visit, candidature, progress: await draftProgress(ctx, candidature) };
  return page(visit, {
    title: candidature.title[lang],
    crumbs: crumbs.slice(0, -1),
    heading: {
      kicker: call.name[lang],
      state: <ExternalBadge visit={visit} record={await externalCall(ctx, candidature.id)} />,
      lead: w.private,
    },
    stages: await headerStages(visit, candidature),
    actions: [
      ...nextSteps(visit, candidature, draft),
      draft.answers.every(({ text }) => text.trim() === '') && {
        path: uploadPath(candidature),
        label: dossierNavWords.word[lang],
        icon: 'document',
      },
      { path: `/candidatures/${slug}/externe/appel`, label: w.editCall },
    ],
    notice: visit.url.searchParams.has('enregistre') && { kind: 'success', text: w.saved },
    body: (
      <>
        {await missingCard(visit, candidature, draft)}
        {await officeSteps(visit, candidature)}
        {labelChoices(call.content).length > 0 && <askedLabelForm.Form visit={visit} thing={candidature} />}
        {await openingPages(visit, candidature, draft)}
        <SupportCards {...shared} />
        {await taskList(visit, candidature, draft)}
        {await noLongerAsked(visit, candidature)}
      </>
    ),
    side: (
      <>
        <ChampionsCard {...shared} />
        <DownloadCard visit={visit} folder={`/candidatures/${slug}`} />
      </>
    ),
  });
}

/** The main one is the first missing item, and then the check before filing. */
function nextSteps({ lang, viewer }: Visit, candidature: Candidature, draft: SavedDraft): PageAction[] {
  const { slug, call, isExternal } = candidature;
  const w = inLang(dossierWords, lang);
  const [first] = missingFrom(call.content, draft);
  return [
    first && { path: `/candidatures/${slug}${writingPath(first)}`, label: w.resume, main: true },
    { path: checkPath(candidature), label: w.check, main: true },
    may(viewer, labelPermissions, 'candidature.file') && {
      path: `/candidatures/${slug}/${isExternal ? 'externe' : 'depot'}`,
      label: dossierNavWords.file[lang],
    },
  ];
}

function Closed({ visit, candidature }: { visit: Visit; candidature: Candidature }) {
  const w = inLang(dossierWords, visit.lang);
  if (candidature.standing !== 'historical') {
    return <p class="muted">{w.closed}</p>;
  }
  return (
    <div class="empty">
      <h2>{w.historicalEmpty}</h2>
      <p>{w.historicalEmptyHint}</p>
      <p>
        <a class="button" href={visit.href('/candidatures')}>
          {w.seeOthers}
        </a>
      </p>
    </div>
  );
}

/** Tells a team that an erratum followed the version they answer: what it changes, and that they stay under theirs. Null without one. */
async function newerCall(visit: Visit, { call }: Candidature) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const last = await lastEdition(visit.ctx, call.slug);
  if (last === null || last.version <= call.version) return null;
  return (
    <Notice kind="info" title={w.newer(last.version)} text={last.content.effect?.[lang]}>
      <p>
        {w.youStay(call.version)}{' '}
        {last.content.questionnaire && `${questionnaireWords.followsErratum[lang]} `}
        <AreaLink visit={visit} path={`/appels/${call.slug}`}>
          {w.seeVersion(last.version)}
        </AreaLink>
      </p>
    </Notice>
  );
}
