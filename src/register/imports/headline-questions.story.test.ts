import assert from 'node:assert/strict';
import { readChecks } from '#champions/cohorts/checks.queries.ts';
import { teamFacts } from '#register/actors/company-facts/facts.queries.ts';
import { statedWords } from '#register/actors/figures/data/stated-total.rules.ts';
import { totalRaised } from '#register/actors/figures/data/summary.rules.ts';
import { observatoryAnswers } from '#register/observatory/dashboards/observatory/answers.component.ts';
import { readObservatory } from '#register/observatory/dashboards/observatory/queries.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { factImportWords } from './facts.messages.ts';

const enter = (world: World): Promise<Visitor> => world.enter('mandate/territory-lead');
const question = (page: SeenPage, prefix: string): string | undefined =>
  page.root.querySelector(`[name^=${prefix}]`)?.getAttribute('name');
const usual = { kind: 'startup', year: '2026', visibility: 'public', replaces: 'none' };

async function importList(
  lead: Visitor,
  lines: string[],
  answers: Record<string, string> = {},
): Promise<void> {
  const columns = await sendOwnFile(lead, lines.join('\n'));
  await confirmImport(lead, await checkColumns(lead, columns, { ...usual, ...answers }));
}

async function kinds(world: World): Promise<string[]> {
  return (await storedRows(world, 'register.actor', {})).map((row) => `${row['slug']} ${row['kind']}`).sort();
}

onPeople(
  'a bankruptcy or a sale among many latest deals is asked about, and flagged in a selection',
  async (world) => {
    const lead = await enter(world);
    const others = Array.from({ length: 35 }, (_, at) => `Atelier ${100 + at};Grenoble;€${at + 1}.0m SEED`);
    const head = 'Nom;Ville;dernier_financement';
    const lines = [head, ...others, 'Fallix;Grenoble;N/A BANKRUPTCY', 'Vendua;Grenoble;€9.0m ACQUISITION'];
    const columns = await sendOwnFile(lead, lines.join('\n'));
    assert.ok(question(columns, 'closed-') && question(columns, 'bought-'));
    await importList(lead, lines);
    const actors = await storedRows(world, 'register.actor', {});
    assert.ok(!actors.some((row) => row['slug'] === 'fallix'));
    const ids = actors.map((row) => String(row['id']));
    const owner = { kind: 'territory', id: String(actors[0]['territory_id']), name: '' } as const;
    const checks = await readChecks(world.ctx, owner, ids, 'fr');
    const flagged = actors.filter((row) =>
      checks.get(String(row['id']))?.some(({ kind }) => kind === 'saidEnded'),
    );
    assert.deepEqual(
      flagged.map((row) => row['slug']),
      ['vendua'],
    );
    const plain = await sendOwnFile(lead, [head, ...others].join('\n'));
    assert.ok(!question(plain, 'closed-') && !question(plain, 'bought-'));
  },
);

onPeople('a row that is too large or too old does not get the default type unasked', async (world) => {
  const lead = await enter(world);
  const lines = [
    'Nom;Ville;Effectif;Date de création',
    'Aeronix;Grenoble;10001+ employees;1970',
    'Vetula;Grenoble;40;1985',
    'Jeunea;Grenoble;11-50 employees;2019',
  ];
  const form = (await sendOwnFile(lead, lines.join('\n'))).form('Aperçu');
  const asked = await lead.navigate(form.action, new URLSearchParams({ ...form.fields, ...usual }));
  assert.ok(question(asked, 'largeCompanies') && question(asked, 'oldCompanies'));
  await confirmImport(lead, await checkColumns(lead, asked));
  assert.deepEqual(await kinds(world), ['aeronix large_company', 'jeunea startup', 'vetula sme']);
  await importList(lead, [lines[0], 'Scalia;Grenoble;900;2013'], { largeCompanies: 'no' });
  assert.ok((await kinds(world)).includes('scalia startup'));
});

onPeople('months that start again wait for an answer, and then change the year', async (world) => {
  const lead = await enter(world);
  await importList(lead, ['Nom;Ville', 'Arvelle;Grenoble']);
  const file = (months: string): string =>
    [
      'company,round,amount,month',
      ...months.split(' ').map((month, at) => `Arvelle,Seed,€${3 ** at}m,${month}`),
    ].join('\n');
  for (const months of ['January March April', 'June February November March', 'March April March May'])
    assert.ok(!question(await sendOwnFile(lead, file(months)), 'monthsRestart'), months);
  const back = await sendOwnFile(lead, file('February January December'));
  assert.ok(question(back, 'monthsRestart'));
  const columns = await sendOwnFile(lead, file('November December January'));
  const answers = { monthsYear: '2025', replaces: 'none' };
  assert.equal((await checkColumns(lead, columns, answers)).status, 422);
  const preview = await checkColumns(lead, columns, { ...answers, monthsRestart: 'yes' });
  await lead.send(preview.form(factImportWords.apply), {});
  const { round } = await teamFacts(world.ctx, 'arvelle');
  assert.deepEqual(
    round.map(({ date }) => date),
    ['2025-11', '2025-12', '2026-01'],
  );
});

onPeople(
  'a stated total says that it is one, without its grant, and is a minimum beside a round',
  async (world) => {
    const lead = await enter(world);
    await importList(lead, [
      'Nom;Ville;Total levé (M€);dernier_financement',
      'Aurelia;Grenoble;102;€95.0m GRANT',
      'Belcaire;Grenoble;12,1;€2.0m SEED',
      'Corvane;Grenoble;1;€1.0m GRANT',
    ]);
    const total = async (slug: string) => totalRaised(await teamFacts(world.ctx, slug));
    assert.partialDeepStrictEqual(await total('aurelia'), { euroCents: 7_000_000_00n, isComplete: true });
    assert.equal((await total('corvane')).euroCents, null);
    const deals =
      'Entreprise;Date;Montant;Type de tour\nBelcaire;2026-11-15;9 M€;Série A\nAurelia;2024;2 M€;Prêt';
    const preview = await checkColumns(lead, await sendOwnFile(lead, deals), { replaces: 'none' });
    await lead.send(preview.form(factImportWords.apply), {});
    assert.partialDeepStrictEqual(await total('belcaire'), { euroCents: 12_100_000_00n, isComplete: false });
    for (const path of ['/acteurs', '/acteurs/belcaire'])
      assert.match((await world.visitor().get(path)).text, /≥\s12,1\sM€.{0,30}total déclaré/, path);
    for (const path of ['/acteurs', '/acteurs/aurelia', '/acteurs/aurelia/faits'])
      assert.match((await world.visitor().get(path)).text, /total déclaré, peut inclure 2\sM€/, path);
    assert.ok((await world.visitor().get('/')).text.includes(statedWords.label.fr));

    const { funding } = observatoryAnswers(await readObservatory(world.ctx, '2025-06-30'), 'en');
    assert.deepEqual(
      funding.figures.map(({ text }) => text),
      ['not known'],
    );
    assert.match(funding.coverage, /stated after this date: 2/);
  },
);
