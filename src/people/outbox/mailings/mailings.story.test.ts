import assert from 'node:assert/strict';
import { MailError } from '#kit/context/mail.ts';
import { formWords } from '#kit/forms/messages.ts';
import { mailingsPath, ownMailPath } from '#kit/lists/list.ts';
import { editWords } from '#register/directory/persons/edit.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { eraseAddress, publishEvent } from '../../../../test/harness/community-steps.ts';
import { mailedTo, openMail } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { changeOwnAddress, unsubscribeAddress } from '../../../../test/harness/person-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { deliveredMail } from '../../../../test/harness/sent-mail.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { hashedAddress } from '../../mail-status/rules.ts';
import { eraseExpiredMail } from '../../privacy/retention.actions.ts';
import { deliverOutbox } from '../delivery.actions.ts';
import { mailingRefusals, mailingWords as w } from '../mailing.messages.ts';
import { mailWords, ownMailWords } from '../messages.ts';
import { historyWords as h, holdWords, linkWords, stateNames, writingWords } from './messages.ts';
import { listMailings } from './queries.ts';

const everybody = '/territoire/personnes/selection/courriel?selection=tout';
const address = (name) => `${name}@courrier.invalid`;
const letter = { subject: 'Lettre', text: 'Bonjour,\n\nDu nouveau.' };
const tomorrow = { when: 'later', sendDay: '24/11/2026', sendHour: '9h' };
const contacts = '/territoire/contacts/selection/courriel?selection=tout';
const refusing = { send: () => Promise.reject(new MailError('554 5.7.1 Refused', 'permanent')) };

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
  await deliverOutbox(world.ctx, refusing);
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
  // As the upgrade stores a mailing of release 0.9.
  await sqlOn(world, 'update people.mailing set list_title = null');
  assert.deepEqual(await countsOf(world), { ...counts, unsubscribed: null });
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
  const post = (answers) =>
    lead.post(form.action, { once, list, seen, ...letter, subject: 'Ancien', ...answers });
  assert.deepEqual((await post(tagged)).refusals(mailingRefusals), { text: 'FOREIGN_TAG' });
  assert.deepEqual((await post({})).refusals(mailingRefusals), { _form: 'NO_GROUP' });
  await post({ 'to-contacts': 'yes' });
  assert.deepEqual(await mailedTo(world, 'Ancien'), [address('alpha')]);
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

async function withCompanies(world: World, names: readonly string[]) {
  const api = await apiAs(world, 'territory-lead');
  for (const name of names) {
    const { id } = await api.done('POST', '/actors', { name, kind: 'startup' });
    await api.done('POST', '/contacts', {
      actorId: id,
      name: `${name} Roux`,
      email: address(name.toLowerCase()),
    });
  }
}

/** Runs the task at the time of `tomorrow`. Answers each mailing's state, or why it is held. */
async function whenDue(world: World, at = '2026-11-24T08:00:01Z') {
  world.at(at);
  await runTask(world, 'outbox.mailings');
  const rows = await storedRows(world, 'people.mailing');
  return rows.map((one) => `${one['subject']} ${one['hold'] ?? one['state']}`).sort();
}

onPeople('a scheduled mailing leaves out a company that was hidden or archived since', async (world) => {
  const lead = await withSubscribers(world, 0);
  await withCompanies(world, ['Alpha', 'Beta', 'Gamma']);
  await lead.send((await lead.get(contacts)).form(w.send), { ...letter, ...tomorrow });
  await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'team' });
  await lead.post('/acteurs/gamma/archiver', {});
  await whenDue(world);
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('alpha')]);
});

onPeople('a scheduled mailing to a page goes to the rows that the page showed', async (world) => {
  const lead = await withSubscribers(world, 2);
  await lead.send((await lead.get(everybody.replace('tout', 'page'))).form(w.send), {
    ...letter,
    ...tomorrow,
  });
  await withCompanies(world, ['Alpha']);
  await whenDue(world);
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('n1'), address('n2')]);
});

