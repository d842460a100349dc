import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { sha256 } from '#kit/base/ids.ts';
import { eraseExpiredContacts } from '#register/community/contacts/actions.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendList,
  sendOwnFile,
} from '../../../test/harness/import-steps.ts';
import { tablesWith } from '../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { summaryWords } from './changes/summary.messages.ts';
import { importStepsWords } from './steps.messages.ts';

const anne = /zqanne|01 99 00 00 1/;
const paul = /zqpaul|01 99 00 00 2/;

function list(phone: string): string {
  return `Entreprise;Nom;Prénom;E-mail;Téléphone;Divers
Algorel;Fictive-zqanne;Anne;zqanne@exemple.invalid;${phone};assistant de zqanne
Bioxane;Fictif-zqpaul;Paul;zqpaul@exemple.invalid;01 99 00 00 21;
Algorel;Fictif;Luc;zqanne chez algorel;;
;Fictive-zqanne;Anne;zqanne@exemple.invalid;;`;
}

async function placesWith(world: World, markers: RegExp): Promise<string[]> {
  const { files } = world.ctx;
  const places = await tablesWith(world, ...markers.source.split('|'));
  for await (const hash of files.list())
    if (markers.test(await text((await files.get(hash)) ?? assert.fail()))) places.push('file');
  return places;
}

onPeople('an imported contact that is erased or expires stays in no table and no file', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const other = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  const preview = await checkColumns(lead, await sendOwnFile(lead, list('01 99 00 00 11')), {
    kind: 'sme',
    c5: '',
  });
  assert.match(preview.text, anne);
  for (const path of [preview.path, `${preview.path}/colonnes`, `${preview.path}/refus.csv`]) {
    assert.equal((await other.raw(path)).status, 404, path);
    assert.equal((await world.visitor().raw(path)).status, 303, path);
  }
  const first = await confirmImport(lead, preview);
  const second = await confirmImport(lead, await judgeList(lead, list('01 99 00 00 12')));
  await lead.submit(await judgeList(lead, list('01 99 00 00 13')), 'Abandonner ce brouillon');
  assert.deepEqual(await placesWith(world, anne), ['register.contact', 'register.contact_undo']);
  const profile = await world.visitor().get('/acteurs/algorel');
  assert.match(profile.text, /Liste d/);
  assert.doesNotMatch(profile.body, anne);

  const draft = await judgeList(lead, list('01 99 00 00 12'));
  await sendList(lead, list('01 99 00 00 14'));
  const unrelated = 'Entreprise;Type\nDahlia;PME\n';
  const unrelatedDraft = await judgeList(lead, unrelated);
  const administrator = await world.enter('mandate/administrator');
  const found = await administrator.get('/donnees-personnelles?q=zqanne@exemple.invalid');
  const person = found.root.querySelector('tbody a')?.getAttribute('href');
  const copy = (await administrator.post(`${person}/export`, {})).body;
  for (const value of ['Anne Fictive-zqanne', '01 99 00 00 11', '01 99 00 00 12'])
    assert.ok(copy.includes(value), value);
  assert.doesNotMatch(copy, paul);
  await administrator.post(`${person}/effacement`, { confirm: 'yes' });
  assert.deepEqual(await placesWith(world, anne), []);
  assert.equal((await lead.get(draft.path)).status, 404);
  assert.match((await confirmImport(lead, unrelatedDraft)).text, /Importé le/);
  assert.equal(await text((await world.ctx.files.get(sha256(unrelated))) ?? assert.fail()), unrelated);

  const page = await lead.get(second.path);
  assert.ok(page.text.includes(summaryWords.contactsRemoved.fr));
  assert.equal((await lead.post(`${preview.path}/colonnes`, {})).status, 200);
  assert.match((await lead.submit(page, importStepsWords.undo.fr)).text, /Annulé le/);
  (await lead.get(second.path)).lacks(summaryWords.contactsRemoved);
  const names = async () => (await readContacts(world.ctx, 'all')).map((one) => one.name);
  assert.ok((await names()).includes('Paul Fictif-zqpaul'));

  await lead.submit(await lead.get('/territoire/acteurs/selection/archivage?selection=tout'), 'Archiver');
  await judgeList(lead, 'Entreprise;E-mail\nBioxane;zqpaul@exemple.invalid');
  const later = new Date(world.ctx.now().getTime() + 4 * 365 * 86_400_000);
  const author = { kind: 'system', id: 'retention', mandateId: null } as const;
  await eraseExpiredContacts({ ...world.ctx, author, now: () => later });
  assert.deepEqual([...(await placesWith(world, paul)), ...(await placesWith(world, anne))], []);
  assert.equal((await lead.get(first.path)).status, 200);
  assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
});

onPeople('a row that was set aside and then ticked is not said to be left out', async (world) => {
  const lead = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  const preview = await judgeList(
    lead,
    'Entreprise;Type\nAlgorel;PME\nMme Untel;PME\nUNTEL Camille;PME\nCobaltis;PME\nDelvora;PME\n',
  );
  preview.withStatus(200).shows(importStepsWords.beforeTicks);
  const done = await confirmImport(lead, preview, [3]);
  const heading = done.root.querySelectorAll('h3').find((one) => one.text === summaryWords.dropped.fr);
  assert.match(heading?.nextElementSibling?.text ?? '', /^1\D+\(UNTEL Camille, ligne 4\)$/);
  const again = await judgeList(lead, 'Entreprise;Type\nBioxane;PME\nJean-Pierre Autre;PME\nFulmine;PME\n');
  (await confirmImport(lead, again, [3])).lacks(summaryWords.dropped);
});
