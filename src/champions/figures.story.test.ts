import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { record } from '#journal/record.ts';
import { ok, present } from '#kit/base/result.ts';
import { storeHeadcounts } from '#register/actors/company-facts/headcounts.actions.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { latestOf } from '#register/actors/figures/data/summary.rules.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../test/harness/champions-steps.ts';
import { addFact, importFacts } from '../../test/harness/fact-steps.ts';
import { confirmImport, judgeList, someSource } from '../../test/harness/import-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { ownProgramme } from '../../test/harness/own-programme.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../test/harness/world.ts';
import { windowOf } from '../../test/journey/in-process.ts';
import { prepareCandidature } from '../../test/journey/label.ts';
import { User } from '../../test/journey/user.ts';

async function teamWithCompanies(world: World) {
  const programme = await ownProgramme(world);
  const lead = await programme.person('Anna (fictive)', ['territory_lead', 'armor']);
  const list = 'Nom;Type\nAlpha;Start-up\nBeta;Start-up\nGamma;Start-up\nDelta;Start-up\n';
  await confirmImport(lead, await judgeList(lead, list));
  return { programme, lead };
}

async function defineIndicator(lead: Visitor, nameFr: string, measure: string): Promise<void> {
  const texts = { nameFr, definitionFr: 'Selon l’enquête.', countedFr: 'Tous les sites.', unitFr: 'unités' };
  const page = await lead.post('/acteurs/indicateurs/nouveau', {
    ...someSource,
    ...texts,
    measure,
    kind: 'over_year',
  });
  assert.equal(page.status, 200, page.text);
}

async function addFigure(
  lead: Visitor,
  slug: string,
  indicator: string,
  value: string,
  mark = 'S',
): Promise<void> {
  const fields = { ...someSource, indicator, period: '2025', value, mark, visibility: 'public' };
  const page = await lead.post(`/acteurs/${slug}/chiffres/nouveau`, fields);
  assert.equal(page.status, 200, page.text);
}

async function csv(world: World, path: string): Promise<Record<string, string>[]> {
  return parse((await world.visitor().get(path)).body, { columns: true, bom: true });
}

/** The dashboard's total and the number of organisations that it covers. */
async function total(world: World, code: string, year = '2025', query = '?perimetre=annuaire') {
  const rows = await csv(world, `/acteurs/tableau.csv${query}`);
  const row = rows.find((one) => one['value_code'] === code && one['year'] === year);
  return row && [row['number'], row['known_for']];
}

async function names(world: World, query: string): Promise<string> {
  const { root } = await world.visitor().get(`/acteurs?${query}`);
  return root
    .querySelectorAll('.cards h3')
    .map((one) => one.text)
    .join();
}

