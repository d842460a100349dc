import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import {
  addColleague,
  companyWithManager,
  inviteCompany,
  signInAs,
} from '../../../test/harness/company-steps.ts';
import { openPlaceCall } from '../../../test/harness/place-steps.ts';
import { replyAddresses } from '../../../test/harness/reply-addresses.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { invitationRefusals } from '../../register/access/messages.ts';
import { loadCompanyExample } from '../example/example.ts';
import { homeWords } from './messages.ts';

onPeople(
  'an invited contact becomes the manager, and lands on the company’s dues and open calls',
  async (world) => {
    const { id, name, email, manager, home, team } = await companyWithManager(world);
    assert.match(home.path, /^\/mon-entreprise/);
    home.find('heading', name);
    home.shows(homeWords.nothingToDo);
    assert.deepEqual(await replyAddresses(world, email), ['territory-lead@exemple.invalid']);
    const mandate = await storedRow(world, 'people.mandate', { organisation_id: id });
    assert.equal(mandate['role'], 'company_manager');
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'session.opened',
      mandateId: mandate['id'],
    });

    const { rank } = await storedRow(world, 'register.actor', { id });
    await saveForm(team, `/territoire/acteurs/selection/adhesion?ligne=${rank}`, { dues: '150' });
    await openPlaceCall(team, '/places', { places: '2', prize: 'list' });
    const page = await manager.get('/mon-entreprise');
    page.find('region', homeWords.todo).shows('150');
    page.find('region', homeWords.open).link('Cap sur Lisbonne');

    const again = await inviteCompany(world, team, name);
    assert.deepEqual(again.refusals(invitationRefusals), { _form: 'NOBODY' });
    await inviteCompany(world, team, name, { again: true });
    assert.equal((await outbox(world, { to: email })).length, 2);
    assert.equal((await storedRows(world, 'people.mandate', { organisation_id: id })).length, 1);
  },
);

onPeople(
  'a person of two companies reads each apart, and nobody reads a third or the team’s notes',
  async (world) => {
    const first = await companyWithManager(world);
    const { team, email } = first;
    const second = await companyWithManager(world, { name: 'Lezia (fictive)', email, team });
    const third = await companyWithManager(world, {
      name: 'Thau (fictive)',
      email: 'ana@thau.invalid',
      team,
    });
    await saveForm(team, `/acteurs/${first.slug}/notes/nouvelle`, { body: 'Trésorerie fragile' });
    assert.equal((await storedRows(world, 'register.note')).length, 1);

    const { visitor } = await signInAs(world, email);
    const home = await visitor.get(`/mon-entreprise?entreprise=${first.slug}`);
    home.find('heading', first.name);
    (await visitor.follow(home, second.name)).find('heading', second.name);
    const history = await visitor.get(`/mon-entreprise/historique?entreprise=${first.slug}`);
    history.shows(first.name);
    history.lacks('Trésorerie');
    for (const page of ['', '/historique'])
      assert.equal((await visitor.get(`/mon-entreprise${page}?entreprise=${third.slug}`)).status, 404);
    assert.equal((await visitor.get('/territoire/contacts')).status, 403);
    assert.equal((await team.get('/mon-entreprise/historique')).status, 404);
    (await team.get('/mon-entreprise')).shows(homeWords.noCompany);
  },
);

onPeople(
  'listing an address as a colleague does not show where its holder goes for somebody else',
  async (world) => {
    const { name, manager, team } = await companyWithManager(world);
    const email = 'leo@ailleurs.invalid';
    await addColleague(manager, { name: 'Léo (fictif)', email, access: 'none' });
    for (const [title, person, organisation] of [
      ['Apéro', email, name],
      ['Atelier', email, 'Ailleurs'],
      ['Café', 'tiers@ailleurs.invalid', name],
    ] as const) {
      const event = await publishEvent(team, { title });
      await world
        .visitor()
        .post(`/agenda/${event}`, { name: 'Inscrit (fictif)', email: person, organisation });
    }
    assert.equal((await storedRows(world, 'events.registration', { state: 'registered' })).length, 3);
    const home = await manager.get('/mon-entreprise');
    home.find('region', homeWords.open).shows('Atelier', 'Café');
    for (const part of [
      home.find('region', homeWords.ongoing),
      await manager.get('/mon-entreprise/historique'),
    ]) {
      part.link('Apéro');
      part.lacks('Atelier', 'Café');
    }
  },
);

story('the example has a company whose people open each of its pages', async (world) => {
  await loadCompanyExample(world.ctx);
  for (const role of ['manager', 'member']) {
    const visitor = await world.enter(`mandate/company-${role}`);
    for (const page of ['', '/equipe', '/historique'])
      (await visitor.get(`/en/mon-entreprise${page}`)).find('heading', 'Lumivane (fictive)');
  }
});
