import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { smtpMailer } from '#kit/context/mail.ts';
import { smtpServer } from '../../../test/harness/smtp-server.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { addMessage } from '../writes.ts';
import { deliverOutbox } from './delivery.actions.ts';
import { countMail } from './failures.queries.ts';
import { remedyWords } from './messages.ts';

const token = 'T'.repeat(43);

async function withMail(world: World, ...recipients: readonly string[]) {
  await record(world.ctx, [], async (tx) => {
    for (const recipient of recipients)
      await addMessage(
        tx,
        { recipient, subject: 'Objet confidentiel', body: `Lien ${token}` },
        world.ctx.now(),
      );
    return ok(null);
  });
  const server = await smtpServer();
  const logged: Readonly<Record<string, unknown>>[] = [];
  const deliver = () =>
    deliverOutbox(world.ctx, smtpMailer(server.url, 'totem@example.org'), (line) => logged.push(line));
  return { server, logged, deliver };
}

onPeople(
  'a refused recipient is tried once, logged, shown to the administrator and sent again on request',
  async (world) => {
    const { server, logged, deliver } = await withMail(world, 'partie@exemple.invalid', 'la@exemple.invalid');
    server.answer = (command) =>
      command.includes('partie@')
        ? `550 5.1.1 <partie@exemple.invalid> unknown, see https://x.example/a ${token}`
        : null;
    assert.deepEqual(await deliver(), { sent: 1, failed: 1 });
    world.at('2026-11-25T09:00:00Z');
    assert.deepEqual(await deliver(), { sent: 0, failed: 0 });
    assert.deepEqual(await countMail(world.ctx), { waiting: 0, failed: 1 });
    assert.deepEqual(
      logged.map(({ level, event, failure }) => [level, event, failure]),
      [['error', 'message.abandoned', 'permanent']],
    );
    assert.match(JSON.stringify(logged), /550 5\.1\.1/);
    assert.doesNotMatch(JSON.stringify(logged), /partie|TTTT|Objet|hunter2|x\.example/);
    assert.equal((await (await world.enter('mandate/council-secretariat')).get('/courriels')).status, 403);
    const administrator = await world.enter('mandate/administrator');
    assert.match((await administrator.get('/mon-espace')).text, /Examiner 1 courriel en échec/);
    const list = await administrator.get('/courriels');
    assert.match(list.text, /partie@exemple\.invalid.*a refusé l’adresse ou le message.*550 5\.1\.1/);
    assert.doesNotMatch(list.text, /Objet confidentiel|TTTT|Réessayer tous/);
    server.answer = () => null;
    assert.match(
      (await administrator.submit(list, 'Renvoyer, partie@exemple.invalid')).text,
      /1 message remis en attente/,
    );
    await deliver();
    assert.match(
      (await administrator.submit(list, 'Renvoyer, partie@exemple.invalid')).text,
      /0 message remis/,
    );
    await deliver();
    assert.deepEqual(server.delivered, ['la@exemple.invalid', 'partie@exemple.invalid']);
    assert.doesNotMatch((await administrator.get('/mon-espace')).text, /Examiner/);
  },
);

onPeople('a refused login drops no mail, however long it lasts, and is tried once a round', async (world) => {
  const { server, logged, deliver } = await withMail(
    world,
    'a@exemple.invalid',
    'b@exemple.invalid',
    'c@exemple.invalid',
  );
  server.answer = (command) => (command.startsWith('AUTH') ? '535 5.7.8 Bad credentials' : null);
  for (let day = 1; day <= 9; day += 1) {
    world.at(`2026-12-0${day}T09:00:00Z`);
    await deliver();
  }
  assert.equal(server.commands.filter((one) => one.startsWith('AUTH')).length, 9);
  assert.deepEqual(await countMail(world.ctx), { waiting: 3, failed: 3 });
  assert.doesNotMatch((await world.visitor().get('/boite-locale')).text, /TTTT/);
  const administrator = await world.enter('mandate/administrator');
  const list = await administrator.get('/en/courriels');
  assert.match(
    list.text,
    /rejects this site’s settings.*535 5\.7\.8.*Next attempt on 9 December 2026 at 11:00/,
  );
  assert.ok(list.text.includes(remedyWords.login.en));
  assert.equal(logged[0]?.['remedy'], remedyWords.login.en);
  server.answer = () => null;
  await administrator.submit(list, 'Retry all temporary failures');
  assert.deepEqual(await deliver(), { sent: 3, failed: 0 });
});

onPeople(
  'a message interrupted by a crash is listed, and can be discarded; a demo visitor sees no real address',
  async (world) => {
    const { server, deliver } = await withMail(world, 'a@exemple.invalid', 'vraie@example.org');
    await sql`update people.outbox_message set state = 'sending', attempts = 1`.execute(world.parts.database);
    assert.equal((await countMail(world.ctx)).failed, 0);
    world.at('2026-11-23T09:11:00Z');
    const administrator = await world.enter('mandate/administrator');
    const list = await administrator.get('/courriels');
    assert.match(list.text, /a@exemple\.invalid.*Le message est peut-être arrivé/);
    assert.doesNotMatch(list.text, /vraie@/);
    assert.match((await administrator.post('/courriels/renvoi', { act: 'all' })).text, /0 message remis/);
    assert.match(
      (await administrator.submit(list, 'Abandonner, a@exemple.invalid')).text,
      /Aucun courriel en échec/,
    );
    assert.equal((await administrator.post('/courriels/inconnu/renvoi', {})).status, 404);
    await deliver();
    assert.deepEqual(server.delivered, []);
    assert.equal((await countMail(world.ctx)).failed, 1);
  },
);
