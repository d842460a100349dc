import assert from 'node:assert/strict';
import { MailError } from '#kit/context/mail.ts';
import { mailingsPath } from '#kit/lists/list.ts';
import { editWords } from '#register/persons/edit.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { eraseAddress } from '../../../../test/harness/community-steps.ts';
import { mailedTo } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { deliveredMail } from '../../../../test/harness/sent-mail.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { eraseExpiredMail } from '../../privacy/retention.actions.ts';
import { deliverOutbox } from '../delivery.actions.ts';
import { mailingRefusals, mailingWords as w } from '../mailing.messages.ts';
import { mailWords } from '../messages.ts';
import { historyWords as h, holdWords, linkWords, stateNames, writingWords } from './messages.ts';
import { listMailings } from './queries.ts';

const everybody = '/territoire/personnes/selection/courriel?selection=tout';
const address = (name) => `${name}@courrier.invalid`;
const letter = { subject: 'Lettre', text: 'Bonjour,\n\nDu nouveau.' };
const tomorrow = { when: 'later', sendDay: '24/11/2026', sendHour: '9h' };

async function withSubscribers(world: World, count: number) {
  await sqlOn(
    world,
    `insert into register.subscriber (id, territory_id, state, email, name, created_at, active_at, consent_source, consent_text)
     select gen_random_uuid(), register.main_territory(), 'listed', 'n' || n || '@courrier.invalid', 'Zoé Zq' || n, now(), now(), 'team', 'Forum'
     from generate_series(1, ${count}) as n`,
  );
  return world.enter('mandate/territory-lead');
}

async function countsOf(world: World) {
  const mandates = await sqlOn(
    world,
    'select id, role, organisation_id as "organisationId" from people.mandate where id in (select mandate_id from people.mailing)',
  );
  const [{ sent, waiting, failed, dropped, unsubscribed }] = await listMailings(world.ctx, mandates);
  return { sent, waiting, failed, dropped, unsubscribed };
}

async function pathOf(world: World, subject = 'Lettre') {
  return `${mailingsPath}/${(await storedRow(world, 'people.mailing', { subject }))['id']}`;
}

function underLimit(world: World, perHour: number) {
  return { ...world, ctx: { ...world.ctx, hosting: { mailLimits: { perHour } } } } as World;
}

