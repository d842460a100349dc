import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paragraph, row, style, styled, table } from '../../../test/harness/word-files.ts';
import { assertImport, documentOf } from '../../../test/harness/word-reading.ts';

const level = (rank: number, format: string, text: string, more = ''): string =>
  `<w:lvl w:ilvl="${rank}"><w:start w:val="1"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/>${more}</w:lvl>`;
const list = (id: number, definition: number, more = ''): string =>
  `<w:num w:numId="${id}"><w:abstractNumId w:val="${definition}"/>${more}</w:num>`;
const defined = (id: number, ...levels: string[]): string =>
  `<w:abstractNum w:abstractNumId="${id}">${levels.join('')}</w:abstractNum>${list(id, id)}`;
const inList = (id: number, rank = 0): string =>
  `<w:numPr><w:ilvl w:val="${rank}"/><w:numId w:val="${id}"/></w:numPr>`;
const item = (text: string, id: number, rank = 0): string => paragraph(text, inList(id, rank));

test('headings keep the numbers that their styles give them, on three levels', () => {
  const numbering = defined(
    1,
    level(0, 'upperRoman', '%1.'),
    level(1, 'decimal', '%1.%2'),
    level(2, 'decimal', '%1.%2.%3', '<w:isLgl/>'),
  );
  const styles =
    [1, 2, 3]
      .map((rank) => style(`T${rank}`, `heading ${rank}`, `<w:pPr>${inList(1, rank - 1)}</w:pPr>`))
      .join('') + style('Chapitre', 'Chapitre', '<w:basedOn w:val="T1"/>');
  const body = ['T1', 'T2', 'T2', 'T3', 'Chapitre', 'T2'].map((id) => styled(id, 'A')).join('');
  const { blocks, notices } = documentOf(body, { parts: { numbering, styles } });
  assert.deepEqual(
    blocks.map(({ level, text }) => `${level} ${text}`),
    ['1 I. A', '2 I.1 A', '2 I.2 A', '3 1.2.1 A', '1 II. A', '2 II.1 A'],
  );
  assert.deepEqual(notices, ['headingLevels']);
});

test('a list goes on after a paragraph or in another list of its definition, until it is restarted', () => {
  const restart = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>';
  const numbering =
    defined(1, level(0, 'decimal', '%1.'), level(1, 'bullet', 'o')) + list(2, 1) + list(3, 1, restart);
  const body =
    item('A', 1) + item('a', 1, 1) + paragraph('Texte') + item('B', 2) + item('C', 3) + item('D', 3);
  assertImport(body, '1. A\n   - a\n\nTexte\n\n2. B\n\n1. C\n2. D', [], { parts: { numbering } });
});

test('a number that takes its chapter from another list is announced', () => {
  const levels = [level(0, 'decimal', '%1.', '<w:pStyle w:val="T1"/>'), level(1, 'decimal', '%1.%2')];
  const parts = { numbering: defined(1, ...levels) + list(2, 1) };
  const chapters = item('A', 1) + item('B', 1);
  assertImport(chapters + item('C', 1, 1), '1. A\n2. B\n\n   2.1 C', [], { parts });
  assertImport(chapters + item('C', 2, 1), '1. A\n2. B\n\n   2.1 C', ['numbers'], { parts });
});

test('hidden, empty items advance a list, and deleted ones do not', () => {
  const numbering = defined(1, level(0, 'decimal', '%1.'), level(1, 'decimal', '%1.%2'));
  const empty = (mark: string): string => paragraph('', `${inList(1)}<w:rPr>${mark}</w:rPr>`);
  const body = empty('<w:vanish/>').repeat(3) + empty('<w:del/>') + item('A', 1, 1);
  assertImport(body, '3.1 A', ['trackedChanges', 'hidden'], { parts: { numbering } });
});

test('a label that a list cannot show stays in the text, in an empty cell too', () => {
  const numbering =
    defined(1, level(0, 'lowerLetter', '%1)')) +
    defined(2, level(0, 'decimal', 'Axe %1')) +
    defined(3, level(0, 'bullet', '☒')) +
    defined(4, level(0, 'cardinalText', '%1 :'));
  const parts = { numbering };
  assertImport(item('Un', 1) + item('Deux', 1) + item('Oui', 3), 'a) Un\n\nb) Deux\n\n- ☒ Oui', [], {
    parts,
  });
  assertImport(table(row([item('', 2), 'Export'])), '| Axe 1 | Export |', [], { parts });
  assertImport(item('Lieu', 4), '1 : Lieu', ['numbers'], { parts });
});
