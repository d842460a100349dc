import assert from 'node:assert/strict';
import { choiceWords, separatorWords, uploadWords } from '#kit/imports/messages.ts';
import { importWords } from '#label/elsewhere/past/import.messages.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../harness/import-steps.ts';
import { ownProgramme } from '../harness/own-programme.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { onEmpty, onPeople } from '../harness/world.ts';

/** Each of these files has as many semicolons as bars, and is first read with the semicolon. */
async function chooseBar(visitor: Visitor, page: SeenPage): Promise<SeenPage> {
  page.shows(separatorWords.used.fr('point-virgule'));
  const changed = await visitor.send(page.form(choiceWords.check), { separator: '|' });
  changed.withStatus(200).shows(separatorWords.used.fr('barre verticale'));
  return changed;
}

onPeople('the team or a program changes the separator of a list of organisations', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const list = 'Nom|Ville|a;b;c\nCimétal|Grenoble|1;2;3\n';
  const columns = await chooseBar(lead, await sendOwnFile(lead, list));
  const preview = await checkColumns(lead, columns, { kind: 'sme' });
  preview.shows('séparé par « | »');
  await confirmImport(lead, preview);
  (await lead.get('/acteurs/cimetal')).withStatus(200).shows('Grenoble');

  const body = new FormData();
  body.set('file', new File([list], 'liste.csv'));
  body.set('separator', '|');
  const source = await lead.navigate('/acteurs/imports/nouveau', body);
  assert.equal(source.form('Choisir les colonnes').fields['separator'], '|');
});

onPeople('the separator of a file that is not stored can be changed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const people = new File(['a;b;c|Nom|E-mail\n1;2;3|Zoé Bœuf|zoe@exemple.invalid\n'], 'a.csv');
  const form = (await lead.get('/territoire/personnes/import')).form(uploadWords.next);
  const preview = await chooseBar(lead, await lead.send(form, { files: people }));
  assert.equal(preview.form(choiceWords.check).fields['c2'], 'email');
  (await lead.send(preview.form(choiceWords.check))).shows(separatorWords.used.fr('barre verticale'));
});

onEmpty('a stored draft keeps the separator that was chosen', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const file = new File(['Nom|Année|a;b;c\nCœur d’Isère|2019|1;2;3\n'], 'labels.csv');
  const form = (await office.get('/labels/imports')).form(uploadWords.next);
  const columns = await chooseBar(office, await office.send(form, { file, name: 'Liste fictive' }));
  const preview = await office.send(columns.form(choiceWords.check));
  (await office.submit(preview, importWords.apply.fr(1))).shows('Cœur d’Isère');
});
