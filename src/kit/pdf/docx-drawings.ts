// A dossier's drawings and ranking in a word processor's file. Their labels and values stay editable text.
import { type Paragraph, Table, TableBorders, TableCell, TableRow } from 'docx';
import { type DocxBlock, paragraph, small, textWidth } from './docx-layout.ts';
import type { Drawing, Ranking } from './dossier.ts';
import { barLengths } from './pdf-document.ts';

/** In twentieths of a point. */
const [columnHeight, columnWidthMax] = [1900, 1800];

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
  return new Table({
    borders: TableBorders.NONE,
    layout: 'fixed',
    width: { size: width * items.length, type: 'dxa' },
    columnWidths: items.map(() => width),
    rows: [row('bottom', columns), row('top', labels)],
  });
}

export function drawnBlock(content: Drawing | Ranking): DocxBlock {
  if (content.kind === 'drawing')
    return content.shape === 'columns' && content.items.length > 0
      ? { kind: 'parts', make: ({ bar }) => [columnTable(content, bar)] }
      : { kind: 'chart', caption: '', bars: content.items };
  const items = content.items.map(({ figures, ...one }, rank) => ({
    ...one,
    name: figures.length > 0 ? `${rank + 1}. ${one.name}` : one.name,
    detail: [...figures.map(({ label, value }) => `${label} ${value}`), one.detail]
      .filter(Boolean)
      .join(' · '),
  }));
  return { kind: 'profiles', items };
}
