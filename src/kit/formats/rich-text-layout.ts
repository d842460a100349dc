// What a page, a PDF and a DOCX must decide alike about a text of syntax 2.
import { highestHeading, markdownTokens } from './markdown.ts';
import { headerRows, type PlacedCell, placedCells, type RichTable } from './rich-table.ts';
import type { RichPart } from './rich-text.ts';

export function highestHeadingOf(parts: readonly RichPart[]): string | undefined {
  return highestHeading(parts.flatMap((part) => (part.kind === 'text' ? markdownTokens(part.source) : [])));
}

function isNumber(text: string): boolean {
  return (
    text.length < 40 && /^[+−–-]?[€$]?[\d.,]*(?:%|(?:k|M|Md)?€)?$/.test(text.replace(/[\s*_]|\u034f/g, ''))
  );
}

/** A column whose cells are all numbers or empty is aligned right, with its name. The first column names the rows. */
export function alignedCells(table: RichTable): (PlacedCell & { readonly isNumber: boolean })[][] {
  const rows = placedCells(table);
  const body = rows.slice(Math.max(1, headerRows(table))).flat();
  const filled = body.filter(({ text, colspan, column }) => text !== '' && colspan === 1 && column > 0);
  const numeric = new Set(filled.map(({ column }) => column));
  for (const { text, column } of filled) if (!isNumber(text)) numeric.delete(column);
  return rows.map((cells) =>
    cells.map((cell) => ({ ...cell, isNumber: cell.colspan === 1 && numeric.has(cell.column) })),
  );
}
