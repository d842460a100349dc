import assert from 'node:assert/strict';
import { test } from 'node:test';
import { proposedSummary } from './summary.rules.ts';

const answer = (question: string, given: string) => ({ question, answer: { given } });

test('the summary starts with the project, and has no heading, table or picture', () => {
  const text = 'Atouts.\n\nVoici :\n\n| a | b |\n| --- | --- |\n\n![Plan](image:abc)';
  const answers = [
    { ...answer('atouts', ''), rich: { text, images: [], blocks: [] } },
    { question: 'lieu', answer: { blank: 'À venir' } },
    answer('projet', '# Titre\n\nUn **projet**.'),
  ];
  assert.equal(proposedSummary(answers), 'Un **projet**.\n\nAtouts.');
  assert.equal(proposedSummary([]), '');
});

test('a long dossier gives less than a page, in whole sentences', () => {
  const long = 'Une phrase du dossier. '.repeat(300);
  const summary = proposedSummary(Array.from({ length: 12 }, (_, rank) => answer(`q${rank}`, long)));
  assert.ok(summary.length > 1500 && summary.length <= 2200);
  assert.ok(summary.split('\n\n').every((paragraph) => paragraph.endsWith('dossier.')));
});
