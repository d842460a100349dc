import assert from 'node:assert/strict';
import iconv from 'iconv-lite';
import { encodingWords } from '#kit/forms/encoding/messages.ts';
import { formWords } from '#kit/forms/messages.ts';
import { choiceWords, uploadWords } from '#kit/imports/messages.ts';
import type { Encoding } from '#kit/tables/encoding.ts';
import { importWords } from '#label/elsewhere/past/import.messages.ts';
import { cfonb120 } from '../harness/bank-statement.ts';
import { payableLoans, upload } from '../harness/bank-steps.ts';
import { answerEncoding, beginImport, checkColumns, sendOwnFile } from '../harness/import-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { ownProgramme } from '../harness/own-programme.ts';
import { storedRows } from '../harness/stored.ts';
import { packedZip } from '../harness/workbook.ts';
import { onEmpty, onPeople } from '../harness/world.ts';

const saved = (text: string, encoding: Encoding): Uint8Array<ArrayBuffer> =>
  new Uint8Array(iconv.encode(text, encoding));
const list = 'Nom;Ville\r\nCœur d’Isère;Grenoble\r\n';

onPeople('a list that is not UTF-8 gets one question, and is not sent again', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const asked = await sendOwnFile(lead, saved(list, 'windows-1252'));
  asked.withStatus(422).shows('Cœur d’Isère;Grenoble', 'Cúur díIsËre;Grenoble');
  assert.deepEqual(await storedRows(world, 'register.import_file'), []);
  (await answerEncoding(lead, asked)).shows('Cœur d’Isère');

  const zipped = packedZip({ 'a.csv': Buffer.from(saved(list, 'macintosh')) });
  const columns = await answerEncoding(lead, await sendOwnFile(lead, zipped, 'a.zip'), 'macintosh');
  (await checkColumns(lead, columns, { kind: 'sme' })).shows('Cœur d’Isère');

  const late = await sendOwnFile(lead, saved(list, 'macintosh'));
  world.at(new Date(world.ctx.now().getTime() + 3_700_000).toISOString());
  (await answerEncoding(lead, late, 'macintosh')).shows(formWords.pictureGone);
});

onPeople('a program gets the question in JSON, and answers with its file', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const body = new FormData();
  body.set('origin', 'own');
  body.set('file', new File([saved(list, 'macintosh')], 'liste.csv'));
  const post = (): Promise<Response> =>
    lead.raw('/acteurs/imports/nouveau', { method: 'POST', body, headers: { accept: 'application/json' } });
  const refused = await post();
  assert.equal(refused.status, 422);
  assert.partialDeepStrictEqual(await refused.json(), {
    questions: [{ field: 'encoding', options: [{ value: 'macintosh', label: 'Cœur d’Isère;Grenoble' }] }],
  });
  body.set('encoding', 'macintosh');
  assert.equal((await post()).status, 303);
});

onPeople('a list that an earlier release read in two encodings still opens', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const mixed = Buffer.concat([saved(list, 'windows-1252'), Buffer.from('Élan;Grenoble\r\n')]);
  const asked = await sendOwnFile(lead, mixed);
  asked.withStatus(422).shows(encodingWords.changes.fr('3'));
  const columns = await beginImport(lead, mixed, { encoding: 'macintosh' });
  await sqlOn(
    world,
    `update register.import set seen = jsonb_set(seen - 'format', '{notes,encoding}', '"mixed"')`,
  );
  const preview = await checkColumns(lead, columns, { kind: 'sme' });
  preview.shows('Cœur d’Isère', 'texte illisible');
});

onPeople('a list in two encodings is read as UTF-8 when that reading is chosen', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const mixed = Buffer.concat([
    Buffer.from('Nom;Ville\r\nCimétal;Grenoble\r\n'),
    saved('Élan;Grenoble', 'windows-1252'),
  ]);
  for (const file of [mixed, packedZip({ 'a.csv': mixed, 'b.csv': Buffer.from('a;b') })]) {
    const asked = await sendOwnFile(lead, file, file === mixed ? 'a.csv' : 'a.zip');
    assert.equal(asked.root.querySelector('main input[checked]'), null);
    const columns = await answerEncoding(lead, asked, 'utf-8');
    (await checkColumns(lead, columns, { kind: 'sme' })).shows('Cimétal', 'texte illisible');
  }
  const draft = await answerEncoding(lead, await sendOwnFile(lead, mixed), 'utf-8');
  await sqlOn(world, `update register.import set seen = seen - 'format'`);
  (await lead.get(draft.path)).withStatus(200).shows('Cimétal');
});

onPeople('company facts and a list of people get the same question', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const people = new File([saved('Nom;E-mail\nZoé Bœuf;zoe@exemple.invalid\n', 'macintosh')], 'a.csv');
  const form = (await lead.get('/territoire/personnes/import')).form(uploadWords.next);
  const preview = await answerEncoding(lead, await lead.send(form, { files: people }), 'macintosh');
  preview.shows('Zoé Bœuf');
  (await lead.send(preview.form(choiceWords.check))).shows('Zoé Bœuf');

  const body = new FormData();
  body.set('files', new File([saved('Entreprise;Effectif 2024\nCimétal;12\n', 'cp850')], 'faits.csv'));
  for (const [name, value] of Object.entries({
    title: 'Enquête',
    publisher: 'Agence',
    mark: 'S',
    readOn: '2025-02-14',
  }))
    body.set(name, value);
  const asked = await lead.navigate('/acteurs/faits-entreprises/import', body);
  (await answerEncoding(lead, asked, 'cp850')).shows('Cimétal');
  const mixed = [Buffer.from('Entreprise;Effectif 2024\nCimétal;12\n'), saved('Élan;3\n', 'windows-1252')];
  body.set('files', new File(mixed, 'faits.csv'));
  const again = await lead.navigate('/acteurs/faits-entreprises/import', body);
  const read = await answerEncoding(lead, again, 'utf-8');
  read.withStatus(200).shows('Cimétal', 'séparé par');
});

onEmpty('a stored draft keeps its answer, and one of an earlier release is asked', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const file = new File([saved('Nom;Année\nCœur d’Isère;2019\n', 'macintosh')], 'labels.csv');
  const asked = await office.send((await office.get('/labels/imports')).form(uploadWords.next), { file });
  // The source was left out: the form comes back with its file, whose encoding is not asked again.
  const refused = await answerEncoding(office, asked, 'macintosh');
  const columns = await office.send(refused.form(uploadWords.next), { name: 'Liste fictive' });
  columns.shows('Cœur d’Isère');

  await sqlOn(world, `update label.past_import set source = source - 'encoding'`);
  const preview = await answerEncoding(office, await office.get(columns.path), 'macintosh');
  (await office.get(columns.path)).shows(choiceWords.check, 'Cœur d’Isère');
  (await office.submit(preview, importWords.apply.fr(1))).shows('Cœur d’Isère');
});

onPeople('a CFONB statement that is not UTF-8 gets the same question', async (world) => {
  const { operator } = await payableLoans(world, [1]);
  const statement = cfonb120({ day: '2025-11-23', lines: [{ cents: -1250n, label: 'FRAIS ÉCHUS' }] });
  const asked = await upload(operator, Buffer.from(statement, 'latin1'), 'releve.txt');
  (await answerEncoding(operator, asked.withStatus(422))).shows('FRAIS ÉCHUS');
});
