import { addMonths, lastDay } from '#kit/dates/calendar.ts';
import type { DepositFigure } from '../../model/deposit-content.rules.ts';

type Measured = Pick<DepositFigure, 'value' | 'text' | 'asOf'>;

/** Public statistics often come out more than a year late. */
const recentMonths = 24;

/** A renewal's figure is old if it dates from over two years ago, or if the earlier dossier already presented it. */
export function isOldFigure(figure: Measured, presentedBefore: readonly Measured[], today: string): boolean {
  if (figure.asOf !== null && lastDay(figure.asOf) < addMonths(today, -recentMonths)) return true;
  return presentedBefore.some(
    (one) => one.asOf === figure.asOf && one.value === figure.value && one.text?.fr === figure.text?.fr,
  );
}

/** Those of the latest date, if it is later than the figure's. Several sources may share it. */
export function newerFigures<Other extends Measured>(figure: Measured, others: readonly Other[]): Other[] {
  const day = ({ asOf }: Measured): string => (asOf === null ? '' : lastDay(asOf));
  const latest = others.map(day).sort().at(-1) ?? '';
  return latest > day(figure) ? others.filter((one) => day(one) === latest) : [];
}
