import type { VNode } from 'preact';
import { citedDeliberations } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may, roleNames } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { hiddenFromDemo, type TeamMember, teamOf } from '#people/public.ts';
import { callWords } from '../calls/messages.ts';
import { lastEdition } from '../calls/queries.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { externalCall } from '../candidatures/external.queries.ts';
import { dossierFrame, publicCrumbs } from '../candidatures/navigation.component.tsx';
import { fileNow } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { ExpectedLine, StandingNotice, StateBadge } from '../candidatures/status.component.tsx';
import { WaiverNote } from '../candidatures/waiver.component.tsx';
import type { Waiver } from '../candidatures/waivers.queries.ts';
import { AreaLink } from '../core/area-link.component.tsx';
import { dossierNavWords, dossierWords } from '../core/dossier.messages.ts';
import { DownloadLinks } from '../core/download-links.component.tsx';
import { taskNames, taskTones } from '../core/messages.ts';
import { labelPermissions } from '../core/permissions.ts';
import { questionnaireWords } from '../core/questionnaire.messages.ts';
import { noteWords } from '../council-note/messages.ts';
import { notePath } from '../council-note/rules.ts';
import { readDraft, type SavedDraft } from '../dossier/draft.queries.ts';
import { missingFrom, progressOf, type Task, type TaskGroup, tasksOf } from '../dossier/tasks.rules.ts';
import { visibleTeamwork } from '../dossier/writing/access.page.ts';
import type { Teamwork } from '../dossier/writing/rules.ts';
import { TeamworkSummary } from '../dossier/writing/summary.component.tsx';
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

type Props = {
  readonly visit: Visit;
  readonly slug: string;
  readonly groups: readonly TaskGroup[];
  readonly waivers: readonly Waiver[];
  readonly work: Teamwork;
};

/** Everything to fill in, criterion by criterion, each with where it stands. */
export function TaskList({ visit, slug, groups, waivers, work }: Props) {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  return (
    <>
      {groups.map((group) => {
        const id = `group-${group.criterion ?? (group.name ? 'questionnaire' : 'pieces')}`;
        const progress = progressOf(group.tasks);
        return (
          <section key={id} class="task-group" aria-labelledby={id}>
            <h2 id={id}>
              {group.criterion === null || group.name === null
                ? (group.name?.[lang] ?? w.pieces)
                : w.groupOf(group.criterion, group.name[lang])}
            </h2>
            <div class="progress">
              <p class="progress-text" id={`${id}-progress`}>
                {w.progressText(progress.done, progress.blank, progress.all)}
              </p>
              <progress
                max={progress.all}
                value={progress.done + progress.blank}
                aria-labelledby={`${id}-progress`}
              />
            </div>
            <ol class="tasks">
              {group.tasks.map((task) => (
                <TaskLine
                  key={task.key}
                  visit={visit}
                  slug={slug}
                  task={task}
                  waivers={waivers}
                  work={work}
                />
              ))}
            </ol>
          </section>
        );
      })}
    </>
  );
}

type LineProps = Pick<Props, 'visit' | 'slug' | 'waivers' | 'work'> & { readonly task: Task };

function TaskLine({ visit, slug, task, waivers, work }: LineProps) {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const waiver = waivers.find((one) => one.item === task.key);
  const idle = task.state === 'to-do' && waiver !== undefined;
  return (
    <li class="task" data-state={idle ? 'blank' : task.state}>
      <a class="task-name" href={visit.href(`/candidatures/${slug}${task.path}`)}>
        {task.name[lang]}
      </a>
      <span class="badge" data-tone={idle ? 'blank' : taskTones[task.state]}>
        {idle ? w.waivedTask : taskNames[task.state][lang]}
      </span>
      {task.reason !== null && task.state === 'blank' && <p class="task-reason">{w.reason(task.reason)}</p>}
      {task.kind === 'question' && (
        <TeamworkSummary visit={visit} slug={slug} question={task.key} work={work} />
      )}
      {waiver && <WaiverNote visit={visit} waiver={waiver} />}
    </li>
  );
}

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
  const missing = missingFrom(call.content, draft);
  const open = mayStillChange(candidature.state);
  return page(visit, {
    title: w.dossier,
    crumbs: publicCrumbs(lang, slug, candidature.title),
    heading: {
      kicker: call.name[lang],
      text: w.dossierOf(candidature.title[lang]),
      lead: open && w.lead,
      details: (
        <p>
          <StateBadge visit={visit} candidature={candidature} />
        </p>
      ),
    },
    body: (
      <>
        <StandingNotice visit={visit} candidature={candidature} />
        {file && candidature.standing !== 'historical' && (
          <ExpectedLine visit={visit} expected={file.expected} />
        )}
        {await newerCall(visit, candidature)}
        <TeamVisits visit={visit} slug={slug} visits={await siteVisitsOf(ctx, candidature.id)} />
        {open ? (
          <div class="with-aside">
            <div class="stack">{await taskList(visit, candidature, draft)}</div>
            <aside class="aside">
              {await whatIsMissing(visit, candidature, missing.length)}
              {councilLinks(visit, candidature)}
              <DownloadLinks visit={visit} folder={`/candidatures/${slug}`} />
              {await importLinks(visit, candidature)}
              <Team visit={visit} team={team} />
              <p>
                <a href={visit.href(`/candidatures/${slug}/dossier/equipe`)}>{teamWords.manage[lang]}</a>
              </p>
            </aside>
          </div>
        ) : (
          <Closed visit={visit} candidature={candidature} />
        )}
        {eventsFor(visit.viewer.acting?.role, candidature.state).includes('withdrawn') && (
          <p>
            <a href={visit.href(`/candidatures/${slug}/dossier/retrait`)}>{requestWords.withdraw[lang]}</a>
          </p>
        )}
      </>
    ),
  });
};

