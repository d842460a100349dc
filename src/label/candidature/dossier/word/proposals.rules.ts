// What an import would do to each answer, and what undoing it would.
import { sha256 } from '#kit/base/ids.ts';
import { mergeByChoice, mergeTexts } from '#kit/formats/merge-texts.ts';
import { richParts } from '#kit/formats/rich-text.ts';
import { editableText, type LimitFault, limitFault, type WrittenText } from '../answers/rules.ts';
import { withWordEdits } from './edits.rules.ts';
import { destinations, joinedText, type Part, type Place } from './parts.rules.ts';

export interface CurrentAnswer extends WrittenText {
  readonly question: string;
  readonly version: number;
  readonly blankReason: string | null;
}

/**
 * `new`: nothing is written yet. `corrected`: the answer is still as it was exported. `merged` and `disputed`: it was changed in
 * Totem too, in other passages or in the same. `replaces`: it has a text, or a reason for having none, that the file did not start from.
 */
export type Situation = 'new' | 'corrected' | 'merged' | 'disputed' | 'replaces';

export interface Outcome {
  readonly written: WrittenText;
  readonly fault: LimitFault | null;
}

export interface Proposal {
  readonly question: string;
  readonly situation: Situation;
  /** That of the current answer, 0 if there is none. */
  readonly version: number;
  /** The current text, in syntax 2. */
  readonly before: string;
  readonly take: Outcome;
  /** The file's text after the current one. */
  readonly add?: Outcome;
  /** Changes whenever the preview would. */
  readonly hash: string;
}

function stored(text: string): WrittenText {
  return richParts(text).some(({ kind }) => kind !== 'text') ? { text, syntax: 2 } : { text };
}

function outcome(text: string): Outcome {
  const written = stored(text);
  return { written, fault: limitFault(written) };
}

/** One for each answer that the file would change, in the order of `questions`. */
export function proposalsOf(
  questions: readonly string[],
  parts: readonly Part[],
  places: readonly Place[],
  answers: readonly CurrentAnswer[],
): Proposal[] {
  const placed = destinations(parts, places);
  return questions.flatMap((question) => {
    const own = parts.filter((_, rank) => placed[rank] === question);
    const current = answers.find((one) => one.question === question) ?? null;
    const before = editableText(current);
    const change = own.length > 0 && changeOf(own, question, before);
    if (!change || change.text.trimEnd() === before.trimEnd()) return [];
    const situation = current?.blankReason ? 'replaces' : change.situation;
    const version = current?.version ?? 0;
    const add =
      situation === 'replaces' &&
      before.trim() !== '' &&
      `${before.trimEnd()}\n\n${joinedText(own, question)}`;
    const hash = sha256(JSON.stringify([question, version, change.text, add])).slice(0, 16);
    return {
      question,
      situation,
      version,
      before,
      take: outcome(change.text),
      ...(add && { add: outcome(add) }),
      hash,
    };
  });
}

function changeOf(
  parts: readonly Part[],
  question: string,
  before: string,
): { readonly situation: Situation; readonly text: string } | null {
  const read = joinedText(parts, question);
  const base = parts.find((part) => part.question === question && part.base !== undefined)?.base;
  const isEmpty = before.trim() === '';
  // A heading with nothing under it is no reason to erase an answer.
  if (base === undefined)
    return read === ''
      ? null
      : { situation: isEmpty ? 'new' : 'replaces', text: withWordEdits(before, read) };
  const edited = withWordEdits(base, read);
  if (edited === base) return null;
  if (base.trim() === before.trim()) return { situation: isEmpty ? 'new' : 'corrected', text: edited };
  // The same correction may have been imported already.
  if (withWordEdits(before, read) === before) return null;
  if (base.trim() === '') return { situation: 'replaces', text: edited };
  const merged = mergeTexts(base, edited, before);
  return merged === null
    ? { situation: 'disputed', text: mergeByChoice({ base, mine: edited, theirs: before }, () => 'mine') }
    : { situation: 'merged', text: merged };
}

/** Whether accepting it takes nothing away that the file's author did not see. */
export function isSafe({ situation }: Proposal): boolean {
  return situation !== 'disputed' && situation !== 'replaces';
}

/** The current text without what the import changed. Null if a later edit touched the same passages. */
export function withoutImport(
  before: WrittenText | null,
  imported: WrittenText,
  current: WrittenText,
): WrittenText | null {
  const merged = mergeTexts(editableText(imported), editableText(before), editableText(current));
  return merged === null ? null : stored(merged);
}
