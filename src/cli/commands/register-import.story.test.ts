import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { sql } from 'kysely';
import { findUnit, referenceStanding } from '#sirene/public.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import {
  type InventedUnit,
  questionOf,
  readReference,
  runMatching,
  sirenOf,
  stockTexts,
} from '../../../test/harness/match-steps.ts';
import {
  establishmentColumns,
  establishmentRow,
  keyed,
  siretOf,
  stockCsv,
  unitColumns,
  unitRow,
} from '../../../test/harness/stock-files.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import { importFiles, type StockCall } from './register-import.ts';

const folder = filesFolder();
let files = 0;

function saved(content: string | Uint8Array): string {
  files += 1;
  const path = join(folder, `stock-${files}`);
  writeFileSync(path, content);
  return path;
}

const fixture = (name: string) => saved(caseBytes(`sirene/${name}`));

async function importing(world: World, call: Partial<StockCall>) {
  const lines: string[] = [];
  const say = (line: string) => void lines.push(line);
  const io = { lang: 'en', json: false, out: say, err: say, write: say, input: process.stdin } as const;
  const none = { legalUnits: null, establishments: null, title: null, personsReason: null };
  const asked = { ...none, published: '2026-01-01', perimeter: [], replace: false, ...call };
  return { code: await importFiles((work) => work(world.ctx), io, asked), said: lines.join('\n') };
}

async function rowsOf(world: World, table: string, columns: string): Promise<string[]> {
  const { rows } = await sql<{ line: string }>`
    select concat_ws(' ', ${sql.raw(columns)}) as line from sirene.${sql.raw(table)} order by 1`.execute(
    world.ctx.db,
  );
  return rows.map((row) => row.line);
}

const names = (world: World) => rowsOf(world, 'legal_unit', 'legal_name');
const unitValues = 'siren, legal_name, legal_form, size_band, created_on, naf_2025, head_nic';

for (const [name, nics] of [
  ['clean-units.csv', ['00018', '00010', '00013']],
  ['units-mac-line-ends.csv', ['00018', '00010', '00013']],
  ['StockUniteLegale_utf8.zip', ['00018', '00010', '00013']],
  ['units-saved-by-excel.csv', ['00017', '00017', '00017']],
] as const)
  onEmpty(`${name} stores its three units`, async (world) => {
    assert.equal((await importing(world, { legalUnits: fixture(name) })).code, 0);
    assert.deepEqual(
      await rowsOf(world, 'legal_unit', unitValues),
      ['999001001 VELORIX SYSTEMES', '999001019 CIMETAL NUMERIQUE', '999001027 BREVANNE CAPTEURS'].map(
        (unit, at) => `${unit} 5710 03 2012-03-14 62.10Y ${nics[at]}`,
      ),
    );
  });

for (const name of ['clean-establishments.csv', 'establishments-capital-true.csv'])
  onEmpty(`${name} stores its three head offices`, async (world) => {
    const done = await importing(world, {
      legalUnits: fixture('clean-units.csv'),
      establishments: fixture(name),
    });
    assert.equal(done.code, 0);
    assert.deepEqual(
      await rowsOf(world, 'establishment', 'siret, role, commune_code'),
      ['99900100100018', '99900101900010', '99900102700013'].map((siret) => `${siret} head 38185`),
    );
  });

for (const option of ['legalUnits', 'establishments'])
  onEmpty(`establishments with the columns of their units, given as ${option}, store both`, async (world) => {
    assert.equal(
      (await importing(world, { [option]: fixture('establishments-with-unit-columns.csv') })).code,
      0,
    );
    const unit = await findUnit(world.ctx, '999001035');
    assert.deepEqual([unit?.legalName, unit?.establishments[0]?.siret], ['ORVANEL', '99900103500016']);
  });

