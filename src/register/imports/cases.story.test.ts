import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import type { Encoding } from '#kit/tables/encoding.ts';
import { storedActors } from '#register/actors/fields/queries.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import {
  beginImport,
  checkColumns,
  confirmImport,
  judgeList,
  sendList,
  sendOwnFile,
  someSource,
} from '../../../test/harness/import-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { packedZip } from '../../../test/harness/workbook.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';

const leadOf = (world: World): Promise<Visitor> => world.enter('mandate/territory-lead');
/** Each file is its own source: the columns chosen for a source are proposed again for its next file. */
const preview = (lead: Visitor, name: string, encoding?: Encoding): Promise<SeenPage> =>
  judgeList(lead, caseBytes(`actors/${name}`), { name, encoding, source: { title: name } });
const proposals = (page: SeenPage) => page.form('Aperçu').fields;

/** What each match of a pattern captures in the preview. */
const shown = (page: SeenPage, pattern: RegExp) => [...page.text.matchAll(pattern)].map((match) => match[1]);
const names = ['Vélorix Systèmes', 'Cimétal Numérique', 'Brévanne Capteurs'];
const founded = ['4 mars 2012', '23 novembre 2009', '1er juillet 2013'];
const namesIn = (page: SeenPage) => shown(page, /Nom : (.+?) \(nouveau\)/g);
const datesIn = (page: SeenPage) => shown(page, / : (\d+(?:er)? \S+ \d{4}) \(nouveau\)/g);

async function published(visitor: Visitor, path: string): Promise<Record<string, string>[]> {
  return parse((await visitor.get(path)).body, { columns: true, bom: true });
}

async function defineIndicator(lead: Visitor, nameFr: string, measure: string, topic = ''): Promise<void> {
  const given = {
    nameFr,
    topic,
    definitionFr: 'Définition',
    countedFr: 'Tout',
    unitFr: 'unités',
    measure,
    kind: 'over_year',
  };
  assert.equal((await lead.post('/acteurs/indicateurs/nouveau', { ...someSource, ...given })).status, 200);
}

onPeople('every form of the reference list gives its names and dates', async (world) => {
  const lead = await leadOf(world);
  for (const name of [
    'clean.csv',
    'clean.xlsx',
    'dates-1904-libreoffice.xlsx',
    'month-first-dates.csv',
    'list.ods',
    'list.tsv',
  ]) {
    const page = await preview(lead, name);
    assert.deepEqual([namesIn(page), datesIn(page)], [names, founded], name);
  }
  assert.deepEqual(namesIn(await preview(lead, 'mac-roman.csv', 'macintosh')), names);
  assert.deepEqual(namesIn(await preview(lead, 'ms-dos.csv', 'cp850')), names);
  for (const name of ['hidden-sheet.xlsx', 'contact-before-company.csv'])
    assert.deepEqual(namesIn(await preview(lead, name)), names, name);
  assert.match(
    (await sendList(lead, caseBytes('actors/hidden-sheet.xlsx'), 'a.xlsx')).text,
    /Archives \(masquée\)/,
  );
  assert.match((await sendList(lead, caseBytes('actors/list.xls'), 'a.xls')).text, /classeur \.xls.*\.xlsx/);
  const zipped = packedZip({ 'liste.ods': Buffer.from(caseBytes('actors/list.ods')) });
  await confirmImport(lead, await judgeList(lead, zipped, { name: 'liste.zip' }));
  assert.deepEqual((await published(lead, '/acteurs.csv')).map((row) => row['active_from']).sort(), [
    '2009-11-23',
    '2012-03-04',
    '2013-07-01',
  ]);
});

