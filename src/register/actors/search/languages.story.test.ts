import assert from 'node:assert/strict';
import { summaryWords } from '#register/directory/translations/messages.ts';
import { needWords } from '#register/for-companies/needs/messages.ts';
import {
  translationRefusals,
  translationWords as w,
} from '#register/observatory/settings/translations.messages.ts';
import { untranslatedNames } from '#register/observatory/settings/translations.queries.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { languageHintWords, matchWords } from './messages.ts';

const taxonomy = '/territoire/taxonomie';

onPeople(
  'a search finds sectors and public tags in both languages, as soon as they are translated',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const visitor = world.visitor();
    await team.post(taxonomy, { domain: 'industry', nameFr: 'Robots' });
    await team.post(taxonomy, { domain: 'energy', nameFr: 'Éolien' });
    const choices = 'Quantique\nPêche\nSaaS';
    await saveForm(team, '/territoire/colonnes/nouvelle', {
      nameFr: 'Thèmes',
      type: 'choices',
      choices,
      public: 'yes',
    });
    await saveForm(team, '/territoire/colonnes/nouvelle', { nameFr: 'Avis', type: 'text' });
    await save(
      team,
      [null, { name: 'Alpha', kind: 'Start-up', domains: 'Robots', col_2: 'zqsecret' }],
      [null, { name: 'Beta', kind: 'Start-up', domains: 'Éolien', col_1: 'Pêche' }],
      [
        null,
        {
          name: 'Gamma',
          kind: 'Start-up',
          domains: 'Intelligence artificielle',
          summary_fr: 'Des bras robotisés.',
        },
      ],
      [null, { name: 'Delta', kind: 'Start-up', domains: 'Robots', visibility: 'Équipe seulement' }],
    );
    const found = (q: string) => listedNames(visitor, `/acteurs.json?sort=name&q=${encodeURIComponent(q)}`);
    for (const q of ['robotics', 'robot', 'Robotique', 'robotiques'])
      assert.deepEqual(await found(q), ['Alpha', 'Gamma'], q);
    assert.deepEqual(await found('AI'), ['Gamma']);
    assert.deepEqual(await found('cleantech'), ['Beta']);
    assert.deepEqual(await found('peche'), ['Beta']);
    for (const q of ['wind', 'fishing']) assert.deepEqual(await found(q), ['Beta'], q);
    for (const q of ['power', 'zqsecret']) assert.deepEqual(await found(q), [], q);
    (await visitor.get('/en/recherche?q=robotics')).link('Alpha');
    assert.equal(JSON.parse((await visitor.get('/api/v1/actors?q=robotics')).body).items.length, 2);
    assert.equal((await rowsOf(team, 'q=robotics')).length, 3);

    const missing = async () => (await untranslatedNames(world.ctx)).map((name) => name.fr);
    assert.deepEqual(await missing(), ['Éolien', 'Robots', 'Thèmes', 'Quantique', 'Pêche', 'SaaS']);
    (await visitor.get('/en/acteurs')).lacks(w.translate);
    const form = (await team.follow(await team.get('/en/acteurs'), w.translate)).form(w.save);
    const wind = await storedRow(world, 'register.subdomain', { name_fr: 'Éolien' });
    const refused = await team.send(form, {
      'en-col_1-choice_2': 'SaaS',
      [`en-${wind['id']}`]: 'Wind power',
    });
    assert.deepEqual(refused.refusals(translationRefusals), { 'en-col_1-choice_2': 'NAME_TAKEN' });
    await team.send(refused.form(w.save), {
      'en-col_1-choice_2': 'Fishing',
      'en-col_1-choice_3': 'SaaS',
      'en-col_1': 'Thèmes',
    });
    assert.deepEqual(await missing(), ['Robots', 'Quantique']);
    for (const q of ['power', 'éolien', 'fishing']) assert.deepEqual(await found(q), ['Beta'], q);
    (await visitor.get('/en/acteurs')).shows('Wind power', 'Fishing');

    await saveForm(team, `${taxonomy}/${wind['id']}`, { nameFr: 'Hydrolien', nameEn: 'Tidal power' });
    assert.deepEqual([await found('tidal'), await found('wind')], [['Beta'], []]);
    await team.post(`${taxonomy}/${wind['id']}/retrait`, {});
    assert.deepEqual(await found('tidal'), []);
    await team.post('/territoire/colonnes/1/visibilite', { public: 'no' });
    assert.deepEqual(await found('fishing'), []);
  },
);

