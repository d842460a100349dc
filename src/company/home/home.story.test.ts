import assert from 'node:assert/strict';
import { unsubscribeUrlIn } from '#people/outbox/bulk.rules.ts';
import { needLabels } from '#register/actors/needs/need.rules.ts';
import { monthlyWords } from '#register/for-companies/monthly-mail/messages.ts';
import { gapWords, ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import {
  addColleague,
  companyWithManager,
  inviteCompany,
  signInAs,
} from '../../../test/harness/company-steps.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { askAndConfirm } from '../../../test/harness/introduction-steps.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { openPlaceCall } from '../../../test/harness/place-steps.ts';
import { ownPage, saveOwnNeeds, waitAMinute } from '../../../test/harness/publishing-steps.ts';
import { replyAddresses } from '../../../test/harness/reply-addresses.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { invitationRefusals } from '../../register/for-companies/access/messages.ts';
import { loadCompanyExample } from '../example/example.ts';
import { homeWords } from './messages.ts';

onPeople(
  'an invited contact becomes the manager, and lands on the company’s dues and open calls',
  async (world) => {
    const { id, name, email, manager, home, team } = await companyWithManager(world);
    assert.match(home.path, /^\/mon-entreprise/);
    home.find('heading', name);
    home.lacks(homeWords.nothingToDo);
    home.find('region', homeWords.missing).link(gapWords.logo);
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

onPeople(
  'the monthly mail leaves once it is turned on, when there is news, until one click stops it',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const { email, slug, team } = await companyWithManager(world);
    const mailAt = async (hour: string) => {
      world.at(`${hour}:00:00Z`);
      const before = (await outbox(world, { to: email })).length;
      await runTask(world, 'monthly-mail');
      return (await outbox(world, { to: email })).slice(before).map((one) => one.body);
    };
    await openPlaceCall(team, '/places', { places: '2', prize: 'list' });
    assert.deepEqual(await mailAt('2026-11-23T10'), []);
    await saveForm(team, '/territoire/espace-entreprises', { mailsMonthly: 'yes', introductions: 'direct' });
    const [first] = await mailAt('2026-11-24T10');
    assert.ok(first.includes('Cap sur Lisbonne') && first.includes(gapWords.logo.fr));
    assert.deepEqual(await mailAt('2026-12-24T10'), [], 'nothing is new');
    await askAndConfirm(world, [slug]);
    assert.deepEqual(await mailAt('2027-01-23T10'), [], 'a month has not passed');
    const [second] = await mailAt('2027-01-24T10');
    assert.ok(second.includes(monthlyWords.waiting.fr(1)) && !second.includes('Cap sur Lisbonne'));
    await world
      .visitor()
      .post(new URL(unsubscribeUrlIn(second)).pathname, { 'List-Unsubscribe': 'One-Click' });
    assert.deepEqual(await mailAt('2027-02-24T10'), []);
  },
);

onPeople(
  'a company that was bought no longer raises funds, and its founder lands on her other one',
  async (world) => {
    const company = await companyWithManager(world);
    const { slug, manager, team, email } = company;
    const directory = () => world.visitor().get('/acteurs');
    const booklet = async () =>
      pdfText(await (await world.visitor().raw(`/territoire/ma-liste.pdf?company=${slug}`)).bytes());
    const raising = { investors: true, investorsAudience: 'public', investorsNote: '2 M€' };
    await saveOwnNeeds(company, raising);
    await addFact(team, slug, 'exit', {
      date: '2024',
      kind: 'acquisition',
      parties: 'Secretco',
      confidential: 'yes',
    });
    (await directory()).shows(needLabels.investors, '2 M€');
    assert.doesNotMatch(await booklet(), /Zoé|Secretco/);

    await manager.send((await manager.get(ownPage)).form(ownPageWords.save), { shown: true });
    await addFact(team, slug, 'exit', { date: '2026', kind: 'acquisition', parties: 'Zorgcorp' });
    (await directory()).lacks(needLabels.investors, '2 M€', 'Secretco');
    (await directory()).shows('Zorgcorp');
    const text = await booklet();
    assert.ok(text.includes('Zoé') && text.includes('Zorgcorp') && !text.includes(needLabels.investors.fr));
    waitAMinute(world);
    await saveOwnNeeds(company, raising);
    (await directory()).shows(needLabels.investors);

    const living = await companyWithManager(world, { name: 'Lezia (fictive)', email, team });
    (await manager.get('/mon-entreprise')).find('heading', living.name);
  },
);
