import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hangUp, smtpServer } from '../../../test/harness/smtp-server.ts';
import { type MailError, smtpMailer } from './mail.ts';
import { remedyOf } from './mail-failures.ts';

const message = { to: 'sender@relay.example', subject: 's', text: 't' };

test('a refusal is permanent only when it is about the recipient or the message', async () => {
  const server = await smtpServer();
  const cases = [
    [
      'RCPT',
      '550 5.1.1 Recipient address rejected: User unknown in relay recipient table',
      'permanent',
      false,
    ],
    ['RCPT', '550 <sender@relay.example> no such person', 'permanent', false],
    ['.', '554 5.7.1 Message rejected as spam', 'permanent', false],
    ['.', '552 5.3.4 Message too big', 'permanent', false],
    ['RCPT', '450 4.2.0 Greylisted', 'temporary', false],
    ['.', '451 4.3.0 Try later', 'temporary', false],
    ['AUTH', '535 5.7.8 Bad credentials', 'configuration', true],
    ['MAIL', '550 Domain not allowed', 'configuration', true],
    ['RCPT', '530 5.7.0 Log in first', 'configuration', false],
    ['RCPT', '554 5.7.1 Relay access denied', 'configuration', false],
    ['RCPT', '553 5.7.1 Sender address rejected: not owned by user', 'configuration', false],
  ] as const;
  for (const [verb, answer, failure, affectsAll] of cases) {
    server.answer = (command) => (command.startsWith(verb) ? answer : null);
    await assert.rejects(
      smtpMailer(server.url, 'totem@example.org').send(message),
      { failure, affectsAll },
      answer,
    );
  }
  server.answer = (command) => (command === 'STARTTLS' ? '502 unknown command' : null);
  const strict = smtpMailer(`${server.url}?requireTLS=true`, 'totem@example.org');
  await assert.rejects(strict.send(message), { failure: 'configuration', affectsAll: true });
  assert.deepEqual(server.delivered, []);
  server.close();
});

// The stage is the command that gets the answer; `.` is the end of the message.
const answers = {
  quota: [
    [
      'DATA',
      '550-5.4.5 Daily user sending limit exceeded. For more information on Gmail\r\n550 5.4.5 sending limits go to https://support.google.com/a/answer/166852 - gsmtp',
    ],
    ['RCPT', '550 5.7.1 Daily SMTP relay limit exceeded for user. - gsmtp'],
    ['RCPT', '450 4.2.1 Peak SMTP relay limit exceeded for customer. - gsmtp'],
    ['EHLO', '421 4.7.0 Try again later, closing connection. (EHLO) - gsmtp'],
    ['.', '421 4.7.28 Our system has detected an unusual rate of unsolicited mail - gsmtp'],
    ['AUTH', '454 4.7.0 Too many login attempts, please try again later. - gsmtp'],
    ['.', '554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException'],
    ['.', '432 4.3.2 Concurrent connections limit exceeded.'],
    ['.', '554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException'],
    ['MAIL', '421 4.4.2 Message submission rate for this client has exceeded the configured limit'],
    [
      'RCPT',
      '550 5.1.90 Your message can’t be sent because you’ve reached your daily limit for message recipients',
    ],
    ['.', '454 Throttling failure: Daily message quota exceeded'],
    ['.', '454 Throttling failure: Maximum sending rate exceeded'],
    ['DATA', '421 Domain example.org is not allowed to send: recipient limit exceeded, try again later'],
    ['.', '450 Your account reached its email quota limit. Contact support to increase it.'],
    ['.', '552 Message would take you over your relay quota of 500'],
    ['RCPT', '550 sorry, too many emails (#5.7.1)'],
    ['RCPT', '550 User me@example.org has exceeded its 24-hour sending limit.'],
    ['AUTH', '451 Authentication failed: Maximum credits exceeded'],
  ],
  configuration: [
    ['.', '554 5.2.252 SendAsDenied; a@example.org not allowed to send as totem@example.org'],
    ['.', '550 5.7.60 SMTP; Client does not have permissions to send as this sender'],
    ['.', '550 5.1.8 Access denied, bad outbound sender'],
    ['.', '550 5.7.708 Access denied, traffic not accepted from this IP'],
    ['.', '550 5.7.26 This mail is unauthenticated, which poses a security risk - gsmtp'],
    ['.', '554 Message rejected: Email address is not verified.'],
    ['.', '554 Message rejected: Sending paused for this account.'],
    ['.', '550 The from address does not match a verified Sender Identity.'],
    ['RCPT', '454 4.7.1 <a@example.org>: Relay access denied'],
    ['RCPT', '550 5.1.0 <totem@example.org>: Sender address rejected: User unknown'],
    ['RCPT', '554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked using zen.spamhaus.org'],
    ['RCPT', '554 5.7.1 <a@example.org>: Recipient address rejected: Access denied'],
    ['RCPT', '550 5.7.1 <a@example.org>: Recipient address rejected: Access denied'],
    ['RCPT', '554 5.7.1 <localhost[127.0.0.1]>: Client host rejected: Access denied'],
    ['RCPT', '450 4.7.1 Client host rejected: address not found'],
    ['DATA', '554 5.7.1 <DATA>: Data command rejected: Access denied'],
    ['RCPT', '550 relay not permitted'],
    ['RCPT', '550 Administrative prohibition'],
    ['RCPT', '550 SMTP AUTH is required for message submission on port 587'],
    [
      'RCPT',
      '550-Verification failed for <totem@example.org>\r\n550-No such user\r\n550 Sender verify failed',
    ],
    ['RCPT', '550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain'],
    ['MAIL', '530 5.7.57 SMTP; Client was not authenticated to send anonymous mail during MAIL FROM'],
    ['RCPT', '553 sorry, that domain isn’t in my list of allowed rcpthosts (#5.7.1)'],
  ],
  permanent: [
    ['RCPT', '550 5.1.1 The email account that you tried to reach does not exist. - gsmtp'],
    ['RCPT', '550 5.2.1 The email account that you tried to reach is disabled. - gsmtp'],
    ['RCPT', '552 5.2.2 The email account that you tried to reach is over quota. - gsmtp'],
    ['RCPT', '550 5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found by SMTP address lookup'],
    ['RCPT', '552 Mailbox quota exceeded'],
    ['RCPT', '550 <quota@sender.example>: Recipient address rejected: Access denied'],
    ['RCPT', '550 5.4.1 Recipient address rejected: Access denied. AS(201806281)'],
    ['RCPT', '550 5.7.1 <a@example.org>: Recipient address rejected: User unknown'],
    ['RCPT', '550 5.7.133 RESOLVER.RST.SenderNotAuthenticatedForGroup; authentication required'],
    ['RCPT', '550 Unrouteable address'],
    ['.', '550 Administrative prohibition'],
    ['.', '552 Message size exceeds fixed limit'],
  ],
  temporary: [
    ['RCPT', '450 4.2.1 The user you are trying to contact is receiving mail too quickly. - gsmtp'],
    ['RCPT', '452 4.2.2 The email account that you tried to reach is over quota. - gsmtp'],
    ['RCPT', hangUp],
    ['DATA', hangUp],
    ['AUTH', '454 Temporary authentication failure'],
  ],
  unconfirmed: [['.', hangUp]],
} as const;

