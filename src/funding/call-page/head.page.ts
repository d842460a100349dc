// What a grant call gives the heading that every call has.

import { type CallHead, callPageWords, lateFilingWords, nextStepLink } from '#intake/parts.tsx';
import { type CallLink, type CallTabPaths, nextStepOf } from '#intake/public.ts';
import { decisionPath, juryPath, ownApplicant, scoringProgress } from '#jury/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { isCompanyRole } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { deadlineFor } from '../applications/drafts.queries.ts';
import { juryCallOf } from '../applications/jury.queries.ts';
import { grantListing, listedCall } from '../calls/listing.queries.ts';
import { callWords, reportFormWords } from '../calls/messages.ts';
import { mayAddRules } from '../calls/versions.queries.ts';
import { type Call, callState } from '../model/call.rules.ts';
import {
  applyPath,
  callApplicationsPath,
  callCopyPath,
  callPath,
  callTabPaths,
} from '../model/paths.rules.ts';
import { applicantMandates, manages, oversees, withAnyMandate } from '../model/rights.rules.ts';

/** The form for an applicant who may submit today; the sign-up for anybody else who does not oversee the call. */
async function applyLink(visit: Visit, call: Call): Promise<CallLink | null> {
  const context = actionContextOf(visit);
  const mandates = applicantMandates(visit.viewer);
  const label = callWords.apply[visit.lang];
  if (callState(call, visit.ctx.now()) === 'open') {
    // That address asks a company's people who applies, and leads them to the form.
    if (visit.viewer.mandates.some((one) => isCompanyRole(one.role)))
      return { label, path: `${callPath(call)}/inscription` };
    if (mandates.length > 0) return { label, path: `${callPath(call)}/demande` };
    return oversees(context, call.envelope) ? null : { label, path: `${callPath(call)}/inscription` };
  }
  for (const { organisationId } of mandates)
    if (await deadlineFor(context, call, organisationId))
      return { label, path: applyPath(call, organisationId) };
  return null;
}

async function managerLinks({ ctx, lang }: Visit, call: Call): Promise<CallLink[]> {
  const w = inLang(callWords, lang);
  const path = callPath(call);
  return [
    ...((await mayAddRules(ctx, call)) ? [{ path: `${path}/reglement`, label: w.addRules }] : []),
    { path: `${path}/invitation`, label: w.invite },
    ...(call.closesOn === null ? [] : [{ path: `${path}/depot-tardif`, label: lateFilingWords.title[lang] }]),
    { path: `${path}/rapport`, label: reportFormWords.title[lang] },
    { path: callCopyPath(call.envelope, call), label: callPageWords.copy[lang] },
  ];
}

async function managerHead(visit: Visit, call: Call): Promise<Omit<CallHead, 'call'>> {
  const { ctx, lang, viewer } = visit;
  const jury = juryCallOf(call, ctx.now());
  const applications = await jury.applications(ctx);
  const hasInterest = (await ownApplicant(ctx, applications, viewer.personId ?? '')) !== null;
  const tabs: CallTabPaths = {
    ...callTabPaths(call),
    ...(!hasInterest && { jury: juryPath(jury), decision: decisionPath(jury) }),
  };
  const undecided = applications.filter((one) => one.isOpen).map((one) => one.id);
  const step =
    undecided.length > 0 &&
    nextStepOf(listedCall(call, ctx.now()), await scoringProgress(ctx, jury.subject, undecided));
  const correct = { path: `${callPath(call)}/modification`, label: callWords.correct[lang] };
  const apply = await applyLink(visit, call);
  return {
    tabs,
    main: (step && nextStepLink(lang, tabs, step)) || correct,
    others: [correct, ...(await managerLinks(visit, call)), ...(apply ? [apply] : [])],
  };
}

/** An earlier version only leads to the last one. */
export async function grantCallHead(visit: Visit, call: Call): Promise<CallHead> {
  const context = actionContextOf(visit);
  const listed = { ...listedCall(call, visit.ctx.now()), kind: grantListing };
  if (call.version < call.versions.length) {
    const main = { path: callPath(call), label: callWords.seeLast[visit.lang] };
    return { call: listed, tabs: null, main, others: [] };
  }
  if (withAnyMandate(context, (one) => manages(one, call.envelope)))
    return { call: listed, ...(await managerHead(visit, call)) };
  const tabs = { overview: callPath(call), applications: callApplicationsPath(call) };
  return {
    call: listed,
    tabs: oversees(context, call.envelope) ? tabs : null,
    main: await applyLink(visit, call),
    others: [],
  };
}
