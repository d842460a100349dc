// Takes the labels of a form out of their paragraphs, lists and tables, so that each is followed by its answer.
import { literalStarts } from '#kit/formats/plain-text.ts';
import type { WordCell } from '#kit/word/model.ts';
import type { UploadedBlock, UploadedPicture } from '#kit/word/read-child.ts';
import { sliced, tableOfRows, withLists } from '#kit/word/regroup.ts';
import { leadingNumber } from './form-text.rules.ts';
import { type Found, type Label, textsIn } from './labels.rules.ts';

export type Cell = WordCell<UploadedPicture>;
export type Row = readonly Cell[];

export interface OpenedForm {
  readonly blocks: readonly UploadedBlock[];
  /** The blocks that are labels. */
  readonly labels: ReadonlyMap<UploadedBlock, Label>;
}

interface Opening {
  readonly found: ReadonlyMap<UploadedBlock, readonly Found[]>;
  readonly labels: Map<UploadedBlock, Label>;
  /** The blank form is known, so a row without a label is part of an answer. */
  readonly isKnown: boolean;
}

export const cellText = ({ blocks }: Cell): string => blocks.map(({ text }) => text).join('\n');
export const isRowNumber = (cell: Cell): boolean =>
  cellText(cell) !== '' && leadingNumber(`${cellText(cell)} `).length > cellText(cell).length;

/** Such as « Question | Réponse ». */
export function namesColumns(row: Row): boolean {
  const answers = /^(?:(?:vos|votre|your) )?(?:r[ée]ponses?|answers?|responses?)(?: d[ue] .{1,30})?$/i;
  return row.length > 1 && row.some((cell) => answers.test(cellText(cell)));
}

/** Text typed in a form can inherit an outline level. A sentence, or a line with nothing under it, is no heading. */
export function asAnswer(blocks: readonly UploadedBlock[]): UploadedBlock[] {
  return blocks.map((block, rank) =>
    block.kind === 'heading' && (rank === blocks.length - 1 || block.text.endsWith('.'))
      ? { ...block, kind: 'paragraph', level: null, source: literalStarts(block.source) }
      : block,
  );
}

export function openForm(
  blocks: readonly UploadedBlock[],
  found: readonly Found[],
  isKnown: boolean,
): OpenedForm {
  const opening: Opening = { found: Map.groupBy(found, ({ block }) => block), labels: new Map(), isKnown };
  return { blocks: opened(blocks, opening), labels: opening.labels };
}

function hasLabel(blocks: readonly UploadedBlock[], { found }: Opening): boolean {
  return textsIn(blocks).some(([block]) => found.has(block));
}

function opened(blocks: readonly UploadedBlock[], opening: Opening): UploadedBlock[] {
  let isAfterOpenedTable = false;
  return blocks.flatMap((block) => {
    if (block.isFromTable) return isAfterOpenedTable ? [] : block;
    const isBox = opening.isKnown && Boolean(block.rows?.every((row) => row.length === 1));
    const opens = isBox || hasLabel([block], opening);
    isAfterOpenedTable = opens && block.rows !== undefined;
    if (!opens) return block;
    if (block.rows) return openedRows(block, block.rows, opening);
    return block.items ? withLists(opened(block.items, opening)) : cutAtLabels(block, opening);
  });
}

function cutAtLabels(block: UploadedBlock, { found, labels }: Opening): UploadedBlock[] {
  const own = found.get(block) ?? [];
  const pieces = own.flatMap(({ label, from, to }, rank) => {
    const heads = sliced(block, from, to).map(({ listed: _, ...head }) => head);
    for (const head of heads) labels.set(head, label);
    return [...heads, ...sliced(block, to, own[rank + 1]?.from)];
  });
  return [...sliced(block, 0, own[0]?.from), ...pieces];
}

function openedRows(table: UploadedBlock, rows: readonly Row[], opening: Opening): UploadedBlock[] {
  const labelsOf = (row: Row = []): Cell[] => row.filter(({ blocks }) => hasLabel(blocks, opening));
  const read = (cells: Row): UploadedBlock[] =>
    cells.flatMap(({ blocks }) => opened(hasLabel(blocks, opening) ? blocks : asAnswer(blocks), opening));
  const isBeside = (row: Row): boolean => row.length > 1 && labelsOf(row).length === 1;
  const shapeOf = (row: Row = []): string => row.map(({ start }) => start).join();
  const questionShapes = new Set(rows.filter(isBeside).map(shapeOf));
  const blocks: UploadedBlock[] = [];
  for (let y = 0; y < rows.length;) {
    const [row = [], below] = rows.slice(y, y + 2);
    const labels = labelsOf(row);
    const [label] = labels;
    const next = rows.findIndex((one, rank) => rank > y && (one.length === 1 || labelsOf(one).length > 0));
    const plain = rows.slice(y + 1, next < 0 ? undefined : next);
    const isAbove =
      labels.length > 1 &&
      shapeOf(plain[0]) === shapeOf(row) &&
      row.every((cell) => labels.includes(cell) || cell.blocks.length === 0);
    let count = 1;
    if (below && isAbove) {
      blocks.push(...read(row.flatMap((cell, x) => [cell, ...below.slice(x, x + 1)])));
      count = 2;
    } else if (label && labels.length === 1 && label.rowspan > 1 && plain.length >= label.rowspan - 1) {
      const beside = [row.slice(row.indexOf(label) + 1), ...plain.slice(0, label.rowspan - 1)];
      blocks.push(...read([label]), ...tableOfRows(table, beside));
      count = label.rowspan;
    } else if (label) {
      const answers = row.slice(row.indexOf(label) + 1).filter((cell) => cell.blocks.length > 0);
      const isHeader =
        labels.length === 1 &&
        answers.length > 1 &&
        shapeOf(plain[0]) === shapeOf(row) &&
        rows.filter(isBeside).length === 1;
      if (isHeader) blocks.push(...read([label]), ...tableOfRows(table, [row, ...plain]));
      else blocks.push(...read(row.filter((cell) => cell.start >= label.start || !isRowNumber(cell))));
      count = isHeader ? 1 + plain.length : 1;
    } else if (row.length === 1) blocks.push(...read(row));
    else if (!opening.isKnown && questionShapes.has(shapeOf(row))) {
      if (!namesColumns(row))
        blocks.push(...unknownQuestion(read(row.filter((cell, x) => x > 0 || !isRowNumber(cell))), opening));
    } else {
      if (plain.length > 0 || !namesColumns(row)) blocks.push(...tableOfRows(table, [row, ...plain]));
      count = 1 + plain.length;
    }
    y += count;
  }
  return blocks;
}

/** A row that is set like the call's questions, and names none, is for the writer to place. */
function unknownQuestion(blocks: UploadedBlock[], { labels }: Opening): UploadedBlock[] {
  const [first] = blocks;
  if (first?.kind === 'paragraph') labels.set(first, { texts: [first.text], question: null });
  return blocks;
}
