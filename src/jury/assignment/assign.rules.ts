import type { Said } from '#kit/base/i18n.ts';
import {
  countGroups,
  explainer,
  type Impossible,
  impossible,
  isConnected,
  saidImpossible,
} from './explain.rules.ts';
import { fairest } from './fair.rules.ts';
import { type Chosen, type Instance, type Matrix, matrixOf, servedOf, totalCost } from './instance.rules.ts';
import { leastCost } from './least-cost.rules.ts';

/** Looked at for each try: beyond this many, what is not connected stays so. */
const triesMax = 20_000;

/**
 * Joins groups of reviews that no expert links, where that costs nothing: two reviews exchange their experts, at the same total and with
 * nobody worse served than `worst`. Loads stay as they are.
 */
export function connected(matrix: Matrix, start: Chosen, worst = Number.POSITIVE_INFINITY): Chosen {
  const { costs, experts } = matrix;
  const columns = experts.length;
  const chosen = start.slice();
  let groups = countGroups(matrix, chosen);
  let tries = 0;
  const reviews = (): number[] => [...chosen.keys()].filter((at) => chosen[at] === 1);
  for (let again = true; again && groups > 1;) {
    again = false;
    const list = reviews();
    for (const one of list) {
      for (const other of list) {
        if (other <= one || groups <= 1 || chosen[one] === 0 || chosen[other] === 0) continue;
        const [a, b] = [
          one - (one % columns) + (other % columns),
          other - (other % columns) + (one % columns),
        ];
        const isOpen = chosen[a] === 0 && chosen[b] === 0 && one % columns !== other % columns;
        const before = (costs[one] ?? 0) + (costs[other] ?? 0);
        if (!isOpen || (costs[a] ?? 0) + (costs[b] ?? 0) !== before) continue;
        tries += 1;
        if (tries > triesMax) return chosen;
        exchange(chosen, [one, other], [a, b]);
        const now = countGroups(matrix, chosen);
        if (now < groups && Math.max(...servedOf(matrix, chosen)) <= worst) {
          groups = now;
          again = true;
        } else exchange(chosen, [a, b], [one, other]);
      }
    }
  }
  return chosen;
}

function exchange(chosen: Chosen, out: readonly number[], into: readonly number[]): void {
  for (const at of out) chosen[at] = 0;
  for (const at of into) chosen[at] = 1;
}

export interface AssignedPair {
  readonly dossier: string;
  readonly expert: string;
  readonly why: Said;
}

/** `worst`: the largest sum of costs of one dossier’s experts. `proven`: no assignment does better by the objective. */
export type Assignment =
  | {
      readonly feasible: true;
      readonly cost: number;
      readonly worst: number;
      readonly proven: boolean;
      readonly connected: boolean;
      readonly assignment: readonly AssignedPair[];
    }
  | { readonly feasible: false; readonly why: Said & Impossible };

/**
 * Gives each dossier its experts: everyone between their bounds, no conflict. `cost`: the total is the least there is. `fair`: the
 * worst-served dossier is served as well as possible first (J6.6), then the total is brought down. The same instance and seed give the same answer.
 */
export function assign(instance: Instance): Assignment {
  const matrix = matrixOf(instance);
  const solved = leastCost(matrix);
  if (solved.kind !== 'solved') {
    const why = impossible(matrix, solved);
    return { feasible: false, why: { ...saidImpossible(why), ...why } };
  }
  if (instance.objective === 'cost') return answer(matrix, connected(matrix, solved.chosen), true);
  const fair = fairest(matrix, solved.chosen);
  return answer(matrix, connected(matrix, fair.chosen, fair.worst), fair.proven);
}

function answer(matrix: Matrix, chosen: Chosen, proven: boolean): Assignment {
  const why = explainer(matrix, chosen);
  const pairs: AssignedPair[] = [];
  matrix.dossiers.forEach((dossier, row) => {
    matrix.experts.forEach((expert, column) => {
      if (chosen[row * matrix.experts.length + column] === 1)
        pairs.push({ dossier, expert, why: why(row, column) });
    });
  });
  pairs.sort((a, b) => compare(a.dossier, b.dossier) || compare(a.expert, b.expert));
  const served = servedOf(matrix, chosen);
  return {
    feasible: true,
    cost: totalCost(matrix, chosen),
    worst: served.length === 0 ? 0 : served.reduce((most, one) => Math.max(most, one)),
    ...{ proven, connected: isConnected(matrix, chosen), assignment: pairs },
  };
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
