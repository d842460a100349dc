import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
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
import { dossierFrame } from '../../candidature/candidatures/navigation.component.tsx';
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
import { uploadPath } from '../../candidature/dossier/word/access.page.ts';
import { deadlineText } from '../../candidature/drafting/frame.page.tsx';
import { type DraftProgress, draftProgress } from '../../candidature/drafting/progress.queries.ts';
import { filedStages, isSentElsewhere } from '../../candidature/drafting/stages.component.ts';
import { firstLeft, readSteps, type Step } from '../../candidature/drafting/steps.component.ts';
import { dossierLinks } from '../../candidature/drafting/tabs.component.tsx';
import { AreaLink } from '../../core/area-link.component.tsx';
import { awaitedWords } from '../../core/awaited-requests.messages.ts';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import { questionnaireWords } from '../../core/questionnaire.messages.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { askedLabelForm } from '../../elsewhere/external/office-call.page.tsx';
import { noLongerAsked, officeSteps } from '../../elsewhere/external/office-steps.page.tsx';
import { ExternalBadge } from '../../elsewhere/external/status.component.tsx';
import { importLinks } from '../../elsewhere/import/links.component.tsx';
import { requestWords } from '../../examination/examination/messages.ts';
import { TeamVisits } from '../../examination/site-visits/plan.component.tsx';
import { siteVisitsOf } from '../../examination/site-visits/queries.ts';
import { lastPlanSection } from '../../held/project/outcome/component.tsx';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { labelChoices } from '../../model/label-request.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { checkPath, documentCards } from './documents.component.tsx';
import { teamPageWords } from './messages.ts';
import { StepCards } from './steps.component.tsx';

/** GET /candidatures/:slug/dossier: where each step stands, what is next, and the documents. */
export const showDossier: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const candidature = await ownDossier(visit);
  const { slug, call, state, standing, title } = candidature;
  // An outside writer sees nothing of the examination, nor any filed version.
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  // There is no draft yet: what there is to read and to do is on the page of the summary.
  if (!isWriter && (state === 'summary_received' || state === 'invited'))
    return redirect(visit, `/candidatures/${slug}/synthese`);
  const isOpen = mayStillChange(state);
  const frame = { title: title[lang], heading: { kicker: call.name[lang] } };
  if (isWriter && !isOpen)
    return page(visit, { ...frame, body: <Notice kind="info" text={dossierWords.closed[lang]} /> });
  const progress = await draftProgress(ctx, candidature);
  const steps = await readSteps(visit, candidature, progress);
  const own: OwnParts = isWriter
    ? {}
    : await (candidature.isExternal ? externalParts : examinationParts)(visit, candidature, progress);
  const deadline = await deadlineText(visit, candidature);
  const next = firstLeft(steps) ?? { path: checkPath(candidature), label: dossierNavWords.sending[lang] };
  return page(visit, {
    ...frame,
    crumbs: dossierFrame(lang, candidature).crumbs.slice(0, 1),
    heading: {
      ...frame.heading,
      lead: own.lead,
      state: (
        <>
          {own.badges} {deadline && <span class="dossier-deadline">{deadline}</span>}
        </>
      ),
    },
    stages: own.stages,
    actions: [
      own.urgent,
      isOpen && { path: next.path, label: teamPageWords.resume[lang](next.label), main: true },
      ...(state === 'draft' ? dossierLinks(visit, candidature).pages : []),
      ...(own.actions ?? []),
    ],
    notice: visit.url.searchParams.has('enregistre') && { kind: 'success', text: externalWords.saved[lang] },
    body: (
      <>
        {own.above}
        {standing !== 'historical' && (
          <>
            <StepCards
              visit={visit}
              steps={isOpen ? steps : readOnly(visit, candidature, steps)}
              progress={progress}
            />
            {await documentCards(visit, candidature, progress.plan)}
          </>
        )}
        {!isWriter && (await lastPlanSection(visit, candidature))}
        {own.below}
        {!isOpen && <Closed visit={visit} candidature={candidature} />}
      </>
    ),
  });
};

/** Once the dossier cannot change, a step leads only to its tab. */
function readOnly(visit: Visit, candidature: Candidature, steps: readonly Step[]): Step[] {
  const { tabs } = dossierLinks(visit, candidature);
  return steps.map((step) => ({
    ...step,
    lines: step.lines.filter((line) => typeof line === 'string'),
    action: {
      path: tabs.find(({ key }) => key === step.key)?.path ?? step.action.path,
      label: teamPageWords.see[visit.lang],
    },
  }));
}

/** What the page has for one kind of call. */
interface OwnParts {
  readonly badges?: VNode;
  readonly lead?: ComponentChildren;
  readonly stages?: Stage[];
  /** It comes before the steps. */
  readonly urgent?: PageAction;
  readonly actions?: PageAction[];
  readonly above?: VNode;
  readonly below?: ComponentChildren;
}

async function examinationParts(visit: Visit, candidature: Candidature): Promise<OwnParts> {
  const { ctx, lang, viewer } = visit;
  const { id, slug, state } = candidature;
  const isPast = candidature.standing === 'historical';
  const file = isPast || state === 'draft' ? null : await fileNow(ctx, slug);
  const requests = await awaitedRequests(visit, candidature);
  const unanswered = requests.find((one) => one.state === 'asked');
  const imports = mayStillChange(state) && (await importLinks(visit, candidature));
  return {
    badges: (
      <>
        <StateBadge visit={visit} candidature={candidature} />{' '}
        <StandingBadge visit={visit} candidature={candidature} />
      </>
    ),
    lead: file && <NextStep lang={lang} file={file} />,
    stages: file ? await filedStages(visit, file) : [],
    urgent: unanswered && {
      path: requestPath(candidature, unanswered),
      label: awaitedWords.answer[lang],
      main: true,
    },
    actions: [
      { path: `/candidatures/${slug}`, label: teamPageWords.record[lang] },
      eventsFor(viewer.acting?.role, state).includes('withdrawn') && {
        path: `/candidatures/${slug}/dossier/retrait`,
        label: requestWords.withdraw[lang],
        destroys: true,
      },
    ],
    above: (
      <>
        {isPast && <StandingNotice visit={visit} candidature={candidature} />}
        <AwaitedRequests visit={visit} candidature={candidature} requests={requests} />
        {await newerCall(visit, candidature)}
        <TeamVisits visit={visit} slug={slug} visits={await siteVisitsOf(ctx, id)} />
      </>
    ),
    below: imports && <div class="teamwork-line no-print">{imports}</div>,
  };
}

/** Such a dossier stays a draft here once it is sent. */
async function externalParts(
  visit: Visit,
  candidature: Candidature,
  { hasText }: DraftProgress,
): Promise<OwnParts> {
  const { ctx, lang } = visit;
  const { id, slug, call } = candidature;
  const record = await externalCall(ctx, id);
  const outcome = { path: `/candidatures/${slug}/externe`, label: dossierNavWords.outcome[lang] };
  return {
    badges: <ExternalBadge visit={visit} record={record} />,
    lead: externalWords.private[lang],
    urgent: isSentElsewhere(record) && { ...outcome, main: true },
    actions: [
      !hasText && { path: uploadPath(candidature), label: dossierNavWords.word[lang] },
      { path: `${outcome.path}/appel`, label: externalWords.editCall[lang] },
    ],
    below: (
      <>
        {await officeSteps(visit, candidature)}
        {labelChoices(call.content).length > 0 && <askedLabelForm.Form visit={visit} thing={candidature} />}
        {await noLongerAsked(visit, candidature)}
      </>
    ),
  };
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
