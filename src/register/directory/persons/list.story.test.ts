import assert from 'node:assert/strict';
import { invitationWords, mailingWords } from '#people/outbox/mailing.messages.ts';
import { recipientsMax } from '#people/outbox/mailing.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { personsPath } from '#register/community/contacts/paths.rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { eraseAddress, publishEvent } from '../../../../test/harness/community-steps.ts';
import { rowNames } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { assertInHistory, historyOf } from '../../../../test/harness/person-history.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { join, mailEverybody } from '../../../../test/harness/subscriber-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { editRefusals, editWords as w } from './edit.messages.ts';
import { leftOutWords } from './messages.ts';
import { personPaths } from './rules.ts';

const table = 'register.subscriber';
const sara = { name: 'Sara Dulvac', email: 'sara@courrier.invalid' };
const karim = { name: 'Karim Belval', email: 'karim@arvelle.invalid' };

async function names(team: Visitor, query = ''): Promise<string[]> {
  return rowNames(await team.get(`${personsPath}?tri=nom&${query}`));
}

async function add(team: Visitor, answers: Record<string, string>): Promise<SeenPage> {
  return team.send((await team.get(personPaths.add)).form(w.add), answers);
}

onPeople(
  'the team adds, tags, filters and removes people, and one mailing reaches each once',
  async (world) => {
    const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
    const company = await api.done('POST', '/actors', { name: 'Arvelle', kind: 'startup' });
    await api.done('POST', '/contacts', { actorId: company.id, ...karim });
    await api.done('POST', '/memberships', { year: 2026, ...karim });
    await api.done('POST', '/memberships', {
      year: 2024,
      name: 'Odile Ancel',
      email: 'odile@courrier.invalid',
    });
    await api.done('POST', '/memberships', {
      year: 2025,
      name: 'Rémi Quinsol',
      email: 'remi@courrier.invalid',
    });
    await api.done('POST', '/registrations', { eventId: await publishEvent(team, {}), ...sara });
    await join(world, { email: karim.email });
    const ines = { email: 'ines@courrier.invalid', firstName: 'Inès', lastName: 'Tarvel', tags: 'Mentor' };
    assert.deepEqual((await add(team, { ...ines, consentDay: '02/11/2026' })).refusals(editRefusals), {
      consentText: 'CONSENT_UNSOURCED',
    });
    const card = await add(team, { ...ines, consentText: 'Feuille du forum', consentDay: '02/11/2026' });
    card.shows('Feuille du forum', 'Mentor');
    assert.deepEqual((await add(team, { email: ines.email })).refusals(editRefusals), {
      email: 'ALREADY_LISTED',
    });

    assert.deepEqual(await names(team, 'relation=subscriber'), ['Inès Tarvel', karim.name]);
    assert.deepEqual(await names(team, 'q=tarvel+INES'), ['Inès Tarvel']);
    assert.equal((await names(team, 'contacts=non')).length, 4);
    const form = await team.get(`${personsPath}/selection/courriel?selection=tout`);
    form.shows(leftOutWords.formerMember, leftOutWords.noConsent);
    await team.send(form.form(mailingWords.send), { subject: 'Pour {prenom|vous}', text: 'Bonjour' });
    assert.deepEqual(
      (await outbox(world))
        .map((one) => one.subject)
        .filter((one) => one.startsWith('Pour '))
        .sort(),
      ['Pour Inès', 'Pour vous', 'Pour vous'],
    );

    await saveForm(team, `${personPaths.tags}?selection=tout&destinataire=no`, { added: 'mentor, Jury' });
    assert.deepEqual(await names(team, 'etiquettes=Mentor'), ['Inès Tarvel', 'Odile Ancel', sara.name]);
    await saveForm(team, `${personPaths.status}?selection=tout&q=remi`, { status: 'objected' });
    assert.deepEqual(await mailEverybody(world, team, 'Deux'), [ines.email, karim.email]);

    const other = await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid');
    assert.equal((await other.get(`${card.path}/modifier`)).status, 404);
    assert.deepEqual(await names(other), []);
    await team.send((await team.get(`${personPaths.removal}?selection=tout`)).form(w.remove));
    assert.deepEqual(await storedRows(world, table), []);
    assert.equal((await names(team)).length, 4);
  },
);

onPeople('a card changes an address everywhere, and joins the two halves of a person', async (world) => {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const email = 's.dulvac@ecole.invalid';
  await api.done('POST', '/registrations', { eventId: await publishEvent(team, {}), ...sara });
  await api.done('POST', '/registrations', {
    eventId: await publishEvent(team, { title: 'Forum' }),
    ...sara,
    email,
  });
  await api.done('POST', '/memberships', { year: 2026, ...sara });
  await api.done('POST', '/memberships', { year: 2026, ...karim });
  await join(world, { email: sara.email });
  const card = await team.follow(await team.get(`${personsPath}?q=${sara.email}`), sara.name);
  const form = (await team.follow(card, w.edit)).form(contactWords.save);
  assert.deepEqual((await team.send(form, { email: karim.email })).refusals(editRefusals), {
    email: 'ADDRESS_TAKEN',
  });
  const asked = await team.send(form, { email, tags: 'Jury' });
  const saved = await team.send(asked.form(contactWords.save), { merges: true });
  assert.equal(historyOf(saved, 'event').length, 2);
  assert.deepEqual(await names(team), [karim.name, sara.name]);
  await storedRow(world, 'register.membership', { email });
  assert.partialDeepStrictEqual(await storedRow(world, table, {}), {
    email,
    tags: ['Jury'],
    consent_source: 'form',
  });
});

