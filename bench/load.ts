/** The middle value; the list is not empty. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}

/** The value below which this share of the values lies; the list is not empty. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}

/** « p50 12 ms, p99 40 ms, max 42 ms ». */
export function delayLine(delaysMs: readonly number[]): string {
  const f = (share: number) => `${quantile(delaysMs, share).toFixed(0)} ms`;
  return `p50 ${f(0.5)}, p99 ${f(0.99)}, max ${f(1)}`;
}

/** « 0.42 (0.40–0.45) »: the median of ratios taken pair by pair, with the extremes. */
export function ratioLine(ratios: readonly number[]): string {
  const f = (value: number) => value.toFixed(2);
  return `${f(median(ratios))} (${f(Math.min(...ratios))}–${f(Math.max(...ratios))}, ${ratios.length} pairs)`;
}

/** Each side's results. The side that goes first changes at each round. */
export async function inTurns<Side, Result>(
  sides: readonly Side[],
  rounds: number,
  measure: (side: Side) => Promise<Result>,
): Promise<Result[][]> {
  const all = sides.map((side) => ({ side, results: [] as Result[] }));
  for (let round = 0; round < rounds; round += 1)
    for (const { side, results } of round % 2 === 0 ? all.toReversed() : all)
      results.push(await measure(side));
  return all.map(({ results }) => results);
}
