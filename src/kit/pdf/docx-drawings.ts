// A dossier's drawings and ranking in a word processor's file. Their labels and values stay editable text.
import { type Paragraph, Table, TableBorders, TableCell, TableRow } from 'docx';
import type { DocumentColours } from './document-colours.ts';
import { type DocxBlock, paragraph, small, textWidth } from './docx-layout.ts';
import type { DataBlock, DataContent, Drawing, Ranking } from './dossier.ts';
import { barLengths, barText } from './pdf-document.ts';

/** In twentieths of a point. */
const [columnHeight, columnWidthMax, cardMargin] = [1900, 1800, 120];

function borderlessTable(rows: readonly TableRow[], columns: number, width: number): Table {
  return new Table({
    borders: TableBorders.NONE,
    layout: 'fixed',
    width: { size: width * columns, type: 'dxa' },
    columnWidths: Array(columns).fill(width),
    rows,
  });
}

/** A column is an empty, shaded line of its height. */
function columnTable({ items }: Drawing, fill: string): Table {
  const lengths = barLengths(items);
  const centred = { alignment: 'center', keepNext: true, spacing: { after: 40 } } as const;
  const size = items.length > 8 ? 15 : 19;
  const row = (verticalAlign: 'top' | 'bottom', cells: Paragraph[][]): TableRow =>
    new TableRow({
      cantSplit: true,
      children: cells.map(
        (children) => new TableCell({ verticalAlign, children, margins: { left: 40, right: 40 } }),
      ),
    });
  const columns = items.map(({ text }, rank) => {
    const line = Math.round((lengths[rank] ?? 0) * columnHeight);
    const shape = {
      keepNext: true,
      shading: { fill },
      spacing: { after: 0, line, lineRule: 'exact' },
    } as const;
    return [paragraph(text, centred, { size, bold: true }), ...(line > 0 ? [paragraph('', shape)] : [])];
  });
  const labels = items.map(({ label, note = '' }) => [
    paragraph(label, centred, { size }),
    paragraph(note, centred, { ...small, size: size - 2 }),
  ]);
  const width = Math.min(columnWidthMax, Math.floor(textWidth / items.length));
  return borderlessTable([row('bottom', columns), row('top', labels)], items.length, width);
}

type DrawingBlock = DataBlock & { readonly content: Drawing };

export function isDrawing(block: DataBlock): block is DrawingBlock {
  return block.content.kind === 'drawing';
}

export function notedCaption({ noted }: DataBlock): string {
  if (!noted?.number) return noted?.caption ?? '';
  return `${noted.caption || 'Note'}\u00a0[${noted.number}]`;
}

/** Each value, above a shaded line of its length. `width` is that of the text. */
function cardParts(block: DrawingBlock, width: number, { deep, bar }: DocumentColours): Paragraph[] {
  const { items } = block.content;
  const lengths = barLengths(items);
  const lines = items.flatMap((item, rank) => {
    const right = Math.round(width * (1 - (lengths[rank] ?? 0)));
    const spacing = { after: 40, line: 70, lineRule: 'exact' } as const;
    const shape = { shading: { fill: item.isHighlighted ? deep : bar }, indent: { right }, spacing };
    return [
      paragraph(
        `${item.label} · ${barText(item)}`,
        { spacing: { after: 0 } },
        { size: 16, bold: item.isHighlighted === true },
      ),
      ...(lengths[rank] ? [paragraph('', shape)] : []),
    ];
  });
  return [
    paragraph(block.title, { spacing: { after: 60 } }, { size: 19, bold: true, color: deep }),
    paragraph(notedCaption(block), {}, { ...small, size: 15 }),
    ...lines,
    paragraph(block.source, { spacing: { before: 60, after: 0 } }, { size: 15 }),
  ];
}

/** Side by side. */
export function drawingCards(blocks: readonly DrawingBlock[]): DocxBlock {
  const width = Math.floor(textWidth / blocks.length);
  const margins = { top: cardMargin, bottom: cardMargin, left: cardMargin, right: cardMargin };
  const make = (colours: DocumentColours): Table[] => {
    const children = blocks.map(
      (one) =>
        new TableCell({
          shading: { fill: colours.wash },
          margins,
          children: cardParts(one, width - 2 * cardMargin, colours),
        }),
    );
    return [borderlessTable([new TableRow({ children })], blocks.length, width)];
  };
  return { kind: 'parts', make };
}

/** One line for each company or figure, so that a first page holds them. Null for other contents. */
export function compactBlock(content: DataContent): DocxBlock | null {
  if (content.kind !== 'ranking' && content.kind !== 'figures') return null;
  const lines = content.items.map((one, rank) => {
    if (!('figures' in one)) return [one.value, one.label, one.note];
    const values = one.figures.map(({ label, value }) => `${value} (${label})`).join(' · ');
    return [values ? `${rank + 1}. ${one.name}` : one.name, one.detail, values];
  });
  const cell = (text: string, at: number): TableCell => {
    const look = at === 0 ? { size: 19, bold: true } : { size: 16 };
    return new TableCell({
      verticalAlign: 'center',
      children: [paragraph(text, { spacing: { after: 30 } }, look)],
    });
  };
  const rows = lines.map((line) => new TableRow({ children: line.map(cell) }));
  const columnWidths = [0.27, 0.27, 0.46].map((share) => Math.floor(share * textWidth));
  const table = { borders: TableBorders.NONE, layout: 'fixed', columnWidths, rows } as const;
  return { kind: 'parts', make: () => [new Table({ ...table, width: { size: textWidth, type: 'dxa' } })] };
}

export function drawnBlock(content: Drawing | Ranking): DocxBlock {
  if (content.kind === 'drawing')
    return content.shape === 'columns' && content.items.length > 0
      ? { kind: 'parts', make: ({ bar }) => [columnTable(content, bar)] }
      : { kind: 'chart', caption: '', bars: content.items };
  const items = content.items.map(({ figures, ...one }, rank) => ({
    ...one,
    name: figures.length > 0 ? `${rank + 1}. ${one.name}` : one.name,
    detail: [...figures.map(({ label, value }) => `${value} (${label})`), one.detail]
      .filter(Boolean)
      .join(' · '),
  }));
  return { kind: 'profiles', items };
}
