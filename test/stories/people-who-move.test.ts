// Merges, new addresses, erasures and mail that does not arrive.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { sha256 } from '#kit/base/ids.ts';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { appointAdministrator } from '#people/sign-in/operator.actions.ts';
import { mergeAccessWords } from '#register/actors/duplicates/access.messages.ts';
import { mergeActWords } from '#register/actors/duplicates/merge.messages.ts';
import { personsPath, refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { historyWords } from '#register/directory/panel/messages.ts';
import { personWords } from '#register/directory/persons/messages.ts';
import { duesWords } from '#register/directory/workspace/dues.page.ts';
import { accessReviewPath } from '#register/for-companies/access/merge.page.ts';
import { suspendMergeAccess } from '#register/for-companies/access/upgrade.actions.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { apiAs } from '../harness/api-client.ts';
import { runRecipeTwice } from '../harness/api-recipes.ts';
import { eraseAddress } from '../harness/community-steps.ts';
import { companyWithManager, followSignInLink } from '../harness/company-steps.ts';
import { listFixture } from '../harness/import-file.ts';
import { decideAll } from '../harness/inbox-steps.ts';
import { separateProfile } from '../harness/merge-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { assertInHistory } from '../harness/person-history.ts';
import {
  editContact,
  erasurePath,
  listOnRequest,
  mailAllContacts,
  mergeAsProposed,
  unsubscribeAddress,
} from '../harness/person-steps.ts';
import { ownNeeds } from '../harness/publishing-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { storedMail, storedRow, storedRows } from '../harness/stored.ts';
import { askToBeListed } from '../harness/survey-steps.ts';
import { tablesWith } from '../harness/tables-with.ts';
import { filled } from '../harness/wording.ts';
import { onPeople, type World } from '../harness/world.ts';

const tom = 'tom@fauvel.invalid';

async function withContact(world: World) {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const { id: actorId } = await api.done('POST', '/actors', { name: 'Fauvel', kind: 'startup' });
  const contact = await api.done('POST', '/contacts', { actorId, name: 'Tom Jay', email: tom });
  return { api, team, actorId, contact };
}

function waitDays(world: World, days: number): void {
  world.at(new Date(world.ctx.now().getTime() + days * 86_400_000).toISOString());
}

/** Starts the mail task, and answers the addresses that it tried. */
async function deliver(world: World, unknown?: string): Promise<string[]> {
  const tried: string[] = [];
  const send = async ({ to }: Mail): Promise<void> => {
    tried.push(to);
    if (to === unknown) throw new MailError('550 5.1.1 Unknown', 'permanent');
  };
  await runTask(world, 'outbox.mail', { mailer: { send } });
  return tried;
}

onPeople(
  'a merge asks about each newcomer, whichever profile is kept, and an upgrade suspends an unasked one',
  async (world) => {
    const { team, manager, slug, email: founder } = await companyWithManager(world, { name: 'Brelune' });
    const request = { name: 'Brelune Technologies', email: 'max@ailleurs.invalid' };
    const added = await listOnRequest(world, team, request, { invitesAuthor: true });
    const { visitor: outsider } = await followSignInLink(world, request.email);
    const access = async (): Promise<boolean[]> => [
      (await manager.raw(ownNeeds)).ok,
      (await outsider.raw(ownNeeds)).ok,
    ];
    const pair = await team.get(`/acteurs/doublons/${added}/${slug}`);
    assert.equal(pair.root.querySelector('button[name=keep]')?.getAttribute('value'), slug);
    await mergeAsProposed(team, [slug, added], request.name);
    assert.deepEqual(await access(), [true, false]);
    await separateProfile(team, slug);
    assert.deepEqual(await access(), [true, true]);

    await askToBeListed(world.visitor(), { name: 'Brelune Labs', email: 'eve@ailleurs.invalid' });
    await askToBeListed(world.visitor(), { name: 'Ormeo', email: 'leo@ormeo.invalid' });
    const selection = await team.get('/territoire/a-traiter/selection?selection=tout&origine=ajouts');
    selection.shows('eve@ailleurs.invalid', 'leo@ormeo.invalid');
    assert.equal(selection.root.querySelector('[name=invitesAuthor][checked]'), null);
    await decideAll(team, 'origine=doublons', 'accept');
    assert.deepEqual(await access(), [true, false]);
    await separateProfile(
      team,
      String((await storedRow(world, 'register.actor', { state: 'merged' }))['slug']),
    );

    const page = await team.get(`/acteurs/doublons/${slug}/${added}`);
    page.shows(request.email);
    const { action, fields } = page.form(mergeActWords.mergeKeeping.fr('Brelune'));
    await team.post(action, { read: fields['read'], once: fields['once'], keep: slug });
    assert.deepEqual(await access(), [true, false]);
    await separateProfile(team, added);

    const asked = (await team.get(page.path)).form(mergeActWords.mergeKeeping.fr('Brelune'));
    const answers = Object.entries(asked.fields).map(([name, value]) => [
      name,
      value === 'remove' ? 'keep' : value,
    ]);
    await team.post(action, { ...Object.fromEntries(answers), keep: slug });
    assert.deepEqual(await access(), [true, true]);
    await storedMail(world, { to: founder, body: request.email });
    const migration = await readFile('migrations/1700-merge-access.sql', 'utf8');
    await sqlOn(world, /^insert into register.merge_access[^;]+/m.exec(migration)?.[0] ?? '');
    await suspendMergeAccess(world.ctx);
    assert.deepEqual(await access(), [true, false]);
    (await team.get('/mon-espace')).shows(mergeAccessWords.reviewTitle);
    const noted = await storedRow(world, 'register.merge_access', { state: 'suspended' });
    await team.send((await team.get(accessReviewPath)).form(mergeAccessWords.save), {
      [`role-${noted['mandate_id']}`]: 'keep',
    });
    await suspendMergeAccess(world.ctx);
    assert.deepEqual(await access(), [true, true]);
  },
);

onPeople('a new address keeps its card, its registrations and its refusal', async (world) => {
  const { api, team, contact } = await withContact(world);
  const event = await api.done('POST', '/events', {
    title: 'Atelier',
    startsAt: '2027-03-04T09:00:00Z',
    venue: 'online',
  });
  await api.done('POST', '/registrations', { eventId: event.id, name: 'JAY Tom', email: tom });
  await mailAllContacts(world, team, 'Lettre');
  await unsubscribeAddress(world, tom);
  const email = 'tom.jay@fauvel.invalid';
  assert.equal((await api.done('PATCH', `/contacts/${contact.id}`, { email })).mailStatus, 'unsubscribed');
  const refusing = async (): Promise<string[]> =>
    (await api.done('GET', '/mail-statuses')).items.map((one: { email: string }) => one.email).sort();
  assert.deepEqual(await refusing(), [email, tom]);
  await storedRow(world, 'events.registration', { email });
  const list = await team.get(personsPath);
  assert.equal(list.rows(personWords.title).length, 1);
  const card = await team.follow(list, 'Tom Jay');
  assertInHistory(card, 'event', 'Atelier');
  assertInHistory(card, 'mail', 'Lettre');
  await editContact(world, team, email, { email: tom });
  assert.deepEqual(await refusing(), [tom]);
  await editContact(world, team, tom, { email });
  await eraseAddress(world, email);
  assert.deepEqual(await tablesWith(world, tom), []);
});

onPeople(
  'the newsletter recipe brings back nobody, and an erasure reaches a payment’s reference',
  async (world) => {
    const { api, team, actorId } = await withContact(world);
    const [hugo, luc] = ['hugo@fauvel.invalid', 'luc@fauvel.invalid'];
    await api.done('POST', '/contacts', { actorId, name: 'Hugo Marel', email: hugo });
    const deleted = await api.done('POST', '/contacts', { actorId, email: luc });
    await api.done('DELETE', `/contacts/${deleted.id}`);
    const paid = { year: 2026, duesCents: 3000, paid: true };
    await api.done('POST', '/memberships', {
      ...paid,
      name: 'Hugo Marel',
      email: hugo,
      paymentReference: 'VIR M HUGO M',
    });
    await api.done('POST', '/memberships', { ...paid, actorId, paymentReference: 'VIR M MAREL HUGO' });
    await saveForm(team, '/acteurs/fauvel/notes/nouvelle', { body: 'Vu Hugo Marel' });
    const administrator = world.visitor();
    await administrator.post(
      `/connexion/${await appointAdministrator(world.ctx, { email: 'anna@example.org', name: 'Anna' })}`,
      {},
    );
    const page = await administrator.get(await erasurePath(administrator, hugo));
    const { id } = await storedRow(world, 'register.note');
    assert.ok(page.root.querySelector(`a[href="/acteurs/fauvel/notes/${id}"]`));
    await eraseAddress(world, hugo);
    assert.deepEqual(await tablesWith(world, 'VIR M'), []);
    assert.equal(JSON.parse((await team.get('/journal/verification?format=json')).body).intact, true);
    await editContact(world, team, tom, { email: 'jay@fauvel.invalid' });
    const tool = JSON.stringify(
      [hugo, luc, tom].map((email) => ({ email, status: 'subscribed', company: 'fauvel' })),
    );
    const title = 'Contacts and unsubscriptions go both ways with a newsletter tool';
    for (const printed of await runRecipeTwice(world, title, {}, { 'tool.json': tool }))
      assert.deepEqual(JSON.parse(printed).remove, [hugo, luc, tom]);
    await storedRow(world, 'register.contact', { deleted_at: null });
  },
);

onPeople(
  'a copy learns what left it, an export keeps its columns, and an audience is read whole',
  async (world) => {
    const { api, team, actorId } = await withContact(world);
    const headings = async (): Promise<string | undefined> =>
      (await team.get('/territoire/acteurs.csv')).body.split('\n')[0];
    const fact = await api.done('POST', '/facts', { actorId, type: 'headcount', date: '2025', number: 4 });
    const before = await headings();
    const changes = (list: string, since = '1970-01-01T00:00:00Z') =>
      api.done('GET', `/${list}?visibility=public&changedSince=${since}`);
    const [actors, facts] = [await changes('actors'), await changes('facts')];
    assert.deepEqual([actors.excluded, facts.total], [[], 1]);
    await api.done('PATCH', `/actors/${actorId}`, { visibility: 'team' });
    assert.deepEqual((await changes('actors', actors.asOf)).removed, [actorId]);
    assert.deepEqual((await changes('facts', facts.asOf)).removed, [fact.id]);

    const body = new FormData();
    for (const { attributes } of (await team.get(refusalsImportPath)).root.querySelectorAll(
      'main form input[type=hidden]',
    ))
      body.set(attributes['name'] ?? '', attributes['value'] ?? '');
    body.set('files', new File([listFixture('mail/audience.zip')], 'audience.zip'));
    await team.send((await team.navigate(refusalsImportPath, body)).form(refusalWords.record));
    const refusals = await storedRows(world, 'people.mail_refusal');
    assert.deepEqual(refusals.map((row) => [row['status'], row['address_hash']]).sort(), [
      ['dead', sha256('hugo@sorbe.example')],
      ['objected', sha256('lise@tilia.example')],
    ]);
    await api.done('PATCH', `/actors/${actorId}`, { country: 'DE', city: 'Berlin' });
    assert.equal(await headings(), before);
    const profile = await team.get(`/acteurs/${(await api.done('GET', `/actors/${actorId}`)).slug}`);
    assert.equal(profile.root.querySelector('.profile-details li')?.text, 'Berlin, Allemagne');
  },
);

onPeople('dues skip a dead address, a replacement receipt is mailed, and old mail stays', async (world) => {
  const { api, team, actorId } = await withContact(world);
  const { id } = await api.done('POST', '/memberships', { actorId, year: 2027, duesCents: 30000 });
  await runTask(world, 'memberships');
  assert.deepEqual(await deliver(world, tom), [tom]);
  (await team.get('/mon-espace')).shows(filled(duesWords.unreachable, 'Fauvel'));
  (await team.get('/acteurs/fauvel')).lacks(historyWords.mail);
  const sara = 'sara@fauvel.invalid';
  await api.done('POST', '/contacts', { actorId, email: sara });
  const pay = async (paymentMethod: string): Promise<void> => {
    await api.done('PATCH', `/memberships/${id}`, { paid: false });
    await api.done('PATCH', `/memberships/${id}`, { paid: true, paymentMethod });
    await runTask(world, 'memberships');
  };
  for (const method of ['Chèque', 'Virement']) {
    await pay(method);
    assert.deepEqual(await deliver(world), [sara]);
  }
  assert.equal((await storedRows(world, 'register.dues_receipt')).length, 2);
  await pay('Carte');
  waitDays(world, 2);
  assert.deepEqual(await deliver(world), []);
  const stale = await storedRow(world, 'people.outbox_message', { failure: 'stale' });
  await (await world.enter('mandate/administrator')).post(`/courriels/${stale['id']}/renvoi`, {});
  assert.deepEqual(await deliver(world), [sara]);
});
