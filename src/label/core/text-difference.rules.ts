import { diffArrays } from 'diff';

/** A run of words: in both texts, in the later one only, or in the earlier one only. */
export interface TextPart {
  readonly kind: 'same' | 'added' | 'removed';
  readonly text: string;
}

/** The work of a comparison grows with the square of its edits: past this many, it gives up. */
const maxEditLength = 1_000;
/** Once the budget is spent, only small changes are still found word by word. */
const cheapEditLength = 20;

/** How many words may still be compared. The texts of one page share it. */
export interface DifferenceBudget {
  comparisons: number;
}

export function differenceBudget(): DifferenceBudget {
  return { comparisons: 2_000_000 };
}

/**
 * What changed from one text to another, word by word: the fewest words added and removed. Long or very different
 * texts are first compared by paragraph. The parts without the removed ones read as the later text, white space aside.
 */
export function textDifference(
  before: string,
  after: string,
  budget: DifferenceBudget = differenceBudget(),
): TextPart[] {
  const [a, b] = [words(before), words(after)];
  const byWord = a.length * b.length <= 2_000 ** 2 && difference(a, b, budget);
  if (byWord) return byWord;
  const byParagraph = difference(paragraphs(before), paragraphs(after), budget) ?? [
    { kind: 'removed', text: before },
    { kind: 'added', text: after },
  ];
  const parts: TextPart[] = [];
  for (const part of byParagraph) {
    // Paragraphs removed just before others are added were rewritten: find what they share.
    const last = parts.at(-1);
    const rewritten =
      last?.kind === 'removed' &&
      part.kind === 'added' &&
      difference(words(last.text), words(part.text), budget);
    if (rewritten) parts.splice(-1, 1, ...rewritten);
    else if (part.text !== '') parts.push(part);
  }
  return joined(parts);
}

const words = (text: string): string[] => text.match(/\S+\s*/g) ?? [];
const paragraphs = (text: string): string[] => text.match(/[^\n]*\n+|[^\n]+$/g) ?? [];

function difference(before: string[], after: string[], budget: DifferenceBudget): TextPart[] | undefined {
  const tokens = (texts: string[]): { text: string; key: string }[] =>
    texts.map((text) => ({ text, key: text.trim() }));
  return diffArrays(tokens(before), tokens(after), {
    maxEditLength: budget.comparisons > 0 ? maxEditLength : cheapEditLength,
    comparator: (a, b) => {
      budget.comparisons -= 1;
      return a.key === b.key;
    },
  })?.map(({ added, removed, value }) => ({
    kind: added ? 'added' : removed ? 'removed' : 'same',
    text: value.map(({ text }) => text).join(''),
  }));
}

/** Neighbours of one kind become one run. */
function joined(parts: readonly TextPart[]): TextPart[] {
  const runs: TextPart[] = [];
  for (const part of parts) {
    const last = runs.at(-1);
    if (last?.kind === part.kind) runs[runs.length - 1] = { kind: part.kind, text: last.text + part.text };
    else runs.push(part);
  }
  return runs;
}
