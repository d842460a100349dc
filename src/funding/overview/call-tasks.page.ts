import { nextStepNames } from '#intake/parts.tsx';
import { nextStepOf, stepTabs } from '#intake/public.ts';
import { decisionPath, juryPath, scoringProgress } from '#jury/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Task } from '#kit/http/workspace.ts';
import { listedCall } from '../calls/listing.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { steps } from '../model/application-state.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { applicationPath, callApplicationsPath, callSubject, juryKind } from '../model/paths.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { groupedMin } from './grouped-tasks.page.ts';

const examinationPath = ({ id }: Application): string => `${applicationPath(id)}/${steps.propose.noun}`;

/**
 * Replaces the tasks to examine a call's applications one by one with the call's next step. A call without a jury and with very
 * few applications keeps them.
 */
export async function withCallSteps(
  context: ActionContext,
  calls: readonly Call[],
  applications: readonly Application[],
  tasks: readonly Task[],
): Promise<Task[]> {
  const { ctx } = context;
  const paths = new Set(tasks.map((one) => one.path));
  const byCall = Map.groupBy(applications, (one) => one.call.id);
  const replaced = new Set<string>();
  const added: Task[] = [];
  for (const call of calls) {
    const own = byCall.get(call.id) ?? [];
    const waiting = own.filter((one) => paths.has(examinationPath(one)));
    if (waiting.length === 0) continue;
    const ids = waiting.map((one) => one.id);
    const scoring = await scoringProgress(ctx, callSubject(call.id), ids);
    if (scoring === null && waiting.length < groupedMin) continue;
    // The jury's pages are closed to a member of an applicant's team.
    const isBarred = own.some((one) => isInterested(context, one));
    const step = isBarred ? 'read' : nextStepOf(listedCall(call, ctx.now()), scoring);
    const jury = { kind: juryKind, slug: call.slug };
    const tabs = {
      applications: callApplicationsPath(call),
      jury: juryPath(jury),
      decision: decisionPath(jury),
    };
    const { fr, en } = nextStepNames[step];
    const label = { fr: `${fr} : ${call.title.fr}`, en: `${en}: ${call.title.en}` };
    added.push({ path: tabs[stepTabs[step]], label, due: null, count: waiting.length });
    for (const one of waiting) replaced.add(examinationPath(one));
  }
  return [...added, ...tasks.filter((one) => !replaced.has(one.path))];
}
