import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { mergeByChoice, mergeTexts, withBothEdits } from './merge-texts.ts';

test('edits to different paragraphs merge, whatever ends the lines, and edits to the same one do not', () => {
  assert.equal(mergeTexts('a\n\nb\n\nc', 'A\r\n\r\nb\r\n\r\nc', 'a\n\nB\n\nc\n\nd'), 'A\n\nB\n\nc\n\nd');
  assert.equal(mergeTexts('a\n\nb', 'x\n\nb', 'y\n\nb'), null);
  assert.equal(mergeTexts('', 'x', 'y'), null);
});

const table = (...rows) =>
  ['Poste|Montant|Année', '---|---|---', ...rows]
    .map((row) => `| ${row.replaceAll('|', ' | ')} |`)
    .join('\n');
const [rent, wages, travel] = ['Loyer|10|2026', 'Salaires|20|2026', 'Voyages|30|2026'];

test('edits that touch each other merge', () => {
  for (const [base, mine, theirs, merged] of [
    [table('||', '||', '||'), table('a||', '||', '||'), table('||', 'b||', '||'), table('a||', 'b||', '||')],
    ['|a|b|\n|c|d|', '| A | b |\n| c | d |', '|a|b|\n|c|D|', '| A | b |\n|c|D|'],
    [
      table(rent, wages, travel),
      table(wages, travel, rent),
      table('Loyer|11|2026', wages, travel),
      table(wages, travel, 'Loyer|11|2026'),
    ],
    ['1. a\n2. b', '1. x\n2. a\n3. b', '1. y\n2. a\n3. B', '1. y\n2. x\n3. a\n4. B'],
    ['* a\n* b', '- A\n- b', '* a\n* b\n* c', '- A\n- b\n- c'],
    ['- a\n\nFin', '- a\n- b\n\nFin', '- a\n\nPuis\n\nFin', '- a\n- b\n\nPuis\n\nFin'],
    ['- a', '- a\n  - x', '- a\n- b', '- a\n  - x\n- b'],
    ['![a](image:1)', '![b](image:1)', '![a](image:1--30mm)', '![b](image:1--30mm)'],
    ['T\n\n| a |\n| b |', 'T\n\n| a |', 'T\n\n| b |', 'T'],
  ])
    assert.equal(mergeTexts(base, mine, theirs), merged);
});

test('edits that would double, misplace or bring back a line are disputed', () => {
  for (const [base, mine, theirs] of [
    [table(rent, wages), table(wages), table('Loyer|11|2026', wages)],
    [table(rent), table(rent, wages), table(rent, 'Salaires|25|2026')],
    [table(rent), table(rent, wages), table(wages, rent)],
    [table(rent, wages, travel), table(wages, travel, rent), table(wages, travel)],
    ['| a | b |', '| a | x | b |', '| a | b |\n| c | d |'],
    ['| a | b |', '| b | a |', '| a | b |\n| c | d |'],
    ['| a |\n| b |', '| a |\n| ^^ |', '| a |\n| c |\n| b |'],
    ['- a\n- b', '- b', '- a\n  - x\n- b'],
    ['- a', '- a\n- Un mot', '- a\n- Un mot de plus'],
    ['a\n\nb', 'a\n\nB', ''],
    ['T\n\nUn mot ici', 'T\n\n- Un mot ici', 'T\n\n- Un mot là'],
    ['T\n\nUn mot ici', 'T\n\n- Un mot ici', 'T'],
    [table(rent, wages, travel), `${table(rent, wages)}\n\n${table(travel)}`, table(rent, wages)],
    ['![](image:1)', '![](image:2)', '![Marie](image:1)'],
  ]) {
    assert.equal(mergeTexts(base, mine, theirs), null, mine);
    assert.equal(mergeTexts(base, theirs, mine), null, mine);
  }
});

test('a row that one renames while the other changes its amount is disputed, as each wrote it', () => {
  for (const rows of [
    ['Loyer|10|2026', 'Assurance|10|2026', 'Loyer|11|2026'],
    ['1|Loyer|10', '1|Assurance|10', '1|Loyer|11'],
  ]) {
    const [base, renamed, changed] = rows.map((row) => table(row, wages));
    for (const [mine, theirs] of [
      [renamed, changed],
      [changed, renamed],
    ]) {
      assert.equal(withBothEdits({ base, mine, theirs }).disputes.length, 1);
      assert.equal(
        mergeByChoice({ base, mine, theirs }, () => 'mine'),
        mine,
      );
    }
  }
});

test('a dispute holds its own row or paragraph, and a split paragraph whole', () => {
  const texts = {
    base: `Un\n\nDeux mots. Trois mots.\n\nFin\n\n${table(rent, wages)}`,
    mine: `Un\n\nDeux mots.\n\nTrois mots.\n\nFin\n\n${table(rent, 'Salaires|21|2027')}`,
    theirs: `1\n\nDeux mots. Trois noms.\n\nFin\n\n${table(rent, 'Salaires|22|2026')}`,
  };
  assert.deepEqual(
    withBothEdits(texts).disputes.map(({ context, mine, theirs }) => [context, mine, theirs]),
    [
      ['1', 'Deux mots.\n\nTrois mots.', 'Deux mots. Trois noms.'],
      ['| Poste | Montant | Année |', '| Salaires | 21 | 2027 |', '| Salaires | 22 | 2027 |'],
    ],
  );
});

