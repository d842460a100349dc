// Finds where a Word file repeats known labels: in a heading, a paragraph, a list or a cell, alone or before their answer.
import { foldedText } from '#kit/base/text.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';
import { leadingNumber, lengthLimit, lineStarts, withoutAsides, wordCount } from './form-text.rules.ts';

export interface Label {
  /** Its wordings. */
  readonly texts: readonly string[];
  /** Null for a title, or for a question of the form that the call does not have. */
  readonly question: string | null;
  /** How many tables are around it, if the blank form is known. */
  readonly depth?: number;
}

/** `from` and `to` are offsets in the block's text. */
export interface Found {
  readonly label: Label;
  readonly block: UploadedBlock;
  readonly from: number;
  readonly to: number;
}

interface Candidate extends Found {
  readonly depth: number;
  /** Its rank among the file's lines. */
  readonly position: number;
  /** It has the label's first wording. */
  readonly isExact: boolean;
}

interface Wordings {
  readonly labels: ReadonlyMap<string, readonly Label[]>;
  readonly beginnings: ReadonlySet<string>;
}

const word = /[\p{L}\p{N}]+/gu;
const noteCall = / ?\(note [^)]{1,5}\)/g;
const labelLengthMax = 1_200;

/** Each word, folded, with the offset of its end. */
function* wordsIn(text: string): Generator<readonly [word: string, end: number]> {
  const plain = text.replace(noteCall, (call) => ' '.repeat(call.length));
  const start = leadingNumber(plain).length;
  for (const { 0: found, index } of plain.slice(start).matchAll(word))
    yield [foldedText(found), start + index + found.length];
}

const keyOf = (text: string): string => [...wordsIn(text)].map(([one]) => one).join(' ');

function wordingsOf(all: readonly Label[]): Wordings {
  const [labels, beginnings] = [new Map<string, Label[]>(), new Set<string>()];
  for (const label of all)
    for (const text of label.texts.flatMap((one) => [one, withoutAsides(one)])) {
      let key = '';
      for (const [one] of wordsIn(text)) {
        key += ` ${one}`;
        beginnings.add(key);
      }
      if (key !== '') labels.set(key, [...new Set(labels.get(key)).add(label)]);
    }
  return { labels, beginnings };
}

const labelEnd = new RegExp(
  `^(?:[^\\S\\n]*(?:[.?!:：;*)）\\]»”…_]|[–—-](?=\\s|$)|[€$£](?= ?:)|,$|\\(note [^)]{1,5}\\)|${lengthLimit.source}))*`,
  'i',
);
/** A parenthesis is the form's if it ends the line or comes before the colon. */
const aside = /^[^\S\n]*\([^()\n]*\)(?=[^\S\n]*(?:[:?\n]|$))/;

/** Where the label whose last word ends at `at` gives way to its answer. Null if the sentence goes on. */
function answerStart(text: string, at: number, isLongFormLabel: boolean): number | null {
  let signs = labelEnd.exec(text.slice(at))?.[0] ?? '';
  const remark = signs.includes(':') ? undefined : aside.exec(text.slice(at + signs.length))?.[0];
  if (remark) signs += remark + (labelEnd.exec(text.slice(at + signs.length + remark.length))?.[0] ?? '');
  const endsLine = /^[^\S\n]*(?:\n|$)/.test(text.slice(at + signs.length));
  return endsLine || isLongFormLabel || /[:：?…_\])]|\.\./.test(signs) ? at + signs.length : null;
}

/** The longest wording that starts this text. */
function labelsAt(text: string, { labels, beginnings }: Wordings): { labels: readonly Label[]; to: number } {
  let found = { labels: [] as readonly Label[], to: 0 };
  let key = '';
  for (const [one, end] of wordsIn(text)) {
    key += ` ${one}`;
    if (!beginnings.has(key)) break;
    const named = labels.get(key) ?? [];
    const isLong = named[0]?.depth !== undefined && wordCount(key) >= 4;
    const to = named.length > 0 ? answerStart(text, end, isLong) : null;
    if (to !== null) found = { labels: named, to };
  }
  return found;
}

