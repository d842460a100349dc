// Turns the plain text that a word processor or a spreadsheet gives into Markdown with the same meaning.
// Cleaning twice changes nothing more, and the editor's own output is left as it is. The browser uses this file too.

import { cleanCharacters, hiddenBreaks } from './clean-characters.ts';
import { listDepthMax, literalMark } from './markdown.ts';
import { columnsMax, isTableRow, tableAsList, tableSource } from './rich-table.ts';
import type { Syntax } from './rich-text.ts';

const pastedItem =
  /^([ \t]*)(?:([•◦▪■□●○◆‣·➢➤►✓\uf020-\uf0ff])[ \t\u00a0]|([-–*o§Øü→]|\d{1,3}[.)])\t)\s*(\S.*)$/;
/** « a) », « IV. » or « 2.1. » before a tab numbers a paragraph, and is no cell. */
export const numberedLine = /^[ \t]*(?:[a-z]|[ivx]{1,5}|\d[\d.]{0,9})[.)]\t[^\t]*$/i;
const typedItem = /^ *(?:[-+*]|\d{1,9}[.)]) /;
const signedFigure = /^ *[-+][ \t]+\d/;
const embedLine = /^!\[.*\]\((?:image|block):[\w-]*\) *$/;

export function cleanPlainText(text: string, syntax: Syntax): string {
  const lines = joinQuotedCells(cleanCharacters(text).replace(/\r\n?/g, '\n')).split('\n');
  const broken = withTables(lines, syntax).flatMap((line) =>
    syntax === 2 && isTableRow(line) ? line.replace(hiddenBreaks, '<br>') : line.split(hiddenBreaks),
  );
  return endLists(withSigns(withLists(broken).map(withoutTabs)))
    .map((line) => (embedLine.test(line) ? line : withStars(line)))
    .join('\n');
}

/** Whether the cleaner would take this line's first sign for a bullet. */
export function startsWithBullet(line: string): boolean {
  return pastedItem.test(line);
}

/** A spreadsheet puts a cell of several lines between quotes. Its line ends become vertical tabs. */
export function joinQuotedCells(text: string): string {
  return text.replace(/(?<=^|\t)"((?:[^"\t]|""){1,2000})"(?=\t|$)/gm, (whole, cell: string, at: number) => {
    const isInRow = text[at - 1] === '\t' || text[at + whole.length] === '\t';
    return isInRow && cell.includes('\n') ? cell.replaceAll('""', '"').replaceAll('\n', '\v') : whole;
  });
}

/** Applies `rewrite` to each run of lines that pass `test`. */
function mapRuns(
  lines: readonly string[],
  test: (line: string) => boolean,
  rewrite: (run: string[], before: string, after: string) => string[],
): string[] {
  const parts: string[][] = [];
  for (let start = 0; start < lines.length;) {
    let end = start;
    while (end < lines.length && test(lines[end] ?? '')) end += 1;
    if (end > start) parts.push(rewrite(lines.slice(start, end), lines[start - 1] ?? '', lines[end] ?? ''));
    parts.push(lines.slice(end, end + 1));
    start = end + 1;
  }
  return parts.flat();
}

function setApart(lines: string[], before: string, after: string): string[] {
  return [...(before.trim() ? [''] : []), ...lines, ...(after.trim() ? [''] : [])];
}

function isTabbedRow(line: string): boolean {
  if (!line.includes('\t') || isTableRow(line) || numberedLine.test(line)) return false;
  return pastedItem.exec(line)?.[4]?.trimEnd().includes('\t') ?? true;
}

function withTables(lines: readonly string[], syntax: Syntax): string[] {
  return mapRuns(lines, isTabbedRow, (run, before, after) => {
    const grid = run.map((line) => line.split('\t').map((cell) => cell.replace(hiddenBreaks, '\n').trim()));
    const filled = grid.reduce((most, row) => Math.max(most, row.filter(Boolean).length), 0);
    // Tabs also indent paragraphs, and follow a label.
    if (filled < (run.length > 1 ? 2 : 3)) return run;
    if (grid.some((row) => row.length > columnsMax))
      return grid.map((row) => row.join(' ; ').replaceAll('\n', ' '));
    const rows = grid.map((row) => row.map((text) => ({ text, colspan: 1, rowspan: 1 })));
    const table = { hasHeader: rows.length > 1, rows };
    return setApart((syntax === 2 ? tableSource(table) : tableAsList(table)).split('\n'), before, after);
  });
}

/** Word tells levels apart by their signs, LibreOffice by their indents. */
function rankOf(indent: string, sign: string): number {
  const signRank = 'o◦○'.includes(sign) ? 1 : '▪■§'.includes(sign) ? 2 : 0;
  return 3 * withoutTabs(indent).length + signRank;
}

function withLists(lines: readonly string[]): string[] {
  return mapRuns(lines, startsWithBullet, (run, before, after) => {
    let parents: { rank: number; width: number }[] = [];
    const items = run.map((line) => {
      const [, indent = '', bullet, other = '', text = ''] = pastedItem.exec(line) ?? [];
      const rank = rankOf(indent, bullet ?? other);
      const marker = /\d/.test(other) ? `${other} ` : '- ';
      parents = parents.filter((parent) => parent.rank < rank).slice(0, listDepthMax - 1);
      const margin = ' '.repeat(parents.reduce((sum, { width }) => sum + width, 0));
      parents.push({ rank, width: marker.length });
      return margin + marker + text.replace(/^[-+](?=\s)/, `$&${literalMark}`);
    });
    return setApart(items, before, after);
  });
}

/** Two figures that a tab separated must not read as one. */
function withoutTabs(line: string): string {
  return line
    .replace(/^[ \t]+/, (indent) => indent.replaceAll('\t', '    '))
    .replace(/(?<=\d)\t+(?=\d)/g, ' ; ')
    .replaceAll('\t', ' ');
}

/** A plus before a figure is a sign, and so is a minus among such lines. */
function withSigns(lines: readonly string[]): string[] {
  return mapRuns(
    lines,
    (line) => line.trim() === '' || /^ *[-+](?: |\d)/.test(line),
    (run) => {
      // « +35 % » gets no mark, so the editor may write it a blank line away from a list.
      const hasPlus = run.some(
        (line, at) =>
          /^ *\+ +\d/.test(line) ||
          (/^\+\d/.test(line) && [run[at - 1], run[at + 1]].some((one = '') => signedFigure.test(one))),
      );
      const mark = (line: string): string => line.replace(/[-+]/, `$&${literalMark}`);
      return hasPlus ? run.map((line) => (signedFigure.test(line) ? mark(line) : line)) : run;
    },
  );
}

/** Markdown would add the sentence that follows a list to its last item. */
function endLists(lines: readonly string[]): string[] {
  return lines.flatMap((line, at) =>
    /^(?:\p{Lu}|[-+]\u034f)/u.test(line) && typedItem.test(lines[at - 1] ?? '') ? ['', line] : line,
  );
}

function withStars(line: string): string {
  return line.replace(/https?:\/\/\S+|(?<=\d)\*(?=\d)/g, (found) =>
    found === '*' ? found + literalMark : found,
  );
}
