import type { VNode } from 'preact';
import { citedDeliberations } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may, roleNames } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { hiddenFromDemo, type TeamMember, teamOf } from '#people/public.ts';
import { callWords } from '../calls/messages.ts';
import { lastEdition } from '../calls/queries.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { externalCall } from '../candidatures/external.queries.ts';
import { dossierFrame, publicCrumbs } from '../candidatures/navigation.component.tsx';
import { fileNow } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import {
  ExpectedLine,
  StandingBadge,
  StandingNotice,
  StateBadge,
} from '../candidatures/status.component.tsx';
import { AreaLink } from '../core/area-link.component.tsx';
import { dossierNavWords, dossierWords } from '../core/dossier.messages.ts';
import { DownloadLinks } from '../core/download-links.component.tsx';
import { labelPermissions } from '../core/permissions.ts';
import { questionnaireWords } from '../core/questionnaire.messages.ts';
import { noteWords } from '../council-note/messages.ts';
import { notePath } from '../council-note/rules.ts';
import { readDraft, type SavedDraft } from '../dossier/draft.queries.ts';
import { missingFrom, tasksOf } from '../dossier/tasks.rules.ts';
import { visibleTeamwork } from '../dossier/writing/access.page.ts';
import { requestWords } from '../examination/messages.ts';
import { externalWords } from '../external/messages.ts';
import { askedLabelForm } from '../external/office-call.page.tsx';
import { noLongerAsked, officeSteps } from '../external/office-steps.page.tsx';
import { ExternalStatus } from '../external/status.component.tsx';
import { oldFigureWords } from '../filing/old-figures.messages.ts';
import { oldFigures } from '../filing/old-figures.queries.ts';
import { importLinks } from '../import/links.component.tsx';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { labelChoices } from '../model/label-request.rules.ts';
import { mayStillChange } from '../model/support-window.rules.ts';
import { TeamVisits } from '../site-visits/plan.component.tsx';
import { siteVisitsOf } from '../site-visits/queries.ts';
import { teamWords } from '../team/messages.ts';
import { outsideVoteWords } from '../team/outside-vote.messages.ts';
import { CouncilSupport } from './candidature.page.tsx';
import { TaskSection } from './task-list.component.tsx';

/** GET /candidatures/:slug/dossier: the team's task list, criterion by criterion. */
export const showDossier: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const candidature = await ownDossier(visit);
  const { slug, call } = candidature;
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  // There is no draft yet: what there is to read and to do is on the page of the summary.
  if (!isWriter && (candidature.state === 'summary_received' || candidature.state === 'invited'))
    return redirect(visit, `/candidatures/${slug}/synthese`);
  const draft = await readDraft(ctx, candidature.id);
  if (isWriter) return showToWriter(visit, candidature, draft);
  if (candidature.isExternal) return showExternalDossier(visit, candidature, draft);
  const hiddenIds = await hiddenFromDemo(visit);
  const team = (await teamOf(ctx, candidature.organisationId)).filter((one) => !hiddenIds.has(one.mandateId));
  const file = await fileNow(ctx, candidature.slug);
  const open = mayStillChange(candidature.state);
  const mayWithdraw = eventsFor(visit.viewer.acting?.role, candidature.state).includes('withdrawn');
  // In a draft, what is expected is what the page already says: finish it and submit it.
  const showsExpected = candidature.standing !== 'historical' && candidature.state !== 'draft';
  return page(visit, {
    title: w.dossier,
    crumbs: publicCrumbs(lang, slug, candidature.title),
    heading: {
      kicker: call.name[lang],
      text: w.dossierOf(candidature.title[lang]),
      details: (
        <p class="row">
          <StateBadge visit={visit} candidature={candidature} />{' '}
          <StandingBadge visit={visit} candidature={candidature} />{' '}
          {open && (await whatIsMissing(visit, candidature, draft))}
        </p>
      ),
    },
    actions: [
      ...(open ? [...nextSteps(visit, candidature, draft), ...councilLinks(visit, candidature)] : []),
      mayWithdraw && { path: `/candidatures/${slug}/dossier/retrait`, label: requestWords.withdraw[lang] },
    ],
    body: (
      <>
        {candidature.standing === 'historical' && <StandingNotice visit={visit} candidature={candidature} />}
        {file && showsExpected && <ExpectedLine visit={visit} expected={file.expected} />}
        {await newerCall(visit, candidature)}
        <TeamVisits visit={visit} slug={slug} visits={await siteVisitsOf(ctx, candidature.id)} />
        {open ? (
          <div class="with-aside">
            <div class="stack">{await taskList(visit, candidature, draft)}</div>
            <aside class="aside">
              <Fold compact title={w.files}>
                <DownloadLinks visit={visit} folder={`/candidatures/${slug}`} />
                {await importLinks(visit, candidature)}
              </Fold>
              <Team visit={visit} slug={slug} team={team} />
            </aside>
          </div>
        ) : (
          <Closed visit={visit} candidature={candidature} />
        )}
      </>
    ),
  });
};

