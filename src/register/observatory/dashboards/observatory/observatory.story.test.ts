import assert from 'node:assert/strict';
import { loadExampleYear } from '#app/example-year/example.ts';
import { formatAmount } from '#kit/base/money.ts';
import { directoryPageShape, summaryPath } from '#network/model/summary.rules.ts';
import { listedTotalRaised } from '#network/model/totals.rules.ts';
import { linkedWords } from '#outreach/accelerators/linked.messages.ts';
import { statedWords } from '#register/actors/figures/data/stated-total.rules.ts';
import { figureWords } from '#register/actors/figures/messages.ts';
import { directoryBlock } from '#register/directory/data-blocks/blocks.component.ts';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { listedNames } from '../../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../../test/harness/api-client.ts';
import { confirmImport, sendOwnFile } from '../../../../../test/harness/import-steps.ts';
import { importLines, observed } from '../../../../../test/harness/link-steps.ts';
import {
  applied,
  leadInGrenoble,
  previewed,
  undo as undoImport,
} from '../../../../../test/harness/list-versions.ts';
import { mergeProfiles, separateProfile } from '../../../../../test/harness/merge-steps.ts';
import { rowsOf, save, undo } from '../../../../../test/harness/table-steps.ts';
import { filled } from '../../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../../test/harness/world.ts';
import { figureNames, observatoryWords } from './messages.ts';
import { readObservatory } from './queries.ts';
import { observatoryPath } from './rules.ts';

const list = [
  'Nom;Type;Ville;Date de création;Effectif 2025;Issu de;Incubateur',
  'Alvea;Start-up;Grenoble;2018;10;Institut Fictif;Couvarium',
  'Borel;Start-up;Grenoble;2019;5;Institut Fictif;',
  'Cirra;Start-up;Grenoble;2020;;Institut Secretal;',
  'Dunea;Start-up;Grenoble;2021;;;',
  'Elmis;Start-up;Grenoble;2005;;;',
  'Fovea;Start-up;Grenoble;;;;',
];

onPeople('the dashboard counts origins, outcomes and public funding', async (world) => {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  assert.deepEqual(await observed(world), { recherche: 3, incubateurs: 1, creees: 4 });
  const api = await apiAs(world, 'territory-lead');
  const rounds = [
    ['alvea', '2019', 1],
    ['alvea', '2024', 5],
    ['elmis', '2009', 2],
    ['fovea', '2020', 90],
  ] as const;
  for (const [actorId, date, millions] of rounds)
    await api.done('POST', '/facts', {
      actorId,
      type: 'round',
      date,
      amountCents: millions * 1e8,
      confidential: actorId === 'fovea',
    });
  await api.done('POST', '/facts', { actorId: 'borel', type: 'exit', kind: 'acquisition', date: '2025' });
  const [alvea, , cirra, dunea] = await rowsOf(lead, 'kind=startup');
  const changed = await save(lead, [cirra, { active_until: '2025' }], [dunea, { commune: 'Nantes' }]);
  assert.deepEqual(await observed(world), {
    ...{ recherche: 2, incubateurs: 1 },
    ...{ creees: 4, actives: 1, rachetees: 1, fermees: 1, parties: 1 },
    ...{ financees: 50, concentration: 75 },
  });
  const funded = async (places: string): Promise<string> =>
    (await world.visitor().get(`/acteurs/tableau/parcours/financees?lieux=${places}`)).withStatus(200).text;
  assert.match(await funded('38185,38421'), /Alvea/);
  assert.doesNotMatch(await funded('38185,38421'), /Fovea/);
  assert.doesNotMatch(await funded('44109'), /Alvea|Fovea/);
  assert.partialDeepStrictEqual(await observed(world, 'depuis=2000'), { creees: 5, actives: 2 });
  (await lead.follow(await lead.get('/acteurs/tableau'), figureNames.parties)).row(
    observatoryWords.companies,
    'Dunea',
  );
  const block = await directoryBlock(world.ctx, 'outcomes-2000');
  assert.deepEqual(
    block?.en.items.map(({ text }) => text),
    ['5', '2', '1', '1', '1'],
  );
  await undo(lead, changed);
  assert.equal((await observed(world))['parties'], undefined);

  const before = await readObservatory(world.ctx, '2026-11-23');
  await save(lead, [alvea, { name: 'Alveole' }]);
  assert.equal(await readObservatory(world.ctx, '2026-11-23'), before);
});