test('the providers’ answers tell a quota and a refused sender from a refused recipient', async () => {
  const server = await smtpServer();
  const mailer = smtpMailer(server.url, 'totem@example.org');
  const wrong: string[] = [];
  for (const [expected, cases] of Object.entries(answers))
    for (const [verb, answer] of cases) {
      server.answer = (command) => (command.startsWith(verb) ? answer : null);
      const failure = await mailer.send(message).catch((error: MailError) => error.failure);
      if (failure !== expected) wrong.push(`${answer}: ${failure}`);
    }
  server.close();
  assert.deepEqual(wrong, []);
});

test('mail goes to another machine only over verified TLS, and a URL with a password cannot opt out', async () => {
  const server = await smtpServer();
  server.answer = (command) => (command === 'STARTTLS' ? '502 unknown command' : null);
  // The same test server, under an address that Totem does not take for this machine's.
  const url = server.url.replace('127.0.0.1', '[::ffff:127.0.0.1]');
  for (const options of ['', '?ignoreTLS=true', '?requireTLS=false&opportunisticTLS=true'])
    await assert.rejects(
      smtpMailer(url + options, 'totem@example.org').send(message),
      (error: MailError) => error.failure === 'configuration' && remedyOf(error.message) === 'encryption',
    );
  const withoutLogin = url.replace('totem:hunter2@', '');
  await assert.rejects(smtpMailer(withoutLogin, 'totem@example.org').send(message), {
    failure: 'configuration',
  });
  await smtpMailer(`${withoutLogin}?requireTLS=false`, 'totem@example.org').send(message);
  server.close();
  assert.ok(!server.commands.some((one) => one.startsWith('AUTH')));
  assert.equal(server.delivered.length, 1);
});

test('each refusal of the settings has its remedy', () => {
  for (const [answer, remedy] of [
    ['unable to verify the first certificate', 'certificate'],
    ['530 5.7.0 Must issue a STARTTLS command first', 'encryption'],
    ['Invalid login: 535 5.7.8 Error: authentication failed', 'login'],
    ['553 5.7.1 <totem@example.org>: Sender address rejected: not owned by user', 'sender'],
    ['554 5.7.1 <sender@tls.example>: Relay access denied', 'access'],
  ])
    assert.equal(remedyOf(answer), remedy, answer);
});

test('the time during which the program is stalled does not count against the mail server', async () => {
  const server = await smtpServer();
  server.answer = (command) => {
    if (command === '.') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 700);
    return null;
  };
  await smtpMailer(server.url, 'totem@example.org', { waitMs: 600 }).send(message);
  // Half a reply, which never ends.
  server.answer = (command) => (command === '.' ? '250-wait' : null);
  const impatient = smtpMailer(server.url, 'totem@example.org', { waitMs: 600 });
  await assert.rejects(impatient.send(message), { failure: 'unconfirmed' });
  server.close();
});

test('a server that limits the messages of a session gets the next on a new connection', async () => {
  for (const [verb, answer] of [
    ['MAIL', '421 too many messages in this connection'],
    ['MAIL', '451 4.7.0 Session expired'],
    ['RCPT', '452 4.5.3 Too many recipients in this session'],
  ]) {
    const server = await smtpServer();
    let isFull = false;
    server.answer = (command) => {
      if (command === '.' || command.startsWith('EHLO')) isFull = command === '.';
      return isFull && command.startsWith(verb) ? answer : null;
    };
    const mailer = smtpMailer(server.url, 'totem@example.org');
    await mailer.send(message);
    await mailer.send(message);
    server.close();
    assert.equal(server.delivered.length, 2, answer);
  }
});
