import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { sumCents } from '#kit/base/money.ts';
import { type PreviewTotal, PreviewTotals } from '#kit/imports/preview-totals.tsx';
import { factTypes, isYearly } from '#register/actors/figures/data/fact.rules.ts';
import { factImportWords } from '../facts.messages.ts';
import type { Gain } from './gains.rules.ts';

/** What each year's totals gain, after the sum of all years for deals. */
export function FactsTotals({
  lang,
  gains,
}: {
  readonly lang: Lang;
  readonly gains: readonly Gain[];
}): VNode {
  const totals = [...Map.groupBy(gains, ({ type }) => type)].flatMap(([type, years]) => {
    const total = (period: string, some: readonly Gain[]): PreviewTotal => ({
      label: `${factTypes[type][lang]}, ${period}`,
      cents: sumCents(some.map((one) => one.team)),
      publicCents: sumCents(some.map((one) => one.public)),
      localCents: sumCents(some.map((one) => one.local)),
    });
    const each = years.map((one) => total(one.year, [one]));
    return years.length > 1 && !isYearly(type)
      ? [total(factImportWords.allYears[lang], years), ...each]
      : each;
  });
  return <PreviewTotals lang={lang} totals={totals} />;
}