test('choosing either version of a text that was joined, split, moved or listed keeps it once', () => {
  for (const [base, mine, theirs] of [
    ['Un mot.\n\nDeux noms.', 'Un mot. Deux noms.', 'Un mot.\n\nDeux verbes.'],
    ['- Un mot. Deux noms.', '- Un mot.\n- Deux noms.', '- Un mot. Deux verbes.'],
    ['T\n\nDeux noms.', 'T\n\n- Deux noms.', 'T\n\nDeux verbes.'],
    ['Deux noms\n\nB\n\nC', 'B\n\nC\n\nDeux noms ici', 'Deux verbes\n\nB\n\nC'],
    [
      table(rent, wages, travel),
      `${table(rent, wages)}\n\n${table(travel)}`,
      table(rent, wages, 'Voyages|31|2026'),
    ],
  ])
    for (const texts of [
      { base, mine, theirs },
      { base, mine: theirs, theirs: mine },
    ])
      for (const choice of ['mine', 'theirs'] as const)
        assert.equal(
          mergeByChoice(texts, () => choice),
          texts[choice],
        );
});

const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
const writer = fc.constantFrom(null, 'mine', 'theirs');

/** What happens to one row or item: who changes each of its two cells, or deletes it, and who adds one below. */
const line = fc.record({
  cells: fc.tuple(fc.oneof(writer, writer, writer, fc.constant('both')), writer),
  deletedBy: fc.oneof(fc.constant(null), writer),
  addedBy: fc.subarray(['theirs', 'mine']),
});
const blocks = fc.array(
  fc.record({
    kind: fc.constantFrom('table', 'bullets', 'numbers'),
    lines: fc.array(line, { minLength: 1, maxLength: 6 }),
  }),
  { minLength: 1, maxLength: 3 },
);

/** The text with the edits of these writers. Where both changed a cell, it has the first one's. */
function written(all, writers) {
  const texts = all.map(({ kind, lines }, block) => {
    const rows = lines.flatMap(({ cells, deletedBy, addedBy }, rank) => {
      const name = `n${block}x${rank}`;
      const values = (kind === 'table' ? cells : cells.slice(0, 1)).map((by, x) => {
        const author = writers.find((one) => !deletedBy && (by === one || by === 'both'));
        return `${author ?? 'old'}${name}c${x}`;
      });
      const added = addedBy.filter((one) => writers.includes(one));
      const isDeleted = writers.includes(deletedBy);
      return [
        ...(isDeleted ? [] : [[name, ...values]]),
        ...added.map((one) => [one + name, `a${one}${name}`, `b${one}${name}`]),
      ];
    });
    const write = (cells, rank) =>
      kind === 'table'
        ? `| ${cells.join(' | ')} |`
        : `${kind === 'numbers' ? `${rank + 1}.` : '-'} ${cells.join(' ')}`;
    const head =
      kind === 'table'
        ? [
            ['A', 'B', 'C'],
            ['---', '---', '---'],
          ]
        : [['Premier']];
    return `Titre ${block}\n\n${[...head, ...rows].map(write).join('\n')}`;
  });
  return texts.join('\n\n');
}

test('random edits of rows, cells and items are all kept, each once, and only the same cell is disputed', async () => {
  const property = fc.property(blocks, (all) => {
    const texts = { base: written(all, []), mine: written(all, ['mine']), theirs: written(all, ['theirs']) };
    const lines = all.flatMap((block) => block.lines);
    const disputed = lines.filter(({ cells, deletedBy }) => cells[0] === 'both' && !deletedBy);
    const { disputes } = withBothEdits(texts);
    assert.equal(disputes.length, disputed.length);
    assert.ok(disputes.every(({ mine, theirs }) => !(mine + theirs).includes('\n')));
    // A line that replaces a deleted one takes its place, so two new neighbours may come in either order.
    const hasReplacement = lines.some(({ deletedBy }) => deletedBy);
    const read = (text) =>
      hasReplacement
        ? [text.replace(/[a-z]\w+ ?/g, '').replace(/ +/g, ''), text.match(/[a-z].*/g).sort()]
        : text;
    for (const writers of [
      ['mine', 'theirs'],
      ['theirs', 'mine'],
    ])
      assert.deepEqual(read(mergeByChoice(texts, () => writers[0])), read(written(all, writers)));
  });
  await fc.assert(property, { seed, numRuns: 500, includeErrorInReport: true });
});

test('whatever two writers do, keeping both versions loses no new word', async () => {
  const word = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f');
  const shape = fc.constantFrom(
    '#',
    '\n#',
    '- #',
    '  - #',
    '1. #',
    '| # | x |',
    '| x | # |',
    '| # |',
    '![#](image:1)',
  );
  const anyLine = fc.tuple(shape, word).map(([one, text]) => one.replace('#', text));
  const edits = fc.array(fc.tuple(fc.nat(9), fc.nat(2), fc.option(shape), fc.option(anyLine)), {
    maxLength: 3,
  });
  const edited = (lines, changes, name) =>
    changes
      .reduce(
        (all, [at, count, added, copied], rank) =>
          all.toSpliced(at, count, ...[added?.replace('#', name + rank), copied].filter(Boolean)),
        lines,
      )
      .join('\n');
  const property = fc.property(fc.array(anyLine, { maxLength: 9 }), edits, edits, (lines, own, other) => {
    const texts = {
      base: lines.join('\n'),
      mine: edited(lines, own, 'mine'),
      theirs: edited(lines, other, 'theirs'),
    };
    const { text } = withBothEdits(texts);
    for (const added of `${texts.mine} ${texts.theirs}`.match(/(mine|theirs)\d/g) ?? [])
      assert.ok(text.includes(added), added);
  });
  await fc.assert(property, { seed, numRuns: 1000, includeErrorInReport: true });
});
