import assert from 'node:assert/strict';
import { test } from 'node:test';
import { plainTexts } from '../pdf/slides-text.ts';
import { firstParagraph, markdownHtml } from './markdown.ts';
import { markdownTree } from './markdown-tree.ts';

test('written and pasted links become links, without the sentence’s punctuation', () => {
  assert.equal(
    markdownHtml('Voir [la carte](/acteurs/carte) (https://a.example/b?c=1).'),
    '<p>Voir <a href="/acteurs/carte">la carte</a> (<a href="https://a.example/b?c=1">https://a.example/b?c=1</a>).</p>\n',
  );
});

test('an address takes neither the next line nor a full stop before a bracket', () => {
  assert.equal(markdownHtml('[plan](/a\\\nb)'), '<p>[plan](/a\\<br>\nb)</p>\n');
  assert.equal(
    markdownHtml('(Voir https://a.example/b.)'),
    '<p>(Voir <a href="https://a.example/b">https://a.example/b</a>.)</p>\n',
  );
});

test('what is not a safe link stays as typed', () => {
  for (const text of [
    '[a](javascript:alert(1))',
    '[a](//b.example)',
    '[1](2)',
    'https://',
    'C:\\a_b_c',
    '2 * 3',
  ])
    assert.equal(markdownHtml(text), `<p>${text}</p>\n`);
  assert.equal(markdownHtml('<b>a</b>'), '<p>&lt;b&gt;a&lt;/b&gt;</p>\n');
  assert.doesNotMatch(markdownHtml('![a](https://a.example/a.png)'), /<img/);
});

test('headings start at the level that the page gives', () => {
  assert.equal(
    markdownHtml('### Un\n**deux**\ntrois\n##### Quatre', { topHeading: 3 }),
    '<h3>Un</h3>\n<p><strong>deux</strong><br>\ntrois</p>\n<h4>Quatre</h4>\n',
  );
});

test('an excerpt is the first paragraph as plain text', () => {
  assert.equal(
    firstParagraph('# Titre\nLire **vite** [ceci](https://a.example).\n\nSuite'),
    'Lire vite ceci.',
  );
});

test('a list deeper than nine levels loses no word, except in a document issued before 0.9', () => {
  const text = `${Array.from({ length: 14 }, (_, level) => `${'  '.repeat(level)}- w${level}`).join('\n')}\n\nw14`;
  const words = (cutsDeepLists: boolean) =>
    JSON.stringify(markdownTree(text, { cutsDeepLists })).match(/w\d+/g)?.length;
  assert.deepEqual([words(false), words(true)], [15, 9]);
});

test('a list keeps the numbers that were typed, unless its document was issued with others', () => {
  const text = '2014. a\n2019. b\n\n      3. c\n      1. d\n2020. e\n\n- f';
  assert.deepEqual(markdownTree(text).flatMap(plainTexts), [
    '2014. a',
    '2019. b',
    '3. c',
    '1. d',
    '2020. e',
    'f',
  ]);
  assert.deepEqual(markdownHtml(text).match(/<ol[^>]*>/g), [
    '<ol start="2014">',
    '<ol start="2019">',
    '<ol start="3">',
    '<ol>',
  ]);
  assert.equal(markdownTree(text, { renumbersLists: true }).flatMap(plainTexts)[1], '2015. b');
});
