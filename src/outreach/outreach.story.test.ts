import assert from 'node:assert/strict';
import { publishCall } from '#funding/calls/actions.ts';
import { played, rehearseProject, Stage } from '#funding/example/example.ts';
import { findCall, findEnvelope } from '#funding/ledger/envelopes.queries.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { linkTo } from '../../test/harness/bank-steps.ts';
import { correct } from '../../test/harness/corrections.ts';
import { fills, says } from '../../test/harness/funding-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { ownProgramme } from '../../test/harness/own-programme.ts';
import { lastEntry } from '../../test/harness/stored.ts';
import type { SeenPage } from '../../test/harness/visitor.ts';
import { onEmpty, story } from '../../test/harness/world.ts';
import { loadOutreachExample } from './example/example.ts';

const season = '/international/concours/french-tech-ticket-saison-';
const told = { asOf: '2026-11-01', source: 'Bilan' };
const grant = { by: 1, title: 'Essai', instrument: 'grant', tranches: [5000, 1000], days: -60 } as const;
const faults = (page: SeenPage) => page.root.querySelectorAll('.error-summary li').length;

onEmpty('with nothing in it, every page says so', async (world) => {
  for (const path of ['', '/hubs?au=hier', '/presse'])
    assert.equal((await world.visitor().get(`/international${path}`)).status, 200);
  for (const path of ['concours/%00', 'missions/x/presse.pdf'])
    assert.equal((await world.visitor().get(`/international/${path}`)).status, 404);
});

story(
  'a cost covers the awards of which both euros and result are known, in one set of books',
  async (world) => {
    const [stage, call] = [new Stage(world.ctx), 'evenements-a-l-etranger-repetition'];
    await rehearseProject(stage, { ...grant, call, key: 'a', until: 'payable', says: { contacts: '500' } });
    const says = { press: '1', investment: '200 000', settlements: '0' };
    await rehearseProject(stage, { ...grant, call, key: 'b', until: 'paid', says });
    const { text, root } = await world.visitor().get('/international?livres=repetition');
    assert.equal(root.querySelector('.site-nav [aria-current]')?.textContent, 'Le programme');
    for (const row of [
      /Total ?71 000 € ?41 000 €/,
      /1 \/ 5 ?64 ?12 000 € ?187,50 €/,
      /2 \/ 5 ?10 ?17 000 € ?1 700 €/,
      /25 € pour 1 000 €/,
      /0 ?5 000 € ?sans objet/,
    ])
      assert.match(text, row);
    const [, contacts] = root.querySelectorAll('.figures .figure-number');
    assert.equal(contacts?.text, '564', 'a total also counts the accepted report of an unpaid award');
    assert.doesNotMatch((await world.visitor().get('/international?livres=reels')).text, /€/);
    assert.equal(await loadOutreachExample(world.ctx), 0);
  },
);

story(
  'the Ticket’s funnel: rates within a unit, rivals, corrections, never wider (FND-19)',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    const { text } = await office.get(`${season}2`);
    assert.deepEqual(text.match(/[\d,]+ % de [\d ]+\w+/g), [
      '5,93 % de 2 700 personnes',
      '5,74 % de 1 220 projets',
    ]);
    assert.match(text, /après l’évaluation. non connu/);
    const rival = { ...told, unit: 'person', stage: 'laureates', value: '50' };
    assert.match(
      (await office.post(`${season}1/decompte`, rival)).text,
      /49 personnes les sources divergent.*50 personnes/,
    );
    const count = (stage: string, value: string, more = {}) =>
      office.post(`${season}2/decompte`, { ...told, unit: 'project', stage, value, ...more });
    assert.match((await count('mid_term', '71')).text, /ne peut pas dépasser/);
    assert.match((await count('expressions', '1 219')).text, /ne peut pas dépasser/);
    assert.equal(faults(await count('x', '-1', { asOf: '2017-13', url: 'javascript:1', replaces: 'x' })), 5);
    const correction = { replaces: exampleId('count/french-tech-ticket-saison-2/4'), once: 'sent-twice' };
    await count('laureates', '61', correction);
    assert.equal((await count('laureates', '61', correction)).status, 200);
    assert.match(
      (await count('mid_term', '61')).text,
      /70 projets corrigé depuis.*100 % de 61 projets Bilan/,
    );
    await assert.rejects(sqlOn(world, 'delete from outreach.stage_count'));
  },
);

