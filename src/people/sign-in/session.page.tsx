import type { ComponentChildren } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { TickField } from '#kit/forms/boxes.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { redirect } from '#kit/http/answers.ts';
import { markSaved } from '#kit/http/just-saved.ts';
import { Stop } from '#kit/http/stop.ts';
import { forgetOwnForms } from '#kit/http/unsent/kept-forms.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { ProgressField } from '#kit/jobs/progress-page.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { signInWords } from '../core/messages.ts';
import { addressesOf } from '../core/persons.queries.ts';
import {
  closingCookie,
  extendedHours,
  isCompanyOnly,
  linkMinutes,
  localPath,
  openingCookie,
  sessionCookieName,
} from '../core/session.rules.ts';
import { isPausedForAll } from '../outbox/failures.queries.ts';
import { MailNotice } from '../outbox/mail-notice.component.tsx';
import { SignInPauseNotice } from '../outbox/pause.component.tsx';
import { deviceOf } from './device.rules.ts';
import { landingPath } from './landing.queries.ts';
import { findLink, findSession, mandatesInForce } from './queries.ts';
import { chooseMandate, leaveSession, requestSignInLink, useSignInLink } from './session.actions.ts';

/** Another way to sign in, shown under the form. `goal` is the local path to go to afterwards, or empty. */
export type OtherSignIn = (visit: Visit, goal: string) => ComponentChildren;

interface Asked {
  /** The path to go to afterwards. */
  readonly goal: string;
  /** Of somebody who must sign in again. */
  readonly email?: string | null | undefined;
}

/** Sends the link, or nothing, and says the same in both cases. */
const signInForm = fieldForm({
  load: async (visit): Promise<Asked> => ({ goal: await hiddenField(visit, 'vers') }),
  fields: {
    email: ask.email(signInWords.email, { hint: signInWords.emailHint }).codes({ default: 'EMAIL_INVALID' }),
  },
  form: ({ lang }, { goal, email }) => ({
    path: '/connexion',
    values: { email },
    hidden: { ...progressField, vers: localPath(goal) ?? '' },
    button: signInWords.send[lang],
  }),
  act: async (visit, { goal }, { values: { email } }) => {
    await requestSignInLink(visit.ctx, {
      email,
      lang: visit.lang,
      demo: visit.site.demo,
      returnPath: localPath(goal) ?? '/mon-espace',
      linkHref: (token) => visit.site.publicUrl + visit.href(`/connexion/${token}`),
    });
    return ok(null);
  },
  refusals: { EMAIL_INVALID: signInWords.EMAIL_INVALID },
  back: () => '/connexion/envoi',
});

/** GET /connexion?vers=…: asks for the e-mail address that receives the link. */
export function showSignIn(others: readonly OtherSignIn[]): Screen {
  return (visit) => draw(visit, visit.url.searchParams.get('vers') ?? '', others);
}

/** POST /connexion */
export function postSignIn(others: readonly OtherSignIn[]): Screen {
  return signInForm.postOn((visit, { goal }) => draw(visit, goal, others));
}

async function draw(visit: Visit, goal: string, others: readonly OtherSignIn[]): Promise<Response> {
  const isPaused = await isPausedForAll(visit.ctx);
  const { personId } = visit.viewer;
  const email = personId === null ? undefined : (await addressesOf(visit.ctx, [personId])).get(personId);
  const w = inLang(signInWords, visit.lang);
  return page(visit, {
    title: w.title,
    description: w.lead,
    heading: { lead: ifMailed(visit, w.lead, '') },
    body: (
      <>
        {visit.site.mail === 'none' && <MailNotice visit={visit} />}
        {isPaused && <SignInPauseNotice lang={visit.lang} />}
        {email && goal !== '' && <Notice kind="info" text={w.again} />}
        <signInForm.Form visit={visit} thing={{ goal, email }} />
        <ProviderNotice visit={visit} />
        {others.map((other) => other(visit, localPath(goal) ?? ''))}
        {visit.site.demo && (
          <Notice kind="info">
            <p>
              {w.demoInstead} <a href={visit.href('/entrer-comme')}>{w.demoEnterAs}</a>
            </p>
          </Notice>
        )}
      </>
    ),
  });
}

/** Said to everybody, so that it tells nothing about an address. */
function ProviderNotice({ visit }: { visit: Visit }): ComponentChildren {
  return visit.ctx.requiredIssuer !== undefined && <p>{signInWords.providerOnly[visit.lang]}</p>;
}

/** GET /connexion/envoi: what happens next, the same whether the address is known or not. */
export const showLinkSent: Screen = async (visit) => {
  const isPaused = await isPausedForAll(visit.ctx);
  const w = inLang(signInWords, visit.lang);
  const { mail } = visit.site;
  const title = mail === 'none' ? w.notSentTitle : w.sentTitle;
  return page(visit, {
    title,
    crumbs: [{ path: '/connexion', label: w.title }],
    body: (
      <>
        <h1>{title}</h1>
        {isPaused && <SignInPauseNotice lang={visit.lang} />}
        {mail === 'smtp' && (
          <>
            <Notice kind="success" text={w.sentLead(linkMinutes)} />
            <p>{w.sentNothing}</p>
          </>
        )}
        {mail === 'outbox' && <Notice kind="success" text={w.writtenLead(linkMinutes)} />}
        <MailNotice visit={visit} isOutcome />
        <ProviderNotice visit={visit} />
        <p class="row">
          {visit.site.demo && (
            <a class="button" href={visit.href('/boite-locale')}>
              {w.openOutbox}
            </a>
          )}
          <a class="button" data-kind="secondary" href={visit.href('/connexion')}>
            {w.askAgain}
          </a>
        </p>
      </>
    ),
  });
};

