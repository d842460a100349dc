import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leftOutOfMenu, sectionsOf } from './menu.rules.ts';
import { arranged, readMenuAddress, shownEntries, withChange } from './menu-choices.rules.ts';
import { activities } from './settings.rules.ts';

function defaultMenu(sections) {
  const left = leftOutOfMenu(sections);
  return sections.map((one) => ({
    ...one,
    key: one.path,
    state: left.includes(one.path) ? 'hidden' : 'shown',
  }));
}

test('the menu holds six entries at most, whatever the instance runs', () => {
  for (let mask = 1; mask < 2 ** activities.length; mask += 1) {
    const runs = activities.filter((_, at) => mask & (1 << at));
    for (const listsTerritories of [false, true]) {
      const sections = sectionsOf(runs, listsTerritories);
      assert.equal(
        shownEntries(arranged(defaultMenu(sections))).length,
        Math.min(6, sections.length),
        runs.join(),
      );
    }
  }
});

test('the home page stays in a menu that empty sections leave short', () => {
  const sections = sectionsOf(['territory'], false, undefined, true);
  assert.ok(leftOutOfMenu(sections).includes('/'));
  assert.ok(!leftOutOfMenu(sections, ['/champions']).includes('/'));
});

test('a section that leaves the menu is marked under its parent', () => {
  const menu = shownEntries(arranged(defaultMenu(sectionsOf(activities, true))));
  assert.deepEqual(
    menu.map((entry) => entry.path),
    ['/champions', '/programme', '/territoire', '/acteurs', '/conseil', '/actualites'],
  );
  assert.deepEqual(menu[1]?.also, ['/appels', '/labels', '/international', '/candidatures', '/financements']);
  assert.deepEqual(menu[2]?.also, ['/chiffres']);
});

test('an entry moves past hidden ones, and a new one follows its usual neighbour', () => {
  const entry = (key, state = 'shown') => ({ key, path: key, label: { fr: key, en: key }, state });
  const [a, b, c] = [entry('/a'), entry('/b', 'hidden'), entry('/c')];
  const choices = withChange(arranged([a, b, c]), { act: 'up', key: '/c' });
  const later = shownEntries(arranged([a, entry('/new'), entry('/b'), c], choices));
  assert.deepEqual(
    later.map((one) => one.key),
    ['/c', '/a', '/new'],
  );
});

test('a link is a path of this site, a web address or a mail address', () => {
  for (const [typed, stored = typed] of [
    ['/agenda?mois=3'],
    ['/en/agenda', '/agenda'],
    ['/entrer-comme'],
    ['https://exemple.invalid/a'],
    ['mailto:a@exemple.invalid?subject=Oui'],
    ['a@exemple.invalid', 'mailto:a@exemple.invalid'],
  ])
    assert.equal(readMenuAddress(typed), stored);
  for (const typed of [
    'javascript:void(0)',
    'data:text/html,a',
    'tel:0102030405',
    '//exemple.invalid',
    '/en//exemple.invalid',
    '/\\exemple.invalid',
    '/\t/a',
    'mailto:',
    'ftp://a@exemple.invalid',
    'agenda',
  ])
    assert.equal(readMenuAddress(typed), null, typed);
});