onPeople('merged cells, links, formats and identifiers give what the sheet shows', async (world) => {
  const lead = await leadOf(world);
  assert.equal(shown(await preview(lead, 'merged-commune.xlsx'), /Commune : (Grenoble)/g).length, 3);
  assert.deepEqual(shown(await preview(lead, 'hyperlinks.xlsx'), /https:\/\/(\w+)\.example/g), [
    'velorix',
    'cimetal',
    'brevanne',
  ]);
  assert.match((await preview(lead, 'siren-zero-format.xlsx')).text, /SIREN : 059 ?900 ?100/);
  assert.deepEqual(shown(await preview(lead, 'siret-forms.csv'), /(\d{3} \d{3} \d{3} \d{5})/g), [
    '356 000 000 09075',
    '999 001 019 00010',
    '999 001 027 00013',
  ]);
  const short = await preview(lead, 'short-dates.csv');
  assert.deepEqual(datesIn(short), ['1er juillet 2013']);
  assert.deepEqual(shown(short, /l’année en quatre chiffres : « (.+?) »/g), [
    // In the summary, then on each row.
    '04/03/12',
    '04/03/12',
    '23-nov-09',
  ]);
  const total = await preview(lead, 'total-row.csv');
  assert.match(total.text, /Organisations créées \(3\).*Lignes mises de côté \(2\)/);
  await confirmImport(lead, total);
  assert.deepEqual(
    (await published(lead, '/acteurs.csv')).map((row) => row['name']).sort(),
    names.toSorted(),
  );
});

onPeople(
  'dates that could be read both ways are asked about, and a column that mixes both is not guessed',
  async (world) => {
    const lead = await leadOf(world);
    const columns = await beginImport(lead, 'Nom;Création\nVélorix;03/04/2012');
    assert.equal((await checkColumns(lead, columns)).status, 422);
    assert.deepEqual(datesIn(await checkColumns(lead, columns, { dates: 'day-first' })), ['3 avril 2012']);
    const chosen = await checkColumns(lead, columns, { kind: 'sme', d1: 'month-first' });
    assert.deepEqual(datesIn(chosen), ['4 mars 2012']);
    await confirmImport(lead, chosen);
    assert.equal((await published(lead, '/acteurs.csv'))[0]?.['active_from'], '2012-03-04');
    const mixed = await judgeList(lead, 'Nom;Création\nAlpha;03/04/2012\nBravo;23/11/2009\nDelta;11/24/2009');
    assert.deepEqual(datesIn(mixed), ['23 novembre 2009', '24 novembre 2009']);
    assert.match(mixed.text, /la colonne mêle jour\/mois et mois\/jour : « 03\/04\/2012 »/);
  },
);

onPeople('an amount takes the unit of its heading, and the preview shows it as stored', async (world) => {
  const lead = await leadOf(world);
  await defineIndicator(lead, 'Chiffre d’affaires', 'money');
  const amounts = (page: SeenPage) => shown(page, /, soit ([\d ]+) €/g);
  for (const name of ['clean-thousands.csv', 'thousands-in-words.csv', 'thousands-brackets.csv'])
    assert.deepEqual(amounts(await preview(lead, name)), ['850 000', '1 200 000', '95 000'], name);
  const titled = await beginImport(lead, 'Montants en milliers d’euros\nNom;CA 2013\nAlpha;1,275\nBravo;2,5');
  assert.deepEqual(amounts(await checkColumns(lead, titled, { kind: 'sme' })), ['1 275', '2 500']);
  assert.deepEqual(amounts(await checkColumns(lead, titled, { kind: 'sme', u1: '6' })), [
    '1 275 000',
    '2 500 000',
  ]);
  assert.deepEqual(amounts(await judgeList(lead, 'Nom;CA 2013\n;k€\nAlpha;850')), ['850 000']);
  const ambiguous = await judgeList(lead, 'Nom;CA 2013 (k€)\nAlpha;1,275');
  assert.deepEqual(amounts(await checkColumns(lead, ambiguous, { decimals: ',' })), ['1 275']);
  assert.match(
    (await checkColumns(lead, ambiguous, { decimals: 'skip' })).text,
    /séparateur ambigu, valeur ignorée/,
  );
  const dollars = await beginImport(lead, 'Nom;CA 2013 ($)\nAlpha;12');
  assert.match(dollars.form('Aperçu').fields['c1'] ?? '', /^column:/);
  assert.match(
    (await checkColumns(lead, dollars, { c1: titled.form('Aperçu').fields['c1'] ?? '' })).text,
    /une autre devise/,
  );
  const decimals = await preview(lead, 'three-decimals.xlsx');
  assert.deepEqual(amounts(decimals), ['1 275 000', '300 000', '2 500 000']);
  await confirmImport(lead, decimals);
  assert.match((await lead.get('/acteurs/chiffres.csv')).body, /,1275000(?:\.00)?,/);
});

