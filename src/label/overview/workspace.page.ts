import { signUpWords } from '#intake/parts.tsx';
import { listRequests, pendingSignUps } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Role, type Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type ChangeKind,
  type KeyFigure,
  rareTab,
  setting,
  shortcut,
  type Task,
  type Tool,
  tab,
  type WorkspaceSource,
} from '#kit/http/workspace.ts';
import { listOrganisations } from '#people/public.ts';
import { draftName } from '../call/call-editor/draft.component.tsx';
import { listEditionDrafts } from '../call/call-editor/queries.ts';
import { callKey } from '../call/calls/late-filing.queries.ts';
import { callDoor } from '../call/calls/opening-period.rules.ts';
import { listCalls } from '../call/calls/queries.ts';
import { draftDeadline } from '../candidature/candidatures/deadline.queries.ts';
import type { ExpectedAct } from '../candidature/candidatures/expected-now.rules.ts';
import { candidatureConflicts, isTeamRole } from '../candidature/candidatures/membership.queries.ts';
import { openingWords } from '../candidature/candidatures/messages.ts';
import {
  type FileNow,
  fileNow,
  filesInProgress,
  pastFiles,
} from '../candidature/candidatures/progress.queries.ts';
import { findCandidature } from '../candidature/candidatures/queries.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { pastWords } from '../core/past.messages.ts';
import { externalTasks, externalTools } from '../elsewhere/external/workspace.page.ts';
import { territoriesPath } from '../elsewhere/past/paths.rules.ts';
import { labelsWithoutTerritory } from '../elsewhere/past/queries.ts';
import { territoryLinkWords } from '../elsewhere/past/territories.messages.ts';
import { silenceDay } from '../examination/decisions/appeal-clock.rules.ts';
import { chainWords } from '../examination/decisions/messages.ts';
import { signaturesBy } from '../examination/decisions/queries.ts';
import { type DecisionLine, listDecisionFiles } from '../examination/decisions/record.queries.ts';
import { outcomeNames } from '../examination/decisions/team.messages.ts';
import { juryWords } from '../examination/jury/messages.ts';
import { sessionOfCandidature } from '../examination/jury/sessions.queries.ts';
import { entrustedTo, invitationsOf } from '../examination/scoring/expertise.queries.ts';
import { findReview } from '../examination/scoring/reviews.queries.ts';
import { siteVisitsOf } from '../examination/site-visits/queries.ts';
import { followUpWords } from '../held/follow-up/messages.ts';
import { answersFor } from '../model/approval-chain.rules.ts';
import { takesReviews } from '../model/candidature-states.rules.ts';
import { labelStates } from '../model/label-on.rules.ts';
import { labelRequests } from '../model/request-life.rules.ts';
import { labelTasks } from './label-tasks.page.ts';
import { candidatureNamedBy, lastDecisionsOf, lastFiled } from './last-decisions.queries.ts';

