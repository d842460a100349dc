// Finds which items of a sequence became which items of its later version. The browser uses this file too.
import { diffIndices } from 'node-diff3';

export interface Comparable {
  /** Only items of one kind can be versions of each other. */
  readonly kind: string;
  /** The same for two items that read alike. */
  readonly key: string;
}

/** Each item of a changed stretch is compared with each of its new ones, up to this many pairs. */
const pairsMax = 40_000;
/** The score of a pair that is equal. One that is only alike scores about 1 at most. */
const equalScore = 2.5;
/** An item was more probably rewritten than removed for another. */
const kindScore = 0.01;
/** Fewer shared words are a coincidence. */
const likenessMin = 0.3;

/** For each old item, the rank of its later version, or -1 if it was removed. The ranks increase. */
export function laterRanks(old: readonly Comparable[], fresh: readonly Comparable[]): number[] {
  const shortest = Math.min(old.length, fresh.length);
  let [start, end] = [0, 0];
  while (start < shortest && old[start]?.key === fresh[start]?.key) start += 1;
  while (start + end < shortest && old.at(-1 - end)?.key === fresh.at(-1 - end)?.key) end += 1;
  const [before, after] = [old.slice(start, old.length - end), fresh.slice(start, fresh.length - end)];
  const middle =
    before.length * after.length > pairsMax ? byStretches(before, after) : bestPairs(before, after);
  return [...sequence(0, start), ...shifted(middle, start), ...sequence(fresh.length - end, end)];
}

function sequence(start: number, length: number): number[] {
  return Array.from({ length }, (_, rank) => start + rank);
}

function shifted(ranks: readonly number[], by: number): number[] {
  return ranks.map((rank) => (rank < 0 ? rank : rank + by));
}

function byStretches(old: readonly Comparable[], fresh: readonly Comparable[]): number[] {
  const ranks: number[] = [];
  const stretches = diffIndices(
    old.map(({ key }) => key),
    fresh.map(({ key }) => key),
  );
  let next = 0;
  for (const { buffer1, buffer2 } of stretches) {
    const [[from, removed], [to, added]] = [buffer1, buffer2];
    ranks.push(...sequence(next, from - ranks.length));
    if (removed * added > pairsMax) ranks.push(...Array(removed).fill(-1));
    else ranks.push(...shifted(bestPairs(old.slice(from, from + removed), fresh.slice(to, to + added)), to));
    next = to + added;
  }
  return [...ranks, ...sequence(next, old.length - ranks.length)];
}

/** The first word counts twice, since it often names a row. */
export function wordsOf({ key }: Comparable): Set<string> {
  const words = key.match(/[\p{L}\p{N}]+/gu) ?? [];
  return new Set([...words, ...words.slice(0, 1).map((word) => `^${word}`)]);
}

function likeness(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  if (a.size > b.size) return likeness(b, a);
  let shared = 0;
  for (const word of a) if (b.has(word)) shared += 1;
  const share = (2 * shared) / (a.size + b.size);
  return share >= likenessMin ? share : 0;
}

/** The pairs in order whose scores add up to the most. */
function bestPairs(old: readonly Comparable[], fresh: readonly Comparable[]): number[] {
  const [oldWords, freshWords] = [old.map(wordsOf), fresh.map(wordsOf)];
  const score = (x: number, y: number): number => {
    if (old[x]?.kind !== fresh[y]?.kind) return -Infinity;
    if (old[x]?.key === fresh[y]?.key) return equalScore;
    return kindScore + likeness(oldWords[x] ?? new Set(), freshWords[y] ?? new Set());
  };
  const width = fresh.length + 1;
  const totals = new Float64Array((old.length + 1) * width);
  const best = (x: number, y: number): number => totals[x * width + y] ?? 0;
  for (let x = old.length - 1; x >= 0; x -= 1)
    for (let y = fresh.length - 1; y >= 0; y -= 1)
      totals[x * width + y] = Math.max(score(x, y) + best(x + 1, y + 1), best(x + 1, y), best(x, y + 1));
  let y = 0;
  return old.map((_, x) => {
    for (; y < fresh.length; y += 1) {
      if (best(x, y) === score(x, y) + best(x + 1, y + 1)) return y++;
      if (best(x, y) === best(x + 1, y)) break;
    }
    return -1;
  });
}
