import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import { sendFacts } from '../../../test/harness/fact-steps.ts';
import { checkColumns, confirmImport, sendOwnFile, someSource } from '../../../test/harness/import-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';

const send = (lead: Visitor, name: string) =>
  sendOwnFile(lead, caseBytes(`companies/${name}`), name.split('/').at(-1));
const preview = async (lead: Visitor, name: string) =>
  checkColumns(lead, await send(lead, name), { kind: 'sme' });
const fields = (page: SeenPage) => page.form('Aperçu').fields;

async function leadWithCompanies(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await preview(lead, 'companies.csv'));
  return lead;
}

async function published(visitor: Visitor, path: string): Promise<Record<string, string>[]> {
  return parse((await visitor.get(path)).body, { columns: true, bom: true });
}

/** The name of the list that asks about a value. */
function valueField(page: SeenPage, text: string): string {
  return (
    page.root
      .querySelectorAll('label')
      .find((one) => one.text.includes(text))
      ?.getAttribute('for')
      ?.slice(2) ?? ''
  );
}

onPeople('lists of actors from workbooks and other software give what they show', async (world) => {
  const lead = await leadWithCompanies(world);
  const indicator = {
    nameFr: 'Chiffre d’affaires',
    definitionFr: 'D',
    countedFr: 'Tout',
    unitFr: 'euros',
    measure: 'money',
    kind: 'over_year',
  };
  await lead.post('/acteurs/indicateurs/nouveau', { ...someSource, ...indicator });
  const said = {
    'cell-formats.xlsx': /soit 850 000 €.*laissé de côté : « Chiffre d’affaires 2023 : 2000000 USD »/,
    'hubspot-french.csv': /Organisations créées \(1\)/,
    'extra-cell.csv': /Organisations créées \(1\).*Lignes refusées \(1\)/,
    'rows-out-of-view.xlsx': /Ligne 3, « Morvadel ».*masquée ou filtrée/,
    'crunchbase.csv': /Commune : Grenoble/,
    'linked-records.csv': /Organisations créées \(2\)/,
    'notion-export.zip': /Organisations créées \(1\)/,
    'formula-on-other-sheet.xlsx': /Organisations créées \(1\)/,
  };
  for (const [name, pattern] of Object.entries(said)) {
    const page = await preview(lead, `actors/${name}`);
    assert.match(page.text, pattern, name);
    assert.match((await confirmImport(lead, page)).text, /Importé le/, name);
  }
  const founded = new Map(
    (await published(lead, '/acteurs.csv')).map((row) => [row['name'], row['active_from']]),
  );
  assert.deepEqual(
    ['Kavelor', 'Dolvane', 'Hubrane', 'Crunelle'].map((name) => founded.get(name)),
    Array(4).fill('2016'),
  );
  assert.deepEqual(
    ['Sivrelle', 'Morvadel', 'Sivranor', 'Formavel'].map((name) => founded.has(name)),
    [false, false, true, true],
  );
  assert.equal((await published(lead, '/relations.csv')).length, 3);
  (await lead.get('/acteurs/hubrane/valeurs')).shows('Liste de Digital Grenoble').lacks('hubspot-french.csv');
});

onPeople(
  'a file of facts is asked what it leaves in doubt, and next year’s needs no answer',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const file = (year: number) =>
      `Boîte;Millésime;Poste;Valeur\nOrvalys;${year};Ventes nettes;850\nTalvenor;${year};Ventes nettes;12`;
    const asked = await sendFacts(lead, file(2023), { confidential: 'yes' });
    assert.match(asked.text, /Unité de la colonne D/);
    assert.match(asked.text, /Type des données/);
    assert.equal(fields(asked)['confidential'], 'yes');
    const values = await checkColumns(lead, asked, { c0: 'company', c2: 'type', u3: '3', confidential: '' });
    assert.deepEqual([values.status, values.root.querySelector('.error-summary')], [200, null]);
    const first = await checkColumns(lead, values, { [valueField(values, 'Ventes nettes')]: 'turnover' });
    assert.match(first.text, /Orvalys Chiffre d’affaires 2023 850 000 €/);
    const changed = await checkColumns(
      lead,
      await lead.get(`/acteurs/imports/${first.path.split('/').at(-1)}/colonnes`),
      { m3: 'USD' },
    );
    assert.match(changed.text, /850 000 USD/);
    assert.equal(
      (await lead.submit(first, 'Importer ces données')).status,
      422,
      'the first preview is out of date',
    );
    assert.deepEqual(await published(lead, '/acteurs/faits-entreprises.csv'), []);
    await lead.submit(changed, 'Importer ces données');

    const next = await sendOwnFile(lead, file(2024), 'chiffres-2024.csv');
    assert.match(next.text, /Le choix des colonnes est repris d’un fichier qui avait les mêmes en-têtes/);
    const stored = await lead.submit(await checkColumns(lead, next), 'Importer ces données');
    assert.match(
      (await lead.get('/acteurs/orvalys/faits/gestion')).text,
      /2024 850 000 USD.*Liste de Digital Grenoble/,
    );
    await lead.submit(stored, 'Annuler tout l’import');
    assert.equal((await published(lead, '/acteurs/faits-entreprises.csv')).length, 2);
    assert.match(
      (await lead.get('/acteurs/imports')).text,
      /chiffres-2024\.csv.*Annulé.*faits\.csv.*Importé/,
    );

    const rounds = await checkColumns(lead, await send(lead, 'facts/round-kinds.csv'));
    assert.match(
      rounds.text,
      /Nouveau 8 .*Preseed → Amorçage.* Types de levée de fonds non reconnus, laissés vides Pre-Series A, Bridge/,
    );
    await lead.submit(rounds, 'Abandonner ce brouillon');
    assert.equal((await lead.get(rounds.path)).status, 404);
  },
);