async function taskList(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<VNode[]> {
  const { slug, call } = candidature;
  const work = await visibleTeamwork(visit, candidature);
  return tasksOf(call.content, draft)
    .filter((group) => group.tasks.length > 0)
    .map((group) => (
      <TaskSection key={group.tasks[0]?.key} {...{ visit, slug, group, work }} waivers={draft.waivers} />
    ));
}

/** The tasks alone: an outside writer sees nothing of the examination. */
async function showToWriter(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<Response> {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const { slug, call, title, state } = candidature;
  const isOpen = mayStillChange(state);
  return page(visit, {
    title: w.dossierOf(title[lang]),
    heading: {
      kicker: call.name[lang],
      details: isOpen && <p class="row">{await whatIsMissing(visit, candidature, draft)}</p>,
    },
    actions: isOpen ? nextSteps(visit, candidature, draft) : [],
    body: isOpen ? (
      <div class="with-aside">
        <div class="stack">{await taskList(visit, candidature, draft)}</div>
        <aside class="aside">
          <DownloadLinks visit={visit} folder={`/candidatures/${slug}`} />
        </aside>
      </div>
    ) : (
      <Notice kind="info" text={w.closed} />
    ),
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
  const deliberations = await citedDeliberations(ctx, `label/candidature/${candidature.id}`);
  return page(visit, {
    title: candidature.title[lang],
    crumbs: crumbs.slice(0, -1),
    heading: {
      kicker: call.name[lang],
      details: (
        <>
          <ExternalStatus visit={visit} record={await externalCall(ctx, candidature.id)} />
          <p class="row">{await whatIsMissing(visit, candidature, draft)}</p>
        </>
      ),
    },
    actions: [
      ...nextSteps(visit, candidature, draft),
      ...councilLinks(visit, candidature),
      { path: `/candidatures/${slug}/externe/appel`, label: w.editCall },
    ],
    notice: visit.url.searchParams.has('enregistre') && { kind: 'success', text: w.saved },
    body: (
      <div class="with-aside">
        <div class="stack">
          {labelChoices(call.content).length > 0 && <askedLabelForm.Form visit={visit} thing={candidature} />}
          {await taskList(visit, candidature, draft)}
          {await noLongerAsked(visit, candidature)}
          {deliberations.length > 0 && <CouncilSupport visit={visit} deliberations={deliberations} />}
        </div>
        <aside class="aside">
          <DownloadLinks visit={visit} folder={`/candidatures/${slug}`} />
          {await officeSteps(visit, candidature)}
        </aside>
      </div>
    ),
  });
}

async function whatIsMissing(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<VNode> {
  const count = missingFrom(candidature.call.content, draft).length;
  const old = (await oldFigures(visit.ctx, candidature)).length;
  return (
    <>
      {(count > 0 || old === 0) && <strong>{dossierWords.missingCount[visit.lang](count)}</strong>}{' '}
      {old > 0 && <a href={visit.href(checkPath(candidature))}>{oldFigureWords.count[visit.lang](old)}</a>}
    </>
  );
}

function checkPath({ slug }: Candidature): string {
  return `/candidatures/${slug}/dossier/verification`;
}

/** The main one is the first missing item, and then the check before filing. */
function nextSteps({ lang, viewer }: Visit, candidature: Candidature, draft: SavedDraft): PageAction[] {
  const { slug, call, isExternal } = candidature;
  const w = inLang(dossierWords, lang);
  const [first] = missingFrom(call.content, draft);
  return [
    first && { path: `/candidatures/${slug}${first.path}`, label: w.resume, main: true },
    { path: checkPath(candidature), label: w.check, main: true },
    may(viewer, labelPermissions, 'candidature.file') && {
      path: `/candidatures/${slug}/${isExternal ? 'externe' : 'depot'}`,
      label: dossierNavWords.file[lang],
    },
  ];
}

function councilLinks({ lang }: Visit, { slug }: Candidature): PageAction[] {
  return [
    { path: notePath(slug), label: noteWords.title[lang] },
    { path: `/candidatures/${slug}/dossier/deliberations`, label: outsideVoteWords.title[lang] },
  ];
}

function Team({ visit, slug, team }: { visit: Visit; slug: string; team: readonly TeamMember[] }): VNode {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  return (
    <Fold compact title={w.team}>
      <p>{w.lead}</p>
      <ul>
        {team.map((one) => (
          <li key={one.mandateId}>
            {one.name ?? w.erased}, {roleNames[one.role][lang]}{' '}
            <small class="muted">{w.since(formatPartialDate(one.startsOn, lang))}</small>
          </li>
        ))}
      </ul>
      <p>
        <a href={visit.href(`/candidatures/${slug}/dossier/equipe`)}>{teamWords.manage[lang]}</a>
      </p>
    </Fold>
  );
}

function Closed({ visit, candidature }: { visit: Visit; candidature: Candidature }) {
  const w = inLang(dossierWords, visit.lang);
  if (candidature.standing !== 'historical') {
    return <Notice kind="info" text={w.closed} />;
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
