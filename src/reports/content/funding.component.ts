import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { factKinds, quantityText } from '#register/public.ts';
import { both, type Measure, noText } from '../core/rules.ts';
import { measuresFrom } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';
import { companyPerimeter, sourcesText } from './register.component.ts';

/** The funds by stage and the largest rounds. No confidential round is in either. */
export function fundingMeasures({ register, today }: YearData): Measure[] {
  const { byStage, largest } = register.funding;
  const raised = register.totals.find((one) => one.type === 'round');
  if (!raised || largest.length === 0) return [];
  const measure = measuresFrom('funding', {
    perimeter: both((lang) => `${companyPerimeter(register)[lang]} ${raised.indicator.counted[lang]}`),
    source: both((lang) => sourcesText(raised.total.sources, lang)),
    day: today,
  });
  const bars = byStage.map(({ name, cents }) => ({
    label: name,
    value: Number(cents),
    text: both((lang) => quantityText('round', cents, lang)),
  }));
  const head = w.roundHead.fr.map((_, rank) => both((lang) => w.roundHead[lang][rank] ?? ''));
  const rows = largest.map(({ name, cents, fact }) => [
    both(() => name),
    both((lang) => quantityText('round', cents, lang)),
    fact.kind ? factKinds[fact.kind] : noText,
    both((lang) => formatPartialDate(fact.date, lang)),
  ]);
  const chart = { ...measure('fundsByStage', { kind: 'chart', bars }), covered: raised.total.known };
  return [...(bars.length > 1 ? [chart] : []), measure('largestRounds', { kind: 'table', head, rows })];
}
