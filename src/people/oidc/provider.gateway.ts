// The authorization code flow as ProConnect documents it (« Implémentation technique », for service providers): the client
// secret in the body, state and nonce of 32 characters or more, `acr` asked through `claims`, user info as JSON or a JWT.

import type { Configuration } from 'openid-client';
import { newSecret } from '#kit/base/ids.ts';
import { outsideFetch } from '#kit/base/outside-fetch.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Clock } from '#kit/dates/clock.ts';
import { boundedJsonText } from '#kit/formats/bounded-json.ts';
import type { Log } from '#kit/ui/handle.ts';
import type { Checks, Identity, IdentityProvider, OidcSettings, ProviderRefusal } from './provider.rules.ts';

type Library = typeof import('openid-client');
type Call<T> = (library: Library, config: Configuration) => Promise<Result<T, ProviderRefusal>>;

const timeoutSeconds = 5;
/** Short, so that people get Totem's explanation rather than a redirection to a provider that is down. */
const discoveryMs = 30_000;

class Unreachable extends Error {}

/** Loads nothing and contacts nobody until somebody signs in. */
export function createIdentityProvider(settings: OidcSettings, now: Clock, log: Log): IdentityProvider {
  let discovered: { until: number; config: Promise<Configuration> } | null = null;
  const call = async <T>(work: Call<T>): Promise<Result<T, ProviderRefusal>> => {
    const library = await import('openid-client');
    if (!discovered || discovered.until <= now().getTime())
      discovered = { until: now().getTime() + discoveryMs, config: discover(library, settings) };
    let config: Configuration | undefined;
    try {
      config = await discovered.config;
      return await work(library, config);
    } catch (error) {
      const refusal = config ? refusalOf(library, error) : 'PROVIDER_DOWN';
      if (refusal === 'PROVIDER_DOWN') discovered = null;
      log({ level: 'warn', message: 'OpenID Connect failed', refusal, error: describe(error) });
      return refuse(refusal);
    }
  };
  return {
    name: settings.name,
    issuer: settings.issuer,
    emailLinks: settings.emailLinks,
    signInUrl: (redirectUri, checks) => call(signInUrl(settings, redirectUri, checks)),
    identify: (callback, checks) => call(identify(settings, callback, checks)),
    signOutUrl: (returnUri, idToken) =>
      call(async (library, config) => {
        if (!config.serverMetadata().end_session_endpoint) return ok(null);
        const hint: Record<string, string> = idToken ? { id_token_hint: idToken } : {};
        const parameters = { post_logout_redirect_uri: returnUri, state: newSecret(), ...hint };
        return ok(library.buildEndSessionUrl(config, parameters).href);
      }),
  };
}

function discover(
  library: Library,
  { issuer, clientId, clientSecret }: OidcSettings,
): Promise<Configuration> {
  return library.discovery(new URL(issuer), clientId, undefined, library.ClientSecretPost(clientSecret), {
    timeout: timeoutSeconds,
    execute: [
      // Without this, the library trusts TLS and checks the signature of neither the ID token nor the user info.
      library.enableNonRepudiationChecks,
      // The settings accept plain HTTP on loopback only.
      ...(issuer.startsWith('http:') ? [library.allowInsecureRequests] : []),
    ],
    [library.customFetch]: async (url, options) => {
      const response = await outsideFetch(url, options as RequestInit).catch((cause: unknown) => {
        throw new Unreachable(`no answer from ${new URL(url).origin}`, { cause });
      });
      if (response.status < 500) return new Response((await boundedJsonText(response)) || null, response);
      await response.body?.cancel();
      throw new Unreachable(`status ${response.status} from ${new URL(url).origin}`);
    },
  });
}

function signInUrl({ acr }: OidcSettings, redirectUri: string, checks: Checks): Call<string> {
  return async (library, config) => {
    const { state, nonce, codeVerifier } = checks;
    const parameters = new URLSearchParams({
      redirect_uri: redirectUri,
      scope: 'openid email',
      state,
      nonce,
    });
    if (acr.length > 0)
      parameters.set('claims', JSON.stringify({ id_token: { acr: { essential: true, values: acr } } }));
    // ProConnect refuses parameters that it does not know.
    if (config.serverMetadata().supportsPKCE()) {
      parameters.set('code_challenge', await library.calculatePKCECodeChallenge(codeVerifier));
      parameters.set('code_challenge_method', 'S256');
    }
    return ok(library.buildAuthorizationUrl(config, parameters).href);
  };
}

function identify({ acr }: OidcSettings, callback: URL, checks: Checks): Call<Identity> {
  return async (library, config) => {
    const server = config.serverMetadata();
    const tokens = await library.authorizationCodeGrant(config, callback, {
      expectedState: checks.state,
      expectedNonce: checks.nonce,
      ...(server.supportsPKCE() ? { pkceCodeVerifier: checks.codeVerifier } : {}),
    });
    const claims = present(tokens.claims(), 'the library requires an ID token with a nonce');
    // The request went through the browser, where `claims` can be removed from it.
    if (acr.length > 0 && !acr.some((level) => level === claims['acr'])) return refuse('LEVEL_TOO_LOW');
    const { email, email_verified } =
      'email_verified' in claims || !server.userinfo_endpoint
        ? claims
        : await library.fetchUserInfo(config, tokens.access_token, claims.sub);
    return ok({
      issuer: claims.iss,
      subject: claims.sub,
      verifiedEmail: email_verified === true && typeof email === 'string' ? email.toLowerCase() : null,
      idToken: present(tokens.id_token, 'the claims come from the ID token'),
    });
  };
}

function refusalOf(library: Library, error: unknown): ProviderRefusal {
  if (error instanceof library.AuthorizationResponseError)
    return ['server_error', 'temporarily_unavailable'].includes(error.error)
      ? 'PROVIDER_DOWN'
      : 'PROVIDER_DENIED';
  return causesOf(error).some((one) => one instanceof Unreachable || one.name === 'TimeoutError')
    ? 'PROVIDER_DOWN'
    : 'ANSWER_INVALID';
}

function causesOf(error: unknown): Error[] {
  return error instanceof Error ? [error, ...causesOf(error.cause)] : [];
}

/** Messages and OAuth error codes only: the errors' other properties hold tokens. */
function describe(error: unknown): string {
  return causesOf(error)
    .map((one) => ('error' in one ? `${one.message} (${String(one.error).slice(0, 60)})` : one.message))
    .join(': ');
}
