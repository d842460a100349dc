import { generateKeyPairSync } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mock } from 'node:test';
import Provider, { type Configuration } from 'oidc-provider';
import type { OidcSettings } from '#people/oidc/provider.rules.ts';

export interface ProviderUser {
  readonly sub: string;
  readonly email: string;
  /** ProConnect sends none. */
  readonly email_verified?: boolean;
  readonly acr?: string;
}

export interface LocalProvider {
  readonly settings: OidcSettings;
  /** The address of each request received. */
  readonly requests: URL[];
  /** Who identifies next; null cancels. */
  user: ProviderUser | null;
  /** `wrong keys` publishes keys that did not sign the tokens. */
  state: 'up' | 'down' | 'wrong keys';
  stop(): Promise<void>;
}

const newKeys = () => generateKeyPairSync('ec', { namedCurve: 'P-256' });

/** oidc-provider on loopback, set up like ProConnect: under /api/v2, the secret in the body, signed user info. */
export async function startProvider(siteUrl: string): Promise<LocalProvider> {
  const server = createServer();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v2`;
  const local: LocalProvider = {
    settings: {
      issuer,
      clientId: 'totem',
      clientSecret: 'secret-of-the-test',
      name: 'ProConnect',
      acr: [],
      emailLinks: 'on',
    },
    requests: [],
    user: null,
    state: 'up',
    stop: async () => {
      server.closeAllConnections();
      await new Promise((closed) => server.close(closed));
    },
  };
  // It warns that it stores everything in memory.
  const warn = mock.method(console, 'warn', () => {});
  const provider = new Provider(issuer, configuration(local, siteUrl));
  warn.mock.restore();
  const handle = provider.callback();
  server.on('request', async (request, response) => {
    const url = new URL(request.url ?? '', issuer);
    local.requests.push(url);
    if (local.state === 'down') return request.socket.destroy();
    if (local.state === 'wrong keys' && url.pathname.endsWith('/jwks')) {
      const keys = [{ ...newKeys().publicKey.export({ format: 'jwk' }), kid: 'test' }];
      return response.setHeader('content-type', 'application/json').end(JSON.stringify({ keys }));
    }
    if (!url.pathname.startsWith('/interaction/'))
      return handle(
        Object.assign(request, { originalUrl: request.url, url: request.url?.replace('/api/v2', '') }),
        response,
      );
    if (!local.user) return provider.interactionFinished(request, response, { error: 'access_denied' });
    const { sub: accountId, acr = 'eidas1' } = local.user;
    const grant = new provider.Grant({ accountId, clientId: 'totem' });
    grant.addOIDCScope('openid email');
    const consent = { grantId: await grant.save() };
    return provider.interactionFinished(request, response, { login: { accountId, acr }, consent });
  });
  return local;
}

function configuration(local: LocalProvider, siteUrl: string): Configuration {
  return {
    clients: [
      {
        client_id: local.settings.clientId,
        client_secret: local.settings.clientSecret,
        token_endpoint_auth_method: 'client_secret_post',
        id_token_signed_response_alg: 'ES256',
        userinfo_signed_response_alg: 'ES256',
        redirect_uris: [`${siteUrl}/connexion/oidc/retour`],
        post_logout_redirect_uris: [`${siteUrl}/sortie/oidc`],
      },
    ],
    jwks: { keys: [{ ...newKeys().privateKey.export({ format: 'jwk' }), kid: 'test' }] },
    cookies: { keys: ['key-of-the-test'] },
    acrValues: ['eidas1', 'eidas1-mfa', 'eidas2'],
    claims: { openid: ['sub'], email: ['email', 'email_verified'], acr: null },
    ttl: { AccessToken: 60, Grant: 600, IdToken: 60, Interaction: 600, Session: 600 },
    features: {
      devInteractions: { enabled: false },
      claimsParameter: { enabled: true },
      jwtUserinfo: { enabled: true },
      rpInitiatedLogout: {
        // The default page loads a font from the Internet.
        logoutSource: (ctx, form) => {
          ctx.body = `<!doctype html>${form}<button form="op.logoutForm" name="logout" value="yes">Sign out</button>`;
        },
      },
    },
    renderError: (ctx, out) => {
      ctx.body = JSON.stringify(out);
    },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ ...local.user, sub }) }),
  };
}
