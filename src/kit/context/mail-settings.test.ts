import assert from 'node:assert/strict';
import { test } from 'node:test';
import { smtpServer } from '../../../test/harness/smtp-server.ts';
import { smtpMailer } from './mail.ts';
import { remedyOf } from './mail-failures.ts';
import { defaultSender, mailWarnings, readSender, tlsOptions } from './mail-settings.ts';

test('the default sender is at the public host', () => {
  const cases = [
    ['https://label.example.org:8443/totem', 'totem@label.example.org'],
    ['https://www.example.org', 'totem@example.org'],
    ['http://192.0.2.1', 'totem@localhost'],
    ['http://[::1]:3000', 'totem@localhost'],
    ['not a URL', 'totem@localhost'],
    [null, 'totem@localhost'],
  ] as const;
  for (const [url, sender] of cases) assert.equal(defaultSender(url), sender);
});

test('a start warns about SMTP without a public address, and about options that would expose a password', () => {
  const warned = (smtpUrl: string | null, publicUrl: string | null = 'https://example.org'): string =>
    mailWarnings({ smtpUrl, publicUrl, mailFrom: 'totem@example.org' })
      .map((one) => one.en)
      .join('\n');
  assert.equal(warned(null, null), '');
  for (const safe of [
    'smtp://host',
    'smtps://u:p@host',
    'smtp://u:p@host',
    'smtp://u:p@localhost?ignoreTLS=true',
    'nonsense',
  ])
    assert.equal(warned(safe), '');
  assert.match(warned('smtp://u:p@host?requireTLS=false'), /^SMTP_URL has a password/);
  const both = warned('smtp://u:hunter2@host:587?tls.rejectUnauthorized=false', null);
  assert.match(both, /without PUBLIC_URL.*\n.*are ignored/);
  assert.doesNotMatch(both, /hunter2/);
});

test('only a password that stays on this machine may go without verified TLS', () => {
  const verified = { requireTLS: true, tls: { rejectUnauthorized: true } };
  for (const url of [
    'smtp:u:p@host',
    'smtp://u:p@localhost?service=x',
    'smtp://u:p@localhost?proxy=http://host',
  ])
    assert.deepEqual(tlsOptions(url, false), verified, url);
  assert.deepEqual(tlsOptions('smtp://u:p@localhost', false), {});
});

test('without a login, mail to another machine needs TLS unless the URL opts out', () => {
  for (const url of [
    'smtp://host:25',
    'smtp://localhost.example.org',
    'smtp://host?tls.rejectUnauthorized=false',
  ])
    assert.deepEqual(tlsOptions(url, false), { requireTLS: true }, url);
  for (const option of ['requireTLS=false', 'ignoreTLS=true', 'opportunisticTLS=true'])
    assert.deepEqual(tlsOptions(`smtp://host?${option}`, false), {}, option);
  assert.deepEqual(tlsOptions('smtp://localhost:25', false), { tls: { rejectUnauthorized: false } });
});

test('a wrong MAIL_FROM is named at start, and its mail waits for the setting to be corrected', async (t) => {
  const { url: smtpUrl, close } = await smtpServer();
  t.after(close);
  const warnings = (mailFrom: string): string[] =>
    mailWarnings({ smtpUrl, publicUrl: 'https://example.org', mailFrom }).map(({ en }) => en);
  for (const wrong of ['Armor Tech', 'Armor <totem>', 'a@example.org, b@example.org', 'Armor <a@example.org'])
    assert.match(warnings(wrong).join(), /^MAIL_FROM/, wrong);
  const sent = smtpMailer(smtpUrl, 'Armor Tech').send({ to: 'a@example.org', subject: '', text: '' });
  await assert.rejects(sent, { failure: 'configuration', affectsAll: true });
  assert.equal(await sent.catch((error: Error) => remedyOf(error.message)), 'sender');
  for (const right of ['totem@example.org Totem', 'Totem totem@example.org', 'totem@example.org (Totem)']) {
    assert.deepEqual(warnings(right), []);
    assert.deepEqual(readSender(right), { name: 'Totem', address: 'totem@example.org' });
  }
});

test('a sender is read despite stray quotes, an @ in its name, or a name after its address', () => {
  const address = 'totem@example.org';
  assert.equal(readSender(`"${address}"`), address);
  for (const from of [
    `Tech@Alpes <${address}>`,
    `"Tech@Alpes" <${address}>`,
    `'Tech@Alpes <${address}>'`,
    `<${address}> Tech@Alpes`,
  ])
    assert.deepEqual(readSender(from), { name: 'Tech@Alpes', address });
});
