// The numbers of a chart that PowerPoint draws, and labels, from its own workbook.
import type { SlideBar } from './slides.ts';

/** A French figure, such as « 1 200,5 M€ ». */
const printed = /(?<whole>\d[\d\s]*)(?:,(?<decimals>\d+))?(?<unit>[^\d"]*)$/;

/** Values in the unit in which the smallest is printed, and the Excel format that prints them so. They may have been cents or shares. */
export function chartNumbers(items: readonly SlideBar[]): { values: number[]; format: string } {
  const read = items.map(({ value, text }) => {
    const { whole = '', decimals = '', unit = '' } = printed.exec(text)?.groups ?? {};
    return {
      value: value ?? 0,
      shown: Number(`${whole.replace(/\s/g, '')}.${decimals}0`),
      decimals,
      unit: unit.trim(),
    };
  });
  const [smallest] = read.filter((one) => one.value > 0 && one.shown > 0).sort((a, b) => a.value - b.value);
  const scale = smallest ? 10 ** Math.round(Math.log10(smallest.value / smallest.shown)) : 1;
  const places = Math.max(
    0,
    ...read.filter((one) => one.unit === smallest?.unit).map((one) => one.decimals.length),
  );
  return {
    values: read.map((one) => Number((one.value / scale).toFixed(places))),
    format: `[$-40C]#,##0${places > 0 ? `.${'0'.repeat(places)}` : ''}${smallest?.unit ? `"\u00a0${smallest.unit}"` : ''}`,
  };
}