// The address itself is a secret for a quarter of an hour.
const headers = { 'cache-control': 'no-store' };

/** The return path of a link that was printed in English. Its address has no `/en`, because programs parse it. */
const englishWorkspace = addressIn('en', '/mon-espace');

/** False for a program, and for the page's own link to the other language. */
function isOpenedFromOutside({ request }: Visit): boolean {
  return (request.headers.get('sec-fetch-site') ?? 'same-origin') !== 'same-origin';
}

/** GET /connexion/:token: a button, and nothing consumed, because mail scanners open every link. */
export const showUseLink: Screen = async (visit) => {
  const link = await findLink(visit.ctx, visit.params['token'] ?? '', visit.site.demo);
  if (!link) return drawRefused(visit, 'LINK_UNKNOWN');
  if (link.returnPath === englishWorkspace && visit.lang === 'fr' && isOpenedFromOutside(visit))
    return redirect(visit, addressIn('en', visit.path), headers);
  if (link.state === 'used') return drawRefused(visit, 'LINK_USED');
  if (link.state === 'expired') return drawRefused(visit, 'LINK_EXPIRED');
  const w = inLang(signInWords, visit.lang);
  const mayStay = isCompanyOnly(await mandatesInForce(visit.ctx, link.personId));
  return page(visit, {
    title: w.useTitle,
    headers,
    heading: { lead: w.useLead },
    body: (
      <form class="form" method="post" action={visit.href(visit.path)}>
        <ProgressField />
        {mayStay && (
          <TickField
            name="stay"
            label={w.stay}
            hint={w.stayHint}
            id="stay"
            value="yes"
            meets={undefined}
            state={{ faults: [], values: { stay: 'yes' } }}
          />
        )}
        <button type="submit" class="button">
          {w.use}
        </button>
      </form>
    ),
  });
};

async function asksToStay({ form, lang, ctx }: Visit): Promise<boolean> {
  // Programs post this without a body.
  const posted = await form().catch(() => null);
  const read =
    posted &&
    (await readValues(
      { stay: ask.tick(signInWords.stay) },
      { form: posted, lang, today: civilDay(ctx.now()) },
    ));
  return read?.ok === true && read.value.stay;
}

/** POST /connexion/:token: consumes the link and opens the session. */
export const postUseLink: Screen = async (visit) => {
  const device = deviceOf(visit.request.headers.get('user-agent'));
  const used = await useSignInLink(
    visit.ctx,
    visit.params['token'] ?? '',
    visit.site.demo,
    device,
    visit.lang,
    await asksToStay(visit),
  );
  if (!used.ok) return drawRefused(visit, used.refusals[0] ?? 'LINK_UNKNOWN');
  const { sessionToken, extended } = used.value;
  const returnPath = used.value.returnPath === englishWorkspace ? '/mon-espace' : used.value.returnPath;
  const cookie = openingCookie(sessionToken, visit.site.publicUrl, extended ? extendedHours : undefined);
  return redirect(visit, await landingPath(visit, sessionToken, returnPath), {
    'set-cookie': cookie,
  });
};

type LinkRefusal = 'LINK_UNKNOWN' | 'LINK_EXPIRED' | 'LINK_USED';

function drawRefused(visit: Visit, code: LinkRefusal): Response {
  const w = inLang(signInWords, visit.lang);
  return page(visit, {
    title: w[code],
    headers,
    status: code === 'LINK_UNKNOWN' ? 404 : 410,
    heading: { lead: w.refusedWhy[code] },
    body: (
      <>
        <ProviderNotice visit={visit} />
        <p>
          <a class="button" href={visit.href('/connexion')}>
            {w.askNew}
          </a>
        </p>
      </>
    ),
  });
}

/**
 * POST /mandat: acts from now on under another of one's own mandates (`mandate` is its id), then goes where the form says
 * (`to`, an address of this site), else to one's own space.
 */
export const postMandateChoice: Screen = async (visit) => {
  const form = await visit.form();
  const sessionToken = visit.cookie(sessionCookieName) ?? '';
  const chosen = await chooseMandate(visit.ctx, visit.viewer, {
    sessionToken,
    mandateId: form.text('mandate'),
  });
  if (!chosen.ok) throw new Stop('NOT_FOUND');
  return redirect(visit, localPath(form.text('to')) ?? '/mon-espace');
};

/** POST /sortie: signs out. Harmless for somebody who is not signed in. */
export const postLeave: Screen = async (visit) => {
  const sessionToken = visit.cookie(sessionCookieName) ?? '';
  const session = await findSession(visit.ctx, visit.viewer.personId, sessionToken);
  await leaveSession(visit.ctx, visit.viewer, sessionToken);
  forgetOwnForms(visit);
  const next = session?.method === 'oidc' ? '/sortie/oidc' : '/';
  const redirection = redirect(visit, next, { 'set-cookie': closingCookie(visit.site.publicUrl) });
  return markSaved(visit, redirection, 'signedOut');
};
