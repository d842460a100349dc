import assert from 'node:assert/strict';
import { test } from 'node:test';
import { numberedArticles, openedWith } from './resolution-text.rules.ts';

test('each visa starts with « Vu » once, whether or not it was typed', () => {
  assert.equal(
    openedWith('Vu', 'VU le code ;\n\nL’avis du bureau ;\n- son annexe\nEntendu le rapport ;'),
    '**Vu** le code ;\n\n**Vu** l’avis du bureau ;\n\n- son annexe\n\nEntendu le rapport ;',
  );
});

test('paragraphs become articles, unless the text has its own numbers', () => {
  assert.equal(
    numberedArticles('Accorde :\n\n- 10 €\n\nAutorise.'),
    '**Article 1.** Accorde :\n\n- 10 €\n\n**Article 2.** Autorise.',
  );
  assert.equal(numberedArticles('Article 1er : Accorde.\n\nSuite.'), '**Article 1er :** Accorde.\n\nSuite.');
  assert.equal(numberedArticles(''), '');
});
