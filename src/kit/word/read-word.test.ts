import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { wordNotices, wordRefusals } from './messages.ts';
import { readWord } from './read-word.ts';
import { wordText } from './word-text.ts';

test('a Word file gives its headings and paragraphs, and another file a refusal', () => {
  const xml =
    '<w:document><w:body><w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t>Projet</w:t></w:r></w:p><w:p><w:r><w:t>Texte</w:t></w:r></w:p></w:body></w:document>';
  const reading = readWord(zipSync({ 'word/document.xml': strToU8(xml) }));
  assert.ok('document' in reading);
  assert.equal(
    wordText(reading.document.blocks, () => null),
    '## Projet\n\nTexte',
  );
  assert.ok(reading.document.notices.every((notice) => notice in wordNotices));
  const other = readWord(strToU8('%PDF-1.7'));
  assert.ok('refusal' in other && wordRefusals[other.refusal] === wordRefusals.notWord);
});