export const workspaceWords = {
  candidatures: { fr: 'Toutes les candidatures', en: 'All applications' },
  labelApplications: { fr: 'Candidatures au label', en: 'Label applications' },
  examine: { fr: 'À instruire', en: 'To review' },
  decisions: { fr: 'Décisions', en: 'Decisions' },
  jury: { fr: 'Comité d’experts', en: 'Expert committee' },
  deadlines: { fr: 'Échéances des labels', en: 'Label deadlines' },
  expertise: { fr: 'Mes évaluations', en: 'My reviews' },
  profile: { fr: 'Mon profil d’expert', en: 'My expert profile' },
  profileAbout: { fr: 'Vos compétences et vos liens d’intérêts.', en: 'Your skills and declared interests.' },
  chainAbout: {
    fr: 'Qui approuve et qui signe une décision, dans quel ordre.',
    en: 'Who approves and signs a decision, and in which order.',
  },
  dossier: { fr: 'Ouvrir le dossier', en: 'Open the application' },
  hasFiled: { fr: 'a déposé sa candidature', en: 'submitted its application' },
  publish: { fr: 'Terminer et publier l’appel', en: 'Finish and publish the call' },
  answerCall: { fr: 'Répondre à l’appel', en: 'Apply to the call' },
  read_summary: { fr: 'Répondre à la synthèse', en: 'Reply to the summary' },
  open_draft: { fr: 'Ouvrir le dossier complet', en: 'Start the full application' },
  finish_draft: { fr: 'Compléter le dossier de candidature', en: 'Fill in the application' },
  check_completeness: {
    fr: 'Vérifier si le dossier est complet',
    en: 'Check that the application is complete',
  },
  complete_file: {
    fr: 'Compléter le dossier et le déposer à nouveau',
    en: 'Add the missing items and resubmit the application',
  },
  answer_requests: { fr: 'Répondre aux demandes', en: 'Reply to the requests' },
  read_answers: { fr: 'Lire les réponses de l’équipe', en: 'Read the team’s answers' },
  go_on: { fr: 'Poursuivre l’instruction', en: 'Continue the review' },
  choose_session: { fr: 'Recueillir l’avis du comité', en: 'Get the committee’s opinion' },
  give_advice: { fr: 'Rédiger l’avis du comité', en: 'Write the committee’s opinion' },
  lift_or_end: {
    fr: 'Lever la suspension ou retirer le label',
    en: 'Lift the suspension or withdraw the label',
  },
  writer: { fr: 'Rédiger la décision', en: 'Write the decision' },
  signature: { fr: 'Approuver ou signer la décision', en: 'Approve or sign the decision' },
  telling: { fr: 'Prévenir le candidat', en: 'Notify the applicant' },
  candidate: { fr: 'Répondre à la décision envisagée', en: 'Reply to the proposed decision' },
  appeal: { fr: 'Répondre au recours', en: 'Reply to the appeal' },
  visit: { fr: 'Répondre au compte rendu de visite', en: 'Reply to the visit report' },
  invitation: { fr: 'Répondre à l’invitation', en: 'Reply to the invitation' },
  review: { fr: 'Rendre mon avis', en: 'Submit my review' },
} as const;

const team: readonly Role[] = ['territory_lead', 'territory_editor'];
const office: readonly Role[] = ['programme_office'];
const examiners = officePermissions['instruction.read'];

const toolPages: readonly (readonly [tool: Tool, roles: readonly Role[]])[] = [
  [shortcut('/candidatures/nouvelle', openingWords.title), ['territory_lead']],
  [tab('candidatures', '/instruction', workspaceWords.examine), examiners],
  [tab('candidatures', '/jury', workspaceWords.jury, ['/jurys/label']), office],
  [tab('candidatures', '/jury/experts', juryWords.experts), office],
  [tab('candidatures', '/decisions', workspaceWords.decisions), examiners],
  [
    tab('candidatures', '/candidatures', workspaceWords.candidatures, ['/candidatures']),
    [...examiners, 'expert'],
  ],
  [tab('ownApplications', '/candidatures', workspaceWords.labelApplications, ['/candidatures']), team],
  [tab('labels', '/labels/echeances', workspaceWords.deadlines), examiners],
  [tab('reviews', '/expertise', workspaceWords.expertise), ['expert']],
  [setting('/decisions/circuit', chainWords.title, workspaceWords.chainAbout), examiners],
  [setting('/expertise/profil', workspaceWords.profile, workspaceWords.profileAbout), ['expert']],
];

const officeChanges: readonly ChangeKind[] = [
  { event: 'call.published', path: '/appels', label: { fr: 'Appel publié', en: 'Call published' } },
  {
    event: 'completeness.accepted',
    path: '/instruction',
    label: { fr: 'Dossier déclaré complet', en: 'Application confirmed as complete' },
  },
  {
    event: 'advice.given',
    path: '/instruction',
    label: { fr: 'Avis du comité rendu', en: 'Committee opinion issued' },
  },
  { event: 'decision.taken', path: '/decisions', label: { fr: 'Décision prise', en: 'Decision taken' } },
];

const teamChanges: readonly ChangeKind[] = [
  {
    event: 'candidature.opened',
    path: '/candidatures',
    label: { fr: 'Candidature ouverte', en: 'Application started' },
  },
  {
    event: 'candidature.filed',
    path: '/candidatures',
    label: { fr: 'Candidature déposée', en: 'Application submitted' },
  },
];