onPeople('a scheduled mailing asks first when a ticked company was merged into another', async (world) => {
  const lead = await withSubscribers(world, 0);
  await withCompanies(world, ['Alpha', 'Beta', 'Gamma']);
  const ticked = await openMail(lead, await lead.get('/territoire/acteurs'), [0, 1]);
  const scheduled = await lead.send(ticked.form(w.send), { ...letter, ...tomorrow });
  await mergeProfiles(lead, ['beta', 'gamma'], 'Gamma');
  assert.deepEqual(await whenDue(world), ['Lettre recipients']);
  const next = await world.enter('mandate/territory-lead');
  const review = await next.follow(await next.get(scheduled.path), h.review);
  await next.send(review.form(w.send), { ...tomorrow, sendHour: '10h' });
  assert.deepEqual(await whenDue(world, '2026-11-24T09:00:01Z'), ['Lettre queued']);
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('alpha')]);
});

onPeople('a group that was unticked stays out, and one that had nobody is not added', async (world) => {
  const lead = await withSubscribers(world, 1);
  await withCompanies(world, ['Alpha']);
  const form = (await lead.get(everybody)).form(writingWords.saveDraft);
  const saved = await lead.send(form, { ...letter, 'to-subscribers': false });
  assert.ok((await storedRow(world, 'people.mailing'))['content'].skippedGroups.includes('members'));
  await eraseAddress(world, address('alpha'));
  const refused = await lead.send((await lead.follow(saved, h.edit)).form(w.send));
  assert.deepEqual(await mailedTo(world, 'Lettre'), []);
  await lead.send(refused.form(w.send), { 'to-subscribers': true });
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('n1')]);
});

onPeople('a form that is sent twice, or again with another hour, mails each person once', async (world) => {
  const lead = await withSubscribers(world, 1);
  const blank = (await lead.get(everybody)).form(writingWords.saveDraft);
  await lead.send(blank, { ...letter, subject: 'Brouillon' });
  await lead.send(blank, { ...letter, subject: 'Brouillon' });
  const draft = (await lead.follow(await lead.get(await pathOf(world, 'Brouillon')), h.edit)).form(w.send);
  await lead.send(draft);
  await lead.send(draft);
  assert.deepEqual(await mailedTo(world, 'Brouillon'), [address('n1')]);

  const form = (await lead.get(everybody)).form(w.send);
  for (const sendHour of ['8h30', '8h30', '9h']) await lead.send(form, { ...letter, ...tomorrow, sendHour });
  assert.deepEqual(await whenDue(world), ['Brouillon queued', 'Lettre queued', 'Lettre recipients']);
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('n1')]);
});

onPeople('a mailing leaves with the post that was scheduled for the same time', async (world) => {
  const lead = await withSubscribers(world, 1);
  const post = { titleFr: 'Forum', bodyFr: 'Texte', publishDay: '2026-11-24', publishHour: '9h' };
  await lead.send((await lead.get('/actualites/nouvelle')).form(formWords.publish), post);
  const text = 'http://localhost:3000/actualites/forum';
  const warned = await lead.send((await lead.get(everybody)).form(w.send), { ...letter, text, ...tomorrow });
  await lead.send(warned.form(w.send));
  assert.deepEqual(await whenDue(world), ['Lettre queued']);
});

onPeople('a mailing whose author lost their role waits for a colleague', async (world) => {
  await withSubscribers(world, 1);
  const editor = await world.enter('mandate/territory-editor');
  const { path } = await editor.send((await editor.get(everybody)).form(w.send), { ...letter, ...tomorrow });
  const { mandate_id: mandateId } = await storedRow(world, 'people.mailing');
  await (await world.enter('mandate/administrator')).post(`/mandats/${mandateId}/fin`, { day: '23/11/2026' });
  assert.deepEqual(await whenDue(world), ['Lettre author']);
  const other = await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid');
  const lead = await world.enter('mandate/territory-lead');
  const review = await lead.follow(await lead.get(path), h.review);
  const { action, fields } = review.form(w.send);
  await other.post(action, fields);
  assert.equal((await other.post(path, { act: 'unschedule' })).status, 404);
  assert.deepEqual(await mailedTo(world, 'Lettre'), []);
  await lead.send(review.form(w.send));
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('n1')]);
});

