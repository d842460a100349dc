import { z } from 'zod';
import { ok, type Result, refuse } from '#kit/base/result.ts';

/** Who may examine what, and at what cost: a pair that is absent is a conflict. Costs are integers, the lower the better. */
export interface Instance {
  readonly objective: 'cost' | 'fair';
  readonly seed: number;
  readonly dossiers: readonly { readonly id: string; readonly reviews: number }[];
  readonly experts: readonly { readonly id: string; readonly min: number; readonly max: number }[];
  readonly pairs: readonly { readonly dossier: string; readonly expert: string; readonly cost: number }[];
}

/** What is wrong with an instance, and where: `pairs.3.cost`, or the ids concerned. */
export interface InstanceFault {
  readonly code: 'SHAPE' | 'ID_TWICE' | 'PAIR_TWICE' | 'UNKNOWN_DOSSIER' | 'UNKNOWN_EXPERT' | 'MIN_ABOVE_MAX';
  readonly at: string;
}

/** Sums of costs stay exact below this. */
const costMax = 1_000_000_000;
const count = z.int().min(0).max(1_000_000);
const shape = z.object({
  objective: z.enum(['cost', 'fair']).default('fair'),
  seed: z.int().default(1),
  dossiers: z.array(z.object({ id: z.string().min(1), reviews: count })),
  experts: z.array(z.object({ id: z.string().min(1), min: count, max: count })),
  pairs: z.array(
    z.object({ dossier: z.string(), expert: z.string(), cost: z.int().min(-costMax).max(costMax) }),
  ),
});

/** Reads an instance: every fault at once. `fair` and seed 1 where they are not said. */
export function readInstance(value: unknown): Result<Instance, InstanceFault> {
  const parsed = shape.safeParse(value);
  if (!parsed.success)
    return refuse(
      ...parsed.error.issues.map((issue) => ({ code: 'SHAPE' as const, at: issue.path.join('.') })),
    );
  const { dossiers, experts, pairs } = parsed.data;
  const [known, able] = [new Set(dossiers.map((one) => one.id)), new Set(experts.map((one) => one.id))];
  const faults: InstanceFault[] = [
    ...repeated(dossiers.map((one) => one.id)).map((at) => fault('ID_TWICE', at)),
    ...repeated(experts.map((one) => one.id)).map((at) => fault('ID_TWICE', at)),
    ...repeated(pairs.map((one) => `${one.dossier} × ${one.expert}`)).map((at) => fault('PAIR_TWICE', at)),
    ...pairs.filter((one) => !known.has(one.dossier)).map((one) => fault('UNKNOWN_DOSSIER', one.dossier)),
    ...pairs.filter((one) => !able.has(one.expert)).map((one) => fault('UNKNOWN_EXPERT', one.expert)),
    ...experts.filter((one) => one.min > one.max).map((one) => fault('MIN_ABOVE_MAX', one.id)),
  ];
  return faults.length > 0 ? refuse(...faults) : ok(parsed.data);
}

function repeated(keys: readonly string[]): string[] {
  const seen = new Set<string>();
  const twice = new Set<string>();
  for (const key of keys) {
    if (seen.has(key)) twice.add(key);
    seen.add(key);
  }
  return [...twice];
}

function fault(code: InstanceFault['code'], at: string): InstanceFault {
  return { code, at };
}

/** An instance as arrays, in an order that the seed draws: rows are dossiers, columns are experts. */
export interface Matrix {
  readonly dossiers: readonly string[];
  readonly experts: readonly string[];
  readonly reviews: Int32Array;
  readonly least: Int32Array;
  readonly most: Int32Array;
  /** Row after row; `NaN` is a conflict. */
  readonly costs: Float64Array;
}

/** One bit a pair, row after row: who examines what. */
export type Chosen = Uint8Array;

/** The same arrays whatever the order of the instance’s rows: sorted by id, then shuffled by the seed (ties go either way, J6.4). */
export function matrixOf(instance: Instance): Matrix {
  const draw = drawn(instance.seed);
  const dossiers = shuffled([...instance.dossiers].sort(byId), draw);
  const experts = shuffled([...instance.experts].sort(byId), draw);
  const row = new Map(dossiers.map((one, at) => [one.id, at]));
  const column = new Map(experts.map((one, at) => [one.id, at]));
  const costs = new Float64Array(dossiers.length * experts.length).fill(Number.NaN);
  for (const { dossier, expert, cost } of instance.pairs)
    costs[(row.get(dossier) ?? 0) * experts.length + (column.get(expert) ?? 0)] = cost;
  return {
    dossiers: dossiers.map((one) => one.id),
    experts: experts.map((one) => one.id),
    reviews: Int32Array.from(dossiers, (one) => one.reviews),
    least: Int32Array.from(experts, (one) => one.min),
    most: Int32Array.from(experts, (one) => one.max),
    costs,
  };
}

export function totalCost({ costs }: Matrix, chosen: Chosen): number {
  let total = 0;
  for (let at = 0; at < chosen.length; at += 1) if (chosen[at] === 1) total += costs[at] ?? 0;
  return total;
}

/** The sum of the costs of each dossier’s experts: how it is served. */
export function servedOf({ costs, dossiers, experts }: Matrix, chosen: Chosen): Float64Array {
  const sums = new Float64Array(dossiers.length);
  for (let at = 0; at < chosen.length; at += 1) {
    const row = Math.floor(at / experts.length);
    if (chosen[at] === 1) sums[row] = (sums[row] ?? 0) + (costs[at] ?? 0);
  }
  return sums;
}

export function loadsOf({ experts }: Matrix, chosen: Chosen): Int32Array {
  const loads = new Int32Array(experts.length);
  for (let at = 0; at < chosen.length; at += 1)
    if (chosen[at] === 1) loads[at % experts.length] = (loads[at % experts.length] ?? 0) + 1;
  return loads;
}

function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

export function shuffled<T>(list: T[], draw: (below: number) => number): T[] {
  for (let at = list.length - 1; at > 0; at -= 1) {
    const other = draw(at + 1);
    const [one, two] = [list[at], list[other]];
    if (one !== undefined && two !== undefined) [list[at], list[other]] = [two, one];
  }
  return list;
}

/** Numbers below a bound, the same for the same seed (mulberry32). */
export function drawn(seed: number): (below: number) => number {
  let state = seed | 0;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * below);
  };
}
