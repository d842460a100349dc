import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { parse } from 'csv-parse/sync';
import { fundingExport } from '#cli/commands/funding-export.ts';
import { type Call, readCall } from '#cli/read-call.ts';
import { present } from '#kit/base/result.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import { hasSchemaOrSkip, readJsonSchema, schemaAssertion } from '../../../test/harness/schemas.ts';
import { tableFaults } from '../../../test/harness/table-schema.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import { accountNames, kindNames } from '../core/messages.ts';
import type { InKind } from '../in-kind/rules.ts';
import type { Award } from '../model/application.rules.ts';
import type { Threshold } from '../model/call.rules.ts';
import { generalLedger } from './fec.rules.ts';
import { type ExportBooks, exportAddress, exportFormats } from './files.rules.ts';
import { readExportBooks, readLedger } from './queries.ts';
import { scdlSubventions } from './scdl.rules.ts';

const schema = 'scdl-subventions.schema.json';
const assertValid = schemaAssertion(schema, 'SCDL validation of grants', (name, rows: string[][]) =>
  tableFaults(readJsonSchema(name), rows),
);

/** Grants and gifts cut from one award of the example; `rows` holds each file to the schema. */
async function bench({ ctx }: World) {
  const books = await readExportBooks(ctx, { standing: 'rehearsal' }, '');
  const model = present(
    books.awards.find((one) => one.instrument === 'grant'),
    'the example has a grant',
  );
  const { call, decision, entries, siret } = model;
  const grant = (cents: bigint, operator: Threshold['operator'] = 'above'): Award => ({
    ...model,
    id: `${cents}`,
    proposal: { ...model.proposal, cents },
    call: { ...call, rules: { ...call.rules, threshold: { cents: 2_300_000, operator } } },
    entries: entries.slice(0, 1).map((one) => ({ ...one, cents, awardId: `${cents}` })),
  });
  const gift = (valueCents: bigint | null, more: Partial<InKind> = {}): InKind => ({
    ...{ id: 'gift', standing: 'rehearsal', giver: call.envelope.funder, beneficiary: { name: 'B', siret } },
    ...{ what: 'Un stand', quantity: 1, unit: 'stand', method: 'Devis', valueCents, day: decision.day },
    ...{ act: 'Acte', awardId: null, evidence: { url: null, pieces: 1 }, reversed: null, ...more },
  });
  const rows = async (awards: Award[], more: Partial<ExportBooks> = {}) => {
    const table = parse(await text(scdlSubventions({ ...books, awards, inKind: [], ...more })));
    assertValid(table);
    return table.slice(1);
  };
  return { books, grant, gift, rows };
}

story('the threshold and its operator decide, on the sum of a year (FND-16)', async (world) => {
  const { grant, rows } = await bench(world);
  const around = async (operator: Threshold['operator'], all = false) => {
    const files = [2_299_999n, 2_300_000n, 2_300_001n].map((cents) =>
      rows([grant(cents, operator)], { all }),
    );
    return (await Promise.all(files)).flat().map((row) => row[8]);
  };
  assert.deepEqual(await around('above'), ['23000.01']);
  assert.deepEqual(await around('from'), ['23000.00', '23000.01']);
  assert.deepEqual(await around('above', true), ['22999.99', '23000.00', '23000.01']);
  const reduced = { ...grant(1_750_000n), proposal: grant(2_500_000n).proposal };
  assert.deepEqual(
    (await rows([reduced])).map((row) => row[8]),
    ['17500.00'],
  );
  const [most, cent] = [grant(2_300_000n), grant(1n)];
  assert.equal((await rows([most, cent])).length, 2);
  assert.equal((await rows([most, cent], { year: '2020' })).length, 0);
  assert.equal((await rows([most, { ...cent, agreedOn: null }])).length, 1);
  assert.equal(
    (await rows([most, { ...cent, decision: { ...cent.decision, day: '2020-01-01' } }])).length,
    0,
  );
});

story('each nature has its row, and what is not known has none (FND-14, FND-15)', async (world) => {
  const { grant, gift, rows } = await bench(world);
  const award = grant(2_300_000n);
  const beside = async (one: InKind, all = false) =>
    (await rows([award], { inKind: [one], all })).map((row) => `${row[8]} ${row[9]}`);
  const [cash, awardId] = ['23000.00 aide en numéraire', award.id];
  assert.deepEqual(await beside(gift(1n)), [cash, '0.01 aide en nature']);
  assert.deepEqual(await beside(gift(1n, { awardId })), ['23000.01 aide en numéraire;aide en nature']);
  const giver = { name: 'Une ville', siret: '00000014100010' };
  assert.deepEqual(await beside(gift(2_300_000n, { awardId, giver })), []);
  assert.deepEqual(await beside(gift(2_300_001n, { awardId, giver })), ['23000.01 aide en nature']);
  for (const absent of [
    gift(null),
    gift(null, { awardId }),
    gift(1n, { awardId, reversed: { day: '2026-01-01', reason: 'Erreur' } }),
    gift(1n, { beneficiary: { name: 'B', siret: null } }),
  ])
    assert.deepEqual(await beside(absent, true), [cash]);
});