story('a manager writes what their envelope funds, and the ledger counts its laureates', async (world) => {
  const stage = new Stage(world.ctx);
  const envelope = present(await findEnvelope(world.ctx, 'attractivite-repetition'), 'it is loaded');
  const call = stage.sent({
    ...{ titleFr: 'Prix', titleEn: 'Prize', purpose: 'competition', grant: 'yes', 'track-1-name': 'Tous' },
    ...{ 'check-1-textFr': 'Oui', 'check-1-textEn': 'Yes', threshold: '23 000', operator: 'above' },
    opensOn: stage.day(-90),
  });
  played(await publishCall(await stage.hand('fund-manager'), envelope, call));
  for (const until of ['paid', 'filed'] as const)
    await rehearseProject(stage, { ...grant, call: 'prix', key: `prix-${until}`, until });
  const manager = await world.enter('mandate/fund-manager');
  const id = (await findCall(world.ctx, 'prix'))?.id ?? '';
  const open = (nameFr: string, tie: string) =>
    manager.post('/international/nouveau-concours', { nameFr, nameEn: 'Prize', tie });
  assert.equal((await open('Prix', 'real')).status, 422);
  const { text, path } = await open('Prix', id);
  assert.match(text, /Essai.*dossier. non connu.*1 projet Grand livre.*6 000 € ?5 000 €/);
  assert.match((await open('Autre', id)).text, /finance déjà/);
  const count = (stage: string) =>
    manager.post(`${path}/decompte`, { ...told, stage, unit: 'project', value: '2' });
  assert.match((await count('laureates')).text, /sont repris du grand livre/);
  assert.match((await count('mid_term')).text, /ne peut pas dépasser/);
  assert.match((await count('candidates')).text, /50 % de 2 projets/);
  assert.equal((await manager.post(`${season}2/decompte`, {})).status, 404);
  await correct(manager, `${path}/correction`, 'withdraw');
  const successor = await open('Autre', id);
  assert.equal(successor.status, 200, 'a withdrawn competition frees its call');
  assert.match((await correct(manager, `${path}/correction`, 'restore')).text, /finance déjà/);
  await correct(manager, `${successor.path}/correction`, 'withdraw');
  assert.equal((await correct(manager, `${path}/correction`, 'restore')).path, path);
  assert.equal((await manager.post('/international/hubs/statut', {})).status, 403);
});

story(
  'a mission, its results, and a delegation that follows the register into the press kit',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    const plan = {
      nameFr: 'Tokyo',
      nameEn: 'Tokyo',
      place: 'Tokyo, Japon',
      startsOn: '2026-10-01',
      tie: 'real',
    };
    const announce = (endsOn: string) => office.post('/international/nouvelle-mission', { ...plan, endsOn });
    assert.match((await announce('2026-09-30')).text, /antérieure à la date de début/);
    const { path } = await announce('2026-10-04');
    assert.match((await announce('2026-10-04')).text, /Ce nom est déjà utilisé/);
    const change = async (fields = {}) =>
      office.submit(await office.get(`${path}/modification`), 'Modifier la mission', fields);
    assert.equal((await change({ Financement: exampleId('application/fair') })).status, 422);
    assert.match((await change({ 'Dernier jour': '2026-10-05' })).text, /au 5 octobre/);
    assert.equal(faults(await office.post(`${path}/resultats`, { asOf: '2026-01-01' })), 3);
    await office.post(`${path}/resultats`, { ...told, contacts: '10', investment: '1 000,50' });
    assert.partialDeepStrictEqual((await lastEntry(world)).data, {
      as_of: told.asOf,
      source: '{"name":"Bilan","url":null}',
      contacts: '10',
      investment: '100050',
    });
    assert.match(
      (await office.post(`${path}/resultats`, { ...told, contacts: '12' })).text,
      /fois. 12.*1 000,50 €/,
    );

    const add = (actor: string) => office.post(`${path}/ajout`, { actor });
    const members = async () => (await office.get(`/en${path}/presse`)).text.match(/(?<=acteurs\/)[a-z-]+/g);
    for (const actor of ['minalogic', '/acteurs/ujf', '/acteurs/upmf']) await add(actor);
    assert.match((await add('Minalogic')).text, /déjà partie/);
    assert.match((await add('Minalogik')).text, /Aucune organisation/);
    assert.deepEqual(await members(), ['minalogic', 'ujf', 'upmf']);
    await sqlOn(
      world,
      `update register.actor set state = 'withdrawn', withdrawn_at = now() where slug = 'minalogic'`,
    );
    await sqlOn(
      world,
      `update register.actor as a set state = 'merged', survivor_id = b.id, merged_into = b.id
    from register.actor as b where a.slug = 'upmf' and b.slug = 'ujf'`,
    );
    assert.deepEqual(await members(), ['ujf']);
    const leave = () => office.post(`${path}/retrait`, { actor: 'ujf', once: 'sent-twice' });
    assert.deepEqual([(await leave()).status, (await leave()).status], [200, 200]);
    assert.equal(await members(), null);
    await add('/acteurs/upmf');
    assert.deepEqual(await members(), ['ujf']);
    assert.match((await world.visitor().get(`${path}/presse.pdf`)).body, /^%PDF/);
  },
);

onEmpty(
  'a mission offers only what can be done, and nothing to a manager who does not fund it',
  async (world) => {
    const { person } = await ownProgramme(world);
    const office = await person('Bruno', ['fund_manager', 'fund'], ['programme_office', 'office']);
    const plan = {
      nameFr: 'Cork',
      place: 'Cork, Irlande',
      startsOn: '2027-03-01',
      endsOn: '2027-03-04',
      tie: 'real',
    };
    const mission = await fills(office, linkTo(await office.get('/international'), 'Annoncer'), plan);
    says(mission, 200, 'Ajouter à la délégation');
    assert.doesNotMatch(mission.text, /Retirer de la délégation|Saisir des résultats/);
    const manager = await person('Fanny', ['fund_manager', 'agency']);
    assert.doesNotMatch((await manager.get('/international')).text, /Annoncer|Créer un concours/);
    for (const noun of ['modification', 'ajout', 'retrait', 'resultats'])
      says(await manager.post(`${mission.path}/${noun}`, plan), 404);
    assert.match(
      (await manager.get(linkTo(await manager.get(`${mission.path}/presse`), 'Iroise'))).text,
      /Périmètre ?Iroise Numérique/,
    );
  },
);
