// The answers of a filled form: its labels are found, and what the blank form already said is left out.
import { sha256 } from '#kit/base/ids.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';
import { sliced, withLists } from '#kit/word/regroup.ts';
import type { CallContent, CallQuestion, FormLabel } from '../../../model/call-content.rules.ts';
import {
  dots,
  guidance,
  hasBoxes,
  isPlaceholder,
  leadingNumber,
  lengthLimit,
  lineStarts,
  lookOf,
  wordCount,
} from './form-text.rules.ts';
import { questionsOf } from './headings.rules.ts';
import { findLabels, type Label } from './labels.rules.ts';
import { asAnswer, type OpenedForm, openForm } from './open-form.rules.ts';

export interface Answered {
  /** Null for what comes before the first label. */
  readonly label: Label | null;
  readonly head: UploadedBlock | null;
  readonly content: UploadedBlock[];
}

export function labelOf({ key, ask }: CallQuestion): Label {
  return { texts: [ask.fr, ask.en], question: key };
}

export function byLabel({ blocks, labels }: OpenedForm): Answered[] {
  const parts: Answered[] = [{ label: null, head: null, content: [] }];
  for (const block of blocks) {
    const label = labels.get(block);
    if (label) parts.push({ label, head: block, content: [] });
    else parts.at(-1)?.content.push(block);
  }
  return parts;
}

export function linesOf(block: UploadedBlock): UploadedBlock[] {
  if (block.items) return block.items.flatMap(linesOf);
  if (block.kind !== 'paragraph') return [block];
  const starts = lineStarts(block.text);
  // So many lines are somebody's text, and each cut goes through all of them.
  if (starts.length > 50) return [block];
  return starts.flatMap((from, rank) => sliced(block, from, starts[rank + 1]));
}

export function hashOf({ text, pictures }: Pick<UploadedBlock, 'text' | 'pictures'>): string {
  const words = text.slice(leadingNumber(text).length).replace(/\s+|\(note [^)]{1,5}\)/g, '');
  return sha256(words + pictures.map((picture) => picture.sha256).join()).slice(0, 10);
}

/** Null if the call has no form, or if this file is not that form. With `keepsFormText`, only placeholders are left out. */
export function formAnswers(
  blocks: readonly UploadedBlock[],
  call: CallContent,
  keepsFormText: boolean,
): Answered[] | null {
  const [opening, ...form] = call.wordForm ?? [];
  if (!opening) return null;
  const questions = new Map(questionsOf(call).map((one) => [one.key, labelOf(one)]));
  const blank = new Map<Label | null, FormLabel>([[null, opening]]);
  for (const one of form) {
    const asked = questions.get(one.question ?? '');
    const texts = [one.text, ...(asked?.texts ?? [])];
    blank.set({ texts, question: asked?.question ?? null, depth: one.depth }, one);
  }
  const added = [...questions.values()].filter(
    ({ question }) => !form.some((one) => one.question === question),
  );
  const found = findLabels(blocks, [...[...blank.keys()].flatMap((label) => label ?? []), ...added]);
  if (2 * found.length <= form.length) return null;
  const known = new Set(keepsFormText ? [] : call.wordForm?.flatMap(({ hashes }) => hashes));
  return byLabel(openForm(blocks, found, true)).map((part) => {
    const hashes = part.content.flatMap(linesOf).map(hashOf).join();
    const isUntouched = !keepsFormText && hashes === blank.get(part.label)?.hashes.join();
    return { ...part, content: isUntouched ? [] : asAnswer(withoutFormText(part.content, known)) };
  });
}

/** A few plain words, or a box to tick, may be one of the choices that the form offers. */
function mayBeChoice(line: UploadedBlock, isAnyTicked: boolean): boolean {
  const { kind, text } = line;
  const isRemark =
    lookOf(line).isItalic || guidance.test(text) || /^[([<]|:$/.test(text) || lengthLimit.test(`(${text})`);
  return (
    kind === 'paragraph' &&
    (hasBoxes(text) ? isAnyTicked : wordCount(text) > 0 && wordCount(text) < 4 && !isRemark)
  );
}

/** Without placeholders, and without the lines that have these hashes. */
export function withoutFormText(
  blocks: readonly UploadedBlock[],
  known: ReadonlySet<string>,
): UploadedBlock[] {
  const isAnyTicked = blocks.some(({ text }) => /[☒☑]/.test(text));
  const written = (line: UploadedBlock): UploadedBlock[] => {
    if (known.has(hashOf(line)) && !mayBeChoice(line, isAnyTicked)) return [];
    if (line.kind !== 'paragraph' && line.kind !== 'heading') return [line];
    if (isPlaceholder(line.text)) return [];
    const sentenceEnds = [...line.text.slice(0, 1_000).matchAll(/[.?!)\]](?= ?\p{L})/gu)].map(
      ({ index }) => index + 1,
    );
    const from = sentenceEnds.findLast(
      (end) => end > 20 && known.has(hashOf({ ...line, text: line.text.slice(0, end) })),
    );
    const last = [...line.text.matchAll(dots)].at(-1);
    return sliced(
      line,
      from ?? 0,
      last && last.index + last[0].length === line.text.length ? last.index : undefined,
    );
  };
  return blocks.flatMap((block) => {
    const lines = linesOf(block);
    const kept = lines.flatMap(written);
    const isWhole = kept.length === lines.length && kept.every((line, rank) => line === lines[rank]);
    return isWhole ? block : withLists(kept);
  });
}
