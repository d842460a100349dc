import type { VNode } from 'preact';
import { signUpApproval, signUpWords } from '#intake/parts.tsx';
import { contactOf, pendingSignUps, type SignUpCall, signedUpOrganisations } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { MailNotice } from '#people/parts.tsx';
import {
  hiddenFromDemo,
  invitedTeam,
  isDemoAddress,
  letterheadPath,
  listOrganisations,
  ownSites,
} from '#people/public.ts';
import { callWords } from '../../call/calls/messages.ts';
import { type Call, lastEdition } from '../../call/calls/queries.ts';
import { decideSignUp, signUpCallOf, withdrawAccess } from './actions.ts';
import { territorySignUpRefusals, territorySignUpWords } from './messages.ts';
import { territoriesThatFiled } from './queries.ts';

async function loadEdition({ ctx, params }: Visit): Promise<Call> {
  return found(await lastEdition(ctx, params['slug'] ?? ''));
}

async function load(visit: Visit): Promise<SignUpCall> {
  return signUpCallOf(visit, await loadEdition(visit));
}

const approval = signUpApproval({
  load,
  answer: decideSignUp,
  mails: toOne,
  next: ({ path }, isAccepted) => `${path}/inscriptions?fait=${isAccepted ? 'validation' : 'refus'}`,
  back: ({ path }) => `${path}/inscriptions`,
});

const withdrawal = declareForm<{ call: SignUpCall; organisationId: string }, string, unknown>({
  refusals: territorySignUpRefusals,
  load: async (visit) => {
    const [call, asked] = [await load(visit), (await visit.form()).text('territory')];
    const territories = await signedUpTerritories(visit, call);
    return {
      call,
      organisationId: found(territories.find((one) => one.organisationId === asked)).organisationId,
    };
  },
  form: ({ lang }, { call, organisationId }) => ({
    path: `${call.path}/inscriptions`,
    hidden: { act: 'withdraw', territory: organisationId },
    folded: territorySignUpWords.withdraw[lang],
    intro: territorySignUpWords.withdrawIntro[lang],
    button: { label: territorySignUpWords.withdrawNow[lang], kind: 'danger' },
  }),
  act: (visit, { organisationId }, sent) => withdrawAccess(actionContextOf(visit), organisationId, sent),
  back: (_, { call }) => `${call.path}/inscriptions?fait=retrait`,
});

interface Territory {
  readonly organisationId: string;
  readonly name: string;
  readonly at: Date;
  readonly leads: readonly string[];
  readonly hasTeam: boolean;
}

/** A demo visitor neither sees nor changes a team that has a real account. */
async function signedUpTerritories(visit: Visit, call: SignUpCall): Promise<Territory[]> {
  const hidden = await hiddenFromDemo(visit);
  const territories: Territory[] = [];
  for (const one of await signedUpOrganisations(visit.ctx, call.key)) {
    const team = await invitedTeam(visit.ctx, one.organisationId);
    const leads = team
      .filter(({ role }) => role === 'territory_lead')
      .map(({ name, email }) => `${name ?? ''} (${email ?? ''})`);
    if (!team.some(({ mandateId }) => hidden.has(mandateId)))
      territories.push({ ...one, leads, hasTeam: team.length > 0 });
  }
  return territories;
}

async function territoryTable(visit: Visit, call: SignUpCall): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(territorySignUpWords, lang);
  const filed = await territoriesThatFiled(visit.ctx);
  const rows = await signedUpTerritories(visit, call);
  const sites = await ownSites(visit.ctx);
  const siteOf = ({ organisationId }: Territory): VNode | string => {
    const url = sites.get(organisationId);
    if (url === undefined) return w.hosted;
    return <a href={url ?? visit.href('/reseau/territoires?etat=asked')}>{url ?? w.siteUnconfirmed}</a>;
  };
  return (
    <DataTable
      caption={w.signedUp}
      note={rows.length > 0 ? w.signedUpNote : undefined}
      empty={w.none}
      rows={rows}
      columns={[
        { head: w.name, cell: (one) => one.name },
        { head: w.leads, cell: (one) => (one.hasTeam ? one.leads.join(', ') : w.noAccess) },
        { head: w.ownSite, cell: siteOf },
        { head: w.on, cell: (one) => formatDay(one.at, lang) },
        {
          head: signUpWords.action[lang],
          cell: ({ organisationId, name, hasTeam }) =>
            hasTeam &&
            !filed.has(organisationId) && (
              <withdrawal.Form visit={visit} thing={{ call, organisationId }} about={name} />
            ),
        },
      ]}
    />
  );
}

async function unconfirmedTable(visit: Visit, call: SignUpCall): Promise<VNode | null> {
  const names = inLang(signUpWords, visit.lang);
  const rows = (await pendingSignUps(visit.ctx, 'call', call.key)).filter(
    (one) => !one.needs_approval && (!visit.site.demo || isDemoAddress(one.email)),
  );
  if (rows.length === 0) return null;
  return (
    <PagedTable
      visit={visit}
      id="attente"
      caption={territorySignUpWords.unconfirmed[visit.lang]}
      rows={rows}
      columns={[
        { head: territorySignUpWords.name[visit.lang], cell: (one) => one.organisation },
        { head: names.person, cell: (one) => one.name },
        { head: names.email, cell: (one) => one.email },
      ]}
    />
  );
}

async function missingContactNotice(visit: Visit, call: SignUpCall): Promise<VNode | null> {
  if ((await contactOf(visit.ctx, call)).details !== null) return null;
  const w = inLang(territorySignUpWords, visit.lang);
  const office = (await listOrganisations(visit.ctx)).find(({ id }) => id === call.contact.organisationId);
  return (
    <Notice kind="warning" text={w.noContact}>
      {office && (
        <p>
          <a href={visit.href(letterheadPath(office.slug))}>{w.addContact}</a>
        </p>
      )}
    </Notice>
  );
}

/** GET /appels/:slug/inscriptions: who signed up for a call. */
export const showSignUps: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(territorySignUpWords, lang);
  const edition = await loadEdition(visit);
  const call = await signUpCallOf(visit, edition);
  const done = visit.url.searchParams.get('fait') ?? '';
  const text = new Map([
    ['validation', w.accepted],
    ['refus', w.rejected],
    ['retrait', w.withdrawn],
  ]).get(done);
  return page(visit, {
    title: callWords.signUps[lang],
    heading: {
      kicker: call.title[lang],
      lead: `${edition.content.parameters.selfSignUp ? w.isOpen : w.isClosed} ${w.howToChange}`,
    },
    crumbs: [
      { path: call.list.path, label: call.list.label[lang] },
      { path: call.path, label: call.title[lang] },
    ],
    notice: text ? { kind: 'success', text } : null,
    body: (
      <>
        {done === 'validation' && <MailNotice visit={visit} />}
        {await missingContactNotice(visit, call)}
        {await approval.table(visit, call)}
        {await territoryTable(visit, call)}
        {await unconfirmedTable(visit, call)}
      </>
    ),
  });
};

export const postSignUps: Screen = byField('act', {
  withdraw: withdrawal.postOn(showSignUps),
  '': approval.postOn(showSignUps),
});
