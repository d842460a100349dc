import assert from 'node:assert/strict';
import { test } from 'node:test';
import { menuOf, sectionsOf } from './menu.rules.ts';
import { activities } from './settings.rules.ts';

test('the menu holds six entries at most, whatever the instance runs', () => {
  for (let mask = 1; mask < 2 ** activities.length; mask += 1) {
    const runs = activities.filter((_, at) => mask & (1 << at));
    for (const listsTerritories of [false, true]) {
      const sections = sectionsOf(runs, listsTerritories);
      assert.equal(menuOf(sections).length, Math.min(6, sections.length), runs.join());
    }
  }
});

test('a section that leaves the menu is marked under its parent', () => {
  const menu = menuOf(sectionsOf(activities, true));
  assert.deepEqual(
    menu.map((entry) => entry.path),
    ['/champions', '/programme', '/territoire', '/acteurs', '/conseil', '/actualites'],
  );
  assert.deepEqual(menu[1]?.also, ['/appels', '/labels', '/international', '/candidatures', '/financements']);
  assert.deepEqual(menu[2]?.also, ['/chiffres']);
});
