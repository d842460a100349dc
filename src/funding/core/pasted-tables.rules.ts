// Finds the tables in a plain text, such as a loan's schedule pasted from a spreadsheet. The stored text is never changed.
import type { Lang } from '#kit/base/i18n.ts';
import { joinQuotedCells, numberedLine, startsWithBullet } from '#kit/formats/clean-text.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';

type Rows = readonly (readonly string[])[];

export interface PastedTable {
  /** Null when the first row already holds figures. */
  readonly head: readonly string[] | null;
  readonly rows: Rows;
}

const words = {
  table: { fr: 'Tableau', en: 'Table' },
  column: { fr: 'Colonne', en: 'Column' },
} as const;

/** More columns of amounts would overlap on an A4 page. */
const printedColumnsMax = 8;

const separators = [/\t/, /;/, /\|/, /(?<=\S) {2,}/] as const;

/** An amount, a rate or a date in digits. */
export function isFigure(cell: string): boolean {
  return /^[-+−(]?[€$£]?\s?\d[\d\s.,/-]*(?:[kM]?€|%|eur|euros)?\)?$/i.test(cell);
}

function isEven(rows: Rows): boolean {
  return rows.every((row) => row.length === rows[0]?.length);
}

function isHead([first = '', ...others]: readonly string[]): boolean {
  return !isFigure(first) && others.every((cell) => !isFigure(cell) || /^20\d\d$/.test(cell));
}

/** Uneven rows were lined up by hand with several tabs, or lost an empty cell when the form trimmed the text. */
function evened(rows: Rows): Rows {
  if (isEven(rows)) return rows;
  const filled = rows.map((row) => row.filter(Boolean));
  if (isEven(filled)) return filled;
  const width = Math.max(...rows.map((row) => row.length));
  return rows.map((row, rank) => {
    const missing = Array<string>(width - row.length).fill('');
    return rank === 0 && isHead(row) ? [...missing, ...row] : [...row, ...missing];
  });
}

/** Sentences have semicolons too, so any separator but the tab needs even rows with a figure in each. */
function tableOf(lines: readonly string[], separator: RegExp): PastedTable | null {
  const isTabbed = separator.test('\t');
  const split = lines
    .filter((line) => !/^[\s|:]*---[\s|:-]*$/.test(line))
    .map((line) => line.split(separator).map((cell) => cell.replaceAll('\v', ' ').trim()));
  if (!isTabbed && !isEven(split)) return null;
  const even = evened(split).filter((row) => row.some(Boolean));
  const used = (even[0] ?? []).map((_, column) => even.some((row) => row[column]));
  const [first = [], ...others] = even.map((row) => row.filter((_, column) => used[column]));
  if (first.length < 2) return null;
  if (others.length === 0)
    return isTabbed && first.filter(isFigure).length > 1 ? { head: null, rows: [first] } : null;
  if (!isTabbed && !others.every((row) => row.some(isFigure))) return null;
  return isHead(first) ? { head: first, rows: others } : { head: null, rows: [first, ...others] };
}

function separatorOf(line: string): RegExp | undefined {
  if (numberedLine.test(line) || (startsWithBullet(line) && line.split('\t').length <= 2)) return undefined;
  return separators.find((one) => one.test(line));
}

/** The text's tables and the prose between them, in order. A text without a table is given back as it is. */
export function textParts(text: string): (string | PastedTable)[] {
  const runs: { separator: RegExp | undefined; lines: string[] }[] = [];
  for (const line of joinQuotedCells(text).split('\n')) {
    const [separator, last] = [separatorOf(line), runs.at(-1)];
    if (last && last.separator === separator) last.lines.push(line);
    else runs.push({ separator, lines: [line] });
  }
  const parts: (string | PastedTable)[] = [];
  for (const { separator, lines } of runs) {
    const part = (separator && tableOf(lines, separator)) ?? lines.join('\n').replaceAll('\v', '\n');
    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = `${last}\n${part}`;
    else parts.push(part);
  }
  if (parts.every((part) => typeof part === 'string')) return [text];
  return parts.map((part) => (typeof part === 'string' ? part.trim() : part)).filter((part) => part !== '');
}

/** A column without a heading is numbered. */
export function headsOf({ head, rows: [first = []] }: PastedTable, lang: Lang): string[] {
  return first.map((_, column) => head?.[column] || `${words.column[lang]} ${column + 1}`);
}

/** For a text that goes inside a sentence: a table at either end keeps its own lines. */
export function setApart(text: string): string {
  const parts = textParts(text);
  const [before, after] = [parts[0], parts.at(-1)].map((part) => (typeof part === 'object' ? '\n' : ''));
  return `${before}${text}${after}`;
}

function markedRows({ head, rows }: PastedTable): string {
  return [...(head ? [head] : []), ...rows].map((row) => row.join(' | ')).join('\n');
}

/** For a place that cannot hold a table, such as another table's cell. */
export function withCellsMarked(text: string): string {
  return textParts(text)
    .map((part) => (typeof part === 'string' ? part : markedRows(part)))
    .join('\n');
}

/** A new document's blocks, with the tables of its paragraphs and quotations drawn as tables. */
export function withPastedTables(blocks: readonly PdfBlock[], lang: Lang): PdfBlock[] {
  let count = 0;
  return blocks.flatMap((block): PdfBlock[] => {
    if (block.kind !== 'paragraph' && block.kind !== 'quote') return [block];
    return textParts(block.text).map((part) => {
      if (typeof part === 'string') return { ...block, text: part };
      const head = headsOf(part, lang);
      if (head.length > printedColumnsMax) return { ...block, text: markedRows(part) };
      count += 1;
      const caption = `${words.table[lang]} ${count}`;
      return { kind: 'table', caption, head, rows: part.rows };
    });
  });
}
