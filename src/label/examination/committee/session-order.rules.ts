import { drawn, shuffled } from '#jury/public.ts';

/** A dossier to be heard, and the members whom an interest keeps out of it. */
export interface HeardItem {
  readonly key: string;
  readonly keptOut: readonly string[];
}

export interface SessionOrder {
  readonly order: readonly string[];
  /** Members who leave or come back between one dossier and the next, added up over the session. */
  readonly changes: number;
  /** The same in the order given, around the same imposed positions. */
  readonly alphabetical: number;
  /** Exact: no order has fewer. Searched: none was found. */
  readonly method: 'exact' | 'searched';
}

/** Up to this many dossiers, the order is the best there is (JRY-18). */
export const exactUpTo = 10;

/** Of a search that cannot try every order: how many times it starts again. */
const starts = 12;

/**
 * The order of a session in which members kept out by an interest change as little as possible from one dossier to the next
 * (J9.1, J9.2: the sum of |C(k) Δ C(k+1)|). `items` come in alphabetical order, which is kept where it costs nothing;
 * `pinned` gives the position, from 1, that the office imposes on a dossier. The same input and seed give the same order.
 */
export function sessionOrder(
  items: readonly HeardItem[],
  pinned: ReadonlyMap<string, number>,
  seed: number,
): SessionOrder {
  const apart = items.map((one) => items.map((other) => difference(one.keptOut, other.keptOut)));
  const forced = forcedPositions(items, pinned);
  const given = aroundPins(items, forced);
  const method = items.length <= exactUpTo ? 'exact' : 'searched';
  const best = method === 'exact' ? fewest(apart, forced) : searched(apart, forced, given, seed);
  return {
    order: best.map((index) => items[index]?.key ?? ''),
    changes: total(apart, best),
    alphabetical: total(apart, given),
    method,
  };
}

/** Imposed positions that cannot be: out of the session, or two dossiers in one place. Keys of the dossiers at fault. */
export function impossiblePins(count: number, pinned: ReadonlyMap<string, number>): string[] {
  const seen = new Map<number, string>();
  const wrong: string[] = [];
  for (const [key, position] of pinned) {
    if (!Number.isInteger(position) || position < 1 || position > count || seen.has(position))
      wrong.push(key);
    seen.set(position, key);
  }
  return wrong;
}

/** How many members are kept out of one and not of the other. */
export function difference(one: readonly string[], other: readonly string[]): number {
  const [a, b] = [new Set(one), new Set(other)];
  return [...a].filter((id) => !b.has(id)).length + [...b].filter((id) => !a.has(id)).length;
}

type Apart = readonly (readonly number[])[];
/** By position: the item imposed there, or null. */
type Forced = readonly (number | null)[];

function between(apart: Apart, one: number | null, other: number): number {
  return one === null ? 0 : (apart[one]?.[other] ?? 0);
}

function total(apart: Apart, order: readonly number[]): number {
  return order.reduce((sum, item, index) => sum + between(apart, order[index - 1] ?? null, item), 0);
}

function forcedPositions(items: readonly HeardItem[], pinned: ReadonlyMap<string, number>): Forced {
  const places: (number | null)[] = items.map(() => null);
  for (const [index, item] of items.entries()) {
    const position = pinned.get(item.key);
    if (position !== undefined) places[position - 1] = index;
  }
  return places;
}

/** The free items, in the order given, in the places left. */
function aroundPins(items: readonly unknown[], forced: Forced, free = freeItems(items.length, forced)) {
  const rest = [...free];
  return forced.map((one) => one ?? rest.shift() ?? 0);
}

function freeItems(count: number, forced: Forced): number[] {
  return Array.from({ length: count }, (_, index) => index).filter((index) => !forced.includes(index));
}

/** Every order is weighed, by sets of dossiers heard already; of equal ones, the first in alphabetical order. */
function fewest(apart: Apart, forced: Forced): number[] {
  const free = freeItems(apart.length, forced);
  const known = new Map<string, number>();
  const choices = (position: number, heard: number): readonly number[] => {
    const imposed = forced[position];
    if (imposed !== null && imposed !== undefined) return [imposed];
    return free.filter((item) => (heard & (1 << item)) === 0);
  };
  /** The least that remains to be paid from this position on. */
  const rest = (position: number, heard: number, last: number | null): number => {
    if (position === apart.length) return 0;
    const key = `${position} ${heard} ${last}`;
    const before = known.get(key);
    if (before !== undefined) return before;
    const costs = choices(position, heard).map(
      (item) => between(apart, last, item) + rest(position + 1, heard | (1 << item), item),
    );
    const least = Math.min(...costs);
    known.set(key, least);
    return least;
  };
  const order: number[] = [];
  let heard = 0;
  while (order.length < apart.length) {
    const last = order.at(-1) ?? null;
    const least = rest(order.length, heard, last);
    const next = choices(order.length, heard).find(
      (item) => between(apart, last, item) + rest(order.length + 1, heard | (1 << item), item) === least,
    );
    order.push(next ?? 0);
    heard |= 1 << (next ?? 0);
  }
  return order;
}

