import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { lateWords } from '#council/convocations/late.messages.ts';
import { sittingStates } from '#council/model/sitting-state.rules.ts';
import { deskWords } from '#council/sittings/desk.messages.ts';
import { methodPath } from '#evidence/public.ts';
import { signUpWords } from '#intake/sign-up/messages.ts';
import { panelWords } from '#register/directory/panel/messages.ts';
import { leadOfNewTerritory, newUser, setUpWith } from '../../../test/harness/site-steps.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import type { User } from '../../../test/journey/user.ts';
import { methodWords } from './messages.ts';

const plain = (text: string): string => text.replace(/\s+/g, ' ').trim();
const textsOf = (user: User, selector: string): string[] =>
  user.root.querySelectorAll(selector).map((one) => plain(one.text));
const guideLinks = 'main a[href*="?guide="]';

/** Every message of the source as "French | English". A message with a value is cut there, with an ellipsis. */
function interfaceLabels(): Set<string> {
  const text = /(?:\([^)]*\) =>\s*)?['`]([^\n]*?)['`]/.source;
  const message = new RegExp(`\\bfr: ${text},\\s*en: ${text}`, 'g');
  const files = globSync(join(import.meta.dirname, '../../**/*.{ts,tsx}'));
  return new Set(
    files
      .filter((file) => !file.includes('.test.'))
      .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(message)])
      .map(([, ...texts]) => texts.map((one) => plain(one).replace(/ ?\$\{.*/, '…')).join(' | ')),
  );
}

/** Labels that a page puts together, which a search of the source does not find. */
function composedLabels(): string[] {
  const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
  const { title } = lateWords;
  const vote = deskWords.call_vote;
  return [
    ...Object.values(sittingStates.events).map(({ fr, en }) => `${capital(fr)} | ${capital(en)}`),
    `${title.fr(1)} | ${title.en(1)}`,
    `${vote.fr(1)} | ${vote.en(1)}`.replaceAll(' 1', '…'),
    `${signUpWords.applyFor.fr('1')} | ${signUpWords.applyFor.en('1')}`.replaceAll(' 1', '…'),
    `${panelWords.fillIn.fr(1)} | ${panelWords.fillIn.en(1)}`.replaceAll(' (1)', '…'),
  ];
}

onEmpty('the guides open from the workspace in both languages and quote real labels', async (world) => {
  const anna = await setUpWith(world, { 'Un territoire': true, 'Un programme': true, 'Un conseil': true });
  const titles = textsOf(anna, guideLinks);
  assert.equal(titles.length, 5);
  const quoted: string[] = [];
  const readGuide = (): string[] => {
    assert.deepEqual(textsOf(anna, 'h1'), textsOf(anna, '.breadcrumb [aria-current]'));
    assert.doesNotMatch(anna.text, /Grenoble|French Tech|\*\*/);
    assert.deepEqual(textsOf(anna, 'article a'), [], 'a link could be refused to some readers');
    return textsOf(anna, 'article strong');
  };
  for (const title of titles) {
    await anna.follow(title);
    const french = readGuide();
    await anna.follow('English');
    const english = readGuide();
    assert.ok(french.length > 10, title);
    assert.equal(english.length, french.length, title);
    quoted.push(...french.map((label, index) => `${label} | ${english[index]}`));
    await anna.follow('My workspace', 'Français');
  }
  await anna.open('/acteurs');
  await anna.follow('Guide du visiteur');
  const french = readGuide();
  await anna.follow('English');
  quoted.push(...readGuide().map((label, index) => `${french[index]} | ${label}`));
  const labels = new Set([...interfaceLabels(), ...composedLabels()]);
  assert.deepEqual(
    quoted.filter((one) => !labels.has(one)),
    [],
  );
});

onEmpty('a person is offered the guide of their role, and an unknown guide is not found', async (world) => {
  await setUpWith(world, { 'Un territoire': true });
  const visitor = await leadOfNewTerritory(world, 'Trégor');
  const lead = newUser(world, visitor);
  await lead.open('/mon-espace');
  assert.deepEqual(textsOf(lead, guideLinks), ['Guide de l’équipe d’un territoire']);
  await lead.follow('Guide de l’équipe');
  lead.sees('Importer une liste d’organisations');
  for (const name of ['', 'mayor', '../guides/clerk'])
    assert.equal((await visitor.get(`/mon-espace?guide=${name}`)).status, 404, name);
});

onEmpty('a site without a territory serves the method, in its search and its sitemap', async (world) => {
  await setUpWith(world, { 'Un programme': true });
  const visitor = world.visitor();
  assert.equal((await visitor.get(`/en${methodPath}`)).root.querySelector('h1')?.text, methodWords.title.en);
  for (const path of ['/programme', '/reseau', '/recherche?q=tranches'])
    assert.ok((await visitor.get(path)).root.querySelector(`main a[href^="${methodPath}"]`), path);
  assert.ok((await visitor.get('/sitemap.xml')).body.includes(`${methodPath}</loc>`));
});
