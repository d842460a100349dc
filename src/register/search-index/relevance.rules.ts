// BM25, where a term counts once, by the best form in which a document holds it.
import { type DocSet, hasDoc, intersect, intersectCounted, unite } from './doc-set.rules.ts';
import { inTown } from './postings.rules.ts';
import type { SearchIndex } from './search-index.rules.ts';
import { addHolders, relatedHolders, type TermMatch } from './term-matches.rules.ts';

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
} as const;

const [k1, b] = [0.4, 0.6];
/** Of a name, a town and a summary. It is fixed, so that a score does not depend on documents that have left the index. */
const usualWordCount = 14;

export interface Relevance {
  scoreOf(doc: number): number;
  /** The documents that hold enough of the query to be a partial match. */
  readonly candidates: DocSet;
}

interface TermRelevance extends Relevance {
  readonly weight: number;
}

function countLiving({ pool, documents }: SearchIndex, docs: DocSet): number {
  return intersectCounted(pool.copy(docs), documents.alive);
}

function termRelevance(index: SearchIndex, match: TermMatch): TermRelevance {
  const { pool, documents, lexicon } = index;
  const { term, typed, same, derived, full } = match;
  const related = relatedHolders(index, term);
  const parts = match.parts.map((part) => termRelevance(index, part));
  const candidates = pool.copy(parts.length > 0 ? full : same);
  unite(candidates, derived);
  const holders = countLiving(index, candidates) || countLiving(index, full);
  const rarity = Math.log(1 + (documents.size - documents.dead - holders + 0.5) / (holders + 0.5));
  const weight = rarity * (term.isGeneric ? weights.generic : 1);
  const partsWeight = parts.reduce((sum, part) => sum + part.weight, 0);
  for (const set of [related, ...parts.map((part) => part.candidates)]) unite(candidates, set);
  const residents = pool.take();
  addHolders(index, lexicon.akin(term.words[0]?.text ?? ''), residents, inTown);
  const isTown = parts.length === 0 && countLiving(index, residents) * 2 > holders;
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
  return { weight, candidates, scoreOf: (doc) => weight * shareOf(doc) };
}

export function relevance(index: SearchIndex, matches: readonly TermMatch[]): Relevance {
  const terms = matches.map((match) => termRelevance(index, match));
  const candidates = index.pool.take();
  for (const term of terms) unite(candidates, term.candidates);
  intersect(candidates, index.documents.alive);
  return {
    candidates,
    scoreOf: (doc) => {
      let sum = 0;
      for (const term of terms) sum += term.scoreOf(doc);
      return (sum * (k1 + 1)) / (1 + k1 * (1 - b + (b * index.wordOrder.wordCount(doc)) / usualWordCount));
    },
  };
}
