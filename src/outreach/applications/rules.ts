import { type AskedRequest, type RequestStore, sharedRequests } from '#intake/public.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { Filed } from '#kit/questionnaire/files.ts';
import { type Application, isApplicant, isInPlay, isUndecided } from '../calls/application.rules.ts';
import {
  applicationPath,
  type CallWithQuestions,
  manages,
  type PlaceCall,
  phaseOf,
  questionsOf,
} from '../calls/call.rules.ts';

export const placeRequests: RequestStore = {
  ...sharedRequests,
  earlier: { schema: 'outreach', ownerColumn: 'application_id' },
};
export const requestReasons = ['question', 'missing', 'incorrect'] as const;

/** A manager who also acts for the applicant is only its applicant. */
export function examines(
  viewer: Viewer,
  call: PlaceCall,
  { organisationId }: Pick<Application, 'organisationId'>,
): boolean {
  return manages(viewer, call) && !viewer.mandates.some((one) => one.organisationId === organisationId);
}

/** Whoever fills it in: its company, or the team for one that it files itself. Only they read a draft. */
export function isAuthor(viewer: Viewer, call: PlaceCall, application: Application): boolean {
  return application.organisationId === null ? manages(viewer, call) : isApplicant(viewer, application);
}

export function asksCorrection({ reason, state }: AskedRequest): boolean {
  return reason !== 'question' && reason !== 'message' && state !== 'resolved';
}

/**
 * Why its author cannot submit it at this moment, or null. A company files and corrects while the call is open, and later corrects on request.
 * The team can also file a late application, until the winners are public.
 */
export function whyNotFiled(
  call: PlaceCall,
  { state, isByTeam }: { readonly state: Application['state']; readonly isByTeam: boolean },
  requests: readonly AskedRequest[],
  at: Date,
): 'CALL_CANCELLED' | 'CALL_NOT_OPEN' | 'NO_CORRECTION' | null {
  const phase = phaseOf(call, at);
  if (phase === 'cancelled') return 'CALL_CANCELLED';
  const isOpen = phase === 'open' || (isByTeam && phase === 'closed');
  if (state === 'draft' || state === 'withdrawn') return isOpen ? null : 'CALL_NOT_OPEN';
  if (state === 'refused' || state === 'renounced') return 'NO_CORRECTION';
  const isFree = isByTeam || (isOpen && isUndecided({ state }));
  return isFree || requests.some(asksCorrection) ? null : 'NO_CORRECTION';
}

/** What leaving makes of it. Null where there is nothing to leave. */
export function stateOnLeaving({ state }: Application): 'withdrawn' | 'renounced' | null {
  if (state === 'filed') return 'withdrawn';
  return state === 'chosen' || state === 'waiting' ? 'renounced' : null;
}

export function takesRequests(call: PlaceCall, application: Application): boolean {
  return call.state === 'published' && (isUndecided(application) || application.state === 'chosen');
}

/** A draft follows the latest questionnaire, and a correction keeps the one under which it was filed. */
export function versionToFill({ versions }: CallWithQuestions, application: Application | null): number {
  const isKept = application !== null && application.state !== 'draft' && application.state !== 'withdrawn';
  return isKept ? application.version : versions.length;
}

/** An application that was filed without a SIRET can be corrected without one, even if the call no longer accepts founders. */
export function mayLackSiret(call: PlaceCall, application: Application | null): boolean {
  const isFiledWithout =
    application !== null && isInPlay(application) && application.siret === null && !application.abroad;
  return call.allowsFounders === true || (isFiledWithout && application.organisationId !== null);
}

export function filesPath(call: PlaceCall, id: string): string {
  return `${applicationPath(call, id)}?vue=pieces`;
}

/** What decides which file questions an application shows. */
export function filedOf(call: CallWithQuestions, { name, siret, version, answers }: Application): Filed {
  return { questionnaire: questionsOf(call, version), answers, ownTexts: { name, siret: siret ?? '' } };
}

/** A company writes about what it has filed, whatever was decided. */
export function takesMessages({ state, organisationId }: Application): boolean {
  return state !== 'draft' && organisationId !== null;
}

/** How long after its call closed a decided application stays on a company's first page. */
const decidedDays = 120;

export function isRecent(call: PlaceCall, application: Pick<Application, 'state'>, today: string): boolean {
  return isUndecided(application) || today <= addDays(call.closesOn, decidedDays);
}