onPeople(
  'a list creates sectors, kinds and columns, and its undo puts the old values back',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const header = 'Nom;Secteur;Type;Collège;Cotisation\n';
    const columns = await sendOwnFile(
      lead,
      `${header}Alpha;Mécanique, travail des métaux;Scale-up;Or;1 200\nBravo;Medtech, Énergie;PME;Argent;gratuit`,
    );
    const shown = await checkColumns(lead, columns, {
      c3: 'column:choice:new',
      c4: 'column:number:new',
      [valueField(columns, 'Scale-up')]: 'new:startup',
      [valueField(columns, 'Medtech')]: 'health',
    });
    assert.match(shown.text, /Collège : Or.*illisible.*Cotisation : gratuit/);
    const table = async () => {
      const all = (await actorFields(world.ctx)).filter(
        (one) => one.own || ['kind', 'domains'].includes(one.key),
      );
      return (await storedActors(world.ctx, 'listed')).map((actor) =>
        all.map((one) => one.show(one.read(actor), 'fr')).join(' / '),
      );
    };
    assert.equal(
      (await actorFields(world.ctx)).some((one) => one.own),
      false,
    );
    await confirmImport(lead, shown);
    const first = await table();
    assert.equal(first[0], 'Scale-up / Mécanique, travail des métaux / Or / 1200');
    assert.match(first[1] ?? '', /^PME \/ (?:Santé ; Énergie|Énergie ; Santé) \/ Argent \/ $/);
    assert.doesNotMatch((await world.visitor().get('/acteurs/alpha')).text, /Collège|Cotisation/);

    const next = await checkColumns(
      lead,
      await sendOwnFile(lead, `${header}Alpha;Medtech;Scale-up;Platine;`, 'suite.csv'),
    );
    assert.match(next.text, /Collège : Or → Platine/);
    const applied = await confirmImport(lead, next);
    assert.match((await table())[0] ?? '', /^Scale-up \/ .*Santé.* \/ Platine \/ 1200$/);
    await lead.submit(applied, 'Annuler tout l’import');
    assert.deepEqual(await table(), first);
  },
);

onPeople(
  'a yes-or-no « Adhérent » column names nobody, and a contact’s e-mail is recognised',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const list = [
      'Entreprise;Effectif 2025;Adhérent;E-mail contact',
      'Alpha;12;Oui;a@alpha.example',
      'Beta;n.c.;NON;b@beta.example',
    ].join('\n');
    const columns = await sendOwnFile(lead, list, 'liste.csv');
    const { c0, c1, c2, c3 } = fields(columns);
    assert.deepEqual([c0, c2, c3], ['name', 'column:boolean:new', 'contact_email']);
    assert.match(c1 ?? '', /^figure:/);
    const asFacts = fields(await lead.get(`${columns.path}?contenu=facts`));
    assert.deepEqual([asFacts['c0'], asFacts['c2']], ['company', '']);

    await confirmImport(lead, await checkColumns(lead, columns, { kind: 'sme' }));
    assert.match((await lead.get('/territoire/contacts')).text, /a@alpha\.example/);
    const profile = (await world.visitor().get('/acteurs/alpha')).text;
    assert.match(profile, /Effectif 12/);
    assert.doesNotMatch(profile, /a@alpha/);
  },
);
