// A paragraph or a table that was edited in Word, with as much as possible of the source that it had.
import { diffArrays } from 'diff';
import { diff3Merge } from 'node-diff3';
import { readInline } from '#kit/editor/read-text.ts';
import { marks, splitLines } from '#kit/editor/schema.ts';
import { writeInline } from '#kit/editor/write-inline.ts';
import { inlineTokens, isWebAddress } from '#kit/formats/markdown.ts';
import { inlineRuns } from '#kit/formats/markdown-tree.ts';
import {
  headerRows,
  type RichCell,
  type RichTable,
  readTable,
  tableSource,
} from '#kit/formats/rich-table.ts';
import { cellKeys, type Emphasis, inlineKey, type Unit, unitsOf } from './units.rules.ts';

/** Merging takes a time that grows with the square of the words. */
const piecesMax = 2_000;
/** Each place that is tried reads the whole paragraph again. */
const placesMax = 20;

/** The source that the reader gives for this one, once it went through Word. */
function asRead(inline: string, emphasis: Emphasis): string {
  const nodes = readInline(inlineTokens(inline)[0]).map((node) => {
    const kept = node.marks.filter(({ type, attrs }) => {
      if (type === marks.link && !isWebAddress(attrs['href'])) return false;
      return emphasis !== 'none' && !(emphasis === 'notBold' && type === marks.bold);
    });
    return node.mark(emphasis === 'bold' ? marks.bold.create().addToSet(kept) : kept);
  });
  const lines = splitLines(nodes).filter((line) => line.some((node) => node.textContent.trim() !== ''));
  return writeInline(lines).replace(/ {2,}/g, ' ');
}

const pieces = (source: string): string[] => source.match(/[\p{L}\p{N}]+|[^\p{L}\p{N}]/gu) ?? [];

const lettersOf = (text: string): RegExpExecArray[] => [...text.matchAll(/[\p{L}\p{N}]/gu)];

function shownText(inline: string): string {
  return inlineRuns(inline)
    .map((run) => run.text)
    .join('');
}

/**
 * For the usual correction: the stored source, with the edited text from the first letter that changed to the last.
 * The source has more letters than it shows, such as a link's address, so those letters may stand at several places.
 */
function withLettersReplaced(stored: string, shown: string, text: string): string[] {
  const [own, before, after] = [lettersOf(stored), lettersOf(shown), lettersOf(text)];
  const start = before.findIndex(([letter], rank) => letter !== after[rank]?.[0]);
  const last = before.findLastIndex(
    ([letter], rank) => letter !== after[rank + after.length - before.length]?.[0],
  );
  const [first, end] = [after[start], after[last + after.length - before.length]];
  if (!first || !end || last < start) return [];
  const replacement = text.slice(first.index, end.index + end[0].length);
  const removed = before.slice(start, last + 1);
  const sources: string[] = [];
  for (let at = start; at <= start + own.length - before.length && sources.length < placesMax; at += 1) {
    const [from, to] = [own[at], own[at + last - start]];
    if (from && to && removed.every(([letter], rank) => letter === own[at + rank]?.[0]))
      sources.push(stored.slice(0, from.index) + replacement + stored.slice(to.index + to[0].length));
  }
  return sources;
}

/** Keeps what a DOCX does not carry, such as an e-mail link, wherever the edit did not touch it. */
export function editedInline(stored: string, edited: string, emphasis: Emphasis): string {
  const key = inlineKey(edited, emphasis);
  if (inlineKey(stored, emphasis) === key) return hasNewLink(stored, edited) ? edited : stored;
  const word = emphasis === 'notBold' ? asRead(edited, emphasis) : edited;
  const replaced = withLettersReplaced(stored, shownText(stored), shownText(edited)).find(
    (source) => inlineKey(source, emphasis) === key,
  );
  if (replaced !== undefined && !hasNewLink(stored, edited)) return replaced;
  const [own, base, other] = [pieces(stored), pieces(asRead(stored, emphasis)), pieces(word)];
  if (Math.max(own.length, other.length) > piecesMax || base.join('') === stored) return word;
  const merged = diff3Merge(own, base, other, { excludeFalseConflicts: true })
    .flatMap(({ ok = [], conflict }) => conflict?.b ?? ok)
    .join('');
  return inlineKey(merged, emphasis) === key ? merged : word;
}

