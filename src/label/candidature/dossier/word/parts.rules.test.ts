import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countUnder, flattenedParts, joinedText, type Part, withNewQuestions } from './parts.rules.ts';

test('a part loses a heading’s level only where its answer gets more than two', () => {
  const parts = ['# A', '## B', '### C'].map(
    (heading): Part => ({ kind: 'written', title: heading, heading, text: '', question: null, parent: null }),
  );
  assert.deepEqual(flattenedParts(parts, ['one', 'one', 'one']), [parts[2]]);
  assert.deepEqual(flattenedParts(parts, ['one', 'two', 'two']), []);
});

test('a chapter counts the parts under it, at any depth', () => {
  const parts = [null, 0, 1, 0, null].map(
    (parent): Part => ({ kind: 'written', title: '', heading: '', text: '', question: null, parent }),
  );
  assert.deepEqual(
    parts.map((_, rank) => countUnder(parts, rank)),
    [3, 1, 0, 0, 0],
  );
});

const partOf = (title, question = null, parent = null): Part => ({
  kind: 'written',
  title,
  heading: title && `# ${title}`,
  text: 'x',
  question,
  parent,
});

test('a question’s own heading is kept only after another heading', () => {
  const own = partOf('Méthode', 'method');
  assert.equal(joinedText([own, partOf('Outils')], 'method'), 'x\n\n## Outils\n\nx');
  assert.equal(joinedText([partOf(''), own], 'method'), 'x\n\nx');
  assert.equal(joinedText([partOf('Outils'), own], 'method'), '## Outils\n\nx\n\n## Méthode\n\nx');
});

test('a question added after the upload takes its part, unless the places were confirmed', () => {
  const parts = [partOf('Projet'), partOf('Méthode', null, 0)];
  const find = (title) => (title === 'Méthode' ? 'method' : null);
  assert.deepEqual(withNewQuestions(parts, ['', 'parent'], find).places, ['', 'q:method']);
  assert.deepEqual(withNewQuestions(parts, ['out', 'parent'], find).places, ['out', 'parent']);
});
