import { addressIn, inLang } from '#kit/base/i18n.ts';
import { isId, newSecret } from '#kit/base/ids.ts';
import { writeCookie } from '#kit/formats/cookies.ts';
import { redirect } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { isDemoVisitor } from '../core/demo.queries.ts';
import {
  localPath,
  openingCookie,
  sessionCookieName,
  sessionHours,
  sessionsPath,
} from '../core/session.rules.ts';
import { deviceOf } from '../sign-in/device.rules.ts';
import { landingPath } from '../sign-in/landing.queries.ts';
import { findSession } from '../sign-in/queries.ts';
import type { OtherSignIn } from '../sign-in/session.page.tsx';
import { linkIdentity, signInWithIdentity, unlinkIdentity } from './actions.ts';
import { type Attempt, checksOf, readAttempt, writeAttempt } from './attempt.rules.ts';
import { oidcRefusals, oidcWords } from './messages.ts';
import { type IdentityProvider, proConnectName } from './provider.rules.ts';

export type ProviderScreen = (visit: Visit, provider: IdentityProvider) => Promise<Response>;

const attemptCookie = 'totem_oidc_attempt';
const attemptSeconds = 30 * 60;
/** The provider asks for the ID token at sign-out. The browser keeps it, so the database holds none of its claims. */
const idTokenCookie = 'totem_oidc_token';
/** Browsers drop a cookie over 4,096 bytes. */
const idTokenLengthMax = 3500;
const noIdToken = 'none';
const noStore = { 'cache-control': 'no-store' };

/** A link, not a form: the policy's `form-action` stops a form's redirection to another site, and Turbo cannot follow one. */
export function oidcSignIn(provider: IdentityProvider | null): OtherSignIn {
  return (visit, goal) =>
    provider && (
      <p class="row">
        <a
          class="button"
          data-kind={provider.name === proConnectName ? 'proconnect' : 'secondary'}
          data-turbo="false"
          rel="nofollow"
          href={visit.href(`/connexion/oidc${goal && `?vers=${encodeURIComponent(goal)}`}`)}
        >
          {oidcWords.signIn[visit.lang](provider.name)}
        </a>
        {provider.name === proConnectName && (
          <a href="https://www.proconnect.gouv.fr/" rel="external">
            {oidcWords.aboutProConnect[visit.lang]}
          </a>
        )}
      </p>
    );
}

/** GET /connexion/oidc?vers=… */
export const startSignIn: ProviderScreen = (visit, provider) =>
  start(visit, provider, 'sign_in', localPath(visit.url.searchParams.get('vers') ?? '') ?? '/mon-espace');

/** POST /mon-compte/identites */
export const startLinking: ProviderScreen = async (visit, provider) =>
  (await isDemoVisitor(visit))
    ? refused(visit, provider, 'DEMO_ACCOUNT')
    : start(visit, provider, 'link', sessionsPath);

async function start(
  visit: Visit,
  provider: IdentityProvider,
  purpose: Attempt['purpose'],
  returnPath: string,
): Promise<Response> {
  const attempt: Attempt = { secret: newSecret(), purpose, lang: visit.lang, returnPath };
  const checks = checksOf(attempt, visit.cookie(sessionCookieName) ?? '');
  const url = await provider.signInUrl(redirectUri(visit), checks);
  if (!url.ok) return refused(visit, provider, url.refusals[0]);
  const response =
    purpose === 'link'
      ? forward(visit, oidcWords.link[visit.lang](provider.name), provider, url.value)
      : new Response(null, { status: 303, headers: { location: url.value, ...noStore } });
  return withCookie(visit, response, attemptCookie, writeAttempt(attempt), attemptSeconds);
}

