// A text as the pieces that two writers can change apart: lines of prose, list items, pictures, tables and their rows.
import type { Comparable } from './align.ts';
import { isDashRow, isTableRow, rowCells } from './rich-table.ts';
import { lineKind } from './rich-text.ts';

export interface Piece extends Comparable {
  readonly kind: 'prose' | 'item' | 'embed' | 'table' | 'row';
  /** An item's indent, then its sign or number, then the rest. Other pieces have `body` alone. */
  readonly indent: string;
  readonly marker: string;
  readonly body: string;
  /** The marker that starts its list, if its own follows from that of the item above. */
  readonly listStart: string | null;
  /** The line breaks and blank lines around it. They are empty at the ends of the text. */
  readonly before: string;
  readonly after: string;
}

const listLine = /^( *)((?:[-+*]|\d{1,9}[.)]) )?(.*)$/s;

/** The key leaves out what the editor rewrites in a whole list or table when one line of it changes. */
export function pieceOf(source: string, before = '', after = ''): Piece {
  const plain = { indent: '', marker: '', body: source, listStart: null, before, after };
  const kind = lineKind(source.split('\n', 1)[0] ?? '');
  if (kind === 'embed') return { ...plain, kind, key: source.trimEnd() };
  if (kind === 'table') return { ...plain, kind, key: source.split('\n').map(rowKey).join('\n') };
  const [, indent = '', marker = '', body = ''] = listLine.exec(source) ?? [];
  if (marker === '' && indent.length < 2) return { ...plain, kind: 'prose', key: source };
  return { ...plain, kind: 'item', indent, marker, body, key: `${indent}${marker && '- '}${body}` };
}

function rowKey(line: string): string {
  return isDashRow(line) ? '---' : rowCells(line).join('|');
}

export function rowOf(line: string): Piece {
  return { ...pieceOf(line, '\n', '\n'), kind: 'row' };
}

export function sourceOf({ indent, marker, body }: Piece): string {
  return indent + marker + body;
}

export function piecesOf(lines: readonly string[]): Piece[] {
  const found: { source: string; before: string }[] = [];
  let gap = '';
  for (const [rank, line] of lines.entries()) {
    const last = found.at(-1);
    if (line.trim() === '') gap += `\n${line}`;
    else if (last && isTableRow(line) && isTableRow(lines[rank - 1] ?? '')) last.source += `\n${line}`;
    else {
      found.push({ source: line, before: last ? `${gap}\n` : '' });
      gap = '';
    }
  }
  const pieces = found.map(({ source, before }, rank) => pieceOf(source, before, found[rank + 1]?.before));
  return alongLists(pieces, (piece, above) =>
    above && piece.marker === nextMarker(above)
      ? { ...piece, listStart: above.listStart ?? above.marker }
      : piece,
  );
}

function nextMarker({ marker }: Piece): string {
  return marker.replace(/\d+/, (number) => String(Number(number) + 1));
}

/** Changes each item that has a marker, knowing the changed one above it in its list. */
function alongLists(pieces: readonly Piece[], change: (item: Piece, above?: Piece) => Piece): Piece[] {
  let open: Piece[] = [];
  return pieces.map((piece) => {
    const above = open.find(({ indent }) => indent === piece.indent);
    open = open.filter(({ indent }) => indent.length < piece.indent.length);
    if (piece.marker === '') return piece;
    const changed = change(piece, above);
    open.push(changed);
    return changed;
  });
}

/** Numbers each list again. */
export function textOf(pieces: readonly Piece[]): string {
  const numbered = alongLists(pieces, (piece, above) => {
    const isNewSecond = piece.marker === above?.marker && piece.marker === '1. ' && above.listStart === null;
    const follows =
      piece.listStart !== null || (isNewSecond && pieces.some(({ listStart }) => listStart === '1. '));
    const marker = follows && above ? nextMarker(above) : (piece.listStart ?? piece.marker);
    // A longer marker would need its item's other lines to be indented again.
    const hasLines = pieces[pieces.indexOf(piece) + 1]?.indent.startsWith(`${piece.indent} `);
    return marker.length === piece.marker.length || !hasLines ? { ...piece, marker } : piece;
  });
  return numbered.map((piece, rank) => gapBetween(numbered[rank - 1], piece) + sourceOf(piece)).join('');
}

/** A list stays in one piece, and two paragraphs or tables stay apart. */
function gapBetween(above: Piece | undefined, below: Piece): string {
  if (!above) return '';
  const gaps = [above.after, below.before].filter(Boolean).sort((a, b) => a.length - b.length);
  if (above.kind === 'item' && below.marker !== '') return gaps[0] ?? '\n';
  const widest = gaps.at(-1) ?? '\n\n';
  const wouldJoin = below.kind === 'table' && above.kind === 'table';
  return wouldJoin && widest === '\n' ? '\n\n' : widest;
}
