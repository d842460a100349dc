import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { cleanPlainText } from './clean-text.ts';
import { markdownHtml } from './markdown.ts';

const html = (text: string): string => markdownHtml(cleanPlainText(text, 2)).replaceAll('\n', '');

test('cells between tabs become a table, or a list where the field takes none', () => {
  const text = 'Emplois :\nFilière\tA\tB\n"Santé\nSoins"\t\t300';
  assert.equal(
    cleanPlainText(text, 2),
    'Emplois :\n\n| Filière | A | B |\n| --- | --- | --- |\n| Santé<br>Soins |  | 300 |',
  );
  assert.match(cleanPlainText(text, 1), /^- Filière\s: Santé \/ Soins\s; A\s: –\s; B\s: 300$/m);
  assert.equal(html('\tUn\n\tDeux\na)\tTrois\nb)\tQuatre'), '<p>Un<br>Deux<br>a) Trois<br>b) Quatre</p>');
});

test('signs before figures and stars between digits stay, and dashes alone make a list', () => {
  assert.equal(html('+ 35 %\n- 12 %\n3*4 et 5*6'), '<p>+ 35 %<br>- 12 %<br>3*4 et 5*6</p>');
  assert.equal(html('- 12 a\n- 3 b'), '<ul><li>12 a</li><li>3 b</li></ul>');
});

test('bullets keep their levels, and the next line is a paragraph', () => {
  assert.equal(
    html('•\ta\no\tb\n\uf0a7\tc\n\uf0d8\t- 2 %\nd \uf0e0 e'),
    '<ul><li>a<ul><li>b<ul><li>c</li></ul></li></ul></li><li>- 2 %</li></ul><p>d → e</p>',
  );
});

test('hidden breaks, hyphens and ligatures become ordinary ones', () => {
  assert.equal(cleanPlainText('8\v3\fSaint\u001eÉ e\ufb03cace', 2), '8\n3\nSaint-É efficace');
});

test('cleaning twice changes nothing more', async () => {
  const unit = fc.constantFrom(...'\n\n\n\t\t  \v•o-+*|"1A\uf0a7', '1.', '- 1', '+ 2', '\r\n');
  const property = fc.property(fc.string({ unit, size: 'medium' }), fc.constantFrom(1, 2), (text, syntax) => {
    const once = cleanPlainText(text, syntax);
    assert.equal(cleanPlainText(once, syntax), once);
  });
  await fc.assert(property, { seed: 1, numRuns: 5000 });
});
