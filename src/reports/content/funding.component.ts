import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { factKinds, type fundingOf, quantityText } from '#register/public.ts';
import { both, type Measure, noText } from '../core/rules.ts';
import { measuresFrom, type Origin } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';
import { companyPerimeter, sourcesText } from './register.component.ts';

/** What a report says of its rounds. */
export interface Rounds extends ReturnType<typeof fundingOf> {
  readonly sources: readonly string[];
  readonly companies: number;
}

export function yearRounds({ register }: YearData): Rounds {
  const total = register.totals.find((one) => one.type === 'round')?.total;
  return { ...register.funding, sources: total?.sources ?? [], companies: total?.known ?? 0 };
}

export function fundingOrigin({ register, today }: YearData, { sources }: Rounds): Origin {
  const counted = register.totals.find((one) => one.type === 'round')?.indicator.counted ?? noText;
  return {
    perimeter: both((lang) => `${companyPerimeter(register)[lang]} ${counted[lang]}`),
    source: both((lang) => sourcesText(sources, lang)),
    day: today,
  };
}

/** The funds by stage and the largest rounds. No confidential round is in either. */
export function fundingMeasures(data: YearData, rounds: Rounds): Measure[] {
  const { byStage, largest } = rounds;
  if (largest.length === 0) return [];
  const measure = measuresFrom('funding', fundingOrigin(data, rounds));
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
  const chart = { ...measure('fundsByStage', { kind: 'chart', bars }), covered: rounds.companies };
  return [...(bars.length > 1 ? [chart] : []), measure('largestRounds', { kind: 'table', head, rows })];
}
