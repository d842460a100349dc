import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { markdownHtml } from './markdown.ts';
import { markdownTree } from './markdown-tree.ts';
import { asMarkdown, withoutLiteralMarks } from './plain-text.ts';

const pieces = [
  ...[
    '*',
    '**',
    '_',
    '#',
    '# ',
    '- ',
    '+ ',
    '1. ',
    '2) ',
    '[',
    ']',
    '(',
    ')',
    '[a](/b)',
    '![a](b)',
    '\\',
    '|',
  ],
  ...['<b>', '&amp;', '`', '>', '---', 'a', 'é', '2', ' ', '    ', '\t', '\n', '\r\n', '\n\n', '\n \n'],
  ...['https://a.example/b_c', 'https://a.example/%C3%A9', 'mailto:a@b.example'],
];

function linesOf(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter(Boolean);
}

test('any plain text reads line for line as it was typed, and only gains marks', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 14 }), (parts) => {
      const typed = parts.join('');
      const markdown = asMarkdown(typed, 'plain');
      const paragraphs = markdownTree(markdown).map((node) => {
        assert.equal(node.kind, 'paragraph');
        assert.ok(node.runs.every((run) => !run.bold && !run.italic));
        return node.runs.map((run) => run.text).join('');
      });
      assert.deepEqual(linesOf(paragraphs.join('\n')), linesOf(typed));
      assert.equal(withoutLiteralMarks(markdown), typed);
    }),
    { numRuns: 2000, seed: 1 },
  );
});

test('a text that Markdown reads as typed is not changed', () => {
  const text = 'Le fichier a_b [1] : 2 * 3.\r\nVoir https://a.example/b_c.\r\n\r\nMerci';
  for (const syntax of ['plain', 'links'] as const) assert.equal(asMarkdown(text, syntax), text);
});

test('links, lists and indents are kept where the release had them', () => {
  assert.equal(
    markdownHtml(asMarkdown('[*a*](/b) [c](d) https://a.example/%C3%A9\n  e', 'links')),
    '<p><a href="/b">*a*</a> [c](d) <a href="https://a.example/%C3%A9">https://a.example/%C3%A9</a><br>\n\u00a0\u00a0e</p>\n',
  );
  assert.equal(
    markdownHtml(asMarkdown('a*b\n2. # c\nd*e\n+ f', 'links_and_lists')),
    '<p>a*b</p>\n<ol start="2">\n<li># c</li>\n</ol>\n<p>d*e<br>\n+ f</p>\n',
  );
});

test('Markdown added to a converted text is formatted, and a backslash escapes nothing', () => {
  assert.equal(
    markdownHtml(`${asMarkdown('2*3*4', 'plain')} **a** \\#`),
    '<p>2*3*4 <strong>a</strong> \\#</p>\n',
  );
});
