import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { Node } from 'prosemirror-model';
import { EditorState } from 'prosemirror-state';
import { editorDocument } from '../../../test/harness/editor-documents.ts';
import { cleanPlainText } from '../formats/clean-text.ts';
import { readText } from './read-text.ts';
import { replaceText } from './replace-text.ts';
import { isList, nodes, paragraphOf, schema } from './schema.ts';
import { writeText } from './write-text.ts';

const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);

/** Its text, with the formatting of each letter and digit. */
function styledText(block: Node): string {
  const runs = block.children.map((run) => {
    // A bare address is a link for the reader, whether or not the editor shows one.
    const style = run.marks
      .map(({ type, attrs }) => attrs['href'] ?? type.name)
      .filter((name) => !name.startsWith('https://a.'))
      .join();
    return run.textContent.replace(/[\p{L}\d]+/gu, (word) =>
      style ? word.replace(/./g, `$&{${style}}`) : word,
    );
  });
  return runs.join('');
}

/** What a reader sees: neither empty blocks nor the spaces around a line. */
function shape(node: Node): unknown[] {
  const head = `${node.type.name} ${JSON.stringify(node.attrs)}`;
  const isCell = node.type === nodes.table_cell || node.type === nodes.table_header;
  if (node.isTextblock || isCell) {
    const lines = (isCell ? node.children : [node]).flatMap((block) => styledText(block).split('\n'));
    const text = lines
      .map((line) => line.trim())
      .join('\n')
      .trim();
    return text || isCell ? [[head, text]] : [];
  }
  const children = node.children.map(shape);
  const kept = children.slice(0, children.findLastIndex((child) => child.length > 0) + 1);
  if (kept.length === 0 && (isList(node) || node.type === nodes.item)) return [];
  return [[head, isList(node) ? kept : kept.flat()]];
}

test('any document reads the same after saving, and the cleaner leaves its text alone', async () => {
  const property = fc.property(editorDocument, (doc) => {
    const text = writeText(doc, 2);
    assert.equal(cleanPlainText(text, 2), text);
    const read = readText(text, 2);
    read.check();
    assert.deepEqual(shape(read), shape(doc));
    assert.deepEqual(shape(readText(writeText(read, 2), 2)), shape(doc));
  });
  await fc.assert(property, { seed, numRuns: 200, includeErrorInReport: true });
});

test('any document becomes the text that replaces it', async () => {
  const property = fc.property(editorDocument, editorDocument, (doc, other) => {
    const tr = replaceText(EditorState.create({ doc }), writeText(other, 2), 2);
    assert.deepEqual(shape(tr.doc), shape(other));
  });
  await fc.assert(property, { seed, numRuns: 50, includeErrorInReport: true });
});

test('blocks that were not edited keep their source', () => {
  const typed = 'Un\n\n__Deux__  et _trois_\n\n* a\n* b';
  const { doc } = EditorState.create({ doc: readText(typed, 1) }).tr.insertText('e', 3);
  assert.equal(writeText(doc, 1), typed.replace('Un', 'Une'));
});

test('a mail keeps its merge fields and its bare addresses', () => {
  const typed = '{first_name|à tous}, [répondez]({lien_personnel}) ou https://a.example/_b_c';
  const written = (text: string): string =>
    writeText(nodes.doc.create(null, paragraphOf([schema.text(text)])), 1);
  assert.equal(written(typed), typed);
  assert.ok(written(`*a* ${typed}`).endsWith(typed));
});

test('a list that is saved again keeps its own numbers', () => {
  const saved = writeText(readText('2014. a\n2019. b\n2020. c\n2024. d', 2), 2);
  assert.equal(saved, '2014. a\n\n2019. b\n2020. c\n\n2024. d');
});
