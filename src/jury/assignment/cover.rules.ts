import type { Said } from '#kit/base/i18n.ts';
import { type Assignment, assign } from './assign.rules.ts';
import type { Instance } from './instance.rules.ts';

export interface Pair {
  readonly dossier: string;
  readonly expert: string;
}

export const pairKey = ({ dossier, expert }: Pair): string => `${dossier} × ${expert}`;

const countOf = (pairs: readonly Pair[], kind: keyof Pair, id: string): number =>
  pairs.filter((one) => one[kind] === id).length;

/** The same instance with room for what was taken by hand, even beyond what is asked for. */
export function withRoomFor(instance: Instance, taken: readonly Pair[]): Instance {
  return {
    ...instance,
    dossiers: instance.dossiers.map((one) => ({
      ...one,
      reviews: Math.max(one.reviews, countOf(taken, 'dossier', one.id)),
    })),
    experts: instance.experts.map((one) => ({
      ...one,
      max: Math.max(one.max, countOf(taken, 'expert', one.id)),
    })),
  };
}

/** Whether these pairs leave everybody within their bounds. */
export function hasRoomFor(instance: Instance, taken: readonly Pair[]): boolean {
  return (
    instance.dossiers.every((one) => countOf(taken, 'dossier', one.id) <= one.reviews) &&
    instance.experts.every((one) => countOf(taken, 'expert', one.id) <= one.max)
  );
}

/**
 * The solver's answer where these pairs are taken and those are barred. Exact: a pair taken leaves the instance with the review and the
 * place it used, and its cost is shared among the other reviews of its dossier, so that the worst-served dossier stays the same one.
 * Costs are multiplied by a number that every count of reviews divides, to stay integers. There is room for the pairs taken.
 */
export function assignWith(
  instance: Instance,
  taken: readonly Pair[],
  barred: ReadonlySet<string>,
): Assignment {
  const costs = new Map(instance.pairs.map((one) => [pairKey(one), one.cost]));
  const scale = leastMultiple(Math.max(1, ...instance.dossiers.map((one) => one.reviews)));
  const gone = new Set(taken.map(pairKey));
  const dossiers = instance.dossiers.map((one) => ({
    id: one.id,
    reviews: one.reviews - countOf(taken, 'dossier', one.id),
  }));
  const share = new Map(
    dossiers.map((one) => {
      const own = taken.filter((pair) => pair.dossier === one.id);
      const sum = own.reduce((total, pair) => total + (costs.get(pairKey(pair)) ?? 0), 0);
      return [one.id, one.reviews === 0 ? 0 : (sum * scale) / one.reviews];
    }),
  );
  const experts = instance.experts.map((one) => {
    const load = countOf(taken, 'expert', one.id);
    return { id: one.id, min: Math.max(0, one.min - load), max: one.max - load };
  });
  const pairs = instance.pairs
    .filter((one) => !gone.has(pairKey(one)) && !barred.has(pairKey(one)))
    .map((one) => ({ ...one, cost: one.cost * scale + (share.get(one.dossier) ?? 0) }));
  return assign({ ...instance, dossiers, experts, pairs });
}

/** The least number that 1, 2… and `most` all divide. */
function leastMultiple(most: number): number {
  let multiple = 1;
  for (let next = 2; next <= most; next += 1) multiple = (multiple * next) / greatestDivisor(multiple, next);
  return multiple;
}

function greatestDivisor(one: number, other: number): number {
  return other === 0 ? one : greatestDivisor(other, one % other);
}

/** One at least of these experts examines this dossier (J6.7). */
export interface Coverage {
  readonly dossier: string;
  readonly need: string;
  readonly experts: ReadonlySet<string>;
}

/** `worst`: the largest sum of costs of one dossier's experts. `proven`: no assignment that covers everything does better. */
export type Covered =
  | {
      readonly feasible: true;
      readonly pairs: readonly Pair[];
      readonly cost: number;
      readonly worst: number;
      readonly proven: boolean;
    }
  /** Not even without the needs. */
  | { readonly feasible: false; readonly kind: 'bounds'; readonly why: Said }
  /** Possible without these needs only; `certain`: every way was tried. */
  | {
      readonly feasible: false;
      readonly kind: 'needs';
      readonly missing: readonly Coverage[];
      readonly certain: boolean;
    };

/** How many assignments are solved at most, by the number of pairs: a page waits for the answer. */
const triesFor = (pairs: number) => Math.max(6, Math.min(300, Math.round(15e6 / (pairs * pairs + 1))));

/**
 * Gives each dossier its experts, with somebody for each thing it needs known. The solver knows no such need: where its answer lacks
 * one, every expert who would bring it is tried in turn, the nearest first, and what cannot beat the best answer so far is left. That
 * best begins as an answer made step by step: one need after the other, then the rest.
 */
