import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { MailError, smtpMailer } from '#kit/context/mail.ts';
import { mailedTo, openMail, sendMail } from '../../../test/harness/list-steps.ts';
import { hangUp, smtpServer } from '../../../test/harness/smtp-server.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, onPeople, type World } from '../../../test/harness/world.ts';
import { addMessages } from '../writes.ts';
import { deliverOutbox } from './delivery.actions.ts';
import { countMail, listCauses } from './failures.queries.ts';
import { readPace } from './mailings/pace.queries.ts';
import { failureWords, mailWords, ownMailWords } from './messages.ts';

async function mailServer(world: World) {
  const server = await smtpServer();
  const mailer = smtpMailer(server.url, 'totem@example.org');
  return { server, deliver: () => deliverOutbox(world.ctx, mailer) };
}

async function queue(world: World, ...names: readonly string[]): Promise<void> {
  const at = world.ctx.now();
  const messages = names.map((name) => ({
    recipient: `${name}@exemple.invalid`,
    subject: 's',
    body: 'b',
    at,
  }));
  await record(world.ctx, [], async (tx) => ok(await addMessages(tx, messages)));
}

for (const [failure, stage, answer] of [
  ['quota', 'DATA', '550 5.4.5 Daily user sending limit exceeded. - gsmtp'],
  ['configuration', '.', '554 5.2.252 SendAsDenied; a@example.org not allowed to send as totem@example.org'],
] as const)
  onPeople(
    `${answer.slice(0, 11)} pauses a mailing, tells its author, and it resumes by itself`,
    async (world) => {
      const author = await world.enter('mandate/administrator');
      await sendMail(
        author,
        await openMail(author, await author.get('/mandats?role=council_member'), [0, 1, 2, 3]),
      );
      const { server, deliver } = await mailServer(world);
      server.answer = (command) => (command === stage && server.delivered.length > 0 ? answer : null);
      assert.deepEqual(await deliver(), { sent: 1, failed: 1 });
      assert.deepEqual(await deliver(), { sent: 0, failed: 0 });
      assert.ok((await author.get('/mon-espace')).text.includes(ownMailWords.delayed.fr(3)));
      const own = (await author.get('/en/mon-espace/courriels')).text;
      assert.ok(own.includes(mailWords.paused.en) && own.includes(failureWords[failure].en), own);
      assert.ok(own.includes(mailWords.delayedCaption.en(3, 3)) && !own.includes(mailWords.toResend.en), own);
      assert.match(own, /@exemple\.invalid.*Réunion de lundi/s);
      const tasks = (await author.get('/mon-espace')).text;
      // The author's line has them, so the administrator's does not.
      assert.ok(!tasks.includes(mailWords.delayedTask.fr(3)) && !tasks.includes(mailWords.task.fr(3)));
      for (const path of ['/connexion', '/connexion/envoi'])
        (await world.visitor().get(path)).shows(mailWords.signInPaused);
      const other = await world.enter('mandate/territory-lead');
      assert.ok((await other.get('/mon-espace/courriels')).text.includes(ownMailWords.none.fr));
      for (let day = 1; day <= 9; day += 1) {
        world.at(`2026-12-0${day}T09:00:00Z`);
        // Messages of the same age leave in any order: one that was never refused pauses at once, any other after a second try.
        const { sent, failed } = await deliver();
        assert.ok(sent === 0 && (failed === 1 || failed === 2), `${sent} sent, ${failed} failed`);
      }
      server.answer = () => null;
      world.at('2026-12-09T10:00:00Z');
      await deliver();
      assert.ok(!(await world.visitor().get('/connexion')).text.includes(mailWords.paused.fr));
      assert.deepEqual(server.delivered.toSorted(), await mailedTo(world));
      assert.deepEqual(await countMail(world.ctx), { waiting: 0, failed: 0 });
    },
  );

onPeople('a pause that began with a sign-in link is not told to visitors', async (world) => {
  await world.visitor().post('/connexion', { email: 'expert@exemple.invalid' });
  const { server, deliver } = await mailServer(world);
  server.answer = (command) => (command === 'DATA' ? '550 5.4.5 Daily user sending limit exceeded.' : null);
  assert.deepEqual(await deliver(), { sent: 0, failed: 1 });
  assert.ok(!(await world.visitor().get('/connexion/envoi')).text.includes(mailWords.paused.fr));
});

onEmpty('recipients whose refusal looks like the sender’s fault do not block the others', async (world) => {
  await queue(world, 'bad1', 'bad2', 'bad3');
  world.at('2026-11-23T09:00:01Z');
  await queue(world, 'a', 'b', 'c');
  const { server, deliver } = await mailServer(world);
  server.answer = (command) => (command.includes('<bad') ? '554 5.7.1 Relay access denied' : null);
  for (const hour of [10, 11, 12, 13, 14, 15]) {
    world.at(`2026-11-23T${hour}:00:00Z`);
    await deliver();
  }
  assert.equal(server.delivered.length, 3);
  await queue(world, 'new');
  assert.deepEqual(await deliver(), { sent: 1, failed: 0 });
});

