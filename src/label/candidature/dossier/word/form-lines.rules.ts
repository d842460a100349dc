// The lines of a blank form in reading order, with what their place in a table says of them.
import type { UploadedBlock } from '#kit/word/read-child.ts';
import { sliced } from '#kit/word/regroup.ts';
import { linesOf } from './form-answers.rules.ts';
import { dots, hasBoxes, isPlaceholder, lookOf } from './form-text.rules.ts';
import { type Cell, cellText, isRowNumber, namesColumns, type Row } from './open-form.rules.ts';

export interface FormLine {
  readonly block: UploadedBlock;
  /** How many tables are around it. */
  readonly depth: number;
  /**
   * `label`: its cell has an answer's cell beside or below it. `group`: it heads several of those. `hint`: it explains one.
   * `space`: it awaits an answer.
   */
  readonly role: 'text' | 'group' | 'label' | 'hint' | 'space';
}

/** What a blank form may show in place of an answer. */
const standIn =
  /^(?:\[.*\]|[€$%]|EUR|(?:(?:ce )?champ (?:est )?)?(?:obligatoire|facultatif|requis)\.?|mandatory|optional|required|\d+ (?:caractères restants|characters (?:left|remaining)))$/i;

const isBlank = (cell: Cell): boolean =>
  cell.blocks.every(({ text }) => isPlaceholder(text) || standIn.test(text) || /^[[<].*[\]>]$/.test(text));
const isBlankRow = (row: Row | undefined): boolean => row?.every(isBlank) ?? false;
const asks = (cell: Cell): boolean => /[:?]$/.test(cell.blocks[0]?.text ?? '');

export function formLines(blocks: readonly UploadedBlock[], depth = 0): FormLine[] {
  return blocks.flatMap((block): FormLine[] => {
    if (block.rows) return tableLines(block, block.rows, depth + 1);
    if (block.kind === 'pictures') return [];
    if (block.kind === 'table') return [{ block, depth, role: 'space' }];
    return linesOf(block)
      .flatMap(fieldsOf)
      .map((line) => {
        const isSpace =
          isPlaceholder(line.text) || standIn.test(line.text) || /^[☐☒☑□]|^\[ ?\]/.test(line.text);
        return { block: line, depth, role: isSpace ? 'space' : 'text' };
      });
  });
}

/** Cuts « Nom : …… Prénom : …… » in two. */
function fieldsOf(line: UploadedBlock): UploadedBlock[] {
  const ends = [...line.text.slice(0, 600).matchAll(dots)].map(({ index, 0: found }) => index + found.length);
  const starts = [0, ...ends.filter((end) => /^\s*\p{Lu}[^:.…_]{1,40}:/u.test(line.text.slice(end)))];
  return starts.flatMap((from, rank) => sliced(line, from, starts[rank + 1]));
}

/** Labels above their answers come in pairs of rows, or end like questions. */
function isAboveAnswers(rows: readonly Row[], y: number): boolean {
  const [row = [], below, next] = rows.slice(y, y + 3);
  if (row.some(isBlank) || !isBlankRow(below) || isBlankRow(next)) return false;
  return row.some(asks) || isBlankRow(rows[y + 3]) || isBlankRow(rows[y - 1]);
}

/** Whether this row heads a table to fill in, such as a budget, which is one answer. */
function headsGrid(rows: readonly Row[], y: number): boolean {
  const [[first, ...others] = [], below, next] = rows.slice(y, y + 3);
  if (!first || !below || others.length === 0 || others.some(isBlank) || isRowNumber(first)) return false;
  if (asks(first) || isAboveAnswers(rows, y)) return false;
  if (others.length > 1)
    return below.length > (others.length > 2 ? 1 : 2) && others.every((cell) => !hasBoxes(cellText(cell)));
  const isFigure = /^(?:montant|co[uû]t|total|amount|cost|\d{4}$)/i.test(others.map(cellText).join());
  return below.length === 2 && (isFigure || (isBlankRow(below) && (!next || isBlankRow(next))));
}

function tableLines(table: UploadedBlock, rows: readonly Row[], depth: number): FormLine[] {
  const space: FormLine = { block: table, depth, role: 'space' };
  const awaitsAnswers = rows.some((row) =>
    row.slice(1).some((cell) => isBlank(cell) || cell.blocks.every((block) => lookOf(block).isItalic)),
  );
  const labelColumns = new Set(rows.map((row) => row.find((cell) => !isBlank(cell))?.start));
  let isInGrid = false;
  return rows.flatMap((row, y): FormLine[] => {
    if (namesColumns(row)) return [];
    const mayStartGrid = y === 0 || rows[y - 1]?.length === 1 || row.length > 4;
    isInGrid = row.length > 1 && (isInGrid || (mayStartGrid && headsGrid(rows, y)));
    if (isInGrid || isBlankRow(row)) return [space];
    const isAbove =
      row.length > 1 ? isAboveAnswers(rows, y) : rows[y + 1]?.length === 1 && isBlankRow(rows[y + 1]);
    const cells = row.filter((cell, x) => x > 0 || row.length < 3 || !isRowNumber(cell));
    // Its first cell names a group of rows, whose labels are in the next column.
    const namesGroup =
      !isAbove &&
      cells.length > 2 &&
      cells.slice(0, 2).every((cell) => !isBlank(cell) && labelColumns.has(cell.start));
    return cells.flatMap((cell, x): FormLine[] => {
      if (isBlank(cell)) return [space];
      const [before, lines] = [cells[x - 1], formLines(cell.blocks, depth)];
      const hasSeveral = lines.filter(({ block }) => /[:?]$/.test(block.text)).length > 1;
      if (cells.length === 1 && (!isAbove || hasSeveral)) return lines;
      if (namesGroup && x === 0) return inRoles(lines, 'group');
      const isFirst = (!before || isBlank(before) || (namesGroup && x === 1)) && x < cells.length - 1;
      if (isAbove) return [...inRoles(lines, 'label'), space];
      if (isFirst && (awaitsAnswers || asks(cell))) return inRoles(lines, 'label');
      const isField = lines.length === 1 && /:[\s….]*$/.test(cellText(cell));
      return isField ? lines : inRoles(lines, 'hint');
    });
  });
}

/** The first line of a cell takes this role, and the others explain it. */
function inRoles(lines: readonly FormLine[], first: FormLine['role']): FormLine[] {
  return lines.map((line, rank) =>
    line.role === 'text' ? { ...line, role: rank === 0 ? first : 'hint' } : line,
  );
}
