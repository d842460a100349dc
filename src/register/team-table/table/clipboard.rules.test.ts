import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clipboardText, readClipboard } from './clipboard.rules.ts';

test('a block from a spreadsheet keeps its quoted cells and its empty lines, but not its last line end', () => {
  assert.deepEqual(readClipboard('a\t"b\r\n""c""\td"\r\n\t\r\n'), [
    ['a', 'b\n"c"\td'],
    ['', ''],
  ]);
  assert.deepEqual(readClipboard('1\n\n3\n'), [['1'], [''], ['3']]);
  assert.deepEqual(readClipboard('\r\n'), [['']]);
  assert.deepEqual(readClipboard('Le "Lab"\t12"'), [['Le "Lab"', '12"']]);
  assert.deepEqual(readClipboard('"Lab\t1\nB\t2'), [
    ['"Lab', '1'],
    ['B', '2'],
  ]);
});

test('a copied block reads back the same, and holds no formula', () => {
  const block = [
    ['a\tb', 'Le "Lab"'],
    ['-3,5', ''],
  ];
  assert.deepEqual(readClipboard(clipboardText(block)), block);
  assert.equal(clipboardText([['=1+1', '@a']]), "'=1+1\t'@a");
});
