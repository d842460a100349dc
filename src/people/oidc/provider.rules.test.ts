import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readOidcSettings } from './provider.rules.ts';

const client = { OIDC_CLIENT_ID: 'totem', OIDC_CLIENT_SECRET: 'secret' };

function faultsOf(env: Record<string, string>): string[] {
  const faults: string[] = [];
  readOidcSettings(env, faults);
  return faults;
}

test('no variable, no provider; a partial or plain-HTTP configuration names its faults', () => {
  assert.equal(readOidcSettings({}, []), null);
  assert.deepEqual(faultsOf({ OIDC_ISSUER: '' }), []);
  assert.deepEqual(faultsOf({ OIDC_ISSUER: 'https://id.example.org' }), [
    'OIDC_CLIENT_ID',
    'OIDC_CLIENT_SECRET',
  ]);
  for (const OIDC_ISSUER of ['', 'id.example.org', 'http://id.example.org'])
    assert.deepEqual(faultsOf({ ...client, OIDC_ISSUER }), ['OIDC_ISSUER']);
});

test('ProConnect is named from its address, given as the issuer or as the discovery document', () => {
  const issuer = 'https://auth.agentconnect.gouv.fr/api/v2';
  const env = {
    ...client,
    OIDC_ISSUER: `${issuer}/.well-known/openid-configuration`,
    OIDC_ACR: 'eidas2, eidas3',
  };
  assert.deepEqual(readOidcSettings(env, []), {
    issuer,
    clientId: 'totem',
    clientSecret: 'secret',
    name: 'ProConnect',
    acr: ['eidas2', 'eidas3'],
    emailLinks: 'on',
  });
  assert.equal(
    readOidcSettings({ ...client, OIDC_ISSUER: 'https://id.example.org' }, [])?.name,
    'id.example.org',
  );
});

test('turning links off needs a provider, and a mistyped value is refused', () => {
  const env = { ...client, OIDC_ISSUER: 'https://id.example.org' };
  assert.equal(readOidcSettings({ ...env, OIDC_EMAIL_LINKS: 'off' }, [])?.emailLinks, 'off');
  assert.deepEqual(faultsOf({ ...env, OIDC_EMAIL_LINKS: 'no' }), ['OIDC_EMAIL_LINKS no']);
  assert.ok(faultsOf({ OIDC_EMAIL_LINKS: 'off' }).includes('OIDC_ISSUER'));
});