onPeople('a laboratory shows its public companies, and a team-only one counts nowhere', async (world) => {
  const [lead, visitor] = [await leadInGrenoble(world), world.visitor()];
  await importLines(lead, list);
  const linkedTo = (slug: string) => listedNames(visitor, `/acteurs.json?linkedTo=${slug}`);
  assert.deepEqual(await linkedTo('institut-fictif'), ['Alvea', 'Borel']);
  (await visitor.get('/acteurs/institut-fictif')).shows(filled(linkedWords.jobs, '15', 2, 2));
  await mergeProfiles(lead, ['institut-fictif', 'institut-secretal'], 'Institut Fictif');
  assert.deepEqual(await linkedTo('institut-secretal'), ['Alvea', 'Borel', 'Cirra']);
  await separateProfile(lead, 'institut-secretal');
  const offered = async () =>
    (await visitor.get('/acteurs')).root.querySelectorAll('label[for^=linkedTo]').map(({ text }) => text);
  assert.deepEqual(await offered(), ['Institut Fictif 2', 'Couvarium 1', 'Institut Secretal 1']);
  assert.equal((await observed(world))['recherche'], 3);
  for (const name of ['Secretal', 'Borel'])
    await save(lead, [(await rowsOf(lead, `q=${name}`))[0], { visibility: 'Équipe seulement' }]);
  assert.deepEqual(await offered(), ['Couvarium 1', 'Institut Fictif 1']);
  assert.equal((await observed(world))['recherche'], 1);
  assert.deepEqual(await linkedTo('institut-secretal'), []);
  for (const path of [
    '/cirra',
    '/institut-fictif',
    '/tableau/parcours/recherche',
    '/tableau/parcours/recherche?lieux=38185,38421',
    '?linkedTo=institut-secretal',
  ])
    assert.doesNotMatch((await visitor.get(`/acteurs${path}`)).body, /Secretal|Borel/, path);
});

onPeople('imported closures and acquisitions count, and visitors find the figures', async (world) => {
  const [lead, visitor] = [await leadInGrenoble(world), world.visitor()];
  await importLines(lead, list);
  const statuses = [
    'Société;Situation;Année de fermeture;Année de rachat',
    'Cirra;fermée;2025;',
    'Borel;rachetée;;2024',
  ];
  const { root } = await sendOwnFile(lead, statuses.join('\n'));
  assert.ok(root.querySelector('[name^=bought-]'));
  await importLines(lead, statuses, 'devenir.csv');
  await applied(lead, await previewed(lead, 'Entreprise;Type;Date\nBorel;Rachat;2024', 'sorties.csv'));
  await applied(lead, await previewed(lead, 'Company;Type;Date\nDunea;Acquisition;2024', 'exits.csv'));
  assert.partialDeepStrictEqual(await observed(world), { actives: 1, fermees: 1, rachetees: 2 });
  for (const path of ['/chiffres', '/recherche?q=survie', '/recherche?q=laboratoire'])
    assert.ok((await visitor.get(path)).root.querySelector('main a[href^="/acteurs/tableau"]'), path);
});

onPeople(
  'the age at the first round leaves out companies whose earlier rounds are missing',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const names = ['Alvea', 'Borel', 'Cirra', 'Dunea', 'Elmis', 'Fovea', 'Gavot'];
    const stated: Partial<Record<string, string>> = { Alvea: '1 M€', Gavot: '9 M€' };
    await importLines(lead, [
      'Nom;Type;Ville;Date de création;Total levé',
      ...names.map((name) => `${name};Start-up;Grenoble;2010;${stated[name] ?? ''}`),
    ]);
    const api = await apiAs(world, 'territory-lead');
    const raise = (actorId: string, date: string, kind?: string) =>
      api.done('POST', '/facts', { actorId, type: 'round', date, kind, amountCents: 1e8 });
    await raise('alvea', '2011', 'seed');
    await raise('borel', '2012', 'series_a');
    await raise('cirra', '2013');
    await raise('dunea', '2015', 'seed');
    await raise('elmis', '2024', 'series_b');
    await raise('fovea', '2025', 'late_stage');
    await raise('gavot', '2025');
    assert.deepEqual(Object.keys(await observed(world)), ['financees', 'concentration']);
    await raise('elmis', '2016', 'seed');
    assert.partialDeepStrictEqual(await observed(world), { age: 3, 'levees-precoces': 50 });
  },
);