onPeople('a paused mailing names an event that was cancelled since', async (world) => {
  const lead = await withSubscribers(world, 1);
  const text = `http://localhost:3000/agenda/${await publishEvent(lead, {})}`;
  await lead.send((await lead.get(everybody)).form(w.send), { ...letter, text });
  const path = await pathOf(world);
  await lead.send((await lead.get(path)).form(h.pause));
  await sqlOn(world, "update events.event set state = 'cancelled'");
  (await lead.get(path)).shows(linkWords.cancelled);
});

onPeople('a mailing that reached nobody says so, and counts a corrected address as sent', async (world) => {
  const lead = await withSubscribers(world, 1);
  await lead.send((await lead.get(everybody)).form(w.send), letter);
  await deliverOutbox(world.ctx, refusing);
  const page = await lead.get(await pathOf(world));
  assert.equal(page.root.querySelector('main .badge')?.getAttribute('data-tone'), 'error');
  await lead.send((await lead.get(ownMailPath)).form(ownMailWords.sendThere), { email: address('n9') });
  assert.equal((await deliveredMail(world)).length, 1);
  assert.deepEqual(await countsOf(world), { sent: 1, waiting: 0, failed: 0, dropped: 0, unsubscribed: 0 });
});

onPeople('an account can move to an address that waits for the same mailing', async (world) => {
  const lead = await withSubscribers(world, 1);
  const { email } = (await lead.get('/mon-compte')).form('Enregistrer').fields;
  const moved = 'zoe@exemple.invalid';
  for (const one of [email, moved])
    await saveForm(
      lead,
      '/territoire/personnes/nouvelle',
      { email: one, consentText: 'Forum' },
      editWords.add.fr,
    );
  await lead.send((await lead.get(everybody)).form(w.send), letter);
  await changeOwnAddress(world, lead, moved);
  await storedRow(world, 'people.person', { email: moved });
  assert.ok(!(await mailedTo(world, 'Lettre')).includes(email));
});

onPeople('erasing somebody leaves the draft that their namesake signed', async (world) => {
  const lead = await withSubscribers(world, 2);
  await saveForm(lead, '/mon-compte', { name: 'Zoé Zq1' });
  const text = 'Du nouveau.\n\nZoé Zq1';
  await lead.send((await lead.get(everybody)).form(w.send), { ...letter, text, ...tomorrow });
  await eraseAddress(world, address('n1'));
  assert.partialDeepStrictEqual(await storedRow(world, 'people.mailing'), {
    state: 'scheduled',
    content: { text },
  });
});

onPeople('erasures, new addresses and retention reach paused and scheduled mailings', async (world) => {
  const lead = await withSubscribers(world, 5);
  const write = async (subject, answers = {}, button = w.send) =>
    lead.send((await lead.get(everybody)).form(button), { ...letter, subject, ...answers });
  const move = async (from, to) => {
    const { id } = await storedRow(world, 'register.subscriber', { email: address(from) });
    await saveForm(lead, `/territoire/personnes/${id}/modifier`, { email: address(to) });
  };
  await write('Lettre');
  const path = await pathOf(world);
  await lead.send((await lead.get(path)).form(h.pause));
  await write('Demain', tomorrow);
  await write('Brouillon', {}, writingWords.saveDraft);
  await eraseAddress(world, address('n1'));
  await move('n2', 'n6');
  await unsubscribeAddress(world, address('n3'));
  await whenDue(world);
  assert.deepEqual(await mailedTo(world, 'Demain'), ['n4', 'n5', 'n6'].map(address));
  assert.ok((await deliveredMail(world)).every((one) => one.subject !== 'Lettre'));

  const next = await world.enter('mandate/territory-lead');
  await next.send((await next.get(path)).form(h.resume));
  const resumed = await deliveredMail(world);
  assert.deepEqual(resumed.map((one) => one.to).sort(), ['n4', 'n5', 'n6'].map(address));
  world.at('2028-06-01T09:00:00Z');
  await eraseExpiredMail(world.ctx);
  assert.deepEqual(await whenDue(world, '2028-06-01T09:00:00Z'), [' queued', ' queued']);
  await sqlOn(world, 'delete from people.mailing where id <> $1', [path.split('/').at(-1)]);
  assert.deepEqual(await countsOf(world), { sent: 3, waiting: 0, failed: 0, dropped: 2, unsubscribed: 1 });
});