onPeople('a mailing is paused, resumed and tried again, and keeps its counts once erased', async (world) => {
  const lead = await withSubscribers(world, 12);
  await lead.send((await lead.get(everybody)).form(w.send), letter);
  const path = await pathOf(world);
  // The database refuses a second message to one address.
  await sqlOn(
    world,
    `do $$ begin update people.outbox_message set recipient = 'N1@courrier.invalid' where recipient = 'n2@courrier.invalid';
    exception when unique_violation then return; end $$`,
  );
  assert.ok((await mailedTo(world, 'Lettre')).includes(address('n2')));

  // Nine of ten places in the hour go to mailings, and a sign-in link still leaves.
  const [first, ...others] = await deliveredMail(underLimit(world, 10));
  assert.equal(others.length, 8);
  const { email } = await storedRow(world, 'people.person', {
    id: (
      await storedRow(world, 'people.mandate', {
        id: (await storedRow(world, 'people.mailing'))['mandate_id'],
      })
    )['person_id'],
  });
  await world.visitor().post('/connexion', { email });
  assert.deepEqual(
    (await deliveredMail(underLimit(world, 10))).map((one) => one.to),
    [email],
  );

  const paused = await lead.send((await lead.get(path)).form(h.pause));
  paused.shows(stateNames.paused);
  assert.deepEqual(await deliveredMail(world), []);
  await world.visitor().post(new URL(first.unsubscribeUrl).pathname, { act: 'unsubscribe' });
  await lead.send(paused.form(h.resume));

  // One message is interrupted by a crash, and the server refuses the two others.
  await sqlOn(
    world,
    `update people.outbox_message set state = 'sending', attempts = 1
    where id = (select id from people.outbox_message where state = 'waiting' limit 1)`,
  );
  await deliverOutbox(world.ctx, {
    send: () => Promise.reject(new MailError('554 5.7.1 Refused', 'permanent')),
  });
  assert.deepEqual(await countsOf(world), { sent: 9, waiting: 1, failed: 2, dropped: 0, unsubscribed: 1 });
  const failed = await storedRows(world, 'people.outbox_message', { state: 'given_up' });
  const page = await lead.get(path);
  for (const { recipient } of failed) assert.ok(page.root.text.includes(recipient));
  await lead.send(page.form(mailWords.resendChosen), { cause: ['permanent 554 5.7.1'] });
  world.at(new Date(world.ctx.now().getTime() + 11 * 60_000).toISOString());
  await runTask(world, 'outbox.mailings');
  assert.equal((await deliveredMail(world)).length, 3);
  const counts = { sent: 12, waiting: 0, failed: 0, dropped: 0, unsubscribed: 1 };
  assert.deepEqual(await countsOf(world), counts);
  (await lead.get(mailingsPath)).shows('Lettre', stateNames.sent);

  const other = await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid');
  (await other.get(mailingsPath)).lacks('Lettre');
  assert.equal((await other.get(path)).status, 404);

  await lead.send((await lead.get(everybody)).form(w.send), { ...letter, subject: 'Erreur' });
  (await lead.send((await lead.get(`${await pathOf(world, 'Erreur')}/abandon`)).form(h.stop))).shows(
    stateNames.stopped,
  );
  assert.ok((await deliveredMail(world)).every((one) => one.subject !== 'Erreur'));

  await lead.send((await lead.get(everybody)).form(writingWords.saveDraft), {
    ...letter,
    subject: 'Brouillon',
  });
  await lead.send((await lead.get(`${await pathOf(world, 'Brouillon')}/suppression`)).form(h.delete));
  await sqlOn(world, "delete from people.mailing where subject = 'Erreur'");
  world.at('2028-06-01T09:00:00Z');
  await eraseExpiredMail(world.ctx);
  assert.partialDeepStrictEqual(await storedRow(world, 'people.mailing'), { subject: '', content: null });
  assert.deepEqual(await countsOf(world), counts);
});

onPeople('a colleague takes over a draft, and neither writer loses a text', async (world) => {
  const lead = await withSubscribers(world, 2);
  const editor = await world.enter('mandate/territory-editor');
  const saved = await lead.send((await lead.get(everybody)).form(writingWords.saveDraft), letter);
  const [mine, theirs] = [
    await lead.follow(saved, h.edit),
    await editor.follow(await editor.get(await pathOf(world)), h.edit),
  ];
  await editor.send(theirs.form(writingWords.saveDraft), { text: 'Leur texte\n\nMerci à Zoé Zq1' });
  const refused = await lead.send(mine.form(w.send), { text: 'Mon texte' });
  assert.deepEqual(refused.refusals(mailingRefusals), { _form: 'DRAFT_CHANGED' });
  refused.shows('Leur texte', 'Mon texte');

  await eraseAddress(world, address('n1'));
  assert.equal((await storedRow(world, 'people.mailing'))['content'].text.trim(), 'Leur texte');
  await editor.send((await editor.follow(await editor.get(await pathOf(world)), h.edit)).form(w.send));
  const gone = await lead.send(refused.form(w.send));
  gone.shows(mailingRefusals.DRAFT_GONE);
  assert.equal(gone.form(w.send).fields['text'].trim(), 'Mon texte');
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('n2')]);
});

onPeople('prospects are left out of the proposal, and namesakes are counted', async (world) => {
  const [lead, api] = [await withSubscribers(world, 1), await apiAs(world, 'territory-lead')];
  for (const name of ['Alpha', 'Beta']) {
    const { id } = await api.done('POST', '/actors', { name, kind: 'startup' });
    await api.done('POST', '/contacts', {
      actorId: id,
      name: `${name} Roux`,
      email: address(name.toLowerCase()),
    });
    await api.done('POST', '/contacts', { actorId: id, name: 'Claire' });
  }
  await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'team' });
  const page = await lead.get(everybody);
  page.shows(filled(writingWords.total, 2, 3));
  const form = page.form(w.send);
  await lead.send(form, letter);
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('alpha'), address('n1')]);
  await lead.send(form, {
    ...letter,
    subject: 'Prospects',
    'to-prospects': true,
    'to-contacts': false,
    'to-subscribers': false,
  });
  assert.deepEqual(await mailedTo(world, 'Prospects'), [address('beta')]);

  const tagged = { subject: 'Ancien', text: 'Bonjour *|FNAME|*,' };
  assert.deepEqual((await lead.send(form, tagged)).refusals(mailingRefusals), { text: 'FOREIGN_TAG' });
  const { once, list, seen } = form.fields;
  await lead.post(form.action, { once, list, seen, ...tagged });
  assert.equal((await mailedTo(world, 'Ancien')).length, 3);
});

