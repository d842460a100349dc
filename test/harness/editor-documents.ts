// Random documents of the editor, heavy with the signs that Markdown reads.
import * as fc from 'fast-check';
import type { Node } from 'prosemirror-model';
import { EditorState } from 'prosemirror-state';
import { CellSelection, mergeCells, TableMap } from 'prosemirror-tables';
import { marks, nodes, paragraphOf, schema } from '#kit/editor/schema.ts';

const signs = [
  ...'    *_[]()#|-+!:.«»\\<&"•\u00a0',
  ...['**', '- ', '+ ', '1. ', '# ', '12', '3*4', 'é', 'a', '<<', '^^', '---', '<br>', '&amp;'],
  ...['![a](image:1)', '[a](/b)', 'https://a.example/b_c', 'https://a.example/%C3%A9'],
];
/** `w` and six digits: a test can look for each of them in a file. */
const word = fc.noBias(fc.integer({ min: 100_000, max: 999_999 })).map((number) => `w${number}`);
const text = fc.string({
  unit: fc.oneof(word, { arbitrary: fc.constantFrom(...signs), weight: 3 }),
  minLength: 1,
  maxLength: 4,
});
const link = marks.link.create({ href: 'https://b.example/a_(b)?c=1&d=2' });
const style = fc.oneof(fc.constant([]), fc.subarray([link, marks.bold.create(), marks.italic.create()]));
const run = fc.tuple(text, style).map(([typed, set]) => schema.text(typed, set));
const some = <T>(one: fc.Arbitrary<T>, maxLength: number): fc.Arbitrary<T[]> =>
  fc.array(one, { minLength: 1, maxLength });

const paragraph = fc
  .array(fc.oneof({ arbitrary: run, weight: 6 }, fc.constant(nodes.lineBreak.create())), { maxLength: 5 })
  .map(paragraphOf);
const heading = fc
  .tuple(fc.constantFrom(1, 2), some(run, 3))
  .map(([level, content]) => nodes.heading.create({ level }, content));

function list(depth: number): fc.Arbitrary<Node> {
  const others =
    depth === 0 ? fc.constant([]) : fc.array(fc.oneof(paragraph, heading, list(depth - 1)), { maxLength: 2 });
  const item = fc.tuple(paragraph, others).map(([first, rest]) => nodes.item.create(null, [first, ...rest]));
  return fc
    .tuple(fc.constantFrom(null, 1, 9), some(item, 3))
    .map(([order, items]) => (order ? nodes.numbers : nodes.bullets).create({ order }, items));
}

function merged(table: Node, corners: readonly number[]): Node {
  let doc = nodes.doc.create(null, table);
  const { map } = TableMap.get(table);
  const [anchor, head] = corners.map((rank) => 1 + map[rank % map.length]);
  mergeCells(EditorState.create({ doc, selection: CellSelection.create(doc, anchor, head) }), (tr) => {
    doc = tr.doc;
  });
  return doc.child(0);
}

const table = fc
  .integer({ min: 1, max: 3 })
  .chain((width) => {
    const row = fc.array(some(paragraph, 2), { minLength: width, maxLength: width });
    return fc.tuple(fc.boolean(), some(row, 4), some(fc.tuple(fc.nat(11), fc.nat(11)), 2));
  })
  .map(([hasHeader, rows, merges]) => {
    const content = rows.map((cells, y) => {
      const type = hasHeader && y === 0 ? nodes.table_header : nodes.table_cell;
      return nodes.table_row.create(
        null,
        cells.map((cell) => type.create(null, cell)),
      );
    });
    return merges.reduce(merged, nodes.table.create({ hasHeader }, content));
  });
const picture = fc
  .record({
    id: fc.constant('a1'),
    label: text.map((label) => label.trim()),
    width: fc.option(fc.integer({ min: 5, max: 170 }), { freq: 3 }),
    isBeside: fc.oneof(fc.constant(true), fc.boolean()),
  })
  .map((attrs) => nodes.embed.create(attrs));

export const editorDocument: fc.Arbitrary<Node> = some<Node | Node[]>(
  fc.oneof(paragraph, paragraph, heading, list(2), table, some(picture, 10)),
  4,
).map((blocks) =>
  nodes.doc.createChecked(null, [nodes.heading.create(null, schema.text('Titre')), ...blocks.flat()]),
);

const lines = (min: number, max: number): fc.Arbitrary<Node[]> =>
  fc.array(
    word.map((one) => paragraphOf([schema.text(one)])),
    { minLength: min, maxLength: max },
  );
const short = lines(1, 1);
/** Taller than a page, as many lines or as one paragraph. */
const tall = fc.oneof(
  lines(70, 90),
  fc
    .array(word, { minLength: 600, maxLength: 700 })
    .map((words) => [paragraphOf([schema.text(words.join(' '))])]),
);

function tableOf(rows: readonly Node[][][], hasHeader: boolean): Node {
  const content = rows.map((cells, y) => {
    const type = hasHeader && y === 0 ? nodes.table_header : nodes.table_cell;
    return nodes.table_row.create(
      null,
      cells.map((cell) => type.create(null, cell)),
    );
  });
  return nodes.table.create({ hasHeader }, content);
}

const shortRow = fc.tuple(short, short);
const tallRow = fc.tuple(short, tall);
const tallTables = fc.tuple(
  fc.tuple(shortRow, tallRow, shortRow).map((rows) => tableOf(rows, true)),
  fc.tuple(fc.tuple(tallRow, shortRow), fc.boolean()).map(([rows, hasHeader]) => tableOf(rows, hasHeader)),
  // A tall cell merged down two rows, and a first cell merged down 46.
  fc.tuple(shortRow, tallRow, shortRow).map((rows) => merged(tableOf(rows, true), [3, 5])),
  fc.array(shortRow, { minLength: 47, maxLength: 47 }).map((rows) => merged(tableOf(rows, true), [0, 90])),
);

/** Typed in the text area, since the editor stops at nine levels. */
export const deepList: fc.Arbitrary<string> = fc
  .array(fc.tuple(fc.constantFrom('- ', '1. '), word), { minLength: 10, maxLength: 30 })
  .map((items) => {
    let indent = '';
    const typed = items.map(([marker, text]) => {
      const line = indent + marker + text;
      indent += ' '.repeat(marker.length);
      return line;
    });
    return typed.join('\n');
  });

/** Tables whose rows or header do not fit on a page. */
export const largeDocument: fc.Arbitrary<Node> = tallTables.map((tables) =>
  nodes.doc.createChecked(
    null,
    tables.flatMap((table) => [nodes.heading.create(null, schema.text('Titre')), table]),
  ),
);
