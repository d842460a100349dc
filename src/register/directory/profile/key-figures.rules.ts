import type { Lang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { FactsByType } from '#register/actors/figures/data/fact.rules.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import { type ActorFigure, unitAfter } from '#register/actors/model/figure.rules.ts';
import { type Indicator, periodSaid } from '#register/actors/model/indicator.rules.ts';
import {
  type HeadlineType,
  headlineOf,
  headlineText,
  headlineTypes,
  yearTotals,
} from './company-figures.rules.ts';

export interface KeyFigure {
  readonly label: string;
  readonly value: string;
  /** Its unit, or its growth. */
  readonly detail: string | null;
  /** Its period. */
  readonly note: string;
  /** Where its source is given, from the actor's address. */
  readonly source: string;
  /** The last years' values as shares of the largest, null where unknown. Empty unless two years are known. */
  readonly trend: readonly (number | null)[];
}

interface IndicatorYears {
  readonly indicator: Indicator;
  /** The most recent first, each with its shown figure first. */
  readonly years: readonly { readonly figures: readonly ActorFigure[] }[];
}

const keyFiguresMax = 4;

function trendOf(facts: FactsByType, type: HeadlineType, day: string): KeyFigure['trend'] {
  const totals = yearTotals([facts], type, day).map(({ total }) => (total === null ? null : Number(total)));
  const known = totals.filter((total) => total !== null);
  const largest = Math.max(0, ...known);
  return known.length < 2 || largest === 0
    ? []
    : totals.map((total) => (total === null ? null : total / largest));
}

/** What is known of a company's rounds, turnover and headcount, then the latest values of the territory's own indicators. */
export function keyFigures(
  facts: FactsByType,
  indicators: readonly IndicatorYears[],
  day: string,
  lang: Lang,
): KeyFigure[] {
  const headlines = headlineTypes.map((type) => headlineOf(facts, type, day));
  const company = headlines.flatMap((one) => {
    const { label, value, growth, note } = headlineText(one, lang);
    const last = one.facts.at(-1);
    return value === null
      ? []
      : {
          label,
          value,
          detail: growth,
          note,
          source: last?.bracket || one.stated ? '/chiffres' : `/faits#fait-${last?.id}`,
          trend: last?.bracket ? [] : trendOf(facts, one.type, day),
        };
  });
  // Some indicators are also read as company facts.
  const used = new Set(
    headlines.flatMap((one) => one.facts.flatMap((fact) => [fact, ...fact.repeats])).map((fact) => fact.id),
  );
  const own = indicators.flatMap(({ indicator, years }) => {
    const shown = years[0]?.figures[0];
    // The funds raised already take a total to date into account.
    if (!shown || used.has(shown.id) || indicator.code === raisedToDateCode) return [];
    const { content } = shown;
    const told = {
      label: indicator.name[lang],
      note: periodSaid(indicator.kind, shown.period, lang),
      source: '/chiffres',
      trend: [],
    };
    if (content.is === 'money')
      return { ...told, value: formatShortAmount(content.cents, lang), detail: null };
    if (content.is !== 'number') return [];
    return {
      ...told,
      value: formatNumber(Number(content.number), lang),
      detail: unitAfter(content.number, indicator, lang),
    };
  });
  return [...company, ...own].slice(0, keyFiguresMax);
}
