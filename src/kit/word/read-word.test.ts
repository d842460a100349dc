import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { paragraph, row, table, wordFile } from '../../../test/harness/word-files.ts';
import type { WordRefusal } from './messages.ts';
import { readWord } from './read-word.ts';

const sample = wordFile(paragraph('Été 2026') + table(row(['A', '120'])));
const xml = strFromU8(unzipSync(sample)['word/document.xml'] ?? new Uint8Array());
const withMain = (content: Uint8Array): Uint8Array => zipSync({ 'word/document.xml': content });
const without = (type: string): Uint8Array => {
  const whole = wordFile(paragraph('Été'), { parts: { [type]: '' } });
  return zipSync(unzipSync(whole, { filter: ({ name }) => name !== `word/${type}.xml` }));
};
const container = (stream: string): Uint8Array =>
  Buffer.concat([Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from(stream, 'utf16le')]);

test('a file that cannot be read is refused with its cause', () => {
  const refused: [Uint8Array, WordRefusal][] = [
    [sample.subarray(0, -30), 'damaged'],
    [withMain(strToU8(xml.slice(0, -20))), 'damaged'],
    [zipSync({ 'word/styles.xml': strToU8('<a/>') }), 'damaged'],
    [without('styles'), 'damaged'],
    [without('numbering'), 'damaged'],
    [container('EncryptedPackage'), 'protected'],
    [container('WordDocument'), 'oldFormat'],
    [strToU8('{\\rtf1 a}'), 'oldFormat'],
    [strToU8('%PDF-1.7'), 'notWord'],
    [zipSync({ 'content.xml': strToU8('<a/>') }), 'notWord'],
    [new Uint8Array(41 * 2 ** 20), 'tooLarge'],
    [zipSync({ 'word/document.xml': new Uint8Array(21e6) }, { level: 0 }), 'tooLarge'],
    [wordFile(paragraph('a'.repeat(600_001))), 'tooLarge'],
    [wordFile('<w:sdt>'.repeat(300) + '</w:sdt>'.repeat(300)), 'tooDeep'],
    [wordFile(table(row(Array(64).fill('a')))), 'tableTooLarge'],
    [wordFile(paragraph('')), 'empty'],
    [new Uint8Array(), 'empty'],
  ];
  assert.deepEqual(
    refused.map(([bytes]) => readWord(bytes)),
    refused.map(([, refusal]) => ({ refusal })),
  );
});

test('other prefixes, the strict namespace, UTF-16 and indentation read the same', () => {
  const forms = [
    strToU8(xml.replace(/\bw:/g, 'ns0:').replace('xmlns:w=', 'xmlns:ns0=')),
    strToU8(
      xml.replace('schemas.openxmlformats.org/wordprocessingml/2006', 'purl.oclc.org/ooxml/wordprocessingml'),
    ),
    strToU8(`\ufeff${xml.replaceAll('><', '>\r\n  <')}`),
    Buffer.from(`\ufeff${xml}`, 'utf16le'),
  ];
  assert.ok('document' in readWord(sample));
  for (const form of forms) assert.deepEqual(readWord(withMain(form)), readWord(sample));
});

test('a file with one wrong byte is refused, or reads the same', async () => {
  const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
  const faults = fc.tuple(fc.nat(sample.length - 1), fc.nat(255));
  for (const [at, byte] of await fc.sample(faults, { seed, numRuns: 300 })) {
    const reading = readWord(sample.with(at, byte));
    if ('document' in reading) assert.deepEqual(reading, readWord(sample));
  }
});
