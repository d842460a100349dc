import assert from 'node:assert/strict';
import { present } from '#kit/base/result.ts';
import { type Area, areaNames, isOffered } from '#kit/context/areas.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { newUser } from '../../../test/harness/site-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { pageNames } from '../core/editor.messages.ts';
import { optionalAreas } from '../core/settings.rules.ts';
import { areaField } from './form.rules.ts';
import { settingsWords } from './messages.ts';
import { issueSetUpLink } from './set-up.actions.ts';

const entrances = ['/mon-espace', '/reglages', '/', '/territoire', '/donnees', '/recherche?q=grenoble'];

/** The links of these pages to an area that is off. */
async function traces(visitor: Visitor, areasOff: readonly Area[], paths = entrances): Promise<string[]> {
  const found: string[] = [];
  for (const path of paths) {
    const page = await visitor.get(path);
    assert.equal(page.status, 200, path);
    for (const link of page.root.querySelectorAll('a[href]'))
      if (!isOffered({ areasOff }, { path: link.getAttribute('href') }))
        found.push(`${path}: ${link.getAttribute('href')}`);
  }
  return found;
}

async function saveSettings(administrator: Visitor, answers: Record<string, boolean>): Promise<void> {
  const form = (await administrator.get('/site/reglages')).form(settingsWords.save);
  assert.equal((await administrator.send(form, answers)).status, 200);
}

const everyArea = (isOn: boolean): Record<string, boolean> => ({
  programme: isOn,
  council: isOn,
  ...Object.fromEntries(optionalAreas.map((area) => [areaField(area), isOn])),
});

onEmpty('a territory alone sees nothing of a programme, a council or an unticked area', async (world) => {
  const lead = world.visitor();
  const anna = newUser(world, lead);
  await anna.open(present(await issueSetUpLink(world.ctx), 'the instance is empty'));
  await anna.submit(settingsWords.create.fr, {
    [settingsWords.personName.fr]: 'Anna',
    [settingsWords.email.fr]: 'anna@armor.example',
    [settingsWords.name.fr]: 'Armor',
    [settingsWords.territory.fr]: true,
  });
  await saveSettings(lead, { [areaField('surveys')]: false });
  await saveForm(lead, '/acteurs/nouveau', { name: 'Algolab', kind: 'startup' });
  assert.partialDeepStrictEqual(await storedRow(world, 'site.settings'), { areas_off: ['surveys'] });
  const off: Area[] = ['programme', 'labels', 'funding', 'international', 'council', 'surveys'];
  assert.deepEqual(await traces(lead, off, [...entrances, '/territoire/acteurs', '/acteurs/algolab']), []);

  const home = await lead.get('/mon-espace');
  assert.doesNotMatch(home.root.text, /programme|conseil|financement|enquête|de la candidature/i);
  (await lead.get('/territoire/pages')).shows(pageNames.territory).lacks(pageNames.programme);
  const settings = await lead.get('/reglages');
  assert.doesNotMatch(settings.text, /programme|assemblée|payer|signer/i);
  assert.equal(settings.root.querySelectorAll('a[href*="/en-tete/"]').length, 1);
  assert.deepEqual(
    home.root.querySelectorAll('a[href*="guide="]').map((one) => one.getAttribute('href')),
    ['/mon-espace?guide=territory', '/mon-espace?guide=company'],
  );
  assert.equal((await lead.get('/mon-espace?guide=fund')).status, 404);
  const guide = (await lead.get('/mon-espace?guide=territory')).text;
  assert.match(guide, /Organiser un événement/);
  assert.doesNotMatch(guide, /Mener l’enquête|Demander le label|<!--/);
  const roles = (await lead.get('/mandats/nouveau')).root.querySelectorAll('[name=role] option[value]');
  assert.deepEqual(roles.map((one) => one.getAttribute('value')).filter(Boolean), [
    'territory_lead',
    'territory_editor',
    'beneficiary',
    'administrator',
    'territory_writer',
  ]);
  assert.equal((await lead.post('/territoire/enquetes/nouvelle', {})).status, 404);

  await saveSettings(lead, { timeZone: 'Indian/Reunion' });
  assert.partialDeepStrictEqual(await storedRow(world, 'site.settings'), {
    time_zone: 'Indian/Reunion',
    areas_off: ['surveys'],
  });
  await saveSettings(lead, { [areaField('surveys')]: true });
  await anna.open('/mon-espace');
  await anna.goTo('Rapports et chiffres', 'Collecte des chiffres', 'Enquête annuelle');
});

story('areas that are switched off leave no link, and come back with their data', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const lead = await world.enter('mandate/territory-lead');
  const clerk = await world.enter('mandate/council-secretariat');
  const citizen = world.visitor();
  const sitemap = async (): Promise<string[]> =>
    [...(await (await citizen.raw('/sitemap.xml')).text()).matchAll(/<loc>https?:\/\/[^/]+([^<]*)/g)].map(
      ([, path = '']) => path,
    );
  const statuses = (paths: readonly string[]): Promise<number[]> =>
    Promise.all(paths.map(async (path) => (await citizen.raw(path)).status));
  const pages = ['/appels', '/financements', '/conseil', '/champions', '/en/actualites', '/international'];
  const before = await sitemap();

  await saveSettings(administrator, everyArea(false));
  for (const visitor of [administrator, lead]) assert.deepEqual(await traces(visitor, areaNames), []);
  assert.deepEqual(await traces(citizen, areaNames, ['/', '/acteurs/kalray', '/recherche?q=french']), []);
  assert.deepEqual(
    (await sitemap()).filter((path) => !isOffered({ areasOff: areaNames }, { path })),
    [],
  );
  assert.deepEqual(
    await statuses(pages),
    pages.map(() => 404),
  );
  assert.deepEqual(await statuses(['/conseil/deliberations.csv', '/labels.json']), [200, 200]);
  const books = '/financements/verification';
  assert.deepEqual(await statuses([books, `${books}?format=json`]), [404, 200]);
  assert.equal((await clerk.get('/mon-espace')).root.querySelectorAll('.shell-menu a').length, 2);

  await saveSettings(administrator, { [areaField('applying')]: true });
  const [past, own] = ['/candidatures/digital-grenoble-2014', '/candidatures/digital-grenoble-repetition'];
  const others = areaNames.filter((name) => name !== 'applying');
  assert.deepEqual(
    await traces(lead, others, ['/candidatures', past, `${past}/fil`, own, `${own}/dossier`]),
    [],
  );

  await saveSettings(administrator, everyArea(true));
  assert.deepEqual(
    await statuses(pages),
    pages.map(() => 200),
  );
  assert.deepEqual(await sitemap(), before);
});
