import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'csv-parse/sync';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { importLines, observed, storedLinks } from '../../../../test/harness/link-steps.ts';
import { headline, previewed, undo } from '../../../../test/harness/list-versions.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { sharedData } from '../../../../test/harness/shared-data.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { importedLinkWords } from './messages.ts';

const january = [
  'Nom;Type;Laboratoire;Incubateur;Pôle de compétitivité',
  'Alvea;Start-up;LOF;Couvarium;Polaxis, Enervia',
  'Borel;Start-up;Laboratoire d’optique fictive (LOF);Aucun;',
  'Cirra;Start-up;Sols, Roches et Glaces;Couvarium (2019);',
];
const firstLinks = [
  'alvea incubated_by couvarium',
  'alvea member_of enervia',
  'alvea member_of polaxis',
  'alvea partner_of laboratoire-d-optique-fictive',
  'borel partner_of laboratoire-d-optique-fictive',
  'cirra incubated_by couvarium 2019',
  'cirra partner_of sols-roches-et-glaces',
];

onPeople(
  'a list creates its linked organisations once, and its next version and undo follow',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const first = await importLines(lead, january);
    assert.equal(first.rows(importedLinkWords.targets).length, 5);
    assert.deepEqual(await storedLinks(world), firstLinks);
    assert.equal((await headline(lead))[0], 3);
    await storedRow(world, 'register.actor', { slug: 'polaxis', kind: 'cluster' });
    const next = await importLines(
      lead,
      january.map((line) => line.replace('Couvarium (2019)', 'Nidalys')),
    );
    assert.deepEqual(await storedLinks(world), firstLinks.with(5, 'cirra incubated_by nidalys'));
    await undo(lead, next);
    assert.deepEqual(await storedLinks(world), firstLinks);
    await undo(lead, first);
    assert.deepEqual(await storedLinks(world), []);
    assert.deepEqual(await storedRows(world, 'register.actor', { state: 'listed' }), []);
    await importLines(lead, january);
    assert.deepEqual(await storedLinks(world), firstLinks);

    await save(lead, [(await rowsOf(lead, 'q=Alvea'))[0], { link_incubated_by: '' }]);
    await importLines(lead, [
      ...january,
      'Dunea;Start-up;Laboratoire des matériaux fictifs (LMF) | LMF - Laboratoire de mécanique fine;;',
    ]);
    assert.deepEqual(await storedLinks(world), [
      ...firstLinks.slice(1),
      'dunea partner_of laboratoire-de-mecanique-fine',
      'dunea partner_of laboratoire-des-materiaux-fictifs',
    ]);
  },
);

onPeople('a private column and a team-only row publish no link', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const lines = [
    'Nom;Type;Statut;Laboratoire;Incubateur;École (confidentiel)',
    'Alvea;Start-up;Adhérent;;Secretium;École Secreta',
    'Borel;Start-up;Prospect;Institut Secretal;;',
  ];
  const columns = await sendOwnFile(lead, lines.join('\n'));
  await confirmImport(lead, await checkColumns(lead, columns, { c4: 'column:text:new' }));
  await importLines(lead, ['Entreprise;Incubateur', 'Cirra;Secretium'], 'autre.csv');
  assert.deepEqual(await storedLinks(world), ['borel partner_of institut-secretal']);
  assert.deepEqual(await observed(world), {});
  for (const path of ['/acteurs', '/acteurs/alvea', '/acteurs.json', '/relations.csv', '/acteurs/graphe'])
    assert.doesNotMatch((await world.visitor().get(path)).body, /secret[ia]/i, path);
});

