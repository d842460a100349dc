import { type Chosen, loadsOf, type Matrix, servedOf } from './instance.rules.ts';
import { leastCost } from './least-cost.rules.ts';

const passesMax = 8;
/** Pairs of reviews compared in one pass. */
const pairsMax = 6_000_000;

/** Brings the total down with no dossier served worse than `worst`: a review passes to an expert with room, or two exchange theirs. */
export function cheaper(matrix: Matrix, start: Chosen, worst: number): Chosen {
  const { costs, experts, least, most } = matrix;
  const columns = experts.length;
  const chosen = start.slice();
  const [loads, served] = [loadsOf(matrix, chosen), servedOf(matrix, chosen)];
  const costOf = (row: number, expert: number): number => costs[row * columns + expert] ?? Number.NaN;
  const isOpen = (row: number, expert: number): boolean => chosen[row * columns + expert] === 0;
  const pass = (row: number, from: number, to: number): void => {
    chosen[row * columns + from] = 0;
    chosen[row * columns + to] = 1;
    served[row] = (served[row] ?? 0) + costOf(row, to) - costOf(row, from);
    loads[from] = (loads[from] ?? 0) - 1;
    loads[to] = (loads[to] ?? 0) + 1;
  };
  const moved = (): boolean => {
    let any = false;
    for (const [row, from] of reviewsOf(chosen, columns)) {
      if ((loads[from] ?? 0) <= (least[from] ?? 0)) continue;
      for (let to = 0; to < columns; to += 1) {
        if (!isOpen(row, to) || (loads[to] ?? 0) >= (most[to] ?? 0) || !(costOf(row, to) < costOf(row, from)))
          continue;
        pass(row, from, to);
        any = true;
        break;
      }
    }
    return any;
  };
  const exchanged = (): boolean => {
    const list = reviewsOf(chosen, columns);
    if (list.length * list.length > 2 * pairsMax) return false;
    let any = false;
    for (let one = 0; one < list.length; one += 1) {
      const [a, from] = list[one] ?? [0, 0];
      for (let two = one + 1; two < list.length && !isOpen(a, from); two += 1) {
        const [b, to] = list[two] ?? [0, 0];
        if (a === b || from === to || isOpen(b, to) || !isOpen(a, to) || !isOpen(b, from)) continue;
        const [gainA, gainB] = [costOf(a, to) - costOf(a, from), costOf(b, from) - costOf(b, to)];
        if (!(gainA + gainB < 0)) continue;
        if ((served[a] ?? 0) + gainA > worst || (served[b] ?? 0) + gainB > worst) continue;
        pass(a, from, to);
        pass(b, to, from);
        any = true;
      }
    }
    return any;
  };
  for (let time = 0; time < passesMax; time += 1) {
    const any = moved();
    if (!exchanged() && !any) break;
  }
  return chosen;
}

function reviewsOf(chosen: Chosen, columns: number): (readonly [row: number, expert: number])[] {
  const list: (readonly [number, number])[] = [];
  for (let at = 0; at < chosen.length; at += 1)
    if (chosen[at] === 1) list.push([Math.floor(at / columns), at % columns]);
  return list;
}

/** How many reviews one improvement may move. */
const lengthMax = 5;

interface State {
  readonly matrix: Matrix;
  readonly chosen: Chosen;
  readonly loads: Int32Array;
  readonly served: Float64Array;
}