/** GET /connexion/oidc/retour: the one redirect URI of both languages. */
export const finish: ProviderScreen = async (asked, provider) => {
  const attempt = readAttempt(asked.cookie(attemptCookie));
  if (!attempt) return refused(asked, provider, 'ATTEMPT_UNKNOWN');
  const { lang } = attempt;
  const visit: Visit = { ...asked, lang, href: (path) => addressIn(lang, path) };
  const checks = checksOf(attempt, visit.cookie(sessionCookieName) ?? '');
  if (visit.url.searchParams.get('state') !== checks.state)
    return refused(visit, provider, 'ATTEMPT_UNKNOWN');
  const identified = await provider.identify(new URL(redirectUri(visit) + visit.url.search), checks);
  if (!identified.ok) return refused(visit, provider, identified.refusals[0]);
  const given = { identity: identified.value, providerName: provider.name, lang };
  const done = withCookie(visit, redirect(visit, attempt.returnPath, noStore), attemptCookie, '', 0);
  if (attempt.purpose === 'link') {
    if (visit.viewer.personId === null) return refused(visit, provider, 'ATTEMPT_UNKNOWN');
    if (await isDemoVisitor(visit)) return refused(visit, provider, 'DEMO_ACCOUNT');
    const linked = await linkIdentity(
      visit.ctx,
      visit.viewer.personId,
      given,
      visit.cookie(sessionCookieName) ?? '',
    );
    return linked.ok ? done : refused(visit, provider, linked.refusals[0]);
  }
  const opened = await signInWithIdentity(
    visit.ctx,
    given,
    deviceOf(visit.request.headers.get('user-agent')),
  );
  if (!opened.ok) return refused(visit, provider, opened.refusals[0]);
  done.headers.set('location', visit.href(await landingPath(visit, opened.value, attempt.returnPath)));
  done.headers.append('set-cookie', openingCookie(opened.value, visit.site.publicUrl));
  const { idToken } = identified.value;
  const kept = idToken.length > idTokenLengthMax ? noIdToken : idToken;
  return withCookie(visit, done, idTokenCookie, kept, sessionHours * 3600);
};

/** GET /sortie/oidc: once Totem's session is closed, goes on to close the provider's. */
export function signOutAt(provider: IdentityProvider | null): Screen {
  return async (visit) => {
    const idToken = visit.cookie(idTokenCookie);
    if (!provider || !idToken || visit.viewer.personId !== null) return redirect(visit, '/');
    const w = inLang(oidcWords, visit.lang);
    const returnUri = `${visit.site.publicUrl}/sortie/oidc`;
    const url = await provider.signOutUrl(returnUri, idToken === noIdToken ? null : idToken);
    const forget = (response: Response): Response => withCookie(visit, response, idTokenCookie, '', 0);
    if (url.ok)
      return forget(url.value ? forward(visit, w.signedOut, provider, url.value) : redirect(visit, '/'));
    const heading = { lead: w.stillSignedIn(provider.name) };
    return forget(page(visit, { title: w.signedOut, headers: noStore, heading, body: null }));
  };
}

/** POST /mon-compte/identites/:id/retrait */
export const postUnlink: Screen = async (visit) => {
  const id = visit.params['id'] ?? '';
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const personId = found(visit.viewer.personId);
  const session = await findSession(visit.ctx, personId, visit.cookie(sessionCookieName) ?? '');
  const done = await unlinkIdentity(visit.ctx, personId, id, session?.method ?? null);
  if (!done.ok && done.refusals.includes('LAST_IDENTITY'))
    throw new Stop('FORBIDDEN', oidcWords.lastIdentity);
  return redirect(visit, sessionsPath);
};

function redirectUri({ site }: Visit): string {
  return `${site.publicUrl}/connexion/oidc/retour`;
}

function withCookie(
  visit: Visit,
  response: Response,
  name: string,
  value: string,
  seconds: number,
): Response {
  response.headers.append('set-cookie', writeCookie(visit.site, name, value, { maxAge: seconds }));
  return response;
}

/** Leaves for the provider after a form, which may not be redirected there. Works with Turbo and without scripts. */
function forward(visit: Visit, title: string, provider: IdentityProvider, url: string): Response {
  return page(visit, {
    title,
    headers: noStore,
    body: (
      <>
        <meta http-equiv="refresh" content={`0; url=${url}`} />
        <h1>{title}</h1>
        <p>
          <a class="button" href={url} data-turbo="false">
            {oidcWords.continueTo[visit.lang](provider.name)}
          </a>
        </p>
      </>
    ),
  });
}

type Refusal = keyof typeof oidcRefusals;

function refused(visit: Visit, provider: IdentityProvider, code: Refusal = 'ANSWER_INVALID'): Response {
  const w = inLang(oidcWords, visit.lang);
  const down = code === 'PROVIDER_DOWN';
  const why = down && provider.emailLinks === 'off' ? 'PROVIDER_DOWN_NO_LINK' : code;
  const signIn = code === 'NOT_LINKED' ? `/connexion?vers=${encodeURIComponent(sessionsPath)}` : '/connexion';
  const [path, label] = visit.viewer.personId === null ? [signIn, w.byLink] : [sessionsPath, w.back];
  // The language links repeat the address, which must not carry the provider's code.
  const url = new URL(path, visit.url);
  return page(
    { ...visit, url, address: url.pathname },
    {
      title: w.failed,
      status: down ? 503 : 422,
      headers: { ...noStore, ...(down ? { 'retry-after': '60' } : {}) },
      heading: { lead: worded(oidcRefusals[why], { text: provider.name }, visit.lang) },
      body: (
        <p>
          <a class="button" href={visit.href(path)}>
            {label}
          </a>
        </p>
      ),
    },
  );
}
