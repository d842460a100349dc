// What a grant call gives to the shared sign-up.

import type { Applicant, Invitee, MailSite, SignUpAnswer, SignUpCall, SignUpKind } from '#intake/public.ts';
import { answerSignUp, enterApplicant, requestSignUp } from '#intake/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { registrationOf } from '#kit/base/registration.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { storeDraft } from '../applications/drafts.actions.ts';
import { grantSummaries } from '../applications/queries.ts';
import { callWords } from '../calls/messages.ts';
import { fundingWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findCall, readCalls } from '../ledger/envelopes.queries.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import {
  applicationsPath,
  applyPath,
  callPath,
  callSubject,
  callsPath,
  signUpLinksPath,
} from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { applicantMails, applicantWords } from './messages.ts';
import { organisationWithSiret } from './queries.ts';

const applicant: Applicant = {
  label: callWords.legalName,
  asksSiret: true,
  role: 'beneficiary',
  roles: fundingPermissions['funding.apply'],
  help: { title: applicantWords.knownTitle, texts: [applicantWords.knownText, applicantWords.strangerText] },
  recognise: (ctx, { siret }, ownIds) => organisationWithSiret(ctx, siret ?? '', ownIds),
};

/** A new organisation with its first draft. */
export async function openApplicant(
  tx: Tx,
  callId: string,
  fields: { readonly beneficiary: string; readonly siret?: string; readonly noCompany?: string },
  at: Date,
  id = newId(at),
): Promise<string> {
  await enterApplicant(tx, fields.beneficiary, at, id);
  await storeDraft(tx, { callId, organisationId: id, fields }, at);
  return id;
}

export function signUpCallOf(call: Call, at: Date): SignUpCall {
  const manager = managerOn(call.envelope, civilDay(at));
  return {
    key: callSubject(call.id),
    title: call.title,
    path: callPath(call),
    list: { path: callsPath, label: fundingWords.calls },
    closed: callState(call, at) === 'open' ? null : fundingRefusals.CALL_NOT_OPEN,
    contact: {
      name: manager?.name ?? null,
      organisationId: manager?.organisationId ?? null,
      details: call.rules.contact ?? null,
    },
    applicant,
    allowsFounders: call.rules.allowsFounders === true,
    formPath: (organisationId) => applyPath(call, organisationId),
    applications: { callId: call.id, source: grantSummaries },
    linksPath: signUpLinksPath,
    createOrganisation: async (tx, signUp, id, at) => {
      const { organisation, siret } = signUp;
      await openApplicant(
        tx,
        call.id,
        {
          beneficiary: organisation,
          ...(siret ? { siret } : (registrationOf(signUp) ?? { noCompany: 'yes' })),
        },
        at,
        id,
      );
      return ok([]);
    },
    landing: (_, organisationId, signUp) =>
      signUp.organisation_id === null ? applyPath(call, organisationId) : applicationsPath,
  };
}

export const grantSignUps: SignUpKind = {
  route: `${callsPath}/:slug`,
  area: 'funding',
  atAddress: async (visit) => {
    const call = await findCall(visit.ctx, visit.params['slug']);
    return call ? signUpCallOf(call, visit.ctx.now()) : null;
  },
  withKey: async (visit, key) => {
    const call = (await readCalls(visit.ctx)).find((one) => callSubject(one.id) === key);
    return call ? signUpCallOf(call, visit.ctx.now()) : null;
  },
};

/** Invites a colleague into the acting organisation. Answers whether the manager must confirm it. */
export function inviteColleague(
  hand: ActionContext,
  site: MailSite,
  call: Call,
  sent: Submitted<Invitee>,
): Promise<Result<boolean, Objection>> {
  const team = present(hand.viewer.acting, 'an applicant has a mandate');
  const request = { call: signUpCallOf(call, hand.ctx.now()), mail: applicantMails.invitation, team };
  const values = { ...sent.values, organisation: team.organisationName, siret: null };
  return requestSignUp(hand, site, request, { ...sent, values });
}

export function decideSignUp(
  hand: ActionContext,
  asked: Parameters<typeof answerSignUp>[2],
  sent: Submitted<SignUpAnswer>,
): Promise<Result<unknown, Objection>> {
  return answerSignUp(hand, those(fundingPermissions, 'envelope.manage'), asked, sent);
}
