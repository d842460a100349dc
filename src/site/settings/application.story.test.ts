import assert from 'node:assert/strict';
import { verifyJournal } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import { frameWords } from '#kit/http/messages.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { workspaceWords } from '#people/workspace/messages.ts';
import { leadOfNewTerritory, setUpWith } from '../../../test/harness/site-steps.ts';
import { lastEntry, storedRow } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { laterAreas } from '../core/settings.rules.ts';
import { checklistWords, settingsWords } from './messages.ts';
import { issueSetUpLink } from './set-up.actions.ts';

const email = 'anna@armor.example';
const shortMenu = ['Notre candidature', 'À traiter', 'Organisations', 'Site', 'Réglages'];

function entriesOf({ root }: Pick<SeenPage, 'root'>): string[] {
  return root.querySelectorAll('.shell-menu li > a').map((one) => one.text.trim());
}

function linksOf(page: SeenPage, part: string): string[] {
  return page.root.querySelectorAll(`${part} a`).map((one) => one.getAttribute('href') ?? '');
}

/** Sets the site up for an application and creates it. Answers its address. */
async function startApplication(world: World, lead: Visitor): Promise<string> {
  const setUp = await lead.get(present(await issueSetUpLink(world.ctx), 'the instance is empty'));
  const answers = { personName: 'Anna', email, name: 'Armor', application: true, perimeter: 'Lannion' };
  const refused = await lead.send(setUp.form(settingsWords.create), { ...answers, perimeter: '' });
  assert.deepEqual(refused.refusals(siteRefusals), { perimeter: 'PERIMETER_NEEDED' });
  const first = await lead.send(refused.form(settingsWords.create), answers);
  assert.deepEqual(entriesOf(first), shortMenu);
  assert.equal((await lead.get('/mon-espace')).path, first.path);
  const { path } = await lead.send(first.form(externalWords.create), { callName: 'Capitales' });
  assert.match(path, /^\/candidatures\/armor-\w+\/dossier$/);
  return path;
}

onEmpty('a team that came for its application opens on it, with four entries', async (world) => {
  const lead = world.visitor();
  const dossier = await startApplication(world, lead);
  const home = await lead.get('/mon-espace');
  assert.deepEqual([home.path, entriesOf(home)], [dossier, shortMenu]);
  assert.partialDeepStrictEqual(await verifyJournal(world.ctx), { intact: true });

  const { link } = await issuePersonalLinks(world.ctx, email, '');
  assert.equal((await world.visitor().post(present(link, 'Anna has an account'), {})).path, dossier);

  const tasks = await lead.follow(home, sections.inbox.label);
  tasks.shows(checklistWords.legal).lacks(checklistWords.figure);
  for (const path of [...linksOf(home, '.shell-more'), '/acteurs/imports/nouveau'])
    assert.equal((await lead.get(path)).status, 200, path);
  assert.deepEqual(
    entriesOf(await lead.get('/champions/selections')),
    shortMenu.toSpliced(4, 0, 'Champions'),
  );

  const settings = await lead.get('/reglages');
  const all = await lead.follow(settings, workspaceWords.allSettings);
  const lists = (page: SeenPage): boolean[] =>
    ['/territoire/perimetre/modifier', '/territoire/communaute'].map((path) =>
      linksOf(page, '.settings-list').includes(path),
    );
  assert.deepEqual([...lists(settings), ...lists(all)], [true, false, true, true]);

  const other = await leadOfNewTerritory(world, 'Léon');
  assert.equal(entriesOf(await other.get('/mon-espace'))[0], 'Accueil');
});

onEmpty('the menu switches each other activity on, for the administrator only', async (world) => {
  const lead = world.visitor();
  await startApplication(world, lead);
  const other = await leadOfNewTerritory(world, 'Léon');
  assert.equal((await other.post('/site/reglages', { act: 'switch-on', area: 'members' })).status, 403);
  assert.equal((await lead.post('/site/reglages', { act: 'switch-on', area: 'funding' })).status, 404);
  for (const { area, path } of laterAreas) {
    assert.equal((await lead.get(path)).status, 404, area);
    const button = `.shell-more > form > button[value=${area}]`;
    assert.ok(
      (await lead.get('/reglages')).root.querySelector(button)?.text.includes(frameWords.switchOn.fr),
    );
    const opened = await lead.post('/site/reglages', { act: 'switch-on', area });
    assert.deepEqual([opened.status, opened.path, opened.root.querySelector(button)], [200, path, null]);
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'settings.saved', role: 'administrator' });
    if (area === 'members') assert.deepEqual(entriesOf(opened), shortMenu.toSpliced(4, 0, 'Adhérents'));
  }
  assert.deepEqual((await storedRow(world, 'site.settings'))['areas_off'], []);

  await lead.send((await lead.get('/site/reglages')).form(settingsWords.save), { application: false });
  const home = await lead.get('/mon-espace');
  assert.deepEqual([home.path, entriesOf(home)[0]], ['/mon-espace', 'Accueil']);
});

onEmpty('once the label is won, the first entry is the project', async (world) => {
  const lead = world.visitor();
  const root = (await startApplication(world, lead)).replace(/\/dossier$/, '');
  const form = (await lead.get(`${root}/externe/decision`)).form(externalWords.save);
  await lead.send(form, { decision: 'awarded', decidedOn: '20/11/2026' });
  const home = await lead.get('/mon-espace');
  assert.deepEqual([home.path, entriesOf(home)[0]], [`${root}/dossier`, 'Notre projet']);
});

for (const [purpose, path] of [
  ['territory', '/acteurs/imports/nouveau'],
  ['programme', '/nouvel-appel'],
  ['council', '/conseil/assemblee'],
] as const)
  onEmpty(`the set-up of a ${purpose} ends on a link to its first job`, async (world) => {
    const anna = await setUpWith(world, { [settingsWords[purpose].fr]: true });
    assert.deepEqual([anna.path, entriesOf(anna)[0]], ['/mon-espace', 'Accueil']);
    assert.ok(anna.root.querySelector(`main .task-link[href="${path}"]`), anna.text);
    assert.equal(anna.root.querySelector('.shell-more'), null);
  });