onPeople('a scheduled mailing reads its audience and its links again when it is due', async (world) => {
  const [lead, api] = [await withSubscribers(world, 2), await apiAs(world, 'territory-lead')];
  const event = {
    state: 'published',
    title: 'Apéro',
    venue: 'online',
    place: 'https://visio.example/a',
    startsAt: '2026-12-10T18:00:00Z',
  };
  const { id } = await api.done('POST', '/events', { ...event, takesRegistrations: true, membersOnly: true });
  const text = `http://localhost:3000/agenda/${id}`;
  const schedule = async (subject, answers = {}) =>
    lead.send((await lead.get(everybody)).form(w.send), { ...letter, subject, ...tomorrow, ...answers });
  assert.deepEqual((await schedule('Hier', { sendDay: '22/11/2026' })).refusals(mailingRefusals), {
    sendDay: 'TIME_PAST',
  });
  const warned = await schedule('Lettre', { text });
  assert.deepEqual(warned.refusals(mailingRefusals), { _form: 'LINKS_TO_CHECK' });
  warned.shows(linkWords.membersOnly);
  (await lead.send(warned.form(w.send))).shows(stateNames.scheduled);
  await lead.send((await schedule('Annulé', { text, sendHour: '10h' })).form(w.send));
  await schedule('Tardif', { sendHour: '11h' });
  await schedule('Restauré', { sendDay: '26/11/2026' });
  await lead.send((await schedule('Retiré')).form(h.unschedule));
  await runTask(world, 'outbox.mailings');
  assert.deepEqual(await mailedTo(world, 'Lettre'), []);

  await saveForm(lead, '/territoire/personnes/selection/envois?selection=tout&q=n1@', { status: 'objected' });
  await saveForm(
    lead,
    '/territoire/personnes/nouvelle',
    { email: address('n3'), consentText: 'Forum' },
    editWords.add.fr,
  );
  world.at('2026-11-24T08:00:30Z');
  await runTask(world, 'outbox.mailings');
  await runTask(world, 'outbox.mailings');
  const sent = await deliveredMail(world);
  assert.deepEqual(sent.map((one) => one.to).sort(), [address('n2'), address('n3')]);
  assert.match(sent[0].text, /Réservé aux adhérents/);

  await sqlOn(world, "update events.event set state = 'cancelled'");
  world.at('2026-11-24T09:00:30Z');
  await runTask(world, 'outbox.mailings');
  world.at('2026-11-24T13:00:00Z');
  await runTask(world, 'outbox.mailings');
  await sqlOn(
    world,
    `insert into totem.site_state (since) values ($1) on conflict (is_only) do update set since = $1`,
    [world.ctx.now()],
  );
  await runTask(world, 'outbox.mailings');
  const states = await storedRows(world, 'people.mailing');
  assert.deepEqual(Object.fromEntries(states.map((one) => [one['subject'], one['hold'] ?? one['state']])), {
    Lettre: 'queued',
    Annulé: 'links',
    Tardif: 'late',
    Restauré: 'restored',
    Retiré: 'draft',
  });
  assert.deepEqual(await deliveredMail(world), []);

  const next = await world.enter('mandate/territory-lead');
  const held = await next.follow(await next.get('/mon-espace'), filled(h.heldTask, 'Tardif'));
  held.shows(holdWords.late);
  await next.send((await next.follow(held, h.review)).form(w.send));
  assert.equal((await mailedTo(world, 'Tardif')).length, 2);
});
