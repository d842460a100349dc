import assert from 'node:assert/strict';
import { selectionWords } from '#champions/selection/messages.ts';
import { callWords } from '#funding/calls/messages.ts';
import { signedDocument } from '#journal/public.ts';
import { formatAmount } from '#kit/base/money.ts';
import { acceleratorWords } from '#outreach/accelerators/messages.ts';
import { pressWords } from '#outreach/missions/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { openPlaceCall } from '../../../test/harness/place-steps.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { outbox } from '../../../test/harness/stored.ts';
import { night, serve, withOtherSite } from '../../../test/harness/two-sites.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { acceleratorPath } from '../awards/published.rules.ts';
import { ownNetworkPath } from '../model/member.rules.ts';
import { phaseAt } from '../national/calls.rules.ts';
import { territoryWords } from '../territory/messages.ts';
import { findOffice } from '../territory/queries.ts';
import { fromOfficeWords } from './messages.ts';

const accelerator = '000000117';
const details = {
  kind: 'startup',
  communeCode: null,
  foundedOn: null,
  closedOn: null,
  listedOn: null,
  turnover: {},
  jobsEnteredOn: {},
};

story('the office’s calls and awards reach a territory’s companies, and stay while it is down', (world) =>
  withOtherSite(world, async (home) => {
    const organiser = await world.enter('mandate/programme-office');
    const place = await openPlaceCall(organiser, '/places', { places: '2', prize: 'list' });
    const [office, own] = [await serve(world), await serve(home)];
    const { person } = await ownProgramme(home);
    const team = await person('Léa', ['territory_lead', 'armor']);
    const { manager, slug, email } = await companyWithManager(home, {
      team,
      name: 'Brassik & Cie',
      fields: { siren: '000000125' },
    });
    await confirmImport(
      team,
      await judgeList(
        team,
        `Nom;Type;SIREN;Accéléré par\nRuche;Accélérateur;${accelerator};\nAbeille;Start-up;;Ruche\n`,
      ),
    );
    const supported = company('Lointaine', {
      details: { ...details, supportedBy: [{ siren: accelerator, since: '2024' }] },
    });
    const other = new SimulatedTerritory('Thau', [supported]);
    const third = await startSite(() => other.files());
    for (const { url } of [own, third]) await order(world, 'add', url);
    await team.send((await team.get(ownNetworkPath)).form(territoryWords.follow), { url: office.url });
    for (const site of [office, own, third]) site.close();
    await night(home);

    const { calls, awards } = await networkJson(world);
    assert.equal(awards.list.length, 5);
    const call = calls.find((one) => one.kind === 'financements');
    for (const path of ['/en', '/en/appels'])
      assert.equal((await home.visitor().get(path)).link(call.title), `${office.url}/en${call.path}`);
    (await home.visitor().get('/appels')).shows(call.organiser);
    assert.equal(
      phaseAt({ ...call, closesOn: '2026-01-31', closesAt: '12:00' }, new Date('2026-01-31T11:00:00Z')),
      'closed',
    );

    const link = (await manager.get('/mon-entreprise')).link(call.title);
    const guest = world.visitor();
    const signUp = await guest.follow(await guest.get(link.replace(office.url, '')), callWords.apply);
    assert.deepEqual(
      ['organisation', 'siret', 'email'].map((name) => signUp.field(name).values.join()),
      ['Brassik & Cie', '000000125', ''],
    );

    for (const { path } of calls)
      assert.equal((await guest.get(`${path}/inscription?organisation=%3Cb%3E&siret=x`)).status, 200, path);

    const history = await manager.get('/mon-entreprise/historique');
    history.shows(fromOfficeWords.award, filled(fromOfficeWords.recovered, formatAmount(3_000_000n, 'fr')));
    history.lacks('Un second site');
    const { organisations } = JSON.parse((await home.visitor().get('/.well-known/totem.json?page=1')).body);
    assert.deepEqual(organisations.find((one) => one.slug === slug).raised, {});

    for (const page of [
      await home.visitor().get('/acteurs/ruche'),
      await guest.get(acceleratorPath(accelerator)),
    ]) {
      page.shows(
        'Abeille',
        'Lointaine',
        acceleratorWords.privateMoney,
        ...[25_000_000n, 60_000_000n].map((one) => formatAmount(one, 'fr')),
      );
    }
    assert.equal((await guest.get(acceleratorPath('x'))).status, 404);

    await saveForm(await person('Noé', ['territory_lead', 'armor']), '/acteurs/abeille/modifier', {
      visibility: 'team',
    });
    (await home.visitor().get('/acteurs/ruche')).lacks('Abeille');

    const colleague = await person('Inès', ['territory_lead', 'armor']);
    await publishEvent(colleague, { title: 'Café Armor' });
    await saveForm(colleague, '/territoire/espace-entreprises', { mailsMonthly: 'yes' });
    await runTask(home, 'monthly-mail');
    const { body } = (await outbox(home, { to: email })).at(-1);
    for (const news of [`\n${office.url}${place}`, 'Café Armor']) assert.ok(body.includes(news), body);
    assert.ok(!body.includes(call.path), 'a rehearsal is not mailed');
  }),
);