/** Who does each expected act, and where. Decisions follow their approval chain instead. */
const actPages: readonly (readonly [ExpectedAct & keyof typeof workspaceWords, readonly Role[], string])[] = [
  ['open_draft', ['territory_lead'], '/candidatures/:slug/synthese'],
  ['finish_draft', team, '/candidatures/:slug/dossier'],
  ['complete_file', team, '/candidatures/:slug/dossier/echanges'],
  ['answer_requests', ['territory_lead'], '/candidatures/:slug/dossier/echanges'],
  ['read_summary', office, '/candidatures/:slug/synthese'],
  ['check_completeness', office, '/instruction/:slug/completude'],
  ['read_answers', office, '/instruction/:slug/demandes'],
  ['go_on', office, '/instruction/:slug'],
  ['choose_session', office, '/instruction/:slug'],
  ['give_advice', office, '/jury'],
  ['lift_or_end', ['deciding_authority'], '/decisions/:slug'],
];

/** Names the application of an entry, unless the reader has a conflict of interest with it. */
function withFileName(kind: ChangeKind, viewer: Viewer): ChangeKind {
  const find: ChangeKind['find'] = async (ctx, subject) => {
    const file = await candidatureNamedBy(ctx, subject);
    if (!file || (await candidatureConflicts(ctx, viewer)).has(file.slug)) return null;
    return { name: file.title, path: `/instruction/${file.slug}` };
  };
  return { ...kind, find };
}

async function territoryTasks(ctx: Ctx): Promise<Task[]> {
  const count = (await labelsWithoutTerritory(ctx)).length;
  const { fr, en } = territoryLinkWords.task;
  return count === 0
    ? []
    : [{ path: territoriesPath, label: { fr: fr(count), en: en(count) }, count, due: null }];
}

export const workspace: WorkspaceSource = {
  dependsOn: ['label', 'council/deliberation'],
  async tools({ acting }, ctx) {
    if (!acting) return [];
    const inTeam = isTeamRole(acting.role);
    // Without a programme here, a team has no published call to answer.
    const hasCalls = async (): Promise<boolean> =>
      hasArea(ctx, 'labels') && (await listOrganisations(ctx)).some((one) => one.kind === 'programme_office');
    if (inTeam && !(await hasCalls())) return externalTools(acting.role);
    if (!hasArea(ctx, 'labels')) return [];
    const files = inTeam ? await filesInProgress(ctx, acting.organisationId) : [];
    const held = files.find(({ state }) => labelStates.includes(state));
    const external = inTeam ? externalTools(acting.role) : [];
    return [
      ...files
        .map((file) => task(workspaceWords.dossier, file, '/candidatures/:slug/dossier'))
        .map(
          ({ path, label }): Tool => ({
            kind: 'searched',
            path,
            label,
            place: workspaceWords.labelApplications,
            words: '',
          }),
        ),
      ...toolPages.filter(([, roles]) => roles.includes(acting.role)).map(([tool]) => tool),
      ...(office.includes(acting.role) ? [tab('labels', '/labels/anterieurs', pastWords.title)] : []),
      ...external,
      ...(held ? [rareTab('ownApplications', `/candidatures/${held.slug}/suivi`, followUpWords.title)] : []),
    ];
  },
  figures,
  async decisions(ctx, { acting }) {
    if (!acting || !isTeamRole(acting.role)) return [];
    return (await lastDecisionsOf(ctx, acting.organisationId)).map(({ slug, title, outcome, at }) => ({
      path: `/candidatures/${slug}/decision`,
      label: {
        fr: `${title.fr}\u00a0: ${outcomeNames[outcome].fr}`,
        en: `${title.en}: ${outcomeNames[outcome].en}`,
      },
      day: civilDay(at),
    }));
  },
  async happenings(ctx, viewer) {
    if (!may(viewer, officePermissions, 'instruction.read')) return [];
    const conflicts = await candidatureConflicts(ctx, viewer);
    return (await lastFiled(ctx))
      .filter(({ slug }) => !conflicts.has(slug))
      .map(({ slug, title, at }) => ({
        path: `/instruction/${slug}`,
        name: title,
        label: workspaceWords.hasFiled,
        day: civilDay(at),
        icon: 'document',
      }));
  },
  changes(viewer) {
    const role = viewer.acting?.role;
    if (role && isTeamRole(role)) return teamChanges;
    return examiners.some((one) => one === role)
      ? officeChanges.map((kind) => withFileName(kind, viewer))
      : [];
  },
  async tasks(ctx, viewer) {
    const { acting, personId } = viewer;
    if (!acting || personId === null) return [];
    const { role } = acting;
    if (role === 'expert') return expertTasks(ctx, personId);
    const inTeam = isTeamRole(role);
    if (!inTeam && !may(viewer, officePermissions, 'instruction.read')) return [];
    const conflicts = inTeam ? null : await candidatureConflicts(ctx, viewer);
    const files = (await filesInProgress(ctx, inTeam ? acting.organisationId : null)).filter(
      (one) => !conflicts?.has(one.slug),
    );
    const slugs = new Set(files.map((one) => one.slug));
    const tasks = await callTasks(ctx, role, files);
    if (role === 'programme_office') tasks.push(...(await signUpTasks(ctx)), ...(await territoryTasks(ctx)));
    if (inTeam) tasks.push(...(await externalTasks(ctx, acting.organisationId, role)));
    for (const file of files) tasks.push(...(await fileTasks(ctx, role, file)));
    for (const line of await listDecisionFiles(ctx))
      if (slugs.has(line.candidature.slug)) tasks.push(...decisionTasks(viewer, line));
    const past = inTeam ? await pastFiles(ctx, acting.organisationId) : [];
    for (const { what, file, path, due } of await labelTasks(ctx, role, [...files, ...past]))
      tasks.push(task(what, file, path, due));
    return tasks;
  },
};

