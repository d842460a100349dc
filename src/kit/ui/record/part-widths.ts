/** In hundredths of the bar. A smaller part would not be seen, and would read as zero. */
const smallestWidth = 1;

export interface PartPlace {
  readonly x: number;
  readonly width: number;
}

/** Where each value goes on a bar that is 100 wide. Zero and negative values take no room. */
export function partWidths(values: readonly number[]): PartPlace[] {
  const total = sum(values.map((value) => Math.max(value, 0)));
  const widths = values.map((value) => (value > 0 ? Math.max((100 * value) / total, smallestWidth) : 0));
  const scale = total > 0 ? 100 / sum(widths) : 0;
  return widths.map((width, rank) => ({
    x: rounded(sum(widths.slice(0, rank)) * scale),
    width: rounded(width * scale),
  }));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
