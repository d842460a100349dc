// Texts and their differences as the preview shows them.
import { inlineRuns } from '#kit/formats/markdown-tree.ts';
import { isDashRow, isTableRow, rowCells } from '#kit/formats/rich-table.ts';
import type { TextPart } from '../../../core/text-difference.rules.ts';

/** How many characters are shown on each side of a change. */
const context = 160;

/** Long unchanged passages are cut to their ends. */
export function withShortContext(parts: readonly TextPart[]): TextPart[] {
  return parts.map(({ kind, text }, rank) => {
    if (kind !== 'same' || text.length <= 2 * context) return { kind, text };
    const start = rank === 0 ? '' : text.slice(0, context).replace(/\S*$/, '');
    const end = rank === parts.length - 1 ? '' : text.slice(-context).replace(/^\S*/, '');
    return { kind, text: `${start}[…]${end}` };
  });
}

/** Two unrelated texts share only small words, and their differences cannot be read. */
export function isMostlySame(parts: readonly TextPart[]): boolean {
  const length = (kind: TextPart['kind']): number =>
    parts.reduce((sum, part) => sum + (part.kind === kind ? part.text.length : 0), 0);
  return length('same') > Math.min(length('added'), length('removed'));
}

function inlineText(source: string): string {
  return inlineRuns(source)
    .map(({ text, link }) => (link && link !== text ? `${text} (${link})` : text))
    .join('');
}

function rowText(line: string): string {
  return rowCells(line)
    .filter((cell) => cell !== '<<')
    .map((cell) => (cell === '^^' ? '' : inlineText(cell.replaceAll('<br>', ' '))) || '–')
    .join(' | ');
}

/** A text of syntax 2 as it reads: a line for each paragraph, item or row, and each link with its address. */
export function withoutMarks(source: string): string {
  const lines = source.split('\n').flatMap((line) => {
    if (isTableRow(line)) return isDashRow(line) ? [] : rowText(line);
    const [, marker = '', text = ''] = /^\s*(#{1,6} |[-*] |\d+[.)] )?(.*)$/s.exec(line) ?? [];
    return marker.replace(/#+ /, '').replace(/[-*]/, '•') + inlineText(text);
  });
  return lines.join('\n');
}

/** The first words of a text of syntax 2, without its marks. */
export function excerpt(text: string): string {
  const start = text
    .slice(0, 1_000)
    .replace(/^!\[(.*)\]\(\w+:[\w-]*\)$/gm, '$1')
    .replace(/^#+ |\|(?: (?:-{3}|<<|\^\^) )?|<br>/gm, ' ');
  const plain = inlineRuns(start)
    .map((run) => run.text)
    .join('')
    .replace(/\s+/g, ' ')
    .trim();
  return shortened(plain, context);
}

export function shortened(text: string, length: number): string {
  return text.length > length
    ? `${text
        .slice(0, length)
        .replace(/\s+\S*$/, '')
        .toWellFormed()}…`
    : text;
}
