import type { Result } from '#kit/base/result.ts';
import { isLoopbackUrl } from '../core/demo.rules.ts';

export const proConnectName = 'ProConnect';

export interface OidcSettings {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** What the sign-in button calls the provider. */
  readonly name: string;
  /** The accepted levels of assurance. Empty: any. */
  readonly acr: readonly string[];
  /** `off`: an account with an identity at this provider gets no e-mailed sign-in link. */
  readonly emailLinks: 'on' | 'off';
}

/** The values that tie the provider's answer to the browser that asked. */
export interface Checks {
  readonly state: string;
  readonly nonce: string;
  readonly codeVerifier: string;
}

export interface Identity {
  readonly issuer: string;
  readonly subject: string;
  /** In lower case. Null unless the provider says that it verified the address. */
  readonly verifiedEmail: string | null;
  readonly idToken: string;
}

export type ProviderRefusal = 'PROVIDER_DOWN' | 'PROVIDER_DENIED' | 'ANSWER_INVALID' | 'LEVEL_TOO_LOW';

export interface IdentityProvider {
  readonly name: string;
  readonly issuer: string;
  readonly emailLinks: OidcSettings['emailLinks'];
  signInUrl(redirectUri: string, checks: Checks): Promise<Result<string, ProviderRefusal>>;
  /** `callback` is the redirect URI with the provider's query. */
  identify(callback: URL, checks: Checks): Promise<Result<Identity, ProviderRefusal>>;
  /** Null when the provider offers no sign-out. */
  signOutUrl(returnUri: string, idToken: string | null): Promise<Result<string | null, ProviderRefusal>>;
}

/** Null without `OIDC_ISSUER`. Adds the name of each missing or wrong variable to `faults`. */
export function readOidcSettings(
  env: Readonly<Record<string, string | undefined>>,
  faults: string[],
): OidcSettings | null {
  const issuer = env['OIDC_ISSUER']?.trim().replace(/\/\.well-known\/openid-configuration$/, '') ?? '';
  const [clientId = '', clientSecret = ''] = [env['OIDC_CLIENT_ID'], env['OIDC_CLIENT_SECRET']];
  const links = env['OIDC_EMAIL_LINKS'] || 'on';
  if (links !== 'on' && links !== 'off') faults.push(`OIDC_EMAIL_LINKS ${links}`);
  const emailLinks = links === 'off' ? 'off' : 'on';
  if (!issuer && !clientId && !clientSecret && emailLinks === 'on') return null;
  const safe =
    URL.canParse(issuer) &&
    (issuer.startsWith('https://') || (issuer.startsWith('http://') && isLoopbackUrl(issuer)));
  if (!safe) faults.push('OIDC_ISSUER');
  if (!clientId) faults.push('OIDC_CLIENT_ID');
  if (!clientSecret) faults.push('OIDC_CLIENT_SECRET');
  if (!safe || !clientId || !clientSecret) return null;
  const { hostname } = new URL(issuer);
  const proConnect = /[.-](agent|pro)connect(\.rie)?(\.gouv)?\.fr$/.test(hostname);
  const name = env['OIDC_NAME']?.trim() || (proConnect ? proConnectName : hostname);
  return { issuer, clientId, clientSecret, name, acr: env['OIDC_ACR']?.match(/[^\s,]+/g) ?? [], emailLinks };
}
