import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { ok } from '#kit/base/result.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { richTextBlocks } from '#kit/pdf/rich-text-blocks.ts';
import { wordRefusals } from '#kit/word/messages.ts';
import { withWordUpload } from '#kit/word/read-upload.ts';
import { readWord } from '#kit/word/read-word.ts';
import { emptyCall } from '../../../model/no-call.rules.ts';
import { readBlankForm } from './blank-form.rules.ts';
import { partsOf } from './parts.rules.ts';
import { divide } from './sections.rules.ts';

const text =
  '## Titre\n\n1. Un [lien](https://example.org)\n   - **Deux**\n\n| A | << |\n|---|---|\n| B | 12 |\n| ^^ | |';
const exported = await renderDocx(
  {
    ...{
      layout: 'designed',
      isImportable: true,
      lang: 'fr',
      cover: true,
      title: 'Armor',
      subtitle: 'Dossier',
      coverText: 'Appel',
    },
    ...{ contents: 'Sommaire', coverPicture: null, meta: [], opening: [], footer: '', at: new Date(0) },
    blocks: [{ kind: 'heading', level: 1, text: 'Projet' }, ...richTextBlocks(text, () => assert.fail())],
  },
  { logo: null, above: '', name: 'Armor', address: '', contact: '', footer: '' },
);
const files = [
  exported,
  ...readdirSync('test/fixtures/word').map((name) => readFileSync(`test/fixtures/word/${name}`)),
];
const questions = ['Quel est votre projet ?', 'Quel est votre budget ?'].map((fr) => ({
  key: fr,
  ask: { fr, en: fr },
}));
const call = { ...emptyCall, criteria: [{ name: { fr: 'A', en: 'A' }, questions }] };

const pick = (list, number) => list[number % list.length];

/** Changes one whole element, so that the XML stays well formed. */
const onElement = (change) => (xml, a, b) => {
  const { 0: tag, 1: name, index } = pick([...xml.matchAll(/<([\w:]+)[^>]*>/g)].slice(1), a) ?? {};
  if (!tag) return xml;
  let [depth, end] = [0, index];
  for (const found of xml.slice(index).matchAll(new RegExp(`<(/?)${name}(?: [^>]*?)?(/?)>`, 'g'))) {
    depth += found[1] ? -1 : found[2] ? 0 : 1;
    end = index + found.index + found[0].length;
    if (depth === 0) break;
  }
  return xml.slice(0, index) + change(xml.slice(index, end), b) + xml.slice(end);
};
const inCell = (inner, count) =>
  '<w:tbl><w:tr><w:tc>'.repeat(count) + inner + '</w:tc></w:tr></w:tbl>'.repeat(count);
const values = ['', '-1', '0', '999999999', '1e309', 'NaN', '__proto__', 'restart', '&#0;', '../../x'];
const xmlFaults = [
  onElement(() => ''),
  onElement((element, b) =>
    element.repeat(Math.min(pick([2, 70, 1500], b), Math.ceil(2e5 / element.length))),
  ),
  onElement((element, b) => inCell(element, pick([1, 2, 30, 100], b))),
  onElement((element, b) => element.replace(/="[^"]*"/g, `="${pick(values, b)}"`)),
  onElement((element) => element.replace(/^<[^>]*>|<[^>]*>$/g, '')),
  (xml, a, b) => xml.slice(0, a % xml.length) + xml.slice((a % xml.length) + (b % 40)),
];

function damaged(file, faults) {
  const parts = unzipSync(file);
  const names = Object.keys(parts).filter((name) => /^word\/.*\.(xml|rels)$/.test(name));
  const zipFaults = [];
  for (const [kind, where, a, b] of faults) {
    const name = where % 3 === 0 ? pick(names, where / 3) : 'word/document.xml';
    const change = xmlFaults[kind % 16 < 14 ? kind % xmlFaults.length : -1];
    if (change && parts[name]) parts[name] = strToU8(change(strFromU8(parts[name]), a, b));
    else if (kind % 2) delete parts[name];
    else zipFaults.push([a, b]);
  }
  const bytes = zipSync(parts, { level: 1, mtime: '2026-01-01' });
  for (const [a, b] of zipFaults) bytes[a % bytes.length] = b % 256;
  return bytes;
}

// The upload's process is stopped at its limits of time and memory, and then answers `tooLarge` where `readWord` does not.
test('a Word file that is damaged at random is read, or refused with a cause, within the upload’s limits', async () => {
  const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
  const fault = fc.tuple(fc.nat(), fc.nat(), fc.nat(), fc.nat());
  const cases = fc.noBias(fc.tuple(fc.nat(), fc.array(fault, { minLength: 1, maxLength: 3 })));
  const folder = mkdtempSync(join(tmpdir(), 'totem-test-'));
  const outcomes = new Set();
  try {
    for (const [rank, [file, faults]] of (await fc.sample(cases, { seed, numRuns: 200 })).entries()) {
      const [bytes, path] = [damaged(pick(files, file), faults), join(folder, 'file.docx')];
      writeFileSync(path, bytes);
      const answer = await withWordUpload(path, async ({ blocks }) => {
        const { sections } = divide(blocks, call, new Map());
        partsOf(sections, { idOf: () => null, embeds: new Map(), defaultLabels: [] }, new Map());
        return ok(readBlankForm(blocks));
      });
      const [refusal] = answer.refusals ?? [];
      assert.ok(answer.ok || refusal in wordRefusals, `seed ${seed}, case ${rank}`);
      if (refusal === 'tooLarge')
        assert.deepEqual(readWord(bytes), { refusal }, `seed ${seed}, case ${rank}`);
      outcomes.add(refusal ?? 'read');
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  assert.ok(outcomes.has('read') && outcomes.has('damaged'));
});
