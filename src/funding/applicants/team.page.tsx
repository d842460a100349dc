import { inviteeFields } from '#intake/parts.tsx';
import { type Invitee, pendingSignUps, undeliveredInvitations } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Mandate } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { hiddenFromDemo, invitedTeam } from '#people/public.ts';
import { companyPath, companyVisits } from '#register/public.ts';
import { draftWords } from '../applications/drafts.messages.ts';
import { deadlineFor, findDraft } from '../applications/drafts.queries.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { applyPath, callPath, teamPath } from '../model/paths.rules.ts';
import { applicantWords, applicantRefusals as refusals } from './messages.ts';
import { inviteColleague } from './sign-up.actions.ts';
import { removeColleague } from './team.actions.ts';

interface Team {
  readonly call: Call;
  readonly acting: Mandate;
}

/** Refuses a mandate in another organisation than the one named, so that the request is tried under the person's next one. */
async function load(visit: Visit): Promise<Team> {
  const acting = present(visit.viewer.acting, 'the gate asks for a mandate');
  const named =
    visit.request.method === 'POST'
      ? (await visit.form()).text('organisation')
      : visit.url.searchParams.get('pour');
  if (named && named !== acting.organisationId) throw new Stop('NOT_FOUND');
  return {
    call: found((await readCalls(visit.ctx)).find((one) => one.slug === visit.params['slug'])),
    acting,
  };
}

const invitation = fieldForm<Team, string, boolean, FormField<Invitee>>({
  refusals,
  load,
  fields: (visit) => ask.group(inviteeFields(visit)),
  form: ({ lang }, { call, acting }) => ({
    path: `${callPath(call)}/equipe`,
    hidden: { organisation: acting.organisationId },
    button: applicantWords.sendInvitation[lang],
  }),
  mails: toOne,
  act: (visit, { call }, sent) => inviteColleague(actionContextOf(visit), visit.site, call, sent),
  next: (needsApproval, _, { call, acting }) =>
    `${teamPath(call, acting.organisationId)}&fait=${needsApproval ? 'validation' : 'invitation'}`,
  back: (_, { call, acting }) => teamPath(call, acting.organisationId),
});

export const removal = declareForm<Team & { readonly member: string }, string, unknown>({
  refusals,
  load: async (visit) => {
    const member = (await visit.form()).text('member');
    if ((await hiddenFromDemo(visit)).has(member)) throw new Stop('NOT_FOUND');
    return { ...(await load(visit)), member };
  },
  form: ({ lang }, { call, acting, member }) => ({
    path: `${callPath(call)}/equipe/retrait`,
    hidden: { organisation: acting.organisationId, member },
    button: { label: applicantWords.remove[lang], kind: 'quiet' },
  }),
  act: (visit, { member }, sent) => removeColleague(actionContextOf(visit), member, sent),
  back: (_, { call, acting }) => `${teamPath(call, acting.organisationId)}&fait=retrait`,
});

/** GET /financements/appels/:slug/equipe */
export const showTeam: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(applicantWords, lang);
  const team = await load(visit);
  const { call } = team;
  const { organisationId, organisationName } = team.acting;
  const hidden = await hiddenFromDemo(visit);
  const members = (await invitedTeam(ctx, organisationId)).filter(
    (one) => ['beneficiary', 'territory_lead'].includes(one.role) && !hidden.has(one.mandateId),
  );
  // In a company's own list, one action also ends a person's links and mail.
  const { company } =
    (await companyVisits(visit)).find((one) => one.company.reader.applicantIds.includes(organisationId)) ??
    {};
  const rows = [
    ...members.map((one) => ({
      ...one,
      id: one.mandateId,
      isPending: false,
      isRemovable: !company && one.role === 'beneficiary' && one.mandateId !== team.acting.id,
    })),
    ...(await pendingSignUps(ctx, 'organisation_id', organisationId)).map((one) => ({
      ...one,
      isPending: true,
      isRemovable: true,
    })),
  ];
  const undelivered = await undeliveredInvitations(ctx, organisationId);
  const isDrafting =
    (await findDraft(ctx, call, organisationId)) &&
    (await deadlineFor(actionContextOf(visit), call, organisationId)) !== false;
  const done = new Map([
    ['invitation', ifMailed(visit, w.colleagueInvited)],
    ['validation', w.colleagueAwaits],
    ['retrait', w.removed],
  ]).get(visit.url.searchParams.get('fait') ?? '');
  return page(visit, {
    title: w.team,
    heading: { kicker: organisationName, lead: w.teamLead },
    crumbs: callCrumbs(lang, call),
    notice: done ? { kind: 'success', text: done } : null,
    actions: isDrafting
      ? [{ path: applyPath(call, organisationId), label: draftWords.backToForm[lang] }]
      : [],
    body: (
      <>
        <DataTable
          caption={w.members}
          rows={rows}
          columns={[
            {
              head: callWords.person[lang],
              cell: (one) => (
                <>
                  {one.name}{' '}
                  {one.isPending && (
                    <span class="badge" data-tone={undelivered.has(one.id) ? 'error' : 'todo'}>
                      {undelivered.has(one.id) ? w.undelivered : w.pending}
                    </span>
                  )}
                </>
              ),
            },
            { head: callWords.email[lang], cell: (one) => one.email },
            {
              head: w.action,
              cell: (one) =>
                one.isRemovable && (
                  <removal.Form visit={visit} thing={{ ...team, member: one.id }} about={one.name ?? ''} />
                ),
            },
          ]}
        />
        {company && (
          <p>
            <a href={visit.href(companyPath(company, '/equipe'))}>{w.companyTeam}</a>
          </p>
        )}
        <section>
          <h2>{w.inviteColleague}</h2>
          <invitation.Form visit={visit} thing={team} />
        </section>
      </>
    ),
  });
};

export const postColleague: Screen = invitation.postOn(showTeam);
