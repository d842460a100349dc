// In 2431bf4 all territories shared one register and one news page. Each now has its own: together they hold what the shared one did.
import assert from 'node:assert/strict';
import type { Visitor } from '../harness/visitor.ts';
import { type Answer, losses, read } from './answers.ts';

const second = '/territoires/cornouaille-tech';

export const splitLists: readonly string[] = [
  '/acteurs',
  '/acteurs.csv',
  '/acteurs.json',
  '/acteurs/chiffres.csv',
  '/actualites',
];

export async function assertSplit(visitor: Visitor, { path, shows = [], data }: Answer): Promise<void> {
  const readings = [await read(visitor, path, ''), await read(visitor, second + path, '')];
  const [main = '', other = ''] = readings.map(
    (one) => one.page?.text ?? JSON.stringify(one.data).replaceAll(second, ''),
  );
  assert.doesNotMatch(main, /Odet/, path);
  assert.doesNotMatch(other, /Armor Optique|Nouvelles Armor/, path);
  assert.deepEqual(
    shows.filter((text) => !main.includes(text) && !other.includes(text)),
    [],
    path,
  );
  if (data)
    assert.deepEqual(
      losses(
        itemsOf(data),
        [main, other].flatMap((json) => itemsOf(JSON.parse(json))),
      ),
      [],
      path,
    );
}

/** The rows of a CSV file, or the items of a JSON file's lists. `about` is left out: it described the example on every instance. */
function itemsOf(data: object): unknown[] {
  if (Array.isArray(data)) return data;
  return Object.entries(data).flatMap(([key, value]) =>
    key !== 'about' && Array.isArray(value) ? value.map((item) => ({ [key]: item })) : [],
  );
}