story('what an applicant typed is no formula', async (world) => {
  const { books, grant, rows } = await bench(world);
  const award = { ...grant(2_400_000n), title: '='.repeat(256), beneficiary: '=1|2\t"3"\n4' };
  const [row = []] = await rows([award], { standing: 'real' });
  assert.match(`${row[4]} ${row[7]}`, /^'=1.* '=+…$/s);
  const names = { accounts: accountNames, kinds: kindNames };
  assert.match(
    await text(generalLedger({ ...books, awards: [award] }, [award.entries], names)),
    /\t'=1 2 '3' 4\t/,
  );
});

if (hasSchemaOrSkip(schema, 'a broken SCDL file of grants'))
  story('the SCDL schema accepts the export and rejects a broken row', async (world) => {
    const { books, grant, rows } = await bench(world);
    const [row = []] = await rows([grant(2_400_000n)]);
    const table = parse(await text(scdlSubventions({ ...books, all: true })));
    assertValid(table);
    const spoilt = row.with(7, 'x'.repeat(257)).with(9, 'don').with(13, 'false').with(14, '60');
    assert.equal(tableFaults(readJsonSchema(schema), [...table, spoilt]).length, 4);
  });

async function totem(world: World, options: string) {
  const said = { out: '', err: '' };
  const to = (stream: 'out' | 'err') => (text: string) => {
    said[stream] += text;
  };
  const {
    options: funding,
    lang,
    json,
  } = readCall(`funding export ${options}`.split(' '), {}) as Call<'funding export'>;
  const io = { lang, json, out: to('out'), write: to('out'), err: to('err'), input: Readable.from([]) };
  const site = { get: (address: string) => world.visitor().raw(address), close: async () => {} };
  return { code: await fundingExport(io, funding, async () => site), ...said };
}

story('the page leads to each file, and the command writes the same', async (world) => {
  const page = await world.visitor().get('/financements/exports');
  assert.match(page.text, /Une semaine à Montréal.*ne franchit pas le seuil/);
  for (const format of exportFormats) {
    const address = exportAddress(format, { standing: 'rehearsal' });
    assert.ok(page.root.querySelector(`a[href="${address}"]`), address);
    const { code, out, err } = await totem(world, `--format ${format}`);
    assert.deepEqual([code, out], [0, (await world.visitor().get(`/en${address}`)).body]);
    assert.match(err, /^Essai/);
  }
  assert.match((await totem(world, '--format scdl-subventions --all --year 2026')).out, /Montréal/);
  assert.equal((await totem(world, '--format iati --books real')).code, 3);
});

onEmpty('empty books give a head alone or no file, and wrong options are all named', async (world) => {
  assert.match(
    (await world.visitor().get('/en/financements/exports')).text,
    /No entries have been recorded yet.*Nothing to export/,
  );
  assert.match((await totem(world, '--format fec')).out, /^JournalCode\t.*\tIdevise\r\n$/);
  const nothing = await totem(world, '--format 360giving');
  assert.deepEqual([nothing.code, nothing.out], [3, '']);
  const wrong = await totem(world, '--format pdf --books x --year 26 --all --out f');
  assert.deepEqual([wrong.code, wrong.out], [2, '']);
  assert.match(wrong.err, /--format pdf.*--books x.*--year 26.*--all.*--out/);
  const answers = { 'iati.xml': 404, 'fec.pdf': 404, 'fec.txt?annee=x': 400, 'fec.txt?seuil=aucun': 400 };
  for (const [name, status] of Object.entries(answers))
    assert.equal((await world.visitor().get(`/financements/exports/${name}`)).status, status, name);
});

story('the general ledger is the same in any batches, for all years and for one', async ({ ctx }) => {
  const books = await readExportBooks(ctx, { standing: 'rehearsal' }, '');
  const ledger = await readLedger(ctx, books);
  const entries = (await Array.fromAsync(ledger)).flat();
  assert.ok(entries.length > 6);
  const names = { accounts: accountNames, kinds: kindNames };
  for (const year of [null, '2026', '2027']) {
    const whole = await text(generalLedger({ ...books, year }, ledger, names));
    assert.equal(await text(generalLedger({ ...books, year }, [...inBatches(entries, 3)], names)), whole);
    if (year === '2027') assert.match(whole, /À-nouveaux/);
  }
});