onPeople(
  'an empty search says that summaries are in the other language, and the team finds them',
  async (world) => {
    const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const company = (name, more) => [null, { name, kind: 'Start-up', domains: 'Énergie', ...more }];
    await save(
      team,
      company('Alpha', { summary_fr: 'Batteries pour péniches.' }),
      company('Beta', { summary_fr: 'Des hélices.', summary_en: 'Propellers.' }),
      company('Gamma', { summary_fr: 'Des voiles.', visibility: 'Équipe seulement' }),
      company('Delta', {}),
    );
    const hint = filled(languageHintWords.otherLanguage, 1);
    for (const path of ['/en/acteurs', '/en/acteurs/carte', '/en/recherche']) {
      const page = await visitor.get(`${path}?q=barges`);
      page.shows(hint);
      assert.match(page.root.querySelector('.empty li a').getAttribute('href'), /acteurs\?domain=energy$/);
    }
    (await visitor.get('/acteurs?q=zqrien')).lacks(languageHintWords.sectors);
    (await visitor.get('/en/acteurs')).lacks(w.translateSummaries);

    (await team.get('/en/acteurs')).shows(filled(w.summaries, 1));
    const link = (await team.follow(await team.get(taxonomy), w.translateSummaries)).link(
      summaryWords.inTable,
    );
    const rows = await rowsOf(team, link.split('?')[1]);
    assert.deepEqual(
      rows.map((row) => row.cells.name),
      ['Alpha'],
    );
    await save(team, [rows[0], { summary_en: 'Batteries for ships.' }]);
    (await visitor.get('/en/acteurs?q=zqnothing')).lacks(languageHintWords.sectors);
    (await team.get(taxonomy)).lacks(w.translateSummaries);
  },
);

const textsOf = (page: SeenPage, selector: string): string[] =>
  page.root.querySelectorAll(selector).map((one) => one.text);
const matchesOn = (page: SeenPage): string[][] =>
  ['#resultats > .cards', '[aria-labelledby=partial-matches]'].map((list) => textsOf(page, `${list} h3`));

onPeople('the page reads filters and adds partial matches; files and the API do neither', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const company = (name: string, more: object) => [null, { name, kind: 'Start-up', ...more }];
  await save(
    team,
    company('Alpha', {
      summary_en: 'Recycling of waste',
      commune: 'Grenoble',
      domains: 'Santé',
      declared_stage: 'Série A',
    }),
    company('Beta', { summary_fr: 'Collecte des déchets de Grenoble', commune: 'Meylan' }),
  );
  const search = (q: string, path = '/acteurs') => visitor.get(`${path}?${new URLSearchParams({ q })}`);
  const page = await search('recyclage des déchets');
  assert.deepEqual(matchesOn(page), [['Alpha'], ['Beta']]);
  assert.deepEqual(textsOf(page, 'mark'), ['Recycling', 'waste', 'déchets']);
  assert.deepEqual(await listedNames(visitor, page.link('JSON')), ['Alpha']);
  assert.equal(JSON.parse((await search('recyclage des déchets', '/api/v1/actors')).body).items.length, 1);
  assert.deepEqual(matchesOn(await search('recyclage des déchets', '/recherche'))[1]?.[0], 'Beta');

  const inTown = await search('waste Grenoble');
  assert.deepEqual(matchesOn(inTown), [['Alpha'], ['Beta']]);
  const asWords = await visitor.follow(inTown, filled(matchWords.wordsOnly, 'waste Grenoble'));
  assert.deepEqual(matchesOn(asWords), [['Alpha', 'Beta'], []]);
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?q=waste+Grenoble'), ['Alpha', 'Beta']);
  const chips = (await search('santé Grenoble série A')).root.querySelectorAll('.filters-on a');
  assert.deepEqual(
    chips.map((chip) => chip.getAttribute('href')),
    [
      '/acteurs?commune=38185&stage=series_a',
      '/acteurs?domain=health&stage=series_a',
      '/acteurs?domain=health&commune=38185',
      '/acteurs',
    ],
  );

  const before = (await search('waste, energy, Voiron')).text;
  await save(
    team,
    company('Gamma', {
      summary_en: 'Waste',
      commune: 'Voiron',
      domains: 'Énergie',
      visibility: 'Équipe seulement',
    }),
  );
  assert.equal((await search('waste, energy, Voiron')).text, before);
});

onPeople('a need is searched while it is public and has not ended', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  const { name, manager } = await companyWithManager(world);
  await manager.send((await manager.get('/mon-entreprise/besoins')).form(needWords.save), {
    investors: true,
    investorsAudience: 'public',
    investorsUntil: '2026-11-24',
    investorsNote: 'Série A pour un bâtiment',
    hiring: true,
    hiringNote: 'zqsecret',
  });
  const search = (q: string) => world.visitor().get(`/acteurs?${new URLSearchParams({ q })}`);
  for (const q of ['series A', 'raising']) assert.deepEqual(matchesOn(await search(q)), [[name], []], q);
  assert.deepEqual(textsOf(await search('series A'), 'mark'), ['Série A']);
  for (const q of ['series B', 'zqsecret', 'hiring'])
    assert.deepEqual(matchesOn(await search(q)), [[], []], q);
  world.at('2026-11-25T09:00:00Z');
  assert.deepEqual(matchesOn(await search('series A')), [[], []]);
});
