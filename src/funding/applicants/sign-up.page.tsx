import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { openingCookie } from '#people/public.ts';
import { formatSiret } from '#sirene/public.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { fundingWords } from '../core/messages.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { findCall, readCalls } from '../ledger/envelopes.queries.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { applicationsPath, applyPath, callPath, callsPath } from '../model/paths.rules.ts';
import { applicantWords, applicantRefusals as refusals } from './messages.ts';
import { pendingSignUps, type SignUp } from './queries.ts';
import { type Confirmed, confirmSignUp, requestSignUp } from './sign-up.actions.ts';

async function loadCall({ ctx, params }: Visit): Promise<Call> {
  return found(await findCall(ctx, params['slug']));
}

/** /financements/appels/:slug/inscription */
export const signUpForm = actScreens<Call, string, boolean>({
  refusals,
  load: loadCall,
  page: (visit, call) => {
    const { lang } = visit;
    const w = inLang(applicantWords, lang);
    return {
      kicker: call.title[lang],
      title: w.signUp,
      lead: w.signUpLead,
      crumbs: callCrumbs(lang, call),
      closed: callState(call, actionContextOf(visit).today) === 'open' ? null : refusals.CALL_NOT_OPEN[lang],
      before: visit.viewer.personId === null && (
        <p>
          <a href={visit.href(`/connexion?vers=${callPath(call)}`)}>{w.haveAccount}</a>
        </p>
      ),
      questions: [
        { kind: 'text', name: 'name', label: w.yourName, autocomplete: 'name' },
        { kind: 'email', name: 'email', label: callWords.email[lang] },
        {
          kind: 'text',
          name: 'organisation',
          label: callWords.legalName[lang],
          autocomplete: 'organization',
        },
        entryQuestions(lang).siret,
      ],
      after: (
        <section>
          <h2>{w.knownTitle}</h2>
          <p>{w.knownText}</p>
          <p>{w.strangerText}</p>
          <ContactLine visit={visit} call={call} />
        </section>
      ),
    };
  },
  act: (visit, call, sent) => requestSignUp(actionContextOf(visit), visit.site, call, sent),
  next: (needsApproval, _, call) =>
    `${callPath(call)}/inscription/envoi${needsApproval ? '?validation=gestionnaire' : ''}`,
});

function ContactLine({ visit, call }: { readonly visit: Visit; readonly call: Call }): VNode {
  const contact = call.rules.contact ?? managerOn(call.envelope, actionContextOf(visit).today)?.name;
  return (
    <dl class="facts">
      <Fact term={callWords.contact[visit.lang]}>{contact}</Fact>
    </dl>
  );
}

/** GET /financements/appels/:slug/inscription/envoi: what happens next. */
export const showSignUpSent: Screen = async (visit) => {
  const w = inLang(applicantWords, visit.lang);
  const call = await loadCall(visit);
  const needsApproval = visit.url.searchParams.has('validation');
  return page(visit, {
    title: needsApproval ? w.awaitsManager : w.checkMail,
    heading: {},
    notice: { kind: 'success', text: needsApproval ? w.awaitsManagerText : w.checkMailText },
    crumbs: callCrumbs(visit.lang, call),
    body: (
      <>
        {!needsApproval && <MailNotice visit={visit} />}
        <ContactLine visit={visit} call={call} />
      </>
    ),
  });
};

async function findSignUp({ ctx, params }: Visit): Promise<SignUp | undefined> {
  return (await pendingSignUps(ctx, 'token_hash', sha256(params['token'] ?? '')))[0];
}

// The address of the page is a secret.
const headers = { 'cache-control': 'no-store' };

/** Opening the link changes nothing, because mail scanners open every link. */
const confirmation = actScreens<{ signUp: SignUp; call: Call }, string, Confirmed>({
  refusals,
  load: async (visit) => {
    const signUp = found(await findSignUp(visit));
    return { signUp, call: found((await readCalls(visit.ctx)).find((one) => one.id === signUp.call_id)) };
  },
  page: ({ lang }, { signUp, call }) => ({
    title: applicantWords[signUp.siret ? 'confirm' : 'join'][lang],
    crumbs: callCrumbs(lang, call),
    headers,
    before: (
      <dl class="facts">
        <Fact term={fundingWords.call[lang]}>{call.title[lang]}</Fact>
        <Fact term={callWords.organisation[lang]}>{signUp.organisation}</Fact>
        {signUp.siret && <Fact term="SIRET">{formatSiret(signUp.siret)}</Fact>}
        <Fact term={callWords.email[lang]}>{signUp.email}</Fact>
      </dl>
    ),
  }),
  act: (visit, { signUp }) => confirmSignUp(actionContextOf(visit), visit.site, signUp, visit.lang),
  next: ({ organisationId }, _, { signUp, call }) =>
    signUp.siret ? applyPath(call, organisationId) : applicationsPath,
  headers: ({ site }, { session }): Record<string, string> =>
    session ? { 'set-cookie': openingCookie(session, site.publicUrl) } : {},
});

function unlessGone(screen: Screen): Screen {
  return async (visit) => {
    if (await findSignUp(visit)) return screen(visit);
    const w = inLang(applicantWords, visit.lang);
    return page(visit, {
      title: w.linkGone,
      heading: { lead: w.linkGoneText },
      status: 404,
      headers,
      actions: [
        { path: '/connexion', label: w.haveAccount, main: true },
        { path: callsPath, label: fundingWords.calls[visit.lang] },
      ],
      body: null,
    });
  };
}

/** /financements/inscriptions/:token */
export const confirmationForm = {
  ...confirmation,
  show: unlessGone(confirmation.show),
  post: unlessGone(confirmation.post),
};