onPeople('contacts of a member company are members, even if it is not published', async (world) => {
  const lead = await withSubscribers(world, 0);
  await withCompanies(world, ['Alpha', 'Beta', 'Gamma']);
  await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'team' });
  await sqlOn(
    world,
    `insert into register.membership (id, territory_id, year, holder, actor_id, paid)
     select gen_random_uuid(), register.main_territory(), case slug when 'gamma' then 2024 else 2026 end, id, id, false
     from register.actor`,
  );
  const write = async (subject, answers) =>
    lead.send((await lead.get(everybody)).form(w.send), { ...letter, subject, ...answers });
  const sent = await write('Lettre', { 'to-contacts': false });
  assert.equal(sent.path, `${await pathOf(world)}?envoyes=2`);
  assert.deepEqual(await mailedTo(world, 'Lettre'), [address('alpha'), address('beta')]);
  await write('Autres', { 'to-members': false });
  assert.deepEqual(await mailedTo(world, 'Autres'), [address('gamma')]);
});

onPeople(
  'a waiting message follows a corrected address with its link, unless that one refuses',
  async (world) => {
    const lead = await withSubscribers(world, 3);
    await lead.send((await lead.get(everybody)).form(w.send), letter);
    await saveForm(lead, '/territoire/personnes/selection/envois?selection=tout&q=n3@', {
      status: 'objected',
    });
    for (const [from, to] of [
      ['n1', 'n6'],
      ['n2', 'n3+bis'],
    ]) {
      const { id } = await storedRow(world, 'register.subscriber', { email: address(from) });
      await saveForm(lead, `/territoire/personnes/${id}/modifier`, { email: address(to) });
    }
    const sent = (await deliveredMail(world)).filter((one) => one.subject === 'Lettre');
    assert.deepEqual(
      sent.map((one) => one.to),
      [address('n6')],
    );
    await world.visitor().post(new URL(sent[0].unsubscribeUrl).pathname, { act: 'unsubscribe' });
    await storedRow(world, 'people.unsubscription', {
      mailbox_hash: hashedAddress(address('n6')).mailboxHash,
    });
  },
);

onPeople('a subscriber keeps the waiting message of an address that a contact leaves', async (world) => {
  const lead = await withSubscribers(world, 1);
  await saveForm(lead, '/acteurs/nouveau', { name: 'Alpha', kind: 'startup' });
  await saveForm(lead, '/acteurs/alpha/contacts/nouveau', { name: 'Marc Vidal', email: address('n1') });
  await saveForm(lead, '/acteurs/alpha/contacts/nouveau', { name: 'Anne Roux', email: address('roux') });
  await lead.send((await lead.get(everybody)).form(w.send), letter);
  for (const [name, to] of Object.entries({ 'Marc Vidal': 'marc.vidal', 'Anne Roux': 'anne.roux' })) {
    const { id } = await storedRow(world, 'register.contact', { name });
    await saveForm(lead, `/acteurs/alpha/contacts/${id}`, { email: address(to) });
  }
  assert.deepEqual((await mailedTo(world, 'Lettre')).sort(), ['anne.roux', 'n1'].map(address));
});
