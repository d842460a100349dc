// Shares out the places of one ranked track.
import { type Facts, factOf, rankedValue } from './condition.rules.ts';
import { compareDecimals } from './decimal.rules.ts';

export interface SortKey {
  readonly fact: string;
  readonly order: 'highest' | 'lowest';
}

export interface Competitor {
  readonly id: string;
  readonly facts: Facts;
  /** Its region, for a regional minimum. */
  readonly group?: string | null;
}

export interface Placing {
  readonly company: Competitor;
  outcome: 'admitted' | 'promoted' | 'tied' | 'outranked' | 'displaced';
  /** From 1; equals share a rank. */
  readonly rank: number;
  /** The company that a promoted one displaced, or the reverse. */
  counterpart?: string;
}

/** Best first; the companies of one tier cannot be told apart. A key that one of them lacks separates none of them. */
function tiersOf(
  companies: readonly Competitor[],
  keys: readonly SortKey[],
  read: typeof factOf,
): (readonly Competitor[])[] {
  const [key, ...next] = keys;
  if (!key || companies.length < 2) return companies.length > 0 ? [companies] : [];
  const valued: { company: Competitor; text: string; near: number }[] = [];
  for (const company of companies) {
    const text = read(company.facts, key.fact);
    if (text === null) return [companies];
    valued.push({ company, text, near: Number(text) });
  }
  const sign = key.order === 'highest' ? -1 : 1;
  valued.sort((a, b) => sign * (a.near - b.near || compareDecimals(a.text, b.text)));
  const tiers: Competitor[][] = [];
  let previous: string | null = null;
  for (const { company, text } of valued) {
    if (previous !== null && compareDecimals(previous, text) === 0) tiers.at(-1)?.push(company);
    else tiers.push([company]);
    previous = text;
  }
  return next.length === 0 ? tiers : tiers.flatMap((tier) => tiersOf(tier, next, factOf));
}

/** The highest take the places. A tier that lies across the last place is tied, and its places stay empty. */
export function rank(
  companies: readonly Competitor[],
  keys: readonly SortKey[],
  places: number,
): Placing[][] {
  let ahead = 0;
  return tiersOf(companies, keys, rankedValue).map((tier) => {
    const first = ahead + 1;
    ahead += tier.length;
    const outcome = ahead <= places ? 'admitted' : first <= places ? 'tied' : 'outranked';
    return tier.map((company) => ({ company, outcome, rank: first }));
  });
}

type Counts = Map<string, number>;

function addTo(counts: Counts, { group }: Competitor, step: number): void {
  if (group) counts.set(group, (counts.get(group) ?? 0) + step);
}

/**
 * Brings each group up to `minimum`, counting those that earlier tracks admitted. The group's best competitors replace the
 * lowest admitted companies whose own group can spare them. Where that would mean choosing among equals, the
 * candidates are tied and nobody is displaced.
 */
export function applyMinimum(
  tiers: readonly Placing[][],
  { minimum, places, earlier }: { minimum: number; places: number; earlier: readonly Competitor[] },
): void {
  const admitted = tiers.filter(([one]) => one?.outcome === 'admitted');
  const counts: Counts = new Map();
  for (const company of [...earlier, ...admitted.flat().map((one) => one.company)]) addTo(counts, company, 1);
  const empty = places - admitted.flat().length;
  // Groups whose missing places wait for a tie to be broken.
  const blocked = new Set<string>();
  const tie = (placings: readonly Placing[]): void => {
    for (const one of placings) {
      one.outcome = 'tied';
      blocked.add(one.company.group ?? '');
    }
  };
  const lacking = (group: Competitor['group']): number =>
    !group || blocked.has(group) ? 0 : minimum - (counts.get(group) ?? 0);
  for (const [index, tier] of tiers.slice(admitted.length).entries()) {
    const wanted = tier.filter((one) => lacking(one.company.group) > 0);
    if (wanted.length === 0) continue;
    const candidates: Placing[] = [];
    for (const [group, own] of Map.groupBy(wanted, (one) => one.company.group))
      if (lacking(group) < own.length) tie(own);
      else for (const one of own) candidates.push(one);
    // Only the tier that lies across the last place may fill the places left empty.
    const free = index === 0 ? Math.min(empty, candidates.length) : 0;
    const leaving = whoGivesWay(admitted, candidates.length - free, counts, minimum);
    if (leaving === 'nobody') return;
    if (leaving === 'tied') tie(candidates);
    else promote(candidates, leaving, counts);
    if (leaving !== 'tied' && free > 0 && free === empty)
      for (const one of tier)
        if (one.outcome === 'tied' && !blocked.has(one.company.group ?? '')) one.outcome = 'outranked';
  }
}

function promote(candidates: readonly Placing[], leaving: readonly Placing[], counts: Counts): void {
  for (const [index, one] of candidates.entries()) {
    one.outcome = 'promoted';
    addTo(counts, one.company, 1);
    const other = leaving[index];
    if (!other) continue;
    other.outcome = 'displaced';
    addTo(counts, other.company, -1);
    one.counterpart = other.company.id;
    other.counterpart = one.company.id;
  }
}

function whoGivesWay(
  admitted: readonly Placing[][],
  needed: number,
  counts: Counts,
  minimum: number,
): Placing[] | 'tied' | 'nobody' {
  const leaving: Placing[] = [];
  const taken: Counts = new Map();
  const spare = ({ company: { group } }: Placing): number =>
    group ? (counts.get(group) ?? 0) - (taken.get(group) ?? 0) - minimum : 1;
  for (let index = admitted.length - 1; index >= 0 && leaving.length < needed; index -= 1) {
    const able = admitted[index]?.filter((one) => one.outcome === 'admitted' && spare(one) > 0) ?? [];
    for (const one of able) addTo(taken, one.company, 1);
    if (leaving.length + able.length > needed || able.some((one) => spare(one) < 0)) return 'tied';
    for (const one of able) leaving.push(one);
  }
  return leaving.length === needed ? leaving : 'nobody';
}