onEmpty(
  'imported facts give the same jobs on the dashboard, in an application and on /champions',
  async (world) => {
    const { programme, lead } = await teamWithCompanies(world);
    await importFacts(
      lead,
      'Nom;Effectif 2024;Effectif 2025;Effectif 2026\nAlpha;1000;1200;\nBeta;100;150;\nGamma;;13;20\n',
    );
    for (const [slug, date, value] of [
      ['alpha', '2025-03-14', '2 M€'],
      ['alpha', '2025-09-01', '3 M€'],
      ['beta', '2025-05', '12 M$'],
      ['gamma', '2025', ''],
      ['gamma', '2026-02', '8 M€'],
    ] as const)
      await addFact(lead, slug, 'round', { date, value });
    const visitor = world.visitor();

    await saveForm(lead, '/territoire/decompte/selection/choix?q=Alpha&selection=tout', {
      counting: 'whole',
    });
    assert.match((await visitor.get('/acteurs/tableau')).text, /Emplois, chiffres de 2025 à 2026 1 370 /);
    const dashboard = (await visitor.get('/acteurs/tableau?perimetre=annuaire')).text;
    assert.match(dashboard, /Effectif, 2025 1 363 emplois connu pour 3 organisations sur 4/);
    assert.match(
      dashboard,
      /Fonds levés, 2025 5 M ?€ connu pour 1 organisation sur 4 ; 1 montant dans une autre devise, hors du total ; 1 levée sans/,
    );
    assert.match(dashboard, /Non connu : Chiffre d’affaires/);
    assert.match(
      (await visitor.get('/acteurs/tableau/effectif')).text,
      /Alpha 1 200 emplois.*Annuaire.*Non connu pour 1/,
    );
    assert.match(
      (await visitor.get('/acteurs/tableau/fonds-leves')).text,
      /Alpha 2 000 000 €.*Alpha 3 000 000 €.*Beta 12000000 USD/,
    );
    const file = await csv(world, '/acteurs/chiffres.csv?faits=oui');
    assert.deepEqual(
      file
        .filter((one) => one['indicator'] === 'effectif' && one['period'] === '2025')
        .map((one) => one['number']),
      ['1200', '150', '13'],
    );

    await publishCohort(
      lead,
      await writeRules(lead, 'Promotion', {
        ...criteriaFields('headcount >= 1'),
        'rank-fact': 'headcount',
        places: '5',
      }),
    );
    assert.match((await visitor.get('/champions')).text, /Effectif 2025–2026 1 370/);

    const office = await programme.person('Bruno (fictif)', ['programme_office', 'office']);
    await sqlOn(
      world,
      `insert into register.perimeter (territory_id, codes, set_at) values ($1, '{35}', now())`,
      [programme.ids.get('armor')],
    );
    const users = {
      Anna: new User('Anna', windowOf(lead), []),
      Bruno: new User('Bruno', windowOf(office), []),
    };
    for (const user of Object.values(users)) await user.open('/mon-espace');
    await prepareCandidature({ user: async (name) => (name === 'Anna' ? users.Anna : users.Bruno) });
    users.Anna.sees('au moins 1 370', '3 entreprises sur 4');

    assert.equal(await names(world, 'sort=headcount'), 'Alpha,Beta,Gamma,Delta');
    assert.equal(await names(world, 'sort=raised'), 'Gamma,Alpha,Beta,Delta');
    assert.equal(await names(world, 'headcountMax=150&sort=name'), 'Beta,Gamma');
    assert.equal(await names(world, 'headcountMin=100&raisedMin=5+000+000&kind=startup'), 'Alpha');
    assert.equal(await names(world, 'q=beta&headcountMin=151'), '');
    assert.deepEqual(await total(world, 'effectif', '2025', '?headcountMax=150'), ['163', '2']);
    assert.match(
      (await visitor.get('/acteurs?headcountMin=beaucoup')).text,
      /« beaucoup » n’est pas un nombre entier/,
    );
  },
);

onEmpty('a company and a year count once, whichever way the headcount came in', async (world) => {
  const { lead } = await teamWithCompanies(world);
  await defineIndicator(lead, 'Emplois salariés', 'number');
  await addFigure(lead, 'alpha', 'emplois-salaries', '40');
  await addFigure(lead, 'beta', 'emplois-salaries', '12');
  await addFigure(lead, 'gamma', 'emplois-salaries', '7');
  await importFacts(lead, 'Nom;Effectif 2025\nAlpha;40\nBeta;15\nDelta;100\n');
  await addFact(lead, 'gamma', 'headcount', { date: '2025', value: '9', mark: 'P' });

  assert.deepEqual(await total(world, 'emplois-salaries'), ['162', '4']);
  assert.equal(await total(world, 'effectif'), undefined);
  const visitor = world.visitor();
  assert.match(
    (await visitor.get('/acteurs/tableau?perimetre=annuaire')).text,
    /2 organisations ont des valeurs différentes selon les sources/,
  );
  assert.match(
    (await visitor.get('/acteurs/beta/chiffres')).text,
    /15 unités affichée Affichée car elle a été saisie dans.*12 unités/,
  );
  assert.match(
    (await visitor.get('/acteurs/gamma/chiffres')).text,
    /7 unités affichée Affichée car sa source est la plus fiable.*9 unités/,
  );
  assert.match((await visitor.get('/acteurs/gamma/faits')).text, /Effectif 7 \(2025\)/);
  const filed = (await csv(world, '/acteurs/chiffres.csv')).map((one) => `${one['actor']} ${one['shown']}`);
  assert.deepEqual(filed, [
    'alpha true',
    'beta false',
    'beta true',
    'delta true',
    'gamma true',
    'gamma false',
  ]);

  await addFact(lead, 'delta', 'headcount', { date: '2025', value: '101', confidential: 'yes' });
  const actors = await sqlOn(world, 'select id from register.actor order by slug');
  const [alpha = '', beta = '', delta = '', gamma = ''] = actors.map((one) => String(one['id']));
  const [first] = await sqlOn(world, 'select source_id, mandate_id from register.company_fact');
  const { source_id: sourceId, mandate_id: mandateId } = present(first, 'a fact') as Record<string, string>;
  const origin = {
    sourceId: sourceId ?? '',
    mandateId: mandateId ?? '',
    mark: 'I',
    readOn: '2026-01-01',
    at: world.ctx.now(),
  } as const;
  const set = (changes: Record<string, number | null>) =>
    record(
      world.ctx,
      { event: 'company_fact.entered', subject: 'register/company-fact/test' },
      async (tx) => {
        const rows = Object.entries(changes).map(([actorId, headcount]) => ({ actorId, headcount }));
        return ok(await storeHeadcounts(tx, 2025, rows, origin));
      },
    );
  await set({ [beta]: null, [gamma]: 8, [delta]: null });
  await set({ [delta]: 102 });
  const stored = await readFacts(world.ctx, 'team', [alpha, beta, gamma, delta]);
  const latest = new Map([...stored].map(([id, facts]) => [id, latestOf(facts)]));
  assert.deepEqual(
    [alpha, beta, gamma, delta].map((id) => latest.get(id)?.headcount?.number),
    [40, undefined, 8, 102],
  );
  assert.deepEqual(await total(world, 'emplois-salaries'), ['48', '2']);
});

