// Whether a year's total can stand beside earlier ones in a chart. An organisation that has not answered is not a zero.

export interface YearlyValues {
  readonly byYear: ReadonlyMap<number, bigint>;
  /** The year in which it closed. No figure is expected from then on. */
  readonly closedIn: number | null;
}

/** An organisation that stops answering is expected for this many years. */
const yearsExpected = 2;

function lastValue({ byYear, closedIn }: YearlyValues, year: number): bigint {
  if (closedIn !== null && closedIn <= year) return 0n;
  for (let earlier = year - 1; earlier >= year - yearsExpected; earlier -= 1) {
    const value = byYear.get(earlier);
    if (value !== undefined) return value;
  }
  return 0n;
}

/**
 * The incomplete years, each with the total that the missing organisations would bring it to at their last value. A year is
 * incomplete when they weigh more than a fifth, or when it falls only because they are missing.
 */
export function incompleteYears(organisations: readonly YearlyValues[]): Map<number, bigint> {
  const years = new Set(organisations.flatMap((one) => [...one.byYear.keys()]));
  const incomplete = new Map<number, bigint>();
  let previous = 0n;
  for (const year of [...years].sort((a, b) => a - b)) {
    let [known, missing] = [0n, 0n];
    for (const one of organisations) {
      const value = one.byYear.get(year);
      if (value === undefined) missing += lastValue(one, year);
      else known += value;
    }
    const isFalseFall = known < previous && known + missing >= previous;
    if (missing > 0n && (missing * 4n > known || isFalseFall)) incomplete.set(year, known + missing);
    previous = incomplete.get(year) ?? known;
  }
  return incomplete;
}
