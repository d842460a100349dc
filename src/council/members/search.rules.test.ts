import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answersSearch } from './search.rules.ts';

test('a search finds a seat by its number and a member by words of the name, accents dropped', () => {
  const member = { number: 12, name: 'Hélène Exemple' };
  const cases: readonly [string, boolean][] = [
    ['', true],
    ['12', true],
    ['1', false],
    ['helene', true],
    ['exemple hel', true],
    ['helene 13', false],
    ['lene', false],
  ];
  for (const [q, expected] of cases) assert.equal(answersSearch(member, q), expected, q);
});

test('a name is found without its ligatures', () =>
  assert.ok(answersSearch({ number: 1, name: 'Lætitia Lebœuf' }, 'leboeuf laet')));
