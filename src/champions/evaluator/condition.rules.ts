import { compareDecimals, distanceBetween } from './decimal.rules.ts';

export const operators = ['>', '>=', '<', '<=', '='] as const;
export type Operator = (typeof operators)[number];

/** A threshold as one source gives it. */
export interface Reading {
  readonly value: string;
  readonly source: string;
}

/** `values` replaces `value` when sources disagree on the threshold, and is null when none gives it. */
export type Comparison = { readonly fact: string; readonly op: Operator } & (
  | { readonly value: string }
  | { readonly values: readonly Reading[] | null }
);

export type Condition =
  Comparison | { readonly all: readonly Condition[] } | { readonly any: readonly Condition[] };

/** Both ends are included. `high` is null for « 250 or more ». */
export interface Range {
  readonly low: string;
  readonly high: string | null;
  /** Its lower end can take a place. Absent in snapshots of formulas before version 5, which keep their result. */
  readonly isRanked?: true;
}

/** Holds, by fact, the range of a value that is not known exactly. A symbol, since a fact may have any name. */
export const ranges: unique symbol = Symbol('ranges');

/** Decimal strings; null or absent is unknown. */
export interface Facts extends Readonly<Record<string, string | null>> {
  readonly [ranges]?: ReadonlyMap<string, Range>;
}

/** Null is unknown. */
export type Truth = boolean | null;

export function factOf(facts: Facts, name: string): string | null {
  return Object.hasOwn(facts, name) ? (facts[name] ?? null) : null;
}

/** What a company is ranked by: its exact value, or else the least that it can be. */
export function rankedValue(facts: Facts, name: string): string | null {
  const known = knownOf(facts, name);
  if (known === null || typeof known === 'string') return known;
  return known.isRanked ? known.low : null;
}

function knownOf(facts: Facts, name: string): string | Range | null {
  return factOf(facts, name) ?? facts[ranges]?.get(name) ?? null;
}

export function evaluate(condition: Condition, facts: Facts): Truth {
  if ('fact' in condition) return compare(condition, knownOf(facts, condition.fact));
  const decides = 'any' in condition;
  let result: Truth = !decides;
  for (const part of partsOf(condition)) {
    const truth = evaluate(part, facts);
    if (truth === decides) return decides;
    if (truth === null) result = null;
  }
  return result;
}

/** Whether enough facts are known for the condition to hold under some thresholds. */
export function mayHold(condition: Condition, facts: Facts): boolean {
  if ('fact' in condition) return knownOf(facts, condition.fact) !== null;
  const holds = (part: Condition): boolean => mayHold(part, facts);
  return 'all' in condition ? condition.all.every(holds) : condition.any.some(holds);
}

/** With conflicting thresholds, the result is known only if they all give the same. */
function compare(comparison: Comparison, value: string | Range | null): Truth {
  if (value === null) return null;
  if ('value' in comparison) return truthOf(value, comparison.op, comparison.value);
  const results = new Set(comparison.values?.map((one) => truthOf(value, comparison.op, one.value)));
  return results.size === 1 && !results.has(null) ? results.has(true) : null;
}

/** A range decides when all its values give the same result. */
function truthOf(value: string | Range, op: Operator, threshold: string): Truth {
  if (typeof value === 'string') return holds(value, op, threshold);
  const atLow = holds(value.low, op, threshold);
  const atHigh = value.high === null ? op.startsWith('>') : holds(value.high, op, threshold);
  if (atLow !== atHigh) return null;
  if (op !== '=' || atLow) return atLow;
  const isInside =
    holds(value.low, '<', threshold) && (value.high === null || holds(value.high, '>', threshold));
  return isInside ? null : false;
}

function holds(value: string, op: Operator, threshold: string): boolean {
  const order = compareDecimals(value, threshold);
  if (order === 0) return op !== '>' && op !== '<';
  return op[0] === (order > 0 ? '>' : '<');
}

function partsOf(condition: Exclude<Condition, Comparison>): readonly Condition[] {
  return 'all' in condition ? condition.all : condition.any;
}

/** The comparisons that make a condition false, or that leave it unknown. None for a true one. */
export function unmetComparisons(condition: Condition, facts: Facts): Comparison[] {
  const found: Comparison[] = [];
  const truth = evaluate(condition, facts);
  if (truth !== true) collect(condition, facts, truth, found);
  return found;
}

function collect(condition: Condition, facts: Facts, truth: Truth, found: Comparison[]): void {
  if ('fact' in condition) found.push(condition);
  else
    for (const part of partsOf(condition))
      if (evaluate(part, facts) === truth) collect(part, facts, truth, found);
}

/** What a false comparison lacks to reach its nearest threshold; "0" on a strict bound. Null for any other. */
export function distanceOf(comparison: Comparison, facts: Facts): string | null {
  const value = factOf(facts, comparison.fact);
  if (value === null || compare(comparison, value) !== false) return null;
  if ('value' in comparison) return distanceBetween(value, comparison.value);
  return comparison.values?.map((one) => distanceBetween(value, one.value)).sort(compareDecimals)[0] ?? null;
}

/** The same condition, where each conflict in which `source` takes part is settled in its favour. */
export function accordingTo(condition: Condition, source: string): Condition {
  if ('all' in condition) return { all: condition.all.map((one) => accordingTo(one, source)) };
  if ('any' in condition) return { any: condition.any.map((one) => accordingTo(one, source)) };
  const reading = 'values' in condition && condition.values?.find((one) => one.source === source);
  return reading ? { fact: condition.fact, op: condition.op, value: reading.value } : condition;
}