onEmpty(
  'the order of day and month is decided for the whole file; a rounded SIRET is rebuilt',
  async (world) => {
    const legalUnits = saved(
      'SIREN,denominationUniteLegale,dateCreationUniteLegale\n999001001,A,3/4/2012\n999001019,B,11/23/2009\n',
    );
    const establishments = saved(
      'siren;nic;siret;etatAdministratifEtablissement;etablissementSiege;numeroVoieEtablissement\n9,99001001E+08;18;9,99001E+13;A;VRAI;4.0\n',
    );
    await importing(world, { legalUnits, establishments });
    assert.deepEqual(await rowsOf(world, 'legal_unit', 'created_on'), ['2009-11-23', '2012-03-04']);
    assert.deepEqual(await rowsOf(world, 'establishment', 'siret, role, address'), ['99900100100018 head 4']);
  },
);

onEmpty('a history file is refused whole', async (world) => {
  const done = await importing(world, { legalUnits: fixture('units-history.csv') });
  assert.equal(done.code, 2);
  assert.match(done.said, /it is a history file/);
  assert.deepEqual(await names(world), []);
});

onEmpty('a file without a usable row exits with 2, each time, and replaces nothing', async (world) => {
  await importing(world, { legalUnits: fixture('clean-units.csv') });
  const wrong = saved(stockCsv(unitColumns, [unitRow({ siren: '123456789' })]));
  for (const legalUnits of [wrong, wrong, saved(stockCsv(unitColumns, []))]) {
    const done = await importing(world, { legalUnits, replace: true });
    assert.equal(done.code, 2);
    assert.match(done.said, /no row could be used/);
  }
  assert.match(readFileSync(`${wrong}.refused.csv`, 'utf8'), /wrong SIREN/);
  assert.equal((await names(world)).length, 3);
});

onEmpty('a parquet with integer codes and either label of NAF 2025 is read', async (world) => {
  const siren = keyed('05990010');
  const siret = siretOf(siren, 1);
  const parquet = (columns: Record<string, unknown[]>) =>
    saved(
      new Uint8Array(
        parquetWriteBuffer({ columnData: Object.entries(columns).map(([name, data]) => ({ name, data })) }),
      ),
    );
  const legalUnits = parquet({
    siren: [BigInt(siren), 999001001n],
    denominationUniteLegale: ['VELORIX', 'CIMETAL'],
    categorieJuridiqueUniteLegale: [5710n, 5710n],
    nicSiegeUniteLegale: [BigInt(siret.slice(9)), 18n],
    trancheEffectifsUniteLegale: [0, 3],
    dateCreationUniteLegale: [new Date('2012-03-14'), null],
    activitePrincipaleUniteLegale: ['62.10Y', '62.10Y'],
    nomenclatureActivitePrincipaleUniteLegale: ['NAF25', 'NAF2025'],
  });
  const establishments = parquet({
    siret: [BigInt(siret)],
    etatAdministratifEtablissement: ['A'],
    etablissementSiege: [true],
    codePostalEtablissement: [1000],
    codeCommuneEtablissement: [1053],
  });
  assert.equal((await importing(world, { legalUnits, establishments })).code, 0);
  assert.deepEqual(await rowsOf(world, 'legal_unit', `${unitValues}, naf_nomenclature`), [
    `${siren} VELORIX 5710 00 2012-03-14 ${siret.slice(9)} NAF2025`,
    '999001001 CIMETAL 5710 03 00018 NAF2025',
  ]);
  assert.deepEqual(await rowsOf(world, 'establishment', 'siret, role, postcode, commune_code'), [
    `${siret} head 01000 01053`,
  ]);
});

/** Five units; the one of Paris also has a branch in Grenoble and another in Brest. */
function country() {
  const towns = { GRENOBLE: '38185', VIENNE: '38544', LYON: '69383', AJACCIO: '2A004', PARIS: '75101' };
  const units = Object.entries(towns).map(
    ([name, code], at): InventedUnit => ({ siren: keyed(`6000000${at}`), name, town: [name, code, ''] }),
  );
  const texts = stockTexts(units, '2026-01-01');
  const siren = keyed('60000004');
  const branches = ['38185', '29019'].map((codeCommuneEtablissement, at) =>
    establishmentRow({
      siren,
      siret: siretOf(siren, 2 + at),
      etablissementSiege: 'false',
      codeCommuneEtablissement,
    }),
  );
  const more = stockCsv(establishmentColumns, branches).replace(/^.*\n/, '');
  return { legalUnits: saved(texts.units), establishments: saved(texts.establishments + more) };
}

