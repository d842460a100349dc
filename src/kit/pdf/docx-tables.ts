// Tables in a word processor's file.
import { type ITableCellOptions, Paragraph, Table, TableBorders, TableCell, TableRow } from 'docx';
import type { WrittenCell, WrittenTable } from './designed-document.ts';
import { markdownRuns, textWidth, type Writer } from './docx-text.ts';

/** A table without borders, to set paragraphs side by side. Word cuts off a row that is higher than a page, unless it can be split. */
export function layoutTable(
  rows: readonly (readonly (readonly Paragraph[])[])[],
  widths: readonly number[],
  lookOf: (row: number) => Partial<ITableCellOptions> = () => ({ verticalAlign: 'center' }),
  cantSplit = true,
): Table {
  return new Table({
    borders: TableBorders.NONE,
    columnWidths: widths.map(Math.floor),
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    rows: rows.map(
      (cells, y) =>
        new TableRow({
          cantSplit,
          children: cells.map((children) => new TableCell({ ...lookOf(y), children })),
        }),
    ),
  });
}

const gap = { style: 'single', size: 36, color: 'FFFFFF' } as const;
export const cardMargin = 140;

export function cardTable(
  cards: readonly (readonly Paragraph[])[],
  columns: number,
  { wash }: Writer,
): Table {
  const rows = Map.groupBy(cards, (_, rank) => Math.floor(rank / columns));
  return layoutTable([...rows.values()], Array(columns).fill(textWidth / columns), () => ({
    shading: { fill: wash },
    borders: { top: gap, bottom: gap, left: gap, right: gap },
    margins: { top: cardMargin, bottom: cardMargin, left: cardMargin, right: cardMargin },
  }));
}

export const rule = { style: 'single', size: 4, color: 'CBD6D8' } as const;
const totalRule = { style: 'single', size: 8, color: '12232B' } as const;

/** Word lists a merged cell again in each row that it covers. */
export function writtenTable(table: WrittenTable, { deep, wash }: Writer): Table {
  const { cells, widths, headerRows, fontSize, isRuled, totalRows } = table;
  const rows: WrittenCell[][] = [];
  for (const cell of cells)
    for (let y = cell.y; y < cell.y + cell.rowspan; y += 1) rows[y] = [...(rows[y] ?? []), cell];
  const tableCell = (cell: WrittenCell, y: number): TableCell => {
    const isHeader = y < headerRows;
    const look = { size: fontSize * 2, ...(isHeader && { bold: true, color: isRuled ? deep : 'FFFFFF' }) };
    const children = y === cell.y ? cell.runs.flatMap((run) => markdownRuns(run, undefined, look)) : [];
    return new TableCell({
      borders: {
        top: totalRows.includes(y) ? totalRule : rule,
        bottom: rule,
        ...(!isRuled && { left: rule, right: rule }),
      },
      ...(cell.colspan > 1 && { columnSpan: cell.colspan }),
      ...(cell.rowspan > 1 && { verticalMerge: y === cell.y ? 'restart' : 'continue' }),
      ...(isHeader && { shading: { fill: isRuled ? wash : deep } }),
      children: [
        new Paragraph({ children, spacing: { after: 0 }, alignment: cell.isNumber ? 'right' : 'left' }),
      ],
    });
  };
  return new Table({
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    ...(isRuled && { borders: TableBorders.NONE }),
    columnWidths: widths.map((share) => Math.floor(textWidth * share)),
    margins: { top: 60, bottom: 60, left: fontSize * 10, right: fontSize * 10 },
    rows: rows.map(
      (row, y) =>
        new TableRow({
          ...(y < headerRows && { tableHeader: true }),
          children: row.sort((a, b) => a.x - b.x).map((cell) => tableCell(cell, y)),
        }),
    ),
  });
}
