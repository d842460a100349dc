import { colleagueWords, messageWords } from '#intake/parts.tsx';
import { accessSubject, contactNeeds, pendingSignUps } from '#intake/public.ts';
import { decisionPath, hasFreedRoom, waitingLists } from '#jury/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { KeyFigure, Task, WorkspaceSource } from '#kit/http/workspace.ts';
import { companyFilings } from '../applications/company.queries.ts';
import { juryCallOf, openRequests, waitingWriters } from '../applications/queries.ts';
import { examines, isRecent } from '../applications/rules.ts';
import { type Application, isUndecided } from '../calls/application.rules.ts';
import {
  applicationPath,
  applicationsPath,
  applyPath,
  callPath,
  callSubject,
  manages,
  type PlaceCall,
  phaseOf,
} from '../calls/call.rules.ts';
import { applicationsOf, listCalls, type StateCounts, stateCounts, winnersOf } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { taskWords } from './messages.ts';

function task(call: PlaceCall, what: Said, path: string, more: Partial<Task> = {}): Task {
  const label = { fr: `${what.fr} : ${call.title.fr}`, en: `${what.en}: ${call.title.en}` };
  return { path, label, due: null, area: 'places', ...more };
}

function requestsPath(call: PlaceCall, applicationId: string): string {
  return `${applicationPath(call, applicationId)}#demandes`;
}

function ownApplications(ctx: Ctx, viewer: Viewer): Promise<Application[]> | Application[] {
  const { acting } = viewer;
  return acting && may(viewer, outreachPermissions, 'call.apply')
    ? applicationsOf(ctx, [acting.organisationId])
    : [];
}

export const placesWorkspace: WorkspaceSource = {
  dependsOn: ['outreach', accessSubject],
  tools: () => [],
  figures: async (ctx, viewer) => {
    const own = (await ownApplications(ctx, viewer)).filter(isUndecided);
    const calls = own.length > 0 ? (await listCalls(ctx)).filter((one) => one.state === 'published') : [];
    return own.flatMap(({ id, callId }): KeyFigure[] => {
      const call = calls.find((one) => one.id === callId);
      if (!call) return [];
      return [
        {
          path: applicationPath(call, id),
          label: taskWords.pending,
          value: 1,
          partOf: 'own pending applications',
        },
      ];
    });
  },
  tasks: async (ctx, viewer) => {
    if (may(viewer, outreachPermissions, 'call.manage')) return teamTasks(ctx, viewer);
    const own = await ownApplications(ctx, viewer);
    return own.length > 0 ? applicantTasks(ctx, own) : [];
  },
};

/** The one step that moves the call on. */
function nextStep(call: PlaceCall, { filed = 0, chosen = 0 }: StateCounts, at: Date): Task[] {
  const phase = phaseOf(call, at);
  if (phase === 'draft') return [task(call, taskWords.publish, callPath(call))];
  if (phase !== 'closed' && phase !== 'decided') return [];
  if (filed > 0) return [task(call, taskWords.decide, decisionPath(juryCallOf(call)), { count: filed })];
  return phase === 'closed' && chosen > 0 ? [task(call, taskWords.publishWinners, callPath(call))] : [];
}

async function messageTasks(ctx: Ctx, viewer: Viewer, calls: readonly PlaceCall[]): Promise<Task[]> {
  const writers = await waitingWriters(
    ctx,
    calls.map((one) => one.id),
  );
  return writers.flatMap((writer) => {
    const call = calls.find((one) => one.id === writer.callId);
    if (!call || !examines(viewer, call, writer)) return [];
    const what = {
      fr: `${messageWords.task.fr} (${writer.name})`,
      en: `${messageWords.task.en} (${writer.name})`,
    };
    return task(call, what, requestsPath(call, writer.id));
  });
}

async function contactTasks(ctx: Ctx, viewer: Viewer, calls: readonly PlaceCall[]): Promise<Task[]> {
  const filed = await companyFilings(ctx, calls);
  const needs = await contactNeeds(ctx, filed);
  return filed.flatMap((one) => {
    const need = needs.get(one.id);
    const call = need && calls.find(({ id }) => id === one.callId);
    if (!need || !call || !examines(viewer, call, one)) return [];
    const isOver = one.state === 'refused' || !isRecent(call, one, civilDay(ctx.now()));
    if (isOver && !need.isAsked) return [];
    const { fr, en } = colleagueWords[need.isLost ? 'lost' : 'asked'];
    return task(
      call,
      { fr: `${fr} (${one.name})`, en: `${en} (${one.name})` },
      applicationPath(call, one.id),
    );
  });
}

async function teamTasks(ctx: Ctx, viewer: Viewer): Promise<Task[]> {
  const managed = (await listCalls(ctx)).filter((one) => manages(viewer, one));
  if (managed.length === 0) return [];
  const calls = managed.filter((one) => one.state !== 'cancelled');
  const counts = await stateCounts(ctx, calls);
  const requests = await openRequests(
    ctx,
    calls.map((one) => one.id),
  );
  const signUps = await pendingSignUps(ctx, 'needs_approval', true);
  const waitingOf = await waitingLists(ctx, calls.map(callSubject));
  const tasks = [...(await messageTasks(ctx, viewer, managed)), ...(await contactTasks(ctx, viewer, calls))];
  for (const call of calls) {
    const count = counts.get(call.id) ?? {};
    const left = BigInt(call.places - (count.chosen ?? 0));
    const unseated =
      call.prize === 'cohort' && call.resultsAt
        ? (await winnersOf(ctx, call)).filter((one) => !one.actor && !one.isOutside)
        : [];
    const answered = requests.filter((one) => one.callId === call.id && one.state === 'answered');
    const only = answered.length === 1 && answered.find((one) => examines(viewer, call, one));
    const answersPath = only
      ? requestsPath(call, only.applicationId)
      : `${applicationsPath(call)}?demandes-min=1`;
    const queues = [
      [taskWords.approve, callPath(call), signUps.filter((one) => one.call === callSubject(call)).length],
      [taskWords.readAnswers, answersPath, answered.length],
      [taskWords.link, callPath(call), unseated.length],
    ] as const;
    tasks.push(
      ...nextStep(call, count, ctx.now()),
      ...queues.flatMap(([what, path, count]) => (count > 0 ? task(call, what, path, { count }) : [])),
    );
    if (hasFreedRoom(waitingOf(callSubject(call)), left, () => (count.waiting ?? 0) > 0))
      tasks.push(task(call, taskWords.takeNext, decisionPath(juryCallOf(call))));
  }
  return tasks;
}

export async function applicantTasks(ctx: Ctx, own: readonly Application[]): Promise<Task[]> {
  const calls = (await listCalls(ctx)).filter((one) => one.state === 'published');
  const requests = await openRequests(
    ctx,
    own.map((one) => one.callId),
  );
  return own.flatMap(({ id, callId, state, organisationId }) => {
    const call = calls.find((one) => one.id === callId);
    const asked = requests.find((one) => one.applicationId === id && one.state === 'asked');
    if (call && asked) return task(call, taskWords.answer, requestsPath(call, id), { due: asked.due });
    if (!call || state !== 'draft' || phaseOf(call, ctx.now()) !== 'open') return [];
    return task(call, taskWords.finish, `${applyPath(call)}?pour=${organisationId}`, { due: call.closesOn });
  });
}