/** A caption keeps its spaces and signs, wherever the edit did not touch them. */
export function editedEmbed(stored: Unit, edited: Unit): string {
  const replaced = withLettersReplaced(stored.inline, stored.inline, edited.inline);
  return replaced.find((source) => unitsOf(source)[0]?.content === edited.content) ?? edited.inline;
}

/** Keys ignore these links, since the export leaves them out. */
export function hasNewLink(stored: string, edited: string): boolean {
  return (edited.match(/\]\((?:mailto|tel):[^)]*\)/g) ?? []).some((link) => !stored.includes(link));
}

type Row = readonly RichCell[];

/** The rows and cells that read the same keep their source. */
export function editedTable(storedSource: string, edited: RichTable): string {
  const stored = readTable(storedSource.split('\n'));
  const same = withSameCells(stored, edited);
  const [typed, standard] = [storedSource.split('\n'), tableSource(stored).split('\n')];
  const typedAs = new Map(standard.map((line, y) => [line, typed[y]]));
  const lines = tableSource(same ?? withEditedRows(stored, edited)).split('\n');
  return lines
    .map((line, y) => (same ? spacedAs(typed[y] ?? '', line) : (typedAs.get(line) ?? line)))
    .join('\n');
}

/** A row's cells, with the spaces, the dashes and the length of the row that was typed. */
function spacedAs(typed: string, row: string): string {
  const bar = /\|(?!\u034f)/;
  const [own, cells] = [typed.split(bar), row.split(bar).map((cell) => cell.trim())];
  if (cells.slice(own.length - 1).some(Boolean)) return row;
  return own
    .map((cell, x) => (cells[x] === '---' ? cell : cell.replace(/\S(?:.*\S)?|$/s, () => cells[x] ?? '')))
    .join('|');
}

function emphasisOf(table: RichTable, y: number): Emphasis {
  if (table.rows.flat().length === 1) return 'kept';
  return y < (headerRows({ ...table, hasHeader: true }) || 1) ? 'notBold' : 'kept';
}

/** When only texts changed, the stored table keeps its shape. */
function withSameCells(stored: RichTable, edited: RichTable): RichTable | null {
  const filled = (table: RichTable): Row[] => table.rows.filter((row) => row.length > 0);
  const shapeOf = (table: RichTable): string => String(filled(table).map((row) => row.length));
  if (shapeOf(stored) !== shapeOf(edited)) return null;
  const texts = edited.rows.flat().values();
  const rows = stored.rows.map((row, y) =>
    row.map((cell) => ({
      ...cell,
      text: editedInline(cell.text, texts.next().value?.text ?? '', emphasisOf(stored, y)),
    })),
  );
  return { ...stored, rows };
}

function withEditedRows(stored: RichTable, edited: RichTable): RichTable {
  const origins = rowOrigins(stored, edited);
  return {
    hasHeader: origins[0] === 0 ? stored.hasHeader : edited.hasHeader,
    rows: edited.rows.map((row, y) =>
      editedRow(stored.rows[origins[y] ?? -1] ?? [], row, emphasisOf(edited, y)),
    ),
  };
}

/** For each edited row, the rank of the stored one that it comes from. */
function rowOrigins(stored: RichTable, edited: RichTable): (number | undefined)[] {
  const keys = (table: RichTable): string[] => cellKeys(table).map((cells) => cells.join('\t'));
  const origins: (number | undefined)[] = [];
  let [next, free] = [0, [] as number[]];
  for (const { added, removed, count } of diffArrays(keys(stored), keys(edited))) {
    const ranks = Array.from({ length: count }, (_, rank) => (added ? free[rank] : next + rank));
    if (!removed) origins.push(...ranks);
    if (!added) next += count;
    free = removed ? ranks.flatMap((rank) => rank ?? []) : [];
  }
  return origins;
}

function editedRow(stored: Row, edited: Row, emphasis: Emphasis): Row {
  return edited.map((cell, x) => {
    const key = inlineKey(cell.text, emphasis);
    const before =
      stored.length === edited.length
        ? stored[x]
        : stored.find(({ text }) => inlineKey(text, emphasis) === key);
    return before ? { ...cell, text: editedInline(before.text, cell.text, emphasis) } : cell;
  });
}