onPeople('a contact who moves to another company stays one person, with his history', async (world) => {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const former = await api.done('POST', '/actors', { name: 'Arvelle', kind: 'startup' });
  const later = await api.done('POST', '/actors', { name: 'Quinsol', kind: 'startup' });
  const { id } = await api.done('POST', '/contacts', { actorId: former.id, ...karim });
  await api.done('POST', '/memberships', { actorId: former.id, year: 2026, ...karim });
  await api.done('POST', '/registrations', { eventId: await publishEvent(team, {}), ...karim });
  await saveForm(team, `/acteurs/${former.slug}/notes/nouvelle`, { body: 'Cherche un mentor' });
  await sqlOn(world, 'update register.note set contact_id = $1', [id]);
  await mailEverybody(world, team, 'Lettre');
  await saveForm(team, `${personsPath}/${id}`, { status: 'objected' });

  const form = (await team.follow(await team.get(`${personsPath}/${id}`), w.move)).form(w.move);
  assert.deepEqual((await team.send(form, { organisation: 'Inconnue' })).refusals(editRefusals), {
    organisation: 'ORGANISATION_UNKNOWN',
  });
  const email = 'kb@quinsol.invalid';
  const card = await team.send(form, { organisation: 'quinsol', email });
  assertInHistory(card, 'event', 'Café des start-up');
  assertInHistory(card, 'mail', 'Lettre');
  assert.deepEqual(await names(team, 'envois=objected'), [karim.name]);
  assert.deepEqual(await names(team), [karim.name]);
  await storedRow(world, 'register.contact', { actor_id: later.id, email, deleted_at: null });
  await storedRow(world, 'register.membership', { actor_id: former.id, email: null });
  (await team.get(`/acteurs/${former.slug}`)).shows('Cherche un mentor');
});

onPeople('an invitation goes once, and a list of registrants names who has not agreed', async (world) => {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const [past, next] = [await publishEvent(team, {}), await publishEvent(team, { title: 'Forum' })];
  for (const person of [sara, karim]) await api.done('POST', '/registrations', { eventId: past, ...person });
  await join(world, { email: karim.email });
  const query = `selection/courriel?selection=tout&act=evenement&evenement=${next}`;
  const fromEvent = await team.get(`/territoire/evenements/${past}/inscrits/${query}`);
  fromEvent.shows(invitationWords.notAgreed);
  const warning = fromEvent.root.querySelectorAll('.notice').find((one) => one.text.includes(sara.name));
  assert.equal(warning?.querySelectorAll('li').length, 1);

  await team.send((await team.get(`${personsPath}/${query}`)).form(mailingWords.send));
  await storedRow(world, 'events.invitation', {});
  const again = await team.get(`${personsPath}/${query}`);
  again.shows(invitationWords.invited);
  assert.equal(again.root.querySelector('[name=subject]'), null);
  (await team.follow(again, invitationWords.inviteAgain)).form(mailingWords.send);
});

onPeople('the list follows a change to each kind of record, and to a contact’s company', async (world) => {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const company = await api.done('POST', '/actors', { name: 'Arvelle', kind: 'startup' });
  await api.done('POST', '/contacts', { actorId: company.id, ...karim });
  const odile = { name: 'Odile Ancel', email: 'odile@courrier.invalid' };
  const member = await api.done('POST', '/memberships', { year: 2024, ...odile });
  const eventId = await publishEvent(team, {});
  const guest = await api.done('POST', '/registrations', { eventId, ...sara });
  await api.done('POST', '/mail-statuses', { email: 'ines@courrier.invalid', status: 'objected' });
  assert.deepEqual(await names(team, 'destinataire=yes'), [karim.name]);

  await add(team, { email: 'ines@courrier.invalid', lastName: 'Inès', consentText: 'Forum' });
  assert.deepEqual(await names(team, 'envois=objected'), ['Inès']);
  await api.done('PATCH', `/actors/${company.id}`, { name: 'Quinsol' });
  assert.deepEqual(await names(team, 'q=quinsol'), [karim.name]);
  await api.done('PATCH', `/memberships/${member.id}`, { year: 2026 });
  assert.deepEqual(await names(team, 'destinataire=yes'), [karim.name, odile.name]);
  await api.done('PATCH', `/registrations/${guest.id}`, { organisation: 'Corvane' });
  assert.deepEqual(await names(team, 'q=corvane'), [sara.name]);
  await eraseAddress(world, odile.email);
  assert.deepEqual(await names(team), ['Inès', karim.name, sara.name]);
});

onPeople('the limit of a mailing counts only those whom it reaches', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await sqlOn(
    world,
    `insert into register.subscriber (id, territory_id, state, email, created_at, active_at)
     select gen_random_uuid(), register.main_territory(), 'listed', n || '@courrier.invalid', now(), now()
     from generate_series(1, ${recipientsMax + 1}) as n`,
  );
  await join(world, { email: sara.email });
  assert.deepEqual(await mailEverybody(world, team, 'Lettre'), [sara.email]);
});