onEmpty(
  'the national selection and press kit use the public facts of other sites, each company once',
  (world) =>
    withOtherSite(world, async (home) => {
      allowLoopback(world);
      const team = await (await ownProgramme(home)).person('Léa', ['territory_lead', 'armor']);
      await confirmImport(
        team,
        await judgeList(team, 'Nom;Type;SIREN\nAlpha;Start-up;732829320\nDiscrète;Start-up;\n'),
      );
      await addFact(team, 'alpha', 'round', { date: '2025-03-10', value: '8 M€' });
      await addFact(team, 'discrete', 'round', { date: '2025-03-10', value: '9 M€', confidential: 'yes' });
      const [twice, large, small] = [
        company('Alpha', { siren: '732829320', raised: { 2025: 800_000_000 } }),
        company('Grande', { raised: { 2024: 600_000_000 }, jobs: { 2025: 40 } }),
        company('Petite', { raised: { 2025: 100 } }),
      ];
      const older = new SimulatedTerritory('Thau', [twice, large, small]);
      const sites = [await serve(home), await startSite(() => older.files())];
      for (const { url } of sites) await order(world, 'add', url);

      const office = await (await ownProgramme(world)).person('Olga', ['programme_office', 'office']);
      const rules = await writeRules(office, 'National', criteriaFields('raised >= 5 M€'));
      const evaluation = await office.follow(await office.get(`${rules.path}?voir=entreprises`), 'Petite');
      const decision = await office.follow(evaluation, selectionWords.decide);
      await office.send(decision.form(selectionWords.save), { decision: 'in', reason: 'Avis du jury' });
      const published = await publishCohort(office, await office.get(rules.path));
      (await office.follow(published.all('table')[0], 'Grande')).shows('Thau');
      const guest = world.visitor();
      const cohort = async () => JSON.parse((await guest.get('/champions/cohortes.json')).body).cohorts[0];
      assert.partialDeepStrictEqual(await cohort(), {
        examined: 4,
        selected: 3,
        undecided: 1,
        handPicked: 1,
      });
      const pages = [
        published.path,
        '/champions',
        `/international/presse?cohorte=${(await cohort()).slug}`,
        '/international/presse',
      ];
      for (const path of pages) (await guest.get(path)).shows('Alpha', 'Grande', 'Petite');
      assert.equal((await guest.get('/champions')).link('Grande'), `${sites[1].url}/acteurs/grande`);
      (await guest.get('/international/presse')).shows(pressWords.networkFigures);
      for (const path of ['/international/presse.pdf', '/champions.csv', `${published.path}/verification`])
        assert.equal((await guest.raw(path)).status, 200, path);

      older.entries = [{ ...small, siren: '000000125' }];
      await order(world, 'refresh');
      for (const site of sites) site.close();
      assert.deepEqual(
        (await cohort()).members.map((one) => one.slug),
        ['reseau_732829320', 'reseau_000000125', 'anonyme_1'],
      );
      for (const path of pages) (await guest.get(path)).lacks('Grande');
      (await office.get(rules.path)).shows('Avis du jury');
    }),
);

story('an earlier office, or one whose calls lead to another address, is followed without them', (world) =>
  withOtherSite(world, async (home) => {
    for (const one of [world, home]) allowLoopback(one);
    const { calls, awards: _, signature: __, ...earlier } = await networkJson(world);
    const files = new Map([['/reseau.json', JSON.stringify(await signedDocument(world.ctx, earlier))]]);
    const office = await startSite(() => files);
    const { person, ids } = await ownProgramme(home);
    const team = await person('Léa', ['territory_lead', 'armor']);
    await team.send((await team.get(ownNetworkPath)).form(territoryWords.follow), { url: office.url });
    (await team.get('/appels')).lacks(calls[0].title);

    const altered = { ...earlier, name: 'Renamed', calls: [{ ...calls[0], path: '@other.invalid/x' }] };
    files.set('/reseau.json', JSON.stringify(await signedDocument(world.ctx, altered)));
    await night(home);
    office.close();
    assert.partialDeepStrictEqual(await findOffice(home.ctx, ids.get('armor')), {
      failure: null,
      content: { name: 'Renamed' },
    });
    (await home.visitor().get('/appels')).lacks(calls[0].title);
  }),
);
