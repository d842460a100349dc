import assert from 'node:assert/strict';
import { companySettingsPath, joiningPath } from '#register/community/companies/settings.rules.ts';
import { joiningWords } from '#register/for-companies/joining/messages.ts';
import { publicPath } from '#register/for-companies/submissions/form.page.tsx';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { abroadWords } from '#register/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { decide, decideAll, openItem } from '../../../test/harness/inbox-steps.ts';
import { setUpWith } from '../../../test/harness/site-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { onEmpty, onPeople } from '../../../test/harness/world.ts';
import { editorWords } from '../core/editor.messages.ts';
import { pages } from '../core/page.rules.ts';
import { siteWords } from '../posts/messages.ts';

const areaPath = '/territoire/perimetre';

for (const answers of [
  { [abroadWords.city.fr]: 'Phnom Penh', [abroadWords.country.fr]: 'Cambodge' },
  { 'Périmètre du territoire': 'Phnom Penh, Cambodia' },
] as Record<string, string>[])
  onEmpty(`set-up takes a city abroad under « ${Object.keys(answers)[0]} »`, async (world) => {
    await setUpWith(world, { 'Un territoire': true, ...answers });
    await storedRow(world, 'register.map_setting', { city: 'Phnom Penh', country: 'KH' });
    (await world.visitor().get(areaPath)).shows(abroadWords.wholeCountry.fr('Cambodge'));
  });

onPeople('public forms read a town in the territory’s country', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  await saveForm(team, `${areaPath}/modifier`, { perimeter: '', city: 'Montréal', country: 'Canada' });
  await saveForm(team, companySettingsPath, { joining: 'everybody' });
  const forms = [
    (await visitor.get(joiningPath)).form(joiningWords.send),
    (await visitor.get(publicPath)).form(submissionWords.send),
  ];
  const towns = {
    Aito: ['Laval', 'Laval CA'],
    Brume: ['Laval', 'Laval CA'],
    Cobalt: ['Kangiqsujuaq', 'Kangiqsujuaq CA'],
    Dune: ['53000 Laval', '53130'],
    Eolia: ['Lyon', '69123'],
    Fjord: ['Phnom Penh', 'Phnom Penh KH'],
  };
  for (const [rank, [name, [commune = '']]] of Object.entries(towns).entries()) {
    const answers = { name, commune, kind: 'startup', author: 'Ana', email: `ana${rank}@exemple.invalid` };
    (await visitor.send(forms[rank % 2] ?? assert.fail(), answers)).withStatus(200);
  }
  await decide(team, await openItem(team, 'ajouts', 'q=Aito'), 'amend', { commune: 'Laval, Canada' });
  await decideAll(team, 'origine=ajouts', 'accept');
  for (const [name, [, expected]] of Object.entries(towns)) {
    const { commune_code, city, country } = await storedRow(world, 'register.actor', { name });
    assert.equal(commune_code ?? `${city} ${country}`, expected, name);
  }
});

onPeople('a text in English alone is shown on both sites, and marked as English', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, `${pages.home.editor}/ajouter/text`, { titleEn: 'Board', textEn: 'Nine volunteers.' });
  await team.send((await team.get(pages.home.editor)).form(editorWords.publish));
  const post = { titleEn: 'Launch party', bodyEn: 'Join us on the roof for our first evening.' };
  await team.post('/actualites/nouvelle', { ...post, publish: 'yes' });
  for (const [path, title] of [
    ['/', 'Board'],
    ['/actualites/launch-party', 'Launch party'],
  ] as const) {
    const marks = async (address: string): Promise<(string | undefined)[]> =>
      (await world.visitor().get(address)).root
        .querySelectorAll('h1, h2')
        .filter((one) => one.text === title)
        .map((one) => one.getAttribute('lang'));
    assert.deepEqual(
      [await marks(path), await marks(`/en${path}`.replace(/\/$/, ''))],
      [['en'], [undefined]],
    );
  }
  const edited = await team.get('/actualites/launch-party/modifier');
  assert.partialDeepStrictEqual(edited.form(siteWords.save).fields, { titleFr: '', titleEn: post.titleEn });
});
