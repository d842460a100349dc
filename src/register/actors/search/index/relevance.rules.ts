// A term weighs by its rarity and its best form, as in BM25; more if it is repeated, comes early, or stands beside the next term.
import { type DocSet, hasDoc, intersect, intersectCounted, unite } from './doc-set.rules.ts';
import { Occurrences } from './occurrences.rules.ts';
import { inTown } from './postings.rules.ts';
import type { SearchIndex } from './search-index.rules.ts';
import { addHolders, relatedHolders, shortText, type TermMatch } from './term-matches.rules.ts';

const weights = {
  typed: 1,
  same: 0.9,
  derived: 0.7,
  related: 0.6,
  /** The words of a phrase, apart. */
  apart: 0.6,
  insideWord: 0.35,
  /** Added when a document holds both the term and a related one. */
  confirmed: 0.15,
  generic: 0.5,
  /** The most that repeating a term adds, in a long text. */
  repeated: 0.9,
  /** The most that coming late takes off. */
  late: 0.4,
  /** Added for two terms side by side. */
  adjacent: 0.4,
  /** Multiplies the score of a text that has the whole query as a phrase, so that it beats scattered words in a short text. */
  phrase: 1.7,
} as const;

const [k1, b] = [0.4, 0.6];
/** Of a name, a town and a summary. It is fixed, so that a score does not depend on documents that have left the index. */
const usualWordCount = 14;

/** A first sentence says what a company does; later ones name its markets. So many words after it, half of `late` is lost. */
const halfDelay = 30;

/** Past a few lines, length says little more. */
function lengthFactor(words: number): number {
  const counted = words <= 30 ? words : 30 + 10 * Math.log(words / 30);
  return (k1 + 1) / (1 + k1 * (1 - b + (b * counted) / usualWordCount));
}

export interface Relevance {
  scoreOf(doc: number): number;
  /** The documents that hold enough of the query to be a partial match. */
  readonly candidates: DocSet;
}

interface TermRelevance extends Relevance {
  readonly weight: number;
  /** None for a town: to speak of it is worth no more than to be in it. */
  readonly phrases: TermMatch['phrases'];
}

function countLiving({ pool, documents }: SearchIndex, docs: DocSet): number {
  return intersectCounted(pool.copy(docs), documents.alive);
}

function termRelevance(index: SearchIndex, match: TermMatch): TermRelevance {
  const { pool, documents, lexicon } = index;
  const { term, typed, same, derived, full } = match;
  const related = relatedHolders(index, term);
  addHolders(index, match.sameStem, related);
  const parts = match.parts.map((part) => termRelevance(index, part));
  const candidates = pool.copy(parts.length > 0 ? full : same);
  unite(candidates, derived);
  // A word is no rarer because some texts give it another ending.
  addHolders(index, match.sameStem, candidates);
  const holders = countLiving(index, candidates) || countLiving(index, full);
  const rarity = Math.log(1 + (documents.size - documents.dead - holders + 0.5) / (holders + 0.5));
  const weight = rarity * (term.isGeneric ? weights.generic : 1);
  const partsWeight = parts.reduce((sum, part) => sum + part.weight, 0);
  for (const set of [related, ...parts.map((part) => part.candidates)]) unite(candidates, set);
  const residents = pool.take();
  addHolders(index, lexicon.akin(term.words[0]?.text ?? ''), residents, inTown);
  const residentShare = parts.length === 0 ? countLiving(index, residents) / holders : 0;
  const isTown = residentShare > 0.5;
  // To be in the right town, or to be "a solution", is no answer by itself.
  if (term.isGeneric || isTown) candidates.fill(0);
  const shareOf = (doc: number): number => {
    const isRelated = hasDoc(related, doc);
    const bonus = isRelated ? weights.confirmed : 0;
    if (hasDoc(typed, doc)) return weights.typed + bonus;
    if (hasDoc(same, doc)) return weights.same + bonus;
    if (hasDoc(derived, doc)) return weights.derived + bonus;
    if (parts.length === 0) return isRelated ? weights.related : hasDoc(full, doc) ? weights.insideWord : 0;
    const held = parts.reduce((sum, part) => sum + part.scoreOf(doc), 0) / partsWeight;
    return isRelated ? weights.related + bonus * held : weights.apart * held;
  };
  const phrases = residentShare > 0.25 ? [] : match.phrases;
  return { weight, phrases, candidates, scoreOf: (doc) => weight * shareOf(doc) };
}

export function relevance(index: SearchIndex, matches: readonly TermMatch[]): Relevance {
  const terms = matches.map((match) => termRelevance(index, match));
  const candidates = index.pool.take();
  for (const term of terms) unite(candidates, term.candidates);
  intersect(candidates, index.documents.alive);
  const found = new Occurrences(
    index.wordOrder,
    terms.map((term) => term.phrases),
  );
  return {
    candidates,
    scoreOf: (doc) => {
      found.read(doc);
      const length = index.wordOrder.wordCount(doc);
      let sum = 0;
      let isPhrase = true;
      for (let at = 0; at < terms.length; at += 1) {
        const count = found.counts[at] ?? 0;
        const delay = Math.max(0, (count > 0 ? (found.firsts[at] ?? 0) : length / 2) - shortText);
        const gap = Math.min(found.gaps[at] ?? Infinity, at > 0 ? (found.gaps[at - 1] ?? 0) : Infinity);
        isPhrase &&= count > 0 && (at === 0 || found.gaps[at - 1] === 0);
        const repeated = count > 1 && length > shortText ? (weights.repeated * (count - 1)) / (count + 2) : 0;
        const late = (weights.late * delay) / (delay + halfDelay);
        sum +=
          (terms[at]?.scoreOf(doc) ?? 0) * (1 + repeated - late + weights.adjacent / (1 + (gap * gap) / 2));
      }
      return sum * lengthFactor(length) * (isPhrase ? weights.phrase : 1);
    },
  };
}