/** The headings and paragraphs, in the order of the file, with the number of tables around each. */
export function textsIn(blocks: readonly UploadedBlock[], depth = 0): [UploadedBlock, number][] {
  return blocks.flatMap((block): [UploadedBlock, number][] => {
    if (block.rows) return block.rows.flat().flatMap((cell) => textsIn(cell.blocks, depth + 1));
    if (block.items) return textsIn(block.items, depth);
    return block.kind === 'heading' || block.kind === 'paragraph' ? [[block, depth]] : [];
  });
}

function candidatesIn(blocks: readonly UploadedBlock[], labels: readonly Label[]): Candidate[] {
  const wordings = wordingsOf(labels);
  const keys = new Map(labels.map((label) => [label, keyOf(label.texts[0] ?? '')]));
  const candidates: Candidate[] = [];
  let position = 0;
  for (const [block, depth] of textsIn(blocks)) {
    let end = 0;
    for (const start of lineStarts(block.text))
      for (let from: number | undefined = start; from !== undefined && from >= end; position += 1) {
        const found = labelsAt(block.text.slice(from, from + labelLengthMax), wordings);
        if (found.to === 0) break;
        end = from + found.to;
        const key = keyOf(block.text.slice(from, end));
        for (const label of found.labels)
          candidates.push({ label, block, from, to: end, depth, position, isExact: key === keys.get(label) });
        from = nextInLine(block.text, end, labels[labels.indexOf(found.labels[0] as Label) + 1], wordings);
      }
  }
  return candidates;
}

/** A form may ask two things on one line, as in « Nom : … Prénom : … ». */
function nextInLine(
  text: string,
  from: number,
  next: Label | undefined,
  wordings: Wordings,
): number | undefined {
  const [line = ''] = text.slice(from, from + 200).split('\n');
  if (!next || !line.includes(':')) return undefined;
  return [...line.matchAll(/(?<!\p{L})\p{Lu}/gu)]
    .map(({ index }) => from + index)
    .find((at) => {
      const { labels, to } = labelsAt(text.slice(at, at + 200), wordings);
      return labels.includes(next) && text.slice(at, at + to).includes(':');
    });
}

/**
 * Each label is found once at most. One that several lines repeat, or that several labels share, is told by its neighbours.
 * The result is in the order of the file.
 */
export function findLabels(blocks: readonly UploadedBlock[], labels: readonly Label[]): Found[] {
  const all = candidatesIn(blocks, labels);
  const byLabel = Map.groupBy(all, ({ label }) => label);
  const byLine = Map.groupBy(all, ({ position }) => position);
  const rivalsOf = (one: Candidate | undefined): number => byLine.get(one?.position ?? -1)?.length ?? 0;
  const options = labels.map((label) => {
    const own = byLabel.get(label) ?? [];
    const atDepth = own.filter(({ depth }) => depth === label.depth);
    const isGuess = label.depth === undefined && own.length < rivalsOf(own[0]);
    if (isGuess) return [];
    return [atDepth.filter(({ isExact }) => isExact), atDepth].find((some) => some.length > 0) ?? own;
  });
  const chosen = options.map(([only, other]) => (!other && rivalsOf(only) === 1 ? only : undefined));
  const taken = new Set(chosen.map((one) => one?.position));
  for (const [rank, own] of options.entries()) {
    if (chosen[rank]) continue;
    const after = chosen.slice(0, rank).findLast(Boolean)?.position ?? -1;
    const before = chosen.slice(rank + 1).find(Boolean)?.position ?? Number.POSITIVE_INFINITY;
    const free = own.filter(({ position }) => !taken.has(position));
    const between = free.find(({ position }) => position > after && position < before);
    chosen[rank] = between ?? free.find((one) => rivalsOf(one) === 1);
    taken.add(chosen[rank]?.position);
  }
  return chosen.flatMap((one) => one ?? []).sort((a, b) => a.position - b.position);
}
