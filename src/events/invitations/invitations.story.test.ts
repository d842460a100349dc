import assert from 'node:assert/strict';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { listWords } from '#kit/lists/messages.ts';
import { hashedAddress } from '#people/mail-status/rules.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import {
  invitationWords,
  mailingRefusals,
  unsubscribeWords,
  mailingWords as w,
} from '#people/outbox/mailing.messages.ts';
import { eraseExpiredMail } from '#people/privacy/retention.actions.ts';
import { copyWords } from '#register/directory/panel/sent-copies.messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { eraseAddress, publishEvent } from '../../../test/harness/community-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { tablesWith } from '../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { agendaWords } from '../agenda/messages.ts';
import { editWords } from '../editing/messages.ts';
import { stepPaths } from '../editing/rules.ts';
import { viewOnlySentence } from '../registrations/messages.ts';
import { guestMailWords, inviteeWords } from './messages.ts';

const address = (name: string) => `${name}@exemple.invalid`;

async function teamWithEvent(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  const list = `Entreprise,Prénom du contact,Nom du contact,E-mail du contact
Algolab,Zoé,Zqmartin,${address('zoe')}
Brume,,,${address('accueil')}
Calao,Léo,Petit,${address('leo')}
Dune,Inès,Roux,${address('ines')}
`;
  await confirmImport(lead, await judgeList(lead, list));
  const id = await publishEvent(lead, {});
  return { lead, id, guests: `/territoire/evenements/${id}/invites` };
}

async function deliver(world: World): Promise<Mail[]> {
  const sent: Mail[] = [];
  await deliverOutbox(world.ctx, {
    send: async (mail) => {
      if (mail.to === address('accueil')) throw new MailError('552 5.2.2 Mailbox full', 'permanent');
      sent.push(mail);
    },
  });
  return sent;
}

onPeople('a selection is invited, registers in one click, and shows on the event', async (world) => {
  const { lead, id, guests } = await teamWithEvent(world);
  await world.visitor().post(`/agenda/${id}`, { name: 'Léo Petit', email: address('leo') });
  await sqlOn(world, 'insert into people.unsubscription values ($1, now())', [
    hashedAddress(address('ines')).mailboxHash,
  ]);
  const { action, fields } = (await lead.get('/territoire/acteurs')).form(listWords.invite);
  const choice = await lead.get(`${action}?${new URLSearchParams({ ...fields, selection: 'tout' })}`);
  const form = await lead.follow(choice, 'Café des start-up');
  form.shows(
    w.missedFor.fr(invitationWords.registered.fr, 1),
    w.missedFor.fr(unsubscribeWords.excluded.fr, 1),
  );
  const preview = await lead.send(form.form(w.preview), {});
  assert.ok(preview.text.includes('Le Totem, Grenoble') && !preview.body.includes('/agenda/invitation/'));
  const inSubject = await lead.send(form.form(w.send), { subject: '{lien_inscription}' });
  assert.deepEqual(inSubject.refusals(mailingRefusals), { subject: 'LINK_IN_SUBJECT' });
  for (const _click of [1, 2]) await lead.send(form.form(w.send), {});
  assert.equal((await storedRows(world, 'events.invitation')).length, 2);

  const mail = (await deliver(world)).find((one) => one.to === address('zoe'));
  assert.ok(mail?.unsubscribeUrl && mail.text.startsWith('Bonjour Zoé,'));
  const link = /\/agenda\/invitation\/[\w-]{43}/.exec(mail.text)?.[0] ?? '';
  const guest = world.visitor();
  const opened = await guest.get(link);
  assert.ok(!opened.body.includes(address('zoe')));
  await guest.send(opened.form(agendaWords.register), {});
  const zoe = { email: address('zoe'), name: 'Zoé Zqmartin', organisation: 'Algolab', state: 'registered' };
  await storedRow(world, 'events.registration', zoe);
  assert.equal((await guest.get(link)).has('button', agendaWords.register), false);
  const rows = await exported(lead, await lead.get(guests));
  const { failed, registered } = inviteeWords.answers.fr;
  assert.deepEqual(
    rows.map((row) => row['Réponse']),
    [failed, registered],
  );

  const other = await territoryLead(world, 'Léon', 'lead@leon.example');
  assert.equal((await other.get(`/territoires/leon${guests}`)).status, 404);
  assert.equal((await guest.get(`/territoires/leon${link}`)).status, 404);
  const again = await lead.follow(await lead.get(guests), inviteeWords.inviteAll);
  again.shows(invitationWords.invitedBefore.fr(1));
  await lead.submit(await lead.get(`/territoire/evenements/${id}/annulation`), editWords.steps.fr.cancel);
  assert.deepEqual((await lead.send(again.form(w.send), {})).refusals(mailingRefusals), {
    _form: 'NO_EVENT',
  });
  world.at('2030-01-01T09:00:00Z');
  assert.equal((await guest.get(link)).status, 404);
  await runTask(world, 'retention.registrations');
  assert.deepEqual(await storedRows(world, 'events.invitation'), []);
});

