import assert from 'node:assert/strict';
import type { WordNotice } from '#kit/word/messages.ts';
import type { WordDocument } from '#kit/word/model.ts';
import { readWord } from '#kit/word/read-word.ts';
import { wordText } from '#kit/word/word-text.ts';
import { type WordParts, wordFile } from './word-files.ts';

export function documentOf(body: string, parts?: WordParts): WordDocument {
  const reading = readWord(wordFile(body, parts));
  assert.ok('document' in reading, JSON.stringify(reading));
  return reading.document;
}

/** Checks the stored text, in which each picture has the id `x`, and all the notices. */
export function assertImport(
  body: string,
  text: string,
  notices: readonly WordNotice[] = [],
  parts?: WordParts,
): void {
  const document = documentOf(body, parts);
  assert.deepEqual(
    [wordText(document.blocks, () => 'x').replaceAll('\u034f', ''), document.notices],
    [text, notices],
  );
}
