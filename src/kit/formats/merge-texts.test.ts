import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeTexts } from './merge-texts.ts';

test('edits to different paragraphs merge, whatever ends the lines, and edits to the same one do not', () => {
  assert.equal(mergeTexts('a\n\nb\n\nc', 'A\r\n\r\nb\r\n\r\nc', 'a\n\nB\n\nc\n\nd'), 'A\n\nB\n\nc\n\nd');
  assert.equal(mergeTexts('a\n\nb', 'x\n\nb', 'y\n\nb'), null);
  assert.equal(mergeTexts('', 'x', 'y'), null);
});