async function figures(ctx: Ctx, viewer: Viewer): Promise<KeyFigure[]> {
  if (viewer.acting?.role === 'expert' && viewer.personId !== null) {
    const value = (await entrustedTo(ctx, viewer.personId)).length;
    return [
      {
        path: '/expertise',
        label: { fr: 'Dossiers qui vous sont confiés', en: 'Applications assigned to you' },
        value,
      },
    ];
  }
  const label = { fr: 'Candidatures en cours', en: 'Active applications' };
  if (!may(viewer, officePermissions, 'instruction.read')) return [];
  const open = (await listCalls(ctx)).filter((call) => callDoor(call, ctx.now()).kind === 'open');
  const conflicts = await candidatureConflicts(ctx, viewer);
  const files = (await filesInProgress(ctx, null)).filter((one) => !conflicts.has(one.slug));
  return [
    {
      path: '/instruction',
      label,
      value: files.length,
    },
    { path: '/appels', label: { fr: 'Appels ouverts', en: 'Open calls' }, value: open.length },
  ];
}

function task(
  what: Said,
  { slug = '', title }: { slug?: string; title: Said },
  path: string,
  due: string | null = null,
): Task {
  return {
    path: path.replace(':slug', slug),
    label: { fr: `${what.fr} : ${title.fr}`, en: `${what.en}: ${title.en}` },
    due,
  };
}

async function callTasks(ctx: Ctx, role: Role, files: readonly FileNow[]): Promise<Task[]> {
  if (role === 'programme_office')
    return (await listEditionDrafts(ctx)).map((one) =>
      task(
        workspaceWords.publish,
        { title: { fr: draftName(one, 'fr'), en: draftName(one, 'en') } },
        `/appels/brouillons/${one.slug}`,
      ),
    );
  if (role !== 'territory_lead' || files.length > 0) return [];
  return (await listCalls(ctx))
    .filter((call) => callDoor(call, ctx.now()).kind === 'open')
    .map(({ slug, name, closes }) =>
      task(
        workspaceWords.answerCall,
        { title: name },
        `/candidatures/nouvelle?appel=${slug}`,
        closes && lastDay(closes),
      ),
    );
}