export function assignCovering(
  asked: Instance,
  taken: readonly Pair[],
  coverages: readonly Coverage[],
): Covered {
  const instance = withRoomFor(asked, taken);
  const costs = new Map(instance.pairs.map((one) => [pairKey(one), one.cost]));
  const first = assignWith(instance, taken, new Set());
  if (!first.feasible)
    return { feasible: false, kind: 'bounds', why: { fr: first.why.fr, en: first.why.en } };
  let [tries, isWhole] = [triesFor(instance.pairs.length), true];
  let best = byNeeds(instance, taken, coverages, costs);
  let lacking: readonly Coverage[] = [];

  const search = (fixed: readonly Pair[], barred: ReadonlySet<string>): void => {
    if (!hasRoomFor(instance, fixed)) return;
    if (tries === 0) {
      isWhole = false;
      return;
    }
    tries -= 1;
    const solved = assignWith(instance, fixed, barred);
    if (!solved.feasible) return;
    if (!solved.proven) isWhole = false;
    const found = weigh([...fixed, ...solved.assignment], costs);
    if (best !== null && !isBetter(found, best, instance.objective)) return;
    const missing = coverages.filter((one) => !covers(found.pairs, one));
    const [next] = missing;
    if (next === undefined) {
      best = found;
      return;
    }
    if (lacking.length === 0 || missing.length < lacking.length) lacking = missing;
    const out = new Set(barred);
    for (const pair of bringing(next, costs, out)) {
      search([...fixed, pair], new Set(out));
      out.add(pairKey(pair));
    }
  };
  search(taken, new Set());
  // Read through a function: the compiler does not see what the search wrote.
  const answer = ((): Weighed | null => best)();
  if (answer === null) return { feasible: false, kind: 'needs', missing: lacking, certain: isWhole };
  return { feasible: true, ...answer, proven: isWhole };
}

/** Each need in turn, exactly by itself, then the rest around them; null where a step finds no way. */
function byNeeds(
  instance: Instance,
  taken: readonly Pair[],
  coverages: readonly Coverage[],
  costs: ReadonlyMap<string, number>,
): Weighed | null {
  let fixed = taken;
  for (const need of new Set(coverages.map((one) => one.need))) {
    const open = coverages.filter((one) => one.need === need && !covers(fixed, one));
    const able = new Set(
      open.flatMap((one) => [...one.experts].map((expert) => pairKey({ ...one, expert }))),
    );
    const step = assign({
      ...instance,
      dossiers: open.map((one) => ({ id: one.dossier, reviews: 1 })),
      experts: instance.experts.map((one) => {
        const load = fixed.filter((pair) => pair.expert === one.id).length;
        return { ...one, min: 0, max: Math.max(0, one.max - load) };
      }),
      pairs: instance.pairs.filter((one) => able.has(pairKey(one))),
    });
    if (!step.feasible) return null;
    fixed = [...fixed, ...step.assignment];
  }
  if (!hasRoomFor(instance, fixed)) return null;
  const rest = assignWith(instance, fixed, new Set());
  return rest.feasible ? weigh([...fixed, ...rest.assignment], costs) : null;
}

interface Weighed {
  readonly pairs: readonly Pair[];
  readonly cost: number;
  readonly worst: number;
}

function weigh(given: readonly Pair[], costs: ReadonlyMap<string, number>): Weighed {
  const served = new Map<string, number>();
  for (const one of given)
    served.set(one.dossier, (served.get(one.dossier) ?? 0) + (costs.get(pairKey(one)) ?? 0));
  const sums = [...served.values()];
  const pairs = given.map(({ dossier, expert }) => ({ dossier, expert }));
  pairs.sort((a, b) => (pairKey(a) < pairKey(b) ? -1 : 1));
  return { pairs, cost: sums.reduce((sum, one) => sum + one, 0), worst: Math.max(0, ...sums) };
}

function isBetter(one: Weighed, other: Weighed, objective: Instance['objective']): boolean {
  if (objective === 'fair' && one.worst !== other.worst) return one.worst < other.worst;
  return one.cost < other.cost;
}

function covers(pairs: readonly Pair[], { dossier, experts }: Coverage): boolean {
  return pairs.some((one) => one.dossier === dossier && experts.has(one.expert));
}

/** The pairs that would bring what is missing, the least cost first. */
function bringing(
  { dossier, experts }: Coverage,
  costs: ReadonlyMap<string, number>,
  barred: ReadonlySet<string>,
): Pair[] {
  return [...experts]
    .map((expert) => ({ dossier, expert }))
    .filter((pair) => costs.has(pairKey(pair)) && !barred.has(pairKey(pair)))
    .sort(
      (a, b) => (costs.get(pairKey(a)) ?? 0) - (costs.get(pairKey(b)) ?? 0) || (a.expert < b.expert ? -1 : 1),
    );
}
