import { withoutMarks } from '#kit/base/text.ts';
import { foldName } from '../core/fold-name.rules.ts';
import { noteWords, withoutDecoration } from './decoration.rules.ts';
import { letterDistance } from './letter-distance.rules.ts';
import { joiningWords, legalForms, wordClass } from './name-form.rules.ts';
import { repairName } from './repair-name.rules.ts';

export interface CellWord {
  readonly text: string;
  /** Words of one passage have no punctuation between them. */
  readonly passage: number;
  readonly isCapitals: boolean;
}

const wordsMax = 24;

/** The words of a cell, without what is certainly not a name. A number of two digits or more is parted from its word. */
export function cellWords(cell: string): readonly CellWord[] {
  const text = withoutMarks(repairName(cell.slice(0, 400)), 'NFKD').replace(/[’‘]/g, "'");
  const capitals = new Set(text.match(/\b[A-Z]{2,}\b/g)?.map((word) => word.toLowerCase()));
  return withoutDecoration(text.toLowerCase())
    .replace(/(?<=\w.* )r ?& ?d\b/, ' | ')
    .replace(/(?<=[a-z]{4})(?=\d\d+\b)|(?<=\b\d\d+)(?=[a-z]{3})/g, ' ')
    .split(/[()[\]{}|;,:!?#«»"“”\t•–—]|\s[-/]+\s|\.\s/)
    .flatMap((part, passage) =>
      foldName(part)
        .split(' ')
        .filter(Boolean)
        .map((word) => ({ text: word, passage, isCapitals: capitals.has(word) })),
    )
    .slice(0, wordsMax);
}

/** How many distinctive letters a name needs, on top of the minimum, to be accepted beside these words. */
const prices = { note: 0, phrase: 1, word: 3.5, words: 5.5, wordBefore: 9, attached: Infinity } as const;

const wordSet = (text: string): ReadonlySet<string> => new Set(text.split(' '));
const labels = wordSet('projet cabinet team virement vir prlv sepa cb facture fact service direction drh');
/** Sentences have them; names seldom do. */
const sentenceWords = wordSet('votre vos notre nos your our the chez via with qui is');
/** « Les amis de Velorix » and « Velorix et fils » are not Velorix. */
const attachedBefore = wordSet('de du des d et a au aux pour by par ex anciennement groupe group via chez');
const attachedAfter = wordSet('de du des d et en sur and');

/**
 * The price of the words on one side of a name: the more they look like the rest of a longer name, the higher.
 * `beside` starts with the word next to `edge`, which is the name's first or last word.
 */
export function priceOfWords(beside: readonly CellWord[], edge: CellWord, side: 'before' | 'after'): number {
  const others = beside.filter(
    ({ text }) => !legalForms.has(text) && letterDistance(text, 'association', 2) > 2,
  );
  const near = others.filter(({ passage }) => passage === edge.passage);
  const texts = near.map(({ text }) => text);
  const named = texts.filter((text) => !joiningWords.has(text));
  const [first = ''] = named;
  if (noteWords.has(first) || labels.has(first))
    return texts[0] === first || labels.has(first) ? prices.note : prices.word;
  if (side === 'before' && others.length === 1 && first === 'chez') return prices.phrase;
  if (side === 'after' && sentenceWords.has(texts[0] ?? '')) return prices.phrase;
  if (isAttached(texts, side)) return prices.attached;
  if (near[0] === undefined || first === '')
    return side === 'before' && others.length > near.length ? prices.phrase : prices.note;
  if (named.slice(0, 2).some((text) => /\d\d/.test(text))) return prices.note;
  if (isSentence(texts, side)) return prices.phrase;
  if (near[0].isCapitals !== edge.isCapitals && wordClass(first) !== 'place') return prices.phrase;
  if (side === 'before') return prices.wordBefore;
  return named.length > 1 ? prices.words : prices.word;
}

/** Only the nearest words count: a long name often holds a shorter one. */
function isSentence(texts: readonly string[], side: 'before' | 'after'): boolean {
  if (side === 'before') return sentenceWords.has(texts[0] ?? '');
  return texts.slice(0, 2).some((text) => sentenceWords.has(text));
}

function isAttached(texts: readonly string[], side: 'before' | 'after'): boolean {
  const [nearest = ''] = texts;
  if (/^(?:\d|[ivx]{1,4})$/.test(nearest)) return true;
  if (side === 'after') return attachedAfter.has(nearest) || joiningWords.has(texts.at(-1) ?? '');
  return attachedBefore.has(nearest) || texts.some((text) => wordClass(text) === 'body');
}
