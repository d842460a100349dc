import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { smtpServer } from '../../../test/harness/smtp-server.ts';
import { smtpMailer } from './mail.ts';
import { readMailOAuth } from './mail-settings.ts';

const message = { to: 'anna@example.org', subject: 'Bonjour', text: 'Un texte.' };
const client = { SMTP_OAUTH_CLIENT_ID: 'totem', SMTP_OAUTH_CLIENT_SECRET: 's3cret&=' };

/** A token service and a mail server on loopback. The mail server takes the last token given, and no other. */
async function mock(t: TestContext, env: Record<string, string> = {}) {
  const service = {
    requests: [] as Record<string, string>[],
    status: 200,
    answer: {} as Record<string, unknown>,
    valid: '',
  };
  const http = createServer(async (request, response) => {
    service.requests.push(Object.fromEntries(new URLSearchParams(await text(request))));
    service.valid = `token-${service.requests.length}`;
    const token = service.status === 200 ? { access_token: service.valid, expires_in: 3599 } : {};
    response
      .writeHead(service.status, { connection: 'close' })
      .end(JSON.stringify({ ...token, ...service.answer }));
  });
  await once(http.listen(0, '127.0.0.1'), 'listening');
  const smtp = await smtpServer();
  t.after(() => {
    http.close();
    smtp.close();
  });
  smtp.answer = (command) => {
    if (command.startsWith('EHLO')) return '250-test\r\n250 AUTH LOGIN XOAUTH2';
    if (!command.startsWith('AUTH')) return null;
    const expected = btoa(`user=totem@example.org\x01auth=Bearer ${service.valid}\x01\x01`);
    return command === `AUTH XOAUTH2 ${expected}` ? null : '535 5.7.3 Authentication unsuccessful';
  };
  const SMTP_URL = smtp.url.replace('totem:hunter2', 'totem%40example.org');
  const SMTP_OAUTH_TOKEN_URL = `http://127.0.0.1:${(http.address() as AddressInfo).port}/token`;
  const oauth = readMailOAuth({ ...client, SMTP_URL, SMTP_OAUTH_TOKEN_URL, ...env }, []);
  return { service, smtp, mailer: smtpMailer(SMTP_URL, 'totem@example.org', { oauth }) };
}

test('client credentials give one token for several messages', async (t) => {
  const { service, smtp, mailer } = await mock(t, { SMTP_OAUTH_SCOPE: 'mail/.default' });
  await mailer.send(message);
  mailer.close();
  await mailer.send(message);
  assert.deepEqual(smtp.delivered, [message.to, message.to]);
  assert.deepEqual(service.requests, [
    {
      grant_type: 'client_credentials',
      client_id: 'totem',
      client_secret: 's3cret&=',
      scope: 'mail/.default',
    },
  ]);
});

test('an expired token is renewed, with the latest refresh token', async (t) => {
  const { service, smtp, mailer } = await mock(t, { SMTP_OAUTH_REFRESH_TOKEN: 'first' });
  service.answer = { expires_in: 1, refresh_token: 'second' };
  await mailer.send(message);
  mailer.close();
  await mailer.send(message);
  assert.equal(smtp.delivered.length, 2);
  assert.deepEqual(
    service.requests.map((one) => `${one['grant_type']} ${one['refresh_token']}`),
    ['refresh_token first', 'refresh_token second'],
  );
});

test('a token that the mail server refuses is not used again', async (t) => {
  const { service, smtp, mailer } = await mock(t);
  await mailer.send(message);
  mailer.close();
  service.valid = 'revoked';
  await assert.rejects(mailer.send(message), { failure: 'configuration', message: /535 5\.7\.3/ });
  await mailer.send(message);
  assert.deepEqual([smtp.delivered.length, service.requests.length], [2, 2]);
});

test('a refused client is the operator’s to correct, and an outage is waited out', async (t) => {
  const { service, smtp, mailer } = await mock(t);
  service.status = 401;
  service.answer = { error: 'invalid_client', error_description: 'The secret has expired.' };
  await assert.rejects(mailer.send(message), {
    failure: 'configuration',
    affectsAll: true,
    message: 'OAuth2 token service: status 401, invalid_client, The secret has expired.',
  });
  service.status = 503;
  await assert.rejects(mailer.send(message), { failure: 'temporary', affectsAll: true });
  assert.deepEqual(smtp.delivered, []);
});

test('each missing or unsafe setting is named, and Microsoft’s scope is the default for Microsoft', () => {
  const microsoft = {
    ...client,
    SMTP_URL: 'smtp://totem%40example.org@smtp.office365.com:587',
    SMTP_OAUTH_TOKEN_URL: 'https://login.microsoftonline.com/tenant/oauth2/v2.0/token',
  };
  const faultsOf = (env: Record<string, string>) => {
    const faults: string[] = [];
    readMailOAuth(env, faults);
    return faults;
  };
  assert.equal(readMailOAuth({ SMTP_URL: microsoft.SMTP_URL }, []), null);
  assert.equal(readMailOAuth(microsoft, [])?.scope, 'https://outlook.office365.com/.default');
  assert.equal(readMailOAuth({ ...microsoft, SMTP_OAUTH_REFRESH_TOKEN: 'r' }, [])?.scope, null);
  assert.deepEqual(faultsOf({ ...microsoft, SMTP_OAUTH_CLIENT_SECRET: '' }), ['SMTP_OAUTH_CLIENT_SECRET']);
  assert.deepEqual(faultsOf({ ...microsoft, SMTP_OAUTH_TOKEN_URL: 'http://id.example.org' }), [
    'SMTP_OAUTH_TOKEN_URL',
  ]);
  for (const SMTP_URL of ['', 'smtp://smtp.office365.com', 'smtp://%zz@smtp.office365.com'])
    assert.match(faultsOf({ ...microsoft, SMTP_URL }).join(), /^SMTP_URL/);
});

test('the greeting names the public host, unless the URL names another', async (t) => {
  const smtp = await smtpServer();
  t.after(smtp.close);
  const greeting = async (publicUrl: string, query = '') => {
    await smtpMailer(smtp.url + query, 'totem@example.org', { publicUrl }).send(message);
    return smtp.commands.findLast((one) => one.startsWith('EHLO'));
  };
  assert.equal(await greeting('https://totem.example.org:8443'), 'EHLO totem.example.org');
  assert.equal(await greeting('https://totem.example.org', '?name=mx.example.org'), 'EHLO mx.example.org');
  assert.equal(await greeting('http://192.0.2.7'), 'EHLO [192.0.2.7]');
  assert.equal(await greeting('http://[2001:db8::7]'), 'EHLO [IPv6:2001:db8::7]');
});
