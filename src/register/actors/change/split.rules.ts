// Tells growth from a longer list. Each company is in one part of a change, so the parts add up to it.

export const changeParts = ['same', 'founded', 'listed', 'closed'] as const;
export type ChangePart = (typeof changeParts)[number];

/** A company's figure. `high` equals `value` for an exact one, and is null for a bracket without an upper end. */
export interface Measured {
  readonly value: number;
  readonly high: number | null;
  readonly year: number;
}

/** A company at two dates. One that has left the directory is not named. */
export interface ComparedCompany {
  readonly slug: string | null;
  readonly name: string | null;
  readonly siren: string | null;
  /** Whether it was listed and active at each date, with or without a figure. */
  readonly wasThere: boolean;
  readonly isThere: boolean;
  readonly before: Measured | null;
  readonly after: Measured | null;
  readonly isFoundedSince: boolean;
}

export interface ChangeLine extends ComparedCompany {
  readonly part: ChangePart;
  readonly change: number;
}

/** A total at one date. With brackets, `value` is its floor. */
export interface Level {
  readonly value: number;
  readonly ceiling: number | null;
  /** How many companies have a figure, out of how many. Null for a total that was only declared. */
  readonly known: number | null;
  readonly of: number | null;
  readonly inBrackets: number;
  /** Of its latest figure. */
  readonly year: number | null;
}

/** Of the companies that have an exact figure at both dates, and were measured again. */
interface Growth {
  readonly companies: number;
  readonly before: number;
  readonly after: number;
  readonly rate: number | null;
}

export interface Split {
  readonly before: Level | null;
  readonly after: Level | null;
  /** Null unless both totals are known. */
  readonly change: number | null;
  readonly parts: Readonly<Record<ChangePart, { readonly change: number; readonly companies: number }>>;
  readonly growth: Growth | null;
  /** False when every figure is still the first date's. */
  readonly isMeasured: boolean;
  /** How many companies are left out of the baseline, because their first figure is no longer public. */
  readonly withheld: number;
}

export function isExact({ value, high }: Measured): boolean {
  return value === high;
}

/** Exact to the six decimals that a figure may have. */
function sum<Item>(items: readonly Item[], of: (item: Item) => number): number {
  return Number(items.reduce((total, item) => total + of(item), 0).toFixed(6));
}

export function isMeasuredAgain({ before, after }: ComparedCompany): boolean {
  return before?.year !== after?.year || before?.value !== after?.value || before?.high !== after?.high;
}

function partOf({ before, after, isFoundedSince }: ComparedCompany): ChangePart {
  if (after === null) return 'closed';
  if (before === null) return isFoundedSince ? 'founded' : 'listed';
  // From « 10 to 19 » to 18, nobody may have been hired: the company is only better measured.
  const isSubtractable = (isExact(before) && isExact(after)) || before.value === after.value;
  return isSubtractable ? 'same' : 'listed';
}

function hasFigure({ before, after }: ComparedCompany): boolean {
  return before !== null || after !== null;
}

function changeOf({ before, after }: ComparedCompany): number {
  return sum([after?.value ?? 0, -(before?.value ?? 0)], Number);
}

/** The companies that have a figure at either date, each with its part. */
export function changeLines(companies: readonly ComparedCompany[]): ChangeLine[] {
  return companies.filter(hasFigure).map((one) => ({ ...one, part: partOf(one), change: changeOf(one) }));
}

export function addLevels(levels: readonly Level[], of: number): Level {
  return {
    value: sum(levels, (one) => one.value),
    ceiling: levels.some((one) => one.ceiling === null) ? null : sum(levels, (one) => one.ceiling ?? 0),
    known: sum(levels, (one) => one.known ?? 0),
    of,
    inBrackets: sum(levels, (one) => one.inBrackets),
    year: levels.reduce((latest, one) => Math.max(latest, one.year ?? 0), 0) || null,
  };
}

function levelOf(figures: readonly (Measured | null)[]): Level {
  const levels = figures
    .filter((one) => one !== null)
    .map((one) => ({
      value: one.value,
      ceiling: one.high,
      known: 1,
      of: 1,
      inBrackets: isExact(one) ? 0 : 1,
      year: one.year,
    }));
  return addLevels(levels, figures.length);
}

/** The sums of some companies. Those of several groups can be added without keeping their companies. */
export interface Tally extends Pick<Split, 'parts' | 'isMeasured' | 'withheld'> {
  readonly before: Level;
  readonly after: Level;
  readonly growth: Omit<Growth, 'rate'>;
}

function byPart(of: (part: ChangePart) => Split['parts'][ChangePart]): Split['parts'] {
  return { same: of('same'), founded: of('founded'), listed: of('listed'), closed: of('closed') };
}

export function tallyOf(companies: readonly ComparedCompany[], withheld = 0): Tally {
  const lines = Object.groupBy(companies.filter(hasFigure), partOf);
  const grown = (lines.same ?? []).filter(
    (one) => one.before && one.after && isExact(one.before) && isExact(one.after) && isMeasuredAgain(one),
  );
  return {
    before: levelOf(companies.filter((one) => one.wasThere).map((one) => one.before)),
    after: levelOf(companies.filter((one) => one.isThere).map((one) => one.after)),
    parts: byPart((part) => ({
      change: sum(lines[part] ?? [], changeOf),
      companies: lines[part]?.length ?? 0,
    })),
    growth: {
      companies: grown.length,
      before: sum(grown, (one) => one.before?.value ?? 0),
      after: sum(grown, (one) => one.after?.value ?? 0),
    },
    isMeasured: companies.some(isMeasuredAgain),
    withheld,
  };
}

/** The split of groups that have no company in common. */
export function splitOf(tallies: readonly Tally[]): Split {
  const total = (side: 'before' | 'after'): Level =>
    addLevels(
      tallies.map((one) => one[side]),
      sum(tallies, (one) => one[side].of ?? 0),
    );
  const [first, last] = [total('before'), total('after')];
  const before = first.known ? first : null;
  // Zero is known only when every company has closed or gone.
  const after = last.known || (before && last.of === 0) ? last : null;
  const grown = {
    companies: sum(tallies, (one) => one.growth.companies),
    before: sum(tallies, (one) => one.growth.before),
    after: sum(tallies, (one) => one.growth.after),
  };
  const rate = grown.before > 0 ? (grown.after - grown.before) / grown.before : null;
  return {
    before,
    after,
    change: before && after && sum([after.value, -before.value], Number),
    parts: byPart((part) => ({
      change: sum(tallies, (one) => one.parts[part].change),
      companies: sum(tallies, (one) => one.parts[part].companies),
    })),
    growth: grown.companies > 0 ? { ...grown, rate } : null,
    isMeasured: tallies.some((one) => one.isMeasured),
    withheld: sum(tallies, (one) => one.withheld),
  };
}

/** One company from its listings in several directories: at each date its most recent figure, and the higher of two for one year. */
export function countedOnce(first: ComparedCompany, second: ComparedCompany): ComparedCompany {
  const best = (side: 'before' | 'after'): Measured | null =>
    [first[side], second[side]]
      .filter((one) => one !== null)
      .sort((a, b) => b.year - a.year || b.value - a.value)[0] ?? null;
  return {
    ...(first.name === null ? second : first),
    wasThere: first.wasThere || second.wasThere,
    isThere: first.isThere || second.isThere,
    before: best('before'),
    after: best('after'),
    isFoundedSince: first.isFoundedSince || second.isFoundedSince,
  };
}
