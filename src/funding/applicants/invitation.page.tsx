// The manager's pages about who may apply.
import type { VNode } from 'preact';
import { inviteeFields, lateFilingScreens, organisationField, signUpApproval } from '#intake/parts.tsx';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Screen } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { listOrganisations } from '#people/public.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { managedCall } from '../calls/versions.page.ts';
import type { Call } from '../model/call.rules.ts';
import { callPath, callSubject } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { applicantWords, applicantRefusals as refusals } from './messages.ts';
import { type KnownApplicant, knownApplicants } from './queries.ts';
import { decideSignUp, signUpCallOf } from './sign-up.actions.ts';
import { decideLateFiling, type InvitedApplicant, inviteApplicant } from './team.actions.ts';

const approval = signUpApproval({
  load: async (visit) => signUpCallOf(await managedCall(visit), visit.ctx.now()),
  answer: decideSignUp,
  next: ({ path }, isAccepted) => `${path}?${isAccepted ? 'invitation=validee' : 'fait=refus'}`,
  back: ({ path }) => `${path}/invitation`,
});

/** A known organisation is chosen from the list. A typed name is a new one. */
function organisationFields(known: readonly KnownApplicant[]): FormField<InvitedApplicant['organisation']> {
  const w = applicantWords;
  const labels = { ...Object.fromEntries(known.map((one) => [one.id, one.label])), new: w.namesake };
  return ask
    .group({
      organisation: organisationField(callWords.organisation, { hint: w.newNameHint }).ifBlank(null),
      existing: ask
        .choice<string>(w.existing, labels, { kind: 'picker', hint: w.existingHint, prompt: w.noExisting })
        .or('')
        .askedIf(known.length > 0),
    })
    .resolve<InvitedApplicant['organisation']>((typed) => {
      const chosen = known.find((one) => one.id === typed.existing);
      if (chosen) return ok(chosen);
      const name = typed.organisation;
      if (name === null) return refuse({ field: 'organisation', code: 'REQUIRED' });
      const isNamesake = known.some(
        (one) => one.name.localeCompare(name, 'fr', { sensitivity: 'base' }) === 0,
      );
      return isNamesake && typed.existing === ''
        ? refuse({ field: 'existing', code: 'NAME_KNOWN' })
        : ok({ name });
    });
}

interface Inviting {
  readonly call: Call;
  readonly known: readonly KnownApplicant[];
  readonly signUps: VNode | null;
}

/** /financements/appels/:slug/invitation */
export const invitationForm = fieldScreens<Inviting, string, unknown, FormField<InvitedApplicant>>({
  refusals,
  load: async (visit) => {
    const call = await managedCall(visit);
    const all = await knownApplicants(actionContextOf(visit), visit.site.demo);
    // A territory's team is not the manager's to change.
    return {
      call,
      known: all.filter((one) => one.kind === 'applicant'),
      signUps: await approval.table(visit, signUpCallOf(call, visit.ctx.now())),
    };
  },
  fields: (visit, { known }) =>
    ask.group<InvitedApplicant>({ organisation: organisationFields(known), ...inviteeFields(visit) }),
  page: (visit, { call, signUps }) => ({
    title: callWords.invite[visit.lang],
    lead: callWords.inviteLead[visit.lang],
    before: visit.site.mail === 'none' && <MailNotice visit={visit} />,
    crumbs: callCrumbs(visit.lang, call),
    after: signUps,
    texts: { values: { existing: visit.url.searchParams.get('pour') ?? '' } },
  }),
  mails: { to: { fr: 'la personne invitée et à son équipe', en: 'the person invited and their team' } },
  act: (visit, { call }, sent) => inviteApplicant(actionContextOf(visit), call, sent),
  next: (_, __, { call }) => `${callPath(call)}?invitation=envoyee`,
});

export const postApproval: Screen = approval.postOn(invitationForm.show);

/** /financements/appels/:slug/depot-tardif */
export const lateFilingForm = lateFilingScreens(async (visit) => {
  const call = await managedCall(visit);
  const known = await knownApplicants(actionContextOf(visit), visit.site.demo);
  return {
    key: callSubject(call.id),
    title: call.title,
    path: callPath(call),
    applyPath: `${callPath(call)}/demande`,
    lastDay: call.closesOn,
    closesAt: call.rules.closesAt,
    organisations: [
      ...known.filter((one) => one.kind !== 'territory').map(({ id, label }) => ({ id, name: label })),
      ...(await listOrganisations(visit.ctx)).filter((one) => one.kind === 'territory'),
    ],
    roles: fundingPermissions['funding.apply'],
  };
}, decideLateFiling);