onPeople('the team reads what it sent, without personal links, until it is erased', async (world) => {
  const { lead, guests } = await teamWithEvent(world);
  for (const organisation of ['Algolab', 'Brume'])
    await saveForm(lead, '/territoire/adherents/nouvelle', { organisation, dues: '150' });
  const form = await lead.follow(await lead.get(guests), inviteeWords.inviteMembers);
  // The link is added to a text that lacks it.
  await lead.send(form.form(w.send), { text: 'Bonjour {prenom},\n\n<b>zqtext</b> de Zoé Zqmartin' });
  // They all owe dues, and it is still no reminder.
  assert.equal((await storedRows(world, 'register.sent_mail', { is_reminder: false })).length, 2);
  const { sent, waiting, failed } = copyWords.states.fr;
  (await lead.get('/acteurs/algolab')).shows(waiting);
  const secrets = (await deliver(world))[0]?.text.match(/[\w-]{43}/g) ?? [];
  assert.equal(secrets.length, 2);
  const page = await lead.get('/acteurs/algolab');
  page.shows(sent, address('zoe'), 'Bonjour Zoé,', '<b>zqtext</b>', copyWords.hidden.fr('[…]'));
  assert.doesNotMatch(page.body, /agenda\/invitation|desabonnement/);
  (await lead.get('/acteurs/brume')).shows(failed);
  assert.ok(!(await world.visitor().get('/acteurs/algolab')).body.includes('zqtext'));

  await eraseAddress(world, address('zoe'));
  assert.deepEqual(await tablesWith(world, 'Zqmartin'), []);
  const later = await lead.get('/territoire/acteurs/selection/courriel?selection=tout');
  await lead.send(later.form(w.send), { subject: 'Suite', text: 'zqlater' });
  await deliver(world);
  assert.deepEqual(await tablesWith(world, 'zqlater'), ['people.mailing', 'people.outbox_message']);
  world.at('2028-06-01T09:00:00Z');
  await eraseExpiredMail(world.ctx);
  assert.deepEqual(await tablesWith(world, 'zqlater'), []);
});

async function teamWithGuests(world: World) {
  const { lead, id, guests } = await teamWithEvent(world);
  await deliver(world);
  await lead.send((await lead.follow(await lead.get(guests), inviteeWords.inviteAll)).form(w.send), {});
  const base = `/territoire/evenements/${id}`;
  const take = async (step: keyof typeof stepPaths) =>
    lead.send((await lead.get(`${base}/${stepPaths[step]}`)).form(editWords.steps.fr[step]), {});
  const sequences = new Map<string, number>();
  /** Delivers the outbox, which must hold this notice for these people and nothing else. */
  const expectMail = async (kind: keyof typeof guestMailWords, names: string[]) => {
    const sent = await deliver(world);
    assert.deepEqual(
      sent.map((one) => `${one.to} ${one.subject}`).sort(),
      names.map((name) => `${address(name)} ${guestMailWords[kind].fr[0]} – Café des start-up`),
    );
    for (const mail of kind === 'invited' ? [] : sent) {
      const file = Buffer.from(mail.attachments[0].content).toString();
      const sequence = Number(/SEQUENCE:(\d+)/.exec(file)?.[1]);
      assert.ok(file.includes(`UID:${id}@`) && sequence > (sequences.get(mail.to) ?? 1));
      assert.equal(file.includes('STATUS:CANCELLED'), kind === 'cancelled');
      sequences.set(mail.to, sequence);
    }
    return sent;
  };
  return { lead, id, guests, edit: `${base}/modifier`, take, expectMail };
}

onPeople('guests are told of a move, a cancellation and a deletion, once each', async (world) => {
  const { lead, id, edit, take, expectMail } = await teamWithGuests(world);
  await deliver(world);
  await sqlOn(world, 'insert into people.unsubscription values ($1, now())', [
    hashedAddress(address('ines')).mailboxHash,
  ]);
  const own = await world.visitor().post(`/agenda/${id}`, { name: 'Léo', email: address('leo') });
  await deliver(world);
  await saveForm(lead, edit, { day: '07/12/2026' });
  await saveForm(lead, edit, { day: '08/12/2026' });
  const notice = (await expectMail('moved', ['leo', 'zoe'])).find((one) => one.to === address('zoe'));
  assert.match(notice.text, /8 décembre/);
  (await world.visitor().get(/\/agenda\/invitation\/[\w-]+/.exec(notice.text)[0])).form(agendaWords.register);
  // A released post lacks the box.
  await lead.post(edit, { day: '09/12/2026' });
  await expectMail('moved', ['leo']);
  await take('cancel');
  await expectMail('cancelled', ['leo', 'zoe']);
  await take('publish');
  await expectMail('restored', ['leo', 'zoe']);
  await world.visitor().post(own.path, { act: 'cancel' });
  await deliver(world);
  await take('delete');
  await expectMail('cancelled', ['zoe']);
});

onPeople('a waiting invitation is replaced when its event moves', async (world) => {
  const { lead, edit, expectMail } = await teamWithGuests(world);
  await saveForm(lead, edit, { day: '08/12/2026' });
  for (const mail of await expectMail('invited', ['ines', 'leo', 'zoe']))
    assert.match(mail.text, /8 décembre/);
});

onPeople('neither an invitation nor a confirmation leaves for a cancelled event', async (world) => {
  const { lead, id, guests, take, expectMail } = await teamWithGuests(world);
  await world.visitor().post(`/agenda/${id}`, { name: 'Ana', email: address('ana') });
  await take('cancel');
  const [notice] = await expectMail('cancelled', ['ana']);
  assert.ok(notice.text.includes(viewOnlySentence.fr));
  (await lead.get(guests)).shows(inviteeWords.empty);
});

onPeople('an invitation admits somebody who is no member', async (world) => {
  const { lead, edit } = await teamWithGuests(world);
  await saveForm(lead, edit, { membersOnly: 'yes' });
  const mail = (await deliver(world)).find((one) => one.to === address('zoe'));
  const link = /\/agenda\/invitation\/[\w-]+/.exec(mail.text)[0];
  await world.visitor().post(link, { name: 'Zoé' });
  assert.equal((await world.visitor().post(link, { name: 'Un collègue' })).status, 422);
  assert.equal((await storedRow(world, 'events.registration')).name, 'Zoé');
});