/** A review that passes from one expert to another. */
interface Move {
  readonly dossier: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Serves the worst-served dossiers better as long as chains of moves can: one of them takes a nearer expert, who gives one of their
 * dossiers to another, and so on to one with room; nobody becomes as badly served. Answers another assignment.
 */
export function improved(matrix: Matrix, start: Chosen): { readonly chosen: Chosen; readonly worst: number } {
  const chosen = start.slice();
  const state: State = { matrix, chosen, loads: loadsOf(matrix, chosen), served: servedOf(matrix, chosen) };
  for (;;) {
    const worst = state.served.reduce((most, one) => Math.max(most, one), Number.NEGATIVE_INFINITY);
    const before = chosen.slice();
    for (let dossier = 0; dossier < state.served.length; dossier += 1) {
      if ((state.served[dossier] ?? 0) < worst) continue;
      const chain = chainFor(state, dossier, worst);
      // One that stays as badly served: the others’ gains are not worth a higher total.
      if (chain === null) return { chosen: before, worst };
      for (const move of chain) apply(state, move);
    }
    if (state.served.length === 0) return { chosen, worst: 0 };
  }
}

function apply({ matrix, chosen, loads, served }: State, { dossier, from, to }: Move): void {
  const base = dossier * matrix.experts.length;
  chosen[base + from] = 0;
  chosen[base + to] = 1;
  loads[from] = (loads[from] ?? 0) - 1;
  loads[to] = (loads[to] ?? 0) + 1;
  served[dossier] =
    (served[dossier] ?? 0) + (matrix.costs[base + to] ?? 0) - (matrix.costs[base + from] ?? 0);
}

/** Breadth first, an expert once: a chain that leaves every dossier of it below `worst`; null when there is none. */
function chainFor(state: State, start: number, worst: number): readonly Move[] | null {
  const { matrix, loads } = state;
  for (const first of expertsOf(state, start)) {
    const seen = new Set<number>();
    let ways: (readonly Move[])[] = [[]];
    for (let length = 1; length <= lengthMax && ways.length > 0; length += 1) {
      const next: (readonly Move[])[] = [];
      for (const way of ways)
        for (const move of movesAfter(state, way, start, first, worst)) {
          const chain = [...way, move];
          const closes = move.to === first;
          const hasRoom =
            (loads[move.to] ?? 0) < (matrix.most[move.to] ?? 0) &&
            (loads[first] ?? 0) > (matrix.least[first] ?? 0);
          if (closes || hasRoom) return chain;
          if (seen.has(move.to)) continue;
          seen.add(move.to);
          next.push(chain);
        }
      ways = next;
    }
  }
  return null;
}

function* movesAfter(
  state: State,
  way: readonly Move[],
  start: number,
  first: number,
  worst: number,
): Generator<Move> {
  const last = way.at(-1);
  if (last === undefined) {
    yield* movesOf(state, start, first, worst);
    return;
  }
  const { matrix, chosen } = state;
  for (let dossier = 0; dossier < matrix.dossiers.length; dossier += 1) {
    if (chosen[dossier * matrix.experts.length + last.to] !== 1) continue;
    if (way.some((move) => move.dossier === dossier)) continue;
    yield* movesOf(state, dossier, last.to, worst);
  }
}

function* movesOf(
  { matrix, chosen, served }: State,
  dossier: number,
  from: number,
  worst: number,
): Generator<Move> {
  const base = dossier * matrix.experts.length;
  const rest = (served[dossier] ?? 0) - (matrix.costs[base + from] ?? 0);
  for (let to = 0; to < matrix.experts.length; to += 1)
    if (chosen[base + to] === 0 && rest + (matrix.costs[base + to] ?? Number.NaN) < worst)
      yield { dossier, from, to };
}

/** The dearest first. */
function expertsOf({ matrix, chosen }: State, dossier: number): number[] {
  const base = dossier * matrix.experts.length;
  return matrix.experts
    .flatMap((_, expert) => (chosen[base + expert] === 1 ? [expert] : []))
    .sort((a, b) => (matrix.costs[base + b] ?? 0) - (matrix.costs[base + a] ?? 0));
}

export interface Bounded {
  readonly chosen: Chosen;
  readonly worst: number;
  /** No assignment serves its worst-served dossier better than this. */
  readonly bound: number;
}

/** So much work at most, counted and not timed: the same instance gives the same answer on any machine. */
const workMax = 4_000_000;
const roundsMax = 60;
const weightMax = 1000;
/** Above this a weighted sum would no longer be exact. */
const costMax = 1_000_000;

/**
 * Weighs each dossier by how badly it is served and solves again (Lagrangian bound of the min–max): a weighted mean of what dossiers
 * get is never more than what the worst one gets, so each round gives a bound; and an assignment, made better by chains.
 */
export function weighed(matrix: Matrix, start: Chosen): Bounded {
  let { chosen, worst } = improved(matrix, start);
  let bound = ownBound(matrix);
  const work = Math.max(1, matrix.reviews.reduce((sum, one) => sum + one, 0) * matrix.experts.length);
  const rounds = matrix.costs.some((cost) => Math.abs(cost) > costMax)
    ? 0
    : Math.min(roundsMax, Math.floor(workMax / work));
  const weights = new Float64Array(matrix.dossiers.length).fill(1);
  let served = servedOf(matrix, start);
  for (let round = 0; round < rounds && bound < worst; round += 1) {
    heavier(weights, served, 4 / (1 + round / 4));
    const whole = weights.map((weight) => Math.round(weight * weightMax));
    const solved = leastCost(matrix, weighted(matrix, whole));
    if (solved.kind !== 'solved') break;
    served = servedOf(matrix, solved.chosen);
    const sum = whole.reduce((total, one) => total + one, 0);
    const mean = served.reduce((total, one, row) => total + one * (whole[row] ?? 0), 0) / sum;
    bound = Math.max(bound, Math.ceil(mean - 1e-6));
    const better = improved(matrix, solved.chosen);
    if (better.worst < worst) ({ chosen, worst } = better);
  }
  return { chosen, worst, bound: Math.min(bound, worst) };
}

/** What each dossier would get were it alone. */
function ownBound({ costs, dossiers, experts, reviews }: Matrix): number {
  return dossiers.reduce((most, _, row) => {
    const own = [...costs.subarray(row * experts.length, (row + 1) * experts.length)].filter(
      (cost) => !Number.isNaN(cost),
    );
    const nearest = own.sort((a, b) => a - b).slice(0, reviews[row]);
    return Math.max(
      most,
      nearest.reduce((sum, cost) => sum + cost, 0),
    );
  }, Number.NEGATIVE_INFINITY);
}

/** The worse served weighs more; the heaviest weighs 1. */
function heavier(weights: Float64Array, served: Float64Array, step: number): void {
  const [least, most] = [Math.min(...served), Math.max(...served)];
  const spread = Math.max(1e-9, most - least);
  weights.forEach((weight, row) => {
    weights[row] = weight * Math.exp((step * ((served[row] ?? 0) - most)) / spread);
  });
  const heaviest = Math.max(...weights);
  weights.forEach((weight, row) => {
    weights[row] = weight / heaviest;
  });
}

function weighted({ costs, experts }: Matrix, weights: Float64Array): Float64Array {
  return costs.map((cost, at) => cost * (weights[Math.floor(at / experts.length)] ?? 0));
}

/** Choices looked at before giving up, counted and not timed. */
const nodesMax = 400_000;
/** Sets of experts listed for one dossier. */
const setsMax = 5000;

interface Search {
  readonly matrix: Matrix;
  /** For each dossier, the sets of experts that serve it within the limit. */
  readonly sets: readonly (readonly (readonly number[])[])[];
  readonly order: readonly number[];
  readonly loads: Int32Array;
  readonly taken: (readonly number[])[];
  nodes: number;
}

/**
 * An assignment that serves every dossier within `limit` (the sum of its experts’ costs); `none` when there is none; null when that
 * is too long to tell. Depth first, the dossier of fewest choices first.
 */
export function within(matrix: Matrix, limit: number): Chosen | 'none' | null {
  const sets = matrix.dossiers.map((_, row) => setsOf(matrix, row, limit));
  if (sets.some((list) => list === null)) return null;
  const known = sets.map((list) => list ?? []);
  if (known.some((list) => list.length === 0)) return 'none';
  const search: Search = {
    ...{ matrix, sets: known, loads: new Int32Array(matrix.experts.length), nodes: 0 },
    order: [...known.keys()].sort((a, b) => (known[a]?.length ?? 0) - (known[b]?.length ?? 0)),
    taken: known.map(() => []),
  };
  const found = deeper(search, 0);
  if (found === null) return null;
  return found ? chosenBy(search) : 'none';
}

function deeper(search: Search, depth: number): boolean | null {
  const { matrix, order, loads, sets } = search;
  const dossier = order[depth];
  if (dossier === undefined) return loads.every((load, expert) => load >= (matrix.least[expert] ?? 0));
  if (!minimaCanBeMet(search, depth)) return false;
  for (const set of sets[dossier] ?? []) {
    search.nodes += 1;
    if (search.nodes > nodesMax) return null;
    if (set.some((expert) => (loads[expert] ?? 0) >= (matrix.most[expert] ?? 0))) continue;
    for (const expert of set) loads[expert] = (loads[expert] ?? 0) + 1;
    search.taken[dossier] = set;
    const found = deeper(search, depth + 1);
    if (found !== false) return found;
    for (const expert of set) loads[expert] = (loads[expert] ?? 0) - 1;
  }
  return false;
}

function minimaCanBeMet({ matrix, order, loads }: Search, depth: number): boolean {
  const left = order.slice(depth).reduce((sum, dossier) => sum + (matrix.reviews[dossier] ?? 0), 0);
  const owed = matrix.least.reduce(
    (sum, least, expert) => sum + Math.max(0, least - (loads[expert] ?? 0)),
    0,
  );
  return owed <= left;
}

/** Every set of so many experts within the limit, the least total first; null when there are too many. */
function setsOf({ costs, experts, reviews }: Matrix, row: number, limit: number): number[][] | null {
  const base = row * experts.length;
  const costOf = (expert: number): number => costs[base + expert] ?? Number.NaN;
  const able = [...experts.keys()]
    .filter((one) => !Number.isNaN(costOf(one)))
    .sort((a, b) => costOf(a) - costOf(b));
  const count = reviews[row] ?? 0;
  const sets: number[][] = [];
  const add = (set: number[], from: number, sum: number): boolean => {
    if (set.length === count) {
      sets.push([...set]);
      return sets.length <= setsMax;
    }
    for (let at = from; at <= able.length - (count - set.length); at += 1) {
      const rest = able.slice(at, at + count - set.length).reduce((total, one) => total + costOf(one), 0);
      // In increasing order: from here on every set is dearer.
      if (sum + rest > limit) break;
      const expert = able[at] ?? 0;
      set.push(expert);
      const goesOn = add(set, at + 1, sum + costOf(expert));
      set.pop();
      if (!goesOn) return false;
    }
    return true;
  };
  return add([], 0, 0) ? sets : null;
}

function chosenBy({ matrix, taken }: Search): Chosen {
  const chosen = new Uint8Array(matrix.costs.length);
  taken.forEach((set, row) => {
    for (const expert of set) chosen[row * matrix.experts.length + expert] = 1;
  });
  return chosen;
}

export interface Fairest {
  readonly chosen: Chosen;
  readonly worst: number;
  /** No assignment serves its worst-served dossier better. */
  readonly proven: boolean;
}

/**
 * The worst-served dossier served as well as possible (after Stelmakh, Shah and Singh, *PeerReview4All*, J6.6; exact where it can be
 * told: the problem is NP-hard). Chains of moves and weighted solutions from above, a bound from below, and where they do not meet a
 * complete search, given up after so many choices. Then the total is brought down, the worst one kept.
 */
export function fairest(matrix: Matrix, start: Chosen): Fairest {
  if (matrix.dossiers.length === 0) return { chosen: start, worst: 0, proven: true };
  const first = weighed(matrix, start);
  let { chosen, worst } = first;
  let proven = first.bound >= worst;
  while (!proven) {
    const found = within(matrix, worst - 1);
    if (found === null) break;
    if (found === 'none') proven = true;
    else {
      ({ chosen, worst } = improved(matrix, found));
      proven = first.bound >= worst;
    }
  }
  return { chosen: cheaper(matrix, chosen, worst), worst, proven };
}
