import { colleagueWords, messageWords, signUpWords } from '#intake/parts.tsx';
import { contactNeeds, isMessage, latePermissions, pendingSignUps } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Task } from '#kit/http/workspace.ts';
import { filingWords } from '../applications/drafts.messages.ts';
import { draftsOf } from '../applications/drafts.queries.ts';
import { owesSiret } from '../applications/forms.rules.ts';
import { founderWords } from '../applications/founder.messages.ts';
import { callWords } from '../calls/messages.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { stateOf, takesRequests } from '../model/application-state.rules.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { needsClosureReview } from '../model/closure.rules.ts';
import {
  applicationPath,
  applyPath,
  callPath,
  callSubject,
  exchangesPath,
  giveSiretPath,
} from '../model/paths.rules.ts';
import { manages, mayQuestion } from '../model/rights.rules.ts';

function labelOf(what: Said, about: Said): Said {
  return { fr: `${what.fr} : ${about.fr}`, en: `${what.en}: ${about.en}` };
}

function requestTasks(applications: readonly Application[], state: 'asked' | 'answered', what: Said): Task[] {
  return applications.flatMap((one) => {
    const waiting = one.openRequests.filter((request) => request.state === state && !isMessage(request));
    if (waiting.length === 0 || !takesRequests(one)) return [];
    const name = `${one.title} (${presentName(one)})`;
    const [due = null] = state === 'asked' ? waiting.flatMap((request) => request.due ?? []).sort() : [];
    return [{ path: exchangesPath(one.id), label: labelOf(what, { fr: name, en: name }), due }];
  });
}

function messageTasks(applications: readonly Application[]): Task[] {
  return applications
    .filter((one) => one.openRequests.some(isMessage))
    .map(({ id, title, beneficiary }) => {
      const name = `${title} (${beneficiary})`;
      return {
        path: exchangesPath(id),
        label: labelOf(messageWords.task, { fr: name, en: name }),
        due: null,
      };
    });
}

export function applicantRequestTasks(filed: readonly Application[]): Task[] {
  const sirets = filed.filter(owesSiret).map(({ id, title }) => ({
    path: giveSiretPath(id),
    label: labelOf(founderWords.giveSiret, { fr: title, en: title }),
    due: null,
  }));
  return [...requestTasks(filed, 'asked', filingWords.answer), ...sirets];
}

/**
 * Requests to answer and calls to apply to. A call without a last day would stay on the list for ever: only an organisation with
 * a draft, or a newly invited one, gets it.
 */
export async function applyingTasks(
  { ctx, today, viewer }: ActionContext,
  calls: readonly Call[],
  filed: readonly Application[],
): Promise<Task[]> {
  if (!viewer.acting) return [];
  const { organisationId, role } = viewer.acting;
  const drafts = await draftsOf(ctx, [organisationId]);
  const permissions = await latePermissions(ctx, { organisationId });
  const isNewlyInvited = role === 'beneficiary' && filed.length === 0 && drafts.length === 0;
  const toApply = calls.flatMap((call): Task[] => {
    const state = callState(call, ctx.now());
    const late = permissions.find((one) => one.call === callSubject(call.id) && one.until >= today);
    const hasDraft = drafts.some((one) => one.callId === call.id);
    const isOpen = state === 'open' || (state === 'closed' && late !== undefined);
    const isSuggested =
      (call.closesOn !== null || isNewlyInvited) && !filed.some((one) => one.call.id === call.id);
    if (!isOpen || !(hasDraft || isSuggested)) return [];
    const path = hasDraft ? applyPath(call, organisationId) : `${callPath(call)}/demande`;
    return [
      {
        path,
        label: labelOf(callWords.apply, call.title),
        due: state === 'open' ? call.closesOn : (late?.until ?? null),
      },
    ];
  });
  return [...applicantRequestTasks(filed), ...toApply];
}

async function contactTasks(context: ActionContext, applications: readonly Application[]): Promise<Task[]> {
  const needs = await contactNeeds(context.ctx, applications);
  return applications.flatMap((one) => {
    const need = needs.get(one.id);
    if (!need || !mayQuestion(context, one)) return [];
    const isUnderWay = one.decision === null || stateOf(one) === 'running' || needsClosureReview(one);
    if (!isUnderWay && !need.isAsked) return [];
    const name = `${one.title} (${presentName(one)})`;
    const label = labelOf(colleagueWords[need.isLost ? 'lost' : 'asked'], { fr: name, en: name });
    return { path: applicationPath(one.id), label, due: null };
  });
}

/** Replies to read, contacts to name, and sign-ups to approve where no mail leaves. */
export async function intakeTasks(
  hand: ActionContext,
  calls: readonly Call[],
  applications: readonly Application[],
): Promise<Task[]> {
  const managed = calls.filter((one) => manages(hand, one.envelope));
  if (managed.length === 0) return [];
  const signUps = await pendingSignUps(hand.ctx, 'needs_approval', true);
  const toApprove = managed.flatMap((call) => {
    const count = signUps.filter((one) => one.call === callSubject(call.id)).length;
    const label = labelOf(signUpWords.toApprove, call.title);
    return count === 0
      ? []
      : [{ path: `${callPath(call)}/invitation#inscriptions`, label, due: null, count }];
  });
  const own = applications.filter((one) => one.openRequests.length > 0 && mayQuestion(hand, one));
  return [
    ...requestTasks(own, 'answered', filingWords.read),
    ...messageTasks(own),
    ...(await contactTasks(hand, applications)),
    ...toApprove,
  ];
}
