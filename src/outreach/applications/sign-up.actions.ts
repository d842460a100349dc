// What a call that gives a place gives to the shared sign-up.
import type { Applicant, SignUpAnswer, SignUpCall, SignUpKind } from '#intake/public.ts';
import { answerSignUp, enterApplicant } from '#intake/writes.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { registrationOf } from '#kit/base/registration.ts';
import { ok } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { insertRow } from '#kit/fields/sql.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import type { Done } from '../calls/actions.ts';
import {
  applyPath,
  type CallWithQuestions,
  callPath,
  callSubject,
  callsPath,
  isOnSite,
  ownerListPath,
  phaseOf,
} from '../calls/call.rules.ts';
import { callRefusals, callWords } from '../calls/messages.ts';
import { callById, findCall } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { placeSummaries } from './company.queries.ts';
import { signUpHelp } from './messages.ts';
import { applicantWithSiren } from './queries.ts';

const applicant: Applicant = {
  label: callWords.companyName,
  asksSiret: true,
  role: 'beneficiary',
  roles: outreachPermissions['call.apply'],
  help: signUpHelp,
  recognise: (ctx, { siret }, ownIds) => applicantWithSiren(ctx, siret?.slice(0, 9) ?? '', ownIds),
};

export function signUpCallOf(call: CallWithQuestions, at: Date): SignUpCall {
  const formPath = (organisationId: string): string => `${applyPath(call)}?pour=${organisationId}`;
  return {
    key: callSubject(call),
    title: call.title,
    path: callPath(call),
    list: { path: ownerListPath(call), label: callWords.calls },
    closed: phaseOf(call, at) === 'open' ? null : callRefusals.CALL_NOT_OPEN,
    contact: { name: call.owner.name, organisationId: call.owner.id, details: null },
    applicant,
    allowsFounders: call.allowsFounders === true,
    createOrganisation: async (tx, signUp, id, at) => {
      const { organisation: name, siret } = signUp;
      await enterApplicant(tx, name, at, id);
      const own = { id: newId(at), call_id: call.id, organisation_id: id, version: call.versions.length };
      const draft = JSON.stringify({ name, siret: siret ?? '', ...registrationOf(signUp) });
      await insertRow(tx, 'outreach.application', {
        ...own,
        state: 'draft',
        name,
        siret,
        draft,
        changed_at: at,
      });
      return ok([]);
    },
    formPath,
    applications: { callId: call.id, source: placeSummaries },
    landing: (_, organisationId) => formPath(organisationId),
  };
}

export const placeSignUps: SignUpKind = {
  route: `${callsPath}/:slug`,
  area: 'places',
  atAddress: async (visit) => {
    const call = await findCall(visit.ctx, visit.params['slug']);
    const isShown = call && call.state !== 'draft' && isOnSite(visit.ctx, call);
    return isShown ? signUpCallOf(call, visit.ctx.now()) : null;
  },
  withKey: async (visit, key) => {
    const id = key.slice(callSubject({ id: '' }).length);
    const call = isId(id) && key === callSubject({ id }) ? await callById(visit.ctx, id) : null;
    return call && signUpCallOf(call, visit.ctx.now());
  },
};

export function decideSignUp(
  hand: ActionContext,
  asked: Parameters<typeof answerSignUp>[2],
  sent: Submitted<SignUpAnswer>,
): Done {
  return answerSignUp(hand, those(outreachPermissions, 'call.manage'), asked, sent);
}
