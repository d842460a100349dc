import assert from 'node:assert/strict';
import { test } from 'node:test';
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
    mailWarnings({ smtpUrl, publicUrl })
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