onEmpty('a department keeps the units established there, with their head offices', async (world) => {
  const call = { ...country(), perimeter: ['38'] };
  assert.match((await importing(world, call)).said, /5 rows read, 3 stored, 2 left aside/);
  assert.deepEqual(await names(world), ['GRENOBLE', 'PARIS', 'VIENNE']);
  assert.deepEqual(await rowsOf(world, 'establishment', 'commune_code'), [
    '38185',
    '38185',
    '38544',
    '75056',
  ]);
  assert.match((await importing(world, call)).said, /nothing to do/);
  await importing(world, { ...call, perimeter: ['2a'] });
  assert.deepEqual(await names(world), ['AJACCIO', 'GRENOBLE', 'PARIS', 'VIENNE']);
});

onEmpty('a perimeter takes EPCI and communes, with their districts; a wrong one is named', async (world) => {
  const stock = country();
  for (const [call, why] of [
    [{ ...stock, perimeter: ['38,38000'] }, /Unknown perimeter: "38000"/],
    [{ legalUnits: stock.legalUnits, perimeter: ['38'] }, /also give --establishments/],
    [{ ...stock, perimeter: ['73'] }, /no establishment in this perimeter/],
  ] as const) {
    const done = await importing(world, call);
    assert.equal(done.code, 2);
    assert.match(done.said, why);
  }
  await importing(world, { ...stock, perimeter: ['200040715', '69123'] });
  assert.deepEqual(await names(world), ['GRENOBLE', 'LYON', 'PARIS']);
});

onEmpty(
  'the same files replace the whole country by one department, and can bring it back',
  async (world) => {
    const stock = country();
    await importing(world, { ...stock, published: '2026-06-01' });
    assert.equal((await importing(world, { ...stock, perimeter: ['69'], replace: true })).code, 0);
    assert.deepEqual(await names(world), ['LYON']);
    assert.deepEqual(await rowsOf(world, 'establishment', 'commune_code'), ['69123']);
    assert.deepEqual(await rowsOf(world, 'findable_unit', 'department'), ['69']);
    assert.equal((await referenceStanding(world.ctx))?.edition.publishedOn, '2026-01-01');
    await importing(world, stock);
    assert.equal((await names(world)).length, 5);
    assert.equal((await rowsOf(world, 'establishment', 'siret')).length, 7);
  },
);

onEmpty('an older file that replaces the reference does not undo a partial diffusion', async (world) => {
  const file = (statutDiffusionUniteLegale: string) =>
    saved(stockCsv(unitColumns, [unitRow({ siren: '999001001', statutDiffusionUniteLegale })]));
  await importing(world, { legalUnits: file('P'), published: '2026-06-01' });
  assert.equal((await importing(world, { legalUnits: file('O'), replace: true })).code, 0);
  assert.deepEqual(await rowsOf(world, 'legal_unit', 'diffusion'), ['partial']);
});

story('a replacement keeps the units that actors are linked to', async (world) => {
  await readReference(world);
  const lead = await world.enter('mandate/territory-lead');
  await runMatching(lead);
  const before = await findUnit(world.ctx, sirenOf.minalogic);
  assert.equal((await importing(world, { ...country(), perimeter: ['69'], replace: true })).code, 0);
  assert.deepEqual(await names(world), ['COMMISSARIAT ENERGIE ATOMIQUE', 'INOVALLEE', 'LYON', 'MINALOGIC']);
  assert.deepEqual(await findUnit(world.ctx, sirenOf.minalogic), before);
  // Its open question names two units that are gone.
  assert.equal((await lead.get(questionOf('soitec'))).status, 200);
  assert.match(
    (await runMatching(lead)).text,
    /Organisations : 159\. Organisations liées à un SIREN : 3\. SIREN différents : 3/,
  );
});