onPeople('an identifier or an institution’s prefix finds a listed laboratory', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await importLines(lead, ['Nom;Type;Laboratoire', 'Alvea;Start-up;Optique fictive (OFI)']);
  const lines = [
    'Société;Type;Labo d’origine;RNSR;École des fondateurs',
    'Borel;Start-up;CEA-Ofi;;École Fictive',
    'Cirra;Start-up;Institut Lumen;209900001A;',
    'Dunea;Start-up;Optique fictive;209900001A;',
  ];
  await importLines(lead, lines, 'autre.csv');
  assert.deepEqual(await storedLinks(world), [
    'alvea partner_of optique-fictive',
    'borel partner_of ecole-fictive',
    ...['borel', 'cirra', 'dunea'].map((slug) => `${slug} spun_off_from optique-fictive`),
  ]);
  assert.match((await world.visitor().get('/acteurs')).text, /Optique fictive \(OFI\)/);
});

async function importLaureates(world: World, path: string): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const bytes = readFileSync(path);
  await confirmImport(lead, await previewed(lead, bytes, 'ilab.csv'));
  const stored = await sqlOn<{ siren: string; company: string; names: string[] }>(
    world,
    `select f.siren, f.name as company, t.name || t.other_names as names from register.standing_relation as r
    join register.actor as f on f.id = r.from_id join register.actor as t on t.id = r.to_id
    where r.type = 'partner_of' and t.kind = 'academic'`,
  );
  const letters = (text = ''): string =>
    text
      .normalize('NFD')
      .toLowerCase()
      .replace(/[^a-z]/g, '');
  const all = parse<Record<string, string>>(bytes, { bom: true, columns: true })
    .map((row) => ({
      company: letters(row['Libellé entreprise']),
      siren: row['N° SIREN'],
      units: row['Unité de recherche liée au projet']?.split(/,(?! )|\n/).filter(Boolean) ?? [],
      structure: row['Structure liée au projet'],
    }))
    .filter(({ company }) => company);
  // One company is named by a web address, so its row is set aside.
  const rows = all.filter(({ company }) => !company.startsWith('http'));
  const lost = rows.flatMap(({ company, siren, units }) => {
    const names = stored.flatMap((one) =>
      one.siren === siren || letters(one.company) === company ? one.names : [],
    );
    return units.filter(
      (unit) => !names.some((name) => name.length > 9 && letters(unit).includes(letters(name))),
    );
  });
  assert.equal(all.filter(({ units }) => units.length > 0).length, 89);
  assert.deepEqual(lost, []);
  const profilesOf = (pattern: RegExp): number =>
    new Set(stored.filter(({ names }) => names.some((one) => pattern.test(one))).map(({ names }) => names[0]))
      .size;
  for (const pattern of [
    /neurosciences/i,
    /^Sciences et Ing/,
    /Grenoble - Rhône/,
    /Grenoble INP|polytechnique de G/,
  ])
    assert.equal(profilesOf(pattern), 1, String(pattern));
  // One row gives the merged university the identifier of its predecessor.
  assert.equal(profilesOf(/Joseph Fourier|Grenoble Alpes/), 2);
  const countOf = (some: typeof rows): number =>
    new Set(some.map(({ siren, company }) => siren || company)).size;
  assert.equal((await headline(lead))[0], countOf(rows));
  assert.deepEqual(await observed(world), {
    laboratoires: countOf(rows.filter(({ units, structure }) => units.length > 0 || structure)),
  });
  const again = await previewed(lead, bytes, 'ilab.csv');
  const planned = await storedRows(world, 'register.import_row', { import_id: again.path.split('/').at(-1) });
  assert.ok(planned.length > 98);
  assert.deepEqual(
    planned.flatMap((row) => row['links']),
    [],
  );
  assert.doesNotMatch(JSON.stringify(planned), /linkType|LINK_/);
  assert.deepEqual(
    planned.filter((row) => row['outcome'] === 'updated').map((row) => row['remarks']),
    [],
  );
}

const laureates = sharedData('ilab_laureats/ilab_mention_grenoble.csv');
const title = 'the unedited i-Lab file keeps its research units, and adds no link the second time';
if (laureates === null) test(title, { skip: '../shared/data/ilab_laureats is not here' });
else onPeople(title, (world) => importLaureates(world, laureates));