onPeople('a message that may have arrived is repeated only on request, under the same id', async (world) => {
  await queue(world, 'a');
  const { server, deliver } = await mailServer(world);
  server.answer = (command) => (command === '.' ? hangUp : null);
  await deliver();
  server.answer = () => null;
  world.at('2026-11-25T09:00:00Z');
  const administrator = await world.enter('mandate/administrator');
  await administrator.post('/courriels/renvoi', { act: 'all' });
  assert.deepEqual(await deliver(), { sent: 0, failed: 0 });
  const list = await administrator.get('/courriels');
  assert.ok(list.text.includes(failureWords.unconfirmed.fr));
  await administrator.submit(list, `${mailWords.resend.fr}, a@exemple.invalid`);
  await deliver();
  const [first, second] = server.texts.map((text) => /^Message-ID: (.+)/m.exec(text)?.[1]);
  assert.ok(first);
  assert.equal(second, first);
});

onPeople(
  'failed messages are sent again by cause: all by the administrator, their own by an author',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await sendMail(lead, await openMail(lead, await lead.get('/mandats'), 'tout'));
    const own = (await mailedTo(world)).length;
    await queue(world, 'a', 'b', 'gone');
    // As an earlier release left them.
    await sql`update people.outbox_message set state = 'given_up', failure = 'permanent', attempts = 1,
    last_error = case when recipient like 'gone@%' then 'Failed: 550 5.1.1 Unknown' else 'Failed: 550-5.4.5 Daily limit' end`.execute(
      world.parts.database,
    );
    const cause = 'permanent 550 5.4.5';
    assert.deepEqual(
      (await listCauses(world.ctx, sql`true`)).map(({ key, count }) => [key, count]),
      [
        [cause, own + 2],
        ['permanent 550 5.1.1', 1],
      ],
    );
    const { server, deliver } = await mailServer(world);
    assert.ok((await lead.get('/mon-espace')).text.includes(ownMailWords.failed.fr(own)));
    const form = (await lead.get('/mon-espace/courriels')).form(mailWords.resendChosen.fr);
    assert.equal((await lead.post(form.action, form.fields)).status, 422);
    await lead.post(form.action, { ...form.fields, cause });
    assert.deepEqual(await deliver(), { sent: own, failed: 0 });
    const administrator = await world.enter('mandate/administrator');
    const all = (await administrator.get('/courriels')).form(mailWords.resendChosen.fr);
    await administrator.post(all.action, { ...all.fields, cause });
    await deliver();
    assert.deepEqual(server.delivered.slice(own).sort(), ['a@exemple.invalid', 'b@exemple.invalid']);
  },
);

onEmpty(
  '120 messages and a later one take few logins, and a dropped connection repeats none',
  async (world) => {
    const { server, deliver } = await mailServer(world);
    const logins = () => server.commands.filter((one) => one.startsWith('AUTH')).length;
    const drops = new Map([
      [30, 'MAIL'],
      [45, 'DATA'],
      [60, '.'],
    ]);
    server.answer = (command) => {
      if (logins() > 80) return '454 4.7.0 Too many login attempts, please try again later.';
      if (command.startsWith('RCPT TO:<dead')) return '550 5.1.1 No such user';
      const count = server.delivered.length;
      return drops.get(count) === command.slice(0, 4) && drops.delete(count) ? hangUp : null;
    };
    await queue(world, 'dead1', 'dead2', ...Array.from({ length: 120 }, (_, rank) => `to${rank}`));
    for (let round = 0; round < 3; round += 1) await deliver();
    await queue(world, 'sign-in');
    assert.deepEqual(await deliver(), { sent: 1, failed: 0 });
    server.close();
    assert.deepEqual([server.delivered.length, new Set(server.delivered).size, logins()], [121, 121, 4]);
    // The two dead addresses, and the message whose end got no answer.
    assert.deepEqual(await countMail(world.ctx), { waiting: 0, failed: 3 });
  },
);

onPeople(
  'after a 421 no duration is promised, and an administrator’s home lists their own mail once',
  async (world) => {
    const administrator = await world.enter('mandate/administrator');
    await sendMail(administrator, await openMail(administrator, await administrator.get('/mandats'), 'tout'));
    assert.notEqual((await readPace(world.ctx, 0)).seconds, null);
    await deliverOutbox(world.ctx, {
      send: () => Promise.reject(new MailError('421 4.3.2 Try later', 'temporary')),
    });
    assert.equal((await readPace(world.ctx, 0)).seconds, null);
    const home = await administrator.get('/mon-espace');
    home.shows(filled(ownMailWords.delayed, (await countMail(world.ctx)).failed));
    home.lacks(filled(mailWords.delayedTask, (await countMail(world.ctx)).failed));
  },
);
