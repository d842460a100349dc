import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { imageRefusals } from '#kit/files/images.ts';
import { valueRefusals } from '#kit/forms/messages.ts';
import { fileWords, teamFileRefusals } from '#label/candidature/letters/files/messages.ts';
import { letterWords } from '#label/candidature/letters/messages.ts';
import { outbox, storedRows } from '../harness/stored.ts';
import { importWorkshops, startExternal, uploadLetter } from '../harness/support-steps.ts';
import { tablesWith } from '../harness/tables-with.ts';
import { onPeople } from '../harness/world.ts';

const sara = 'sara@exemple.invalid';
const two = `Sara <${sara}>, Paul <paul@exemple.invalid>`;

onPeople('a photographed letter is stored as a PDF, with the address that was pasted', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  const files = new File([readFileSync('example/dossier-plan.jpg')], 'IMG_1.heic');
  const cut = await uploadLetter(lead, dossier, 'Helvane', { files: new File([files.slice(0, 900)], 'a') });
  assert.deepEqual(cut.refusals(imageRefusals), { files: 'IMAGE_BROKEN' });
  const several = await uploadLetter(lead, dossier, 'Helvane', { files, email: two });
  assert.deepEqual(several.refusals(valueRefusals), { email: 'SEVERAL_ADDRESSES' });
  assert.deepEqual(several.field('email').values, [two]);

  const list = await uploadLetter(lead, dossier, 'Helvane', { files, email: `"Lenoir, Sara" <${sara}>;` });
  assert.notDeepEqual(await tablesWith(world, sara), []);
  assert.deepEqual(await tablesWith(world, 'Lenoir, Sara'), []);
  const letter = await lead.follow(list, letterWords.read);
  const pdf = await lead.download(letter.link(fileWords.download));
  assert.match(pdf.toString('latin1'), /^%PDF-.*DCTDecode/s);
  const again = await uploadLetter(lead, dossier, 'Helvane', { files });
  assert.deepEqual(again.refusals(teamFileRefusals), { files: 'SAME_FILE' });
});

onPeople('a form that checks an address itself also takes it with its name', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const page = await lead.get('/mon-compte');
  const [name = ''] = page.field('name').values;
  assert.equal(page.root.querySelector('[name=email]')?.getAttribute('type'), 'text');
  const refused = await lead.post(page.path, { name, email: two });
  assert.deepEqual(refused.refusals(valueRefusals), { email: 'SEVERAL_ADDRESSES' });
  await lead.post(page.path, { name, email: `Sara Lenoir <${sara}>` });
  assert.equal((await outbox(world, { to: sara })).length, 1);
});

onPeople('an imported list gives the addresses that were copied from a mail program', async (world) => {
  const rows = [
    `Helvane;Start-up;Brest;Sara Lenoir <${sara}>`,
    'Corvane;Start-up;Brest;mailto:ana@exemple.invalid',
    `Brinok;Start-up;Brest;${two}`,
  ];
  await importWorkshops(await world.enter('mandate/territory-lead'), 0, rows.join('\n'));
  const contacts = await storedRows(world, 'register.contact', {});
  assert.deepEqual(contacts.map((one) => one['email']).sort(), [
    'ana@exemple.invalid',
    'paul@exemple.invalid',
    sara,
    sara,
  ]);
});

onPeople('a photograph that is heavier than a logo becomes one', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await importWorkshops(lead, 1);
  const body = new FormData();
  body.set('files', new File([readFileSync('example/dossier-plan.jpg'), Buffer.alloc(8_000_000)], 'IMG_1'));
  await lead.navigate('/acteurs/atelier-1/logo', body);
  assert.ok((await lead.get('/acteurs/atelier-1')).root.querySelector('main img.logo'));
});
