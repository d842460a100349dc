import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { type MailError, smtpMailer } from '#kit/context/mail.ts';
import { remedyOf } from '#kit/context/mail-failures.ts';
import { startPostfix, withoutPostfix } from '../harness/postfix.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';
import { crashWhileMailing, mailFrom, untilCount } from './crash-while-mailing.ts';

test('Postfix takes mail with a self-signed certificate, and its refusals are read', {
  skip: withoutPostfix,
}, async (t) => {
  const postfix = await startPostfix();
  t.after(postfix.stop);
  const outcome = (url: string, to = 'a@courrier.invalid') => {
    const mailer = smtpMailer(url, mailFrom);
    return mailer
      .send({ to, subject: 's', text: 't' })
      .then(
        () => 'sent',
        ({ failure, message }: MailError) => (failure === 'configuration' ? remedyOf(message) : failure),
      )
      .finally(mailer.close);
  };
  assert.equal(await outcome(postfix.submissionUrl), 'access');
  assert.equal(await outcome(postfix.url, 'unknown@courrier.invalid'), 'permanent');
  assert.equal(await outcome(postfix.url.replace('//', '//totem:hunter2@')), 'certificate');
  assert.equal(await outcome(`${postfix.url}?tls.rejectUnauthorized=true`), 'certificate');
  // The same instance, under an address that Totem does not take for this machine's.
  const remote = postfix.url.replace('127.0.0.1', 'totem:hunter2@[::ffff:127.0.0.1]');
  assert.equal(await outcome(`${remote}?tls.rejectUnauthorized=false`), 'certificate');
  assert.equal(await outcome(postfix.url), 'sent');
  await untilCount('the message', 1, () => postfix.collect().length);
});

// `npm run bench -- mailing` has 20,000 recipients and ten kills.
test('kill -9 of two processes during a mailing: nobody is missed', { skip: withoutPostfix }, async (t) => {
  const server = await postgresServer();
  if (!server) return t.skip('no PostgreSQL server here');
  const postfix = await startPostfix();
  const dataFolder = mkdtempSync(join(tmpdir(), 'totem-crash-'));
  t.after(async () => {
    postfix.stop();
    await server.stop();
    rmSync(dataFolder, { recursive: true, force: true });
  });
  const instance = { dataFolder, env: { DATABASE_URL: await freshDatabase(server) } };
  const { interrupted, repeats } = await crashWhileMailing({ postfix, instance, recipients: 2400, kills: 2 });
  assert.ok(repeats <= interrupted);
});