/** Starts from the order given, so that it is never worse; then from seeded ones, each bettered until no move helps. */
function searched(apart: Apart, forced: Forced, given: readonly number[], seed: number): number[] {
  const below = drawn(seed);
  let best = bettered(apart, forced, given);
  for (let start = 1; start < starts; start += 1) {
    const free = shuffled(freeItems(apart.length, forced), below);
    const found = bettered(apart, forced, aroundPins(apart, forced, free));
    if (total(apart, found) < total(apart, best)) best = found;
  }
  return best;
}

/** Moves one free dossier elsewhere among the free places, as long as it lowers the sum. */
function bettered(apart: Apart, forced: Forced, from: readonly number[]): number[] {
  const free = from.filter((item) => !forced.includes(item));
  const whole = (order: readonly number[]) => aroundPins(apart, forced, [...order]);
  let best = free;
  let cost = total(apart, whole(best));
  for (let moved = true; moved;) {
    moved = false;
    for (let one = 0; one < free.length; one += 1)
      for (let place = 0; place < free.length; place += 1) {
        const tried = best.toSpliced(one, 1);
        tried.splice(place, 0, best[one] ?? 0);
        const price = total(apart, whole(tried));
        if (price >= cost) continue;
        [best, cost, moved] = [tried, price, true];
      }
  }
  return whole(best);
}

/** A dossier that may be put on the sitting. */
export interface PlacedDossier {
  readonly slug: string;
  /** Persons whom a conflict keeps out, members or not. */
  readonly conflicts: readonly string[];
}

export interface PlannedItem {
  readonly slug: string;
  readonly position: number;
  /** Members kept out of it. */
  readonly keptOut: readonly string[];
  /** Those who go out, and come back, between the dossier before and this one. */
  readonly leaving: readonly string[];
  readonly returning: readonly string[];
  /** Members who may take part, and how many the quorum asks for (JRY-19). */
  readonly mayTakePart: number;
  readonly required: number;
}

export interface SessionPlan {
  readonly order: SessionOrder;
  readonly items: readonly PlannedItem[];
}

/** The same for the same session: nothing is drawn anew when the page is read again. */
const seed = 2014;

export type PlanCode =
  'NO_COMMITTEE' | 'NOTHING_TO_PLACE' | 'PIN_INVALID' | 'QUORUM_OUT_OF_REACH' | 'CHAIR_KEPT_OUT';

/** What the page shows and what the act writes: one order, with who moves and whether the quorum can be reached. */
export function planSession(
  dossiers: readonly PlacedDossier[],
  members: readonly string[],
  pinned: ReadonlyMap<string, number>,
  requiredOf: (members: number) => number,
): SessionPlan {
  const sits = new Set(members);
  const heard: HeardItem[] = dossiers.map(({ slug, conflicts }) => ({
    key: slug,
    keptOut: conflicts.filter((person) => sits.has(person)),
  }));
  const wrong = new Set(impossiblePins(dossiers.length, pinned));
  const lawful = new Map([...pinned].filter(([slug]) => !wrong.has(slug)));
  const order = sessionOrder(heard, lawful, seed);
  const outOf = (slug: string | undefined) => heard.find((one) => one.key === slug)?.keptOut ?? [];
  const items = order.order.map((slug, index) => {
    const keptOut = outOf(slug);
    const before = outOf(order.order[index - 1]);
    return {
      ...{ slug, position: index + 1, keptOut },
      leaving: keptOut.filter((person) => !before.includes(person)),
      returning: before.filter((person) => !keptOut.includes(person)),
      mayTakePart: members.length - keptOut.length,
      required: requiredOf(members.length),
    };
  });
  return { order, items };
}

/** Everything that keeps this plan from being made a sitting; `slug` names the dossier concerned. */
export function planObjections(
  plan: SessionPlan,
  given: {
    readonly members: number;
    readonly pinned: ReadonlyMap<string, number>;
    readonly president: string | null;
  },
): { readonly code: PlanCode; readonly slug: string | null }[] {
  if (given.members === 0) return [{ code: 'NO_COMMITTEE', slug: null }];
  if (plan.items.length === 0) return [{ code: 'NOTHING_TO_PLACE', slug: null }];
  const found: { code: PlanCode; slug: string | null }[] = impossiblePins(
    plan.items.length,
    given.pinned,
  ).map((slug) => ({ code: 'PIN_INVALID', slug }));
  for (const item of plan.items) {
    if (item.mayTakePart < item.required) found.push({ code: 'QUORUM_OUT_OF_REACH', slug: item.slug });
    // The president keeps the desk of the whole sitting and proclaims every result.
    if (given.president !== null && item.keptOut.includes(given.president))
      found.push({ code: 'CHAIR_KEPT_OUT', slug: item.slug });
  }
  return found;
}