onPeople(
  'a heading that counts something else, or names a contact, is not proposed as a public field',
  async (world) => {
    const lead = await leadOf(world);
    await defineIndicator(lead, 'Emplois salariés', 'number');
    const students = caseBytes('actors/students-column.csv');
    assert.equal(proposals(await beginImport(lead, students))['c2'], 'column:number:new');
    await defineIndicator(lead, 'Étudiants', 'number', 'other');
    assert.equal(proposals(await beginImport(lead, students))['c2'], 'figure:etudiants');
    for (const [list, expected] of [
      [
        'Nom;Effectif moyen 2013;Emplois créés 2013;Effectif 2014 (femmes)\nAlpha;1;2;3',
        ['name', 'figure:emplois-salaries', 'column:number:new', 'column:number:new'],
      ],
      [
        'Nom;Prénom;Ville;Courriel\nTarvel;Inès;Gap;',
        ['contact_name', 'contact_first_name', 'commune', 'contact_email'],
      ],
      [
        'Name;Job title;Company;City\nZoé Tarvel;CEO;Alpha;Gap',
        ['contact_name', 'contact_job', 'name', 'commune'],
      ],
      [
        'Nom;Ville;Nom;Prénom\nAlpha;Gap;Tarvel;Inès',
        ['name', 'commune', 'contact_name', 'contact_first_name'],
      ],
      [
        'Membre;Structure;Ville;X\nPaul Quinsol;Alpha;Gap;\nLéa Morvaz;Bravo;Gap;1',
        ['contact_name', 'name', 'commune', 'column:number:new'],
      ],
    ] as const) {
      const { path } = await beginImport(lead, list);
      const fields = proposals(await lead.get(`${path}?contenu=actors`));
      assert.deepEqual(
        [0, 1, 2, 3].map((at) => fields[`c${at}`]),
        expected,
        list,
      );
    }
  },
);

onPeople('the profiles of undone imports do not make a name ambiguous', async (world) => {
  const lead = await leadOf(world);
  for (const name of ['undone-1.csv', 'undone-2.csv'])
    await lead.submit(await confirmImport(lead, await preview(lead, name)), 'Annuler tout l’import');
  await confirmImport(lead, await preview(lead, 'undone-3.csv'));
  assert.deepEqual(
    (await published(lead, '/acteurs.csv')).map((row) => row['name']),
    ['Orsolane'],
  );
});

onPeople('lists under unknown headings go in one after another, as they are proposed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  for (const name of ['addresses', 'hq', 'listing-link', 'brands', 'crm', 'company-database', 'incubator']) {
    const proposed = await sendOwnFile(lead, caseBytes(`directories/${name}.csv`), `${name}.csv`);
    assert.equal(proposals(proposed)['contenu'], 'actors', name);
    await confirmImport(lead, await checkColumns(lead, proposed));
  }
  const actors = new Map(
    (await storedActors(world.ctx, 'listed')).map(({ values }) => [values['name'], values]),
  );
  assert.equal(actors.size, 26);
  assert.equal(actors.get('Quorbane')?.['website'], 'https://quorbane.invalid');
  assert.equal(actors.get('Galdrin')?.['summary_fr'], 'Des séjours à vélo pour les familles');
  assert.partialDeepStrictEqual(actors.get('Fervane.io'), {
    summary_en: 'Robots that clean solar panels',
    active_from: '2019',
    declared_stage: 'seed',
  });
  const visitor = world.visitor();
  assert.match((await visitor.get('/acteurs/chiffres.csv')).body, /kermadec-labs.*11.{1,3}50/);
  const published = (await visitor.get('/acteurs.csv')).body;
  assert.match(published, /Gorvelle.*Paris/);
  assert.doesNotMatch(published, /Tanneurs|salon\.invalid|Trésorerie|marges/);
});