/** Where no mail leaves, the office confirms each sign-up. */
async function signUpTasks(ctx: Ctx): Promise<Task[]> {
  const waiting = await pendingSignUps(ctx, 'needs_approval', true);
  return (waiting.length === 0 ? [] : await listCalls(ctx)).flatMap(({ slug, name }) => {
    const count = waiting.filter((one) => one.call === callKey(slug)).length;
    const path = '/appels/:slug/inscriptions';
    return count === 0 ? [] : [{ ...task(signUpWords.toApprove, { slug, title: name }, path), count }];
  });
}

async function fileTasks(ctx: Ctx, role: Role, file: FileNow): Promise<Task[]> {
  const closes = file.state === 'draft' ? await filingDay(ctx, file) : null;
  const tasks: Task[] = [];
  for (const { act, due } of file.expected)
    for (const [one, roles, path] of actPages)
      if (one === act && roles.includes(role))
        tasks.push({
          ...task(workspaceWords[one], file, (await recordPath(ctx, act, file)) ?? path, due ?? closes),
          verb: act === 'finish_draft' ? 'write' : undefined,
        });
  const visits =
    file.state === 'co_construction' && role === 'territory_lead' ? await siteVisitsOf(ctx, file.id) : [];
  for (const { id, awaits } of visits)
    if (awaits && awaits >= civilDay(ctx.now()))
      tasks.push(task(workspaceWords.visit, file, `/candidatures/:slug/dossier/visites/${id}`, awaits));
  return tasks;
}

/** The page of the request or the opinion that an act is about, rather than their list. */
async function recordPath(ctx: Ctx, act: ExpectedAct, { id }: FileNow): Promise<string | undefined> {
  if (act === 'read_answers') {
    const request = (await listRequests(ctx, labelRequests, id)).find((one) => one.state === 'answered');
    return request && `/instruction/:slug/demandes/${request.id}`;
  }
  const session = act === 'give_advice' && (await sessionOfCandidature(ctx, id));
  return session ? `/jury/${session.slug}/avis/:slug` : undefined;
}

async function filingDay(ctx: Ctx, { slug }: FileNow): Promise<string | null> {
  const candidature = present(await findCandidature(ctx, slug), 'a listed file exists');
  return (await draftDeadline(ctx, candidature))?.closesOn ?? null;
}

function decisionTasks(
  { acting, personId }: Viewer,
  { candidature, waits, appeals, draft }: DecisionLine,
): Task[] {
  const path = '/decisions/:slug';
  const tasks =
    acting?.role === 'deciding_authority'
      ? appeals.map((one) => task(workspaceWords.appeal, candidature, path, silenceDay(one.at)))
      : [];
  const hasSigned = draft?.state === 'in_approval' && signaturesBy(draft, personId).length > 0;
  if (waits && 'step' in waits && answersFor(waits.step, acting) && !hasSigned)
    tasks.push(task(workspaceWords[waits.kind], candidature, path));
  if (!waits && candidature.state === 'in_audit' && acting?.role === 'programme_office')
    tasks.push(task(workspaceWords.writer, candidature, path));
  // Only an intention that the team was told of: a draft decision is confidential.
  const notice = draft?.notices.at(-1);
  if (waits?.kind === 'candidate' && notice?.reply === null && acting?.role === 'territory_lead')
    tasks.push(task(workspaceWords.candidate, candidature, '/candidatures/:slug/decision', notice.lastDay));
  return tasks;
}

async function expertTasks(ctx: Ctx, expertId: string): Promise<Task[]> {
  const tasks = (await invitationsOf(ctx, expertId))
    .filter((one) => one.answer === null)
    .map((one) =>
      task(
        workspaceWords.invitation,
        { title: { fr: one.title_fr, en: one.title_en } },
        '/expertise',
        one.sits_on,
      ),
    );
  for (const one of await entrustedTo(ctx, expertId)) {
    const review = await findReview(ctx, one.assignmentId);
    const file = await fileNow(ctx, one.slug);
    if (review?.state !== 'given' && file && takesReviews(file.state))
      tasks.push(task(workspaceWords.review, one, `/expertise/${one.assignmentId}`, one.sitsOn));
  }
  return tasks;
}
