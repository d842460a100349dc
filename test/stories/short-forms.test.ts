import assert from 'node:assert/strict';
import sharp from 'sharp';
import { formWords } from '#kit/forms/messages.ts';
import { companySettingsPath, duesSettingsPath } from '#register/community/companies/settings.rules.ts';
import { companySettingsWords } from '#register/for-companies/own-page/settings.messages.ts';
import { onPeople } from '../harness/world.ts';

const png = await sharp({ create: { width: 40, height: 20, channels: 3, background: 'teal' } })
  .png()
  .toBuffer();
const files = new File([png], 'salle.png');

const forms: Record<string, (title: string) => Record<string, string>> = {
  '/actualites/nouvelle': (titleFr) => ({ titleFr, bodyFr: 'Texte' }),
  '/territoire/evenements/nouveau': (title) => ({ title, day: '2027-06-01', own: 'La Criée' }),
};

for (const [path, answers] of Object.entries(forms))
  onPeople(`one form publishes with a picture, and gives the link to share: ${path}`, async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const draft = await lead.send((await lead.get(path)).form(formWords.saveDraft), answers('Projet'));
    assert.equal(draft.withStatus(200).root.querySelector('#share-link'), null);

    let page = await lead.get(path);
    const damaged = new File([png.subarray(0, 60)], 'salle.png');
    for (const [photo, faulty] of [
      [{ files }, 'altFr'],
      [{ altFr: 'La salle', 'files-kept': false }, 'files'],
      [{ files: damaged }, 'files'],
    ] as const) {
      page = await lead.send(page.form(formWords.publish), { ...answers('Forum'), ...photo });
      assert.equal(page.withStatus(422).root.querySelector('[aria-invalid]')?.getAttribute('name'), faulty);
    }
    const published = await lead.send(page.form(formWords.publish), { files });
    const link = new URL(published.root.querySelector('#share-link')?.getAttribute('value') ?? '');
    const { root } = (await world.visitor().get(link.pathname)).withStatus(200);
    const image = root.querySelector('img[alt="La salle"]')?.getAttribute('src') ?? assert.fail('no image');
    assert.equal((await world.visitor().raw(image)).status, 200);
  });

onPeople('dues have their own setting, which leaves the others as they are', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const formAt = async (path: string) => (await lead.get(path)).form(companySettingsWords.save);
  const others = { edits: 'direct', mailsMonthly: 'yes' };
  await lead.send(await formAt(companySettingsPath), others);
  assert.equal((await lead.get('/reglages')).link(companySettingsWords.dues), duesSettingsPath);
  const dues = { joining: 'everybody', 'rates-1-category': 'Start-up' };
  await lead.send(await formAt(duesSettingsPath), { ...dues, 'rates-1-cents': '150' });
  assert.partialDeepStrictEqual((await formAt(companySettingsPath)).fields, { ...others, ...dues });
});