async function taskList(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<VNode> {
  const groups = tasksOf(candidature.call.content, draft).filter((group) => group.tasks.length > 0);
  const work = await visibleTeamwork(visit, candidature);
  return (
    <TaskList visit={visit} slug={candidature.slug} groups={groups} waivers={draft.waivers} work={work} />
  );
}

/** The tasks alone: an outside writer sees nothing of the examination. */
async function showToWriter(visit: Visit, candidature: Candidature, draft: SavedDraft): Promise<Response> {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const { slug, call, title, state } = candidature;
  return page(visit, {
    title: w.dossierOf(title[lang]),
    heading: { kicker: call.name[lang] },
    body: mayStillChange(state) ? (
      <div class="with-aside">
        <div class="stack">{await taskList(visit, candidature, draft)}</div>
        <aside class="aside">
          {await whatIsMissing(visit, candidature, missingFrom(call.content, draft).length)}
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
      lead: dossierWords.lead[lang],
      details: <ExternalStatus visit={visit} record={await externalCall(ctx, candidature.id)} />,
    },
    actions: [{ path: `/candidatures/${slug}/externe/appel`, label: w.editCall }],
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
          {await whatIsMissing(visit, candidature, missingFrom(call.content, draft).length)}
          {councilLinks(visit, candidature)}
          <DownloadLinks visit={visit} folder={`/candidatures/${slug}`} />
          {await officeSteps(visit, candidature)}
        </aside>
      </div>
    ),
  });
}

async function whatIsMissing(visit: Visit, candidature: Candidature, count: number): Promise<VNode> {
  const { slug } = candidature;
  const old = (await oldFigures(visit.ctx, candidature)).length;
  const w = inLang(dossierWords, visit.lang);
  return (
    <>
      <h2>{w.missing}</h2>
      {(count > 0 || old === 0) && <p>{w.missingCount(count)}</p>}
      {old > 0 && <p>{oldFigureWords.count[visit.lang](old)}</p>}
      <p class="row">
        <a class="button" href={visit.href(`/candidatures/${slug}/dossier/verification`)}>
          {w.check}
        </a>
        {may(visit.viewer, labelPermissions, 'candidature.file') && (
          <a href={visit.href(`/candidatures/${slug}/${candidature.isExternal ? 'externe' : 'depot'}`)}>
            {dossierNavWords.file[visit.lang]}
          </a>
        )}
      </p>
    </>
  );
}

function councilLinks(visit: Visit, { slug }: Candidature): VNode {
  const { lang } = visit;
  return (
    <>
      <p>
        <a href={visit.href(notePath(slug))}>{noteWords.title[lang]}</a>
      </p>
      <p>
        <a href={visit.href(`/candidatures/${slug}/dossier/deliberations`)}>{outsideVoteWords.title[lang]}</a>
      </p>
    </>
  );
}

function Team({ visit, team }: { visit: Visit; team: readonly TeamMember[] }) {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  return (
    <>
      <h2>{w.team}</h2>
      <ul>
        {team.map((one) => (
          <li key={one.mandateId}>
            {one.name ?? w.erased}, {roleNames[one.role][lang]}{' '}
            <small class="muted">{w.since(formatPartialDate(one.startsOn, lang))}</small>
          </li>
        ))}
      </ul>
    </>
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
