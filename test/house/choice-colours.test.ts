// A choice's colour follows its meaning, and can be read in both colour schemes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { contrast, contrastMin } from '#kit/base/colour.ts';
import { choiceColours, colourByRank, yesNoColours } from '#kit/base/colours.ts';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import { choiceColour } from '#register/actors/fields/describe.rules.ts';

const src = new URL('../../src/', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, src), 'utf8');
const sources = globSync('**', { cwd: src })
  .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
  .map((path) => [path, read(path)] as const);

test('a state has the colour of its meaning, wherever it stands in the list', () => {
  const names = { a: 'A', b: 'B', c: 'C', d: 'D' };
  const meanings = meaningsOfTones({ a: 'error', b: 'todo', c: undefined, d: 'success' });
  const colours = (among?: (keyof typeof names)[]) =>
    stateChoices(names, meanings, among).map((one) => one.colour);
  assert.deepEqual(colours(), ['red', 'orange', 'grey', 'green']);
  assert.deepEqual(colours(['d', 'a']), ['green', 'red']);
});

test('no choice looks like a success or a failure unless somebody said so', () => {
  const own = (rank: number) => ({ code: `choice_${rank + 1}`, name: '', removed: false });
  const given = Array.from({ length: 40 }, (_, rank) => [colourByRank(rank), choiceColour(own(rank))]);
  for (const colour of [...given.flat(), ...Object.values(yesNoColours)])
    assert.doesNotMatch(colour, /green|teal|red|pink|orange/);
  assert.equal(choiceColour({ ...own(0), colour: 'green' }), 'green');
});

test('every column of states declares their meanings', () => {
  const column = /\bid: '(?:etat|statut|resultat|decision|presence|completude)',\n.*?\n {2,8}\}[,;]/gs;
  const columns = sources.flatMap(([path, text]) =>
    [...text.matchAll(column)].filter(([code]) => /\bchoices\b/.test(code)).map(([code]) => ({ path, code })),
  );
  assert.ok(columns.length > 15, `only ${columns.length} columns were found`);
  const undeclared = columns.filter(({ code }) => !code.includes('stateChoices('));
  const named = sources.filter(([, text]) => /colour: '(?:green|orange|red)'/.test(text));
  assert.deepEqual([...undeclared.map(({ path }) => path), ...named.map(([path]) => path)], []);
});

test('every choice and badge has a contrast of 4.5, in light and in dark', () => {
  const tokens = read('kit/styles/tokens.css');
  const tags = read('kit/styles/menus.css');
  for (const [scheme, name] of ['light', 'dark'].entries()) {
    const token = (key: string) =>
      [...tokens.matchAll(new RegExp(`--${key}: (#\\w{6})`, 'g'))][scheme]?.[1] ?? assert.fail(key);
    const wash = (colour: string) => {
      const selector = colour === 'grey' ? '\\.choice-tag' : `\\[data-colour="${colour}"\\]`;
      return new RegExp(`${selector} \\{[^}]*--${name}: (#\\w{6})`).exec(tags)?.[1] ?? assert.fail(colour);
    };
    const pairs = [
      ...choiceColours.map((colour) => [token('ink'), wash(colour)] as const),
      ...['info', 'success', 'warning', 'error'].map((tone) => [token(tone), token(`${tone}-wash`)] as const),
      [token('ink-soft'), token('sheet')] as const,
    ];
    for (const [text, background] of pairs)
      assert.ok(contrast(text, background) >= contrastMin, `${text} on ${background}`);
  }
});
