import assert from 'node:assert/strict';
import { MailError, type Mailer } from '#kit/context/mail.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { convenedWithTwoItems } from '../../../test/harness/seven-members.ts';
import { story } from '../../../test/harness/world.ts';

story('the secretariat is told of each convocation that failed, until it is handed over', async (world) => {
  const { secretary, base } = await convenedWithTwoItems(world);
  assert.doesNotMatch((await secretary.get('/mon-espace')).text, /non remis/);
  const mailer: Mailer = {
    send: async ({ to }) => {
      if (to.startsWith('council-seat-2@')) throw new MailError('550 unknown', 'permanent');
      if (to.startsWith('council-seat-3@')) throw new MailError('450 later', 'temporary');
    },
  };
  await deliverOutbox(world.ctx, mailer);
  assert.match((await secretary.get('/mon-espace')).text, /2 courriels non remis : Conseil de décembre/);
  const page = await secretary.get(`${base}/convocation`);
  assert.match(page.text, /2 courriels non remis Remettez le document par écrit.*Siège 2 Siège 3/);
  assert.match(page.text, /Non remis : à remettre par écrit Le serveur de courriel a refusé l’adresse/);
  assert.match(
    page.text,
    /un nouvel essai est prévu : remettez aussi le document sur papier Le serveur de courriel est injoignable/,
  );
  const president = await world.enter('mandate/council-president');
  assert.doesNotMatch((await president.get(`${base}/convocation`)).text, /non remis/);
  assert.match((await secretary.submit(page, 'Enregistrer la remise, siège 2')).text, /1 courriel non remis/);
  world.at('2026-11-23T09:02:00Z');
  await deliverOutbox(world.ctx, { send: async () => {} });
  assert.doesNotMatch((await secretary.get('/mon-espace')).text, /non remis/);
});