onPeople('there is no survival rate while closures or acquisitions lack their date', async (world) => {
  const lead = await leadInGrenoble(world);
  const heading = 'Startup;Ville;Année de création;Statut;Date de cessation';
  const first = [heading, 'Moucherix;Grenoble;2019;En activité;', 'Uriagel;Eybens;2019;Liquidée;14/03/2024'];
  await importLines(lead, first);
  const rate = async () => (await observed(world))['actives'];
  assert.equal(await rate(), 1);
  const undated = await importLines(
    lead,
    [heading, 'Ancia;Meylan;1990;En activité;', 'Sapéo;Meylan;2019;Liquidée;'],
    'sapeo.csv',
  );
  assert.equal(await rate(), undefined);
  await undoImport(lead, undated);
  assert.equal(await rate(), 1);
  await importLines(
    lead,
    [heading, 'Vetula;Meylan;1990;En activité;', 'Taillefa;Meylan;2019;Liquidée;'],
    'taillefa.csv',
  );
  assert.equal(await rate(), undefined);
  await importLines(lead, [heading, 'Taillefa;Meylan;2019;Liquidée;25/05/2023'], 'dates.csv');
  assert.equal(await rate(), 1);
  const bought = [...first, 'Rachaline;Grenoble;2019;Rachetée;'].join('\n');
  (
    await confirmImport(lead, await previewed(lead, bought, 'rachaline.csv', { visibility: 'public' }))
  ).withStatus(200);
  assert.equal(await rate(), undefined);
  const api = await apiAs(world, 'territory-lead');
  await api.done('POST', '/facts', { actorId: 'rachaline', type: 'exit', kind: 'acquisition', date: '2025' });
  assert.partialDeepStrictEqual(await observed(world), { creees: 4, actives: 1, rachetees: 1, fermees: 2 });
});

onPeople(
  'narrowing the dashboard does not show which company a private column calls bought',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const others = Array.from({ length: 20 }, (_, at) => `Atelier ${100 + at};Grenoble;2019;En activité;`);
    const list = [
      'Startup;Ville;Année de création;Statut;Date de cessation',
      ...others,
      'Uriagel;Eybens;2019;Liquidée;14/03/2024',
      'Rachaline;Eybens;2025;Rachetée;',
    ].join('\n');
    (
      await confirmImport(lead, await previewed(lead, list, 'liste.csv', { visibility: 'public' }))
    ).withStatus(200);
    const active = async (query: string) => (await observed(world, query))['actives'];
    assert.deepEqual([await active(''), await active('depuis=2025')], [21, 1]);
    const inEybens = await world.visitor().get(`${observatoryPath}/actives?commune=38158`);
    assert.ok(inEybens.root.querySelector('main a[href*="rachaline"]'));
  },
);

onPeople('a laboratory and the network add the public totals that companies’ pages give', async (world) => {
  const [lead, visitor] = [await leadInGrenoble(world), world.visitor()];
  await importLines(lead, [
    'Nom;Type;Ville;Total levé;Issu de',
    'Orbaline;PME;Grenoble;90 M€;Institut Fictif',
    'Néronde;PME;Grenoble;12 M€;Institut Fictif',
  ]);
  const api = await apiAs(world, 'territory-lead');
  await api.done('POST', '/facts', { actorId: 'orbaline', type: 'round', date: '2025', amountCents: 20e8 });
  const expect = async (cents: bigint, known: number, shared: readonly (number | null)[]) => {
    const page = await visitor.get('/acteurs/institut-fictif');
    const raised = `${formatAmount(cents, 'fr')} (${statedWords.some.fr})`;
    page.shows(filled(linkedWords.summary, 2, known, raised, 0));
    const { organisations } = directoryPageShape.parse(
      JSON.parse((await visitor.get(`${summaryPath}?page=1`)).body),
    );
    assert.deepEqual(organisations.filter((one) => one.isCompany).map(listedTotalRaised), shared);
  };
  await expect(102_000_000_00n, 2, [12e8, 90e8]);
  const [neronde] = await rowsOf(lead, 'q=Néronde');
  const selection = await lead.get(`/territoire/acteurs/selection/chiffres?ligne=${neronde?.key}`);
  const { action, fields } = selection.form(selectedFigureWords.save);
  (await lead.post(action, { ...fields, visibility: 'confidential', figures: 'funding' })).withStatus(200);
  await expect(90_000_000_00n, 1, [null, 90e8]);
  assert.ok(!(await visitor.get('/acteurs/orbaline')).body.includes(figureWords.roundsExceed.fr));
  await api.done('POST', '/facts', { actorId: 'orbaline', type: 'round', date: '2024', amountCents: 80e8 });
  (await visitor.get('/acteurs/orbaline')).shows(figureWords.roundsExceed);
});

story('the example’s dossier leads to its companies from public research', async (world) => {
  await loadExampleYear(world.ctx);
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await lead.get('/candidatures/digital-grenoble-repetition/dossier/lecture');
  const rows = (await lead.follow(dossier, figureNames.recherche)).rows(observatoryWords.companies);
  assert.ok(rows.length > 20);
  dossier.shows((lang) => `${rows.length} ${figureNames.recherche[lang]}`);
});