onEmpty(
  'a confidential fact changes no public answer, and hides the figure that repeats it',
  async (world) => {
    const { lead } = await teamWithCompanies(world);
    await defineIndicator(lead, 'Chiffre d’affaires', 'money');
    await importFacts(lead, 'Nom;CA 2025;Effectif 2025\nBeta;1 M€;10\nGamma;2 M€;20\n');
    const paths =
      `/acteurs/tableau /acteurs/tableau.csv /acteurs/tableau.svg /acteurs/tableau/chiffre-d-affaires /acteurs/tableau/effectif
    /acteurs/tableau/fonds-leves /acteurs/chiffres.csv /acteurs/chiffres.json?faits=oui
    /acteurs/faits-entreprises.csv /acteurs/alpha /acteurs/alpha.json /acteurs/alpha/chiffres /acteurs/alpha/faits /acteurs/beta/chiffres
    /acteurs?sort=headcount /acteurs?sort=raised /acteurs?headcountMin=15 /acteurs.csv?raisedMin=1`.split(
        /\s+/,
      );
    const answers = async () => {
      const pages = [];
      for (const path of paths) pages.push(await world.visitor().get(path));
      assert.deepEqual(
        pages.filter((one) => one.status !== 200).map((one) => one.path),
        [],
      );
      return pages.map((one) => one.root.querySelector('main')?.text ?? one.body);
    };
    const before = await answers();
    const assertUnchanged = async () => {
      for (const [at, text] of (await answers()).entries()) assert.ok(text === before[at], paths[at]);
    };

    await addFigure(lead, 'alpha', 'chiffre-d-affaires', '7654321');
    assert.deepEqual(await total(world, 'chiffre-d-affaires'), ['10654321.00', '3']);
    await importFacts(
      lead,
      'Nom;CA 2025;Effectif 2025;Effectif 2026\nAlpha;7654321;500;600\nBeta;9 M€;90;\n',
      { confidential: 'yes' },
    );
    await addFact(lead, 'alpha', 'round', { date: '2025', value: '5 M€', confidential: 'yes' });
    await assertUnchanged();
    const own = await lead.get('/acteurs/alpha/chiffres');
    assert.match(own.text, /7 654 321 € Confidentiel/);

    const { root } = await lead.get('/acteurs/alpha/faits/gestion');
    const withdrawal = root.querySelector('form[action*="/chiffres/"]')?.getAttribute('action') ?? '';
    assert.match((await lead.post(withdrawal, {})).text, /Chiffres corrigés ou retirés \(1\)/);
    await assertUnchanged();
  },
);
