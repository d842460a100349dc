import { test } from 'node:test';
import { cell, paragraph, row, run, style, table } from '../../../test/harness/word-files.ts';
import { assertImport } from '../../../test/harness/word-reading.ts';

const header = '<w:tblHeader/>';
const span = (count: number): string => `<w:gridSpan w:val="${count}"/>`;

test('cells stay under their column, whatever a row skips or merges', () => {
  const body = table(
    row(['2026', '2027'], `${header}<w:gridBefore w:val="1"/>`),
    row([cell('Emplois', '<w:vMerge w:val="restart"/>'), '120', '450']),
    row([cell('', '<w:vMerge/>'), cell('570', span(2))]),
    row([cell('Total', '<w:hMerge w:val="restart"/>'), cell('', '<w:hMerge/>'), '9']),
    row(['3'], '<w:gridBefore w:val="2"/>'),
  );
  assertImport(
    body,
    '|  | 2026 | 2027 |\n| --- | --- | --- |\n| Emplois | 120 | 450 |\n| ^^ | 570 | << |\n| Total | << | 9 |\n|  | << | 3 |',
  );
});

test('lines of the grid that no cell touches make no column', () => {
  assertImport(table(row([cell('A', span(70)), 'B'])), '| A | B |');
});

test('deleted and hidden rows, and the text of a merged cell that Word does not show, are left out', () => {
  const hiddenCell = paragraph(run('secret', '<w:vanish/>'), '<w:rPr><w:vanish/></w:rPr>');
  const body = table(
    row([cell('A', '<w:vMerge w:val="restart"/>'), 'B'], header),
    row([cell('secret', '<w:vMerge/>'), '1']),
    row(['secret', '2'], '<w:del/>'),
    row(['secret', '3'], '<w:hidden/>'),
    row([hiddenCell, hiddenCell]),
    `<w:sdt><w:sdtContent>${row(['C', '4'])}</w:sdtContent></w:sdt>`,
  );
  assertImport(body, '| A | B |\n| --- | --- |\n| ^^ | 1 |\n| C | 4 |', ['trackedChanges', 'hidden']);
});

test('a column that the table’s style hides is left out, where the table turns that on', () => {
  const format = (type: string, look: string): string =>
    `<w:tblStylePr w:type="${type}"><w:rPr>${look}</w:rPr></w:tblStylePr>`;
  const parts = { styles: style('T', 'T', format('firstRow', '<w:b/>') + format('lastCol', '<w:vanish/>')) };
  const body = (look: string): string =>
    table(`<w:tblPr><w:tblStyle w:val="T"/><w:tblLook ${look}/></w:tblPr>`, row(['A', 'B']));
  assertImport(body('w:lastColumn="1"'), '| A |  |', ['hidden'], { parts });
  assertImport(body('w:val="0100"'), '| A |  |', ['hidden'], { parts });
  assertImport(body('w:lastColumn="0"'), '| A | B |', [], { parts });
});

test('a table in a cell becomes lines, a frame its content, and a colour alone is announced', () => {
  assertImport(table(row(['A', table(row(['1', '2']))])), '| A | 1 ; 2 |', ['cellLines']);
  assertImport(table(row([paragraph('Un') + paragraph('Deux')])), 'Un\n\nDeux');
  assertImport(table(row(['Mai', cell('', '<w:shd w:fill="00AA00"/>')])), '| Mai |  |', ['cellColours']);
});

test('the bars of a Gantt chart keep a mark, and headings, bands and ordinary cells get none', () => {
  const shaded = (fill: string, text = ''): string => cell(text, `<w:shd w:fill="${fill}"/>`);
  const [bar, band] = [shaded('00AA00'), shaded('DDDDFF')];
  const head = row([shaded('000080'), shaded('000080', 'Mai'), shaded('000080')], header);
  const rows = [row(['A', bar, '']), row(['B', bar, bar]), row([shaded('DDDDFF', 'C'), band, band])];
  const top = '|  | Mai |  |\n| --- | --- | --- |\n';
  assertImport(table(head, ...rows), `${top}| A | ■ |  |\n| B | ■ | ■ |\n| C |  |  |`, ['cellMarks']);
  const notices = ['cellMarks', 'cellColours'] as const;
  assertImport(table(head, row(['A', bar, band])), `${top}| A | ■ |  |`, notices);
  const mixed = table(head, row(['A', bar, shaded('F2F2F2')]), row(['B', '', shaded('AA0000')]));
  assertImport(mixed, `${top}| A | ■ |  |\n| B |  | ■ |`, notices);
});
