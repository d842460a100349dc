import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { BlockOf } from '#kit/blocks/block.ts';
import { type HeadlineType, headlineWords, type YearTotal, yearValue } from './company-figures.rules.ts';

/** One column a year. For a group of `groupSize` companies, each column says how many it covers. */
export function yearChart(
  type: HeadlineType,
  years: readonly YearTotal[],
  lang: Lang,
  groupSize?: number,
): BlockOf<'chart'> {
  const w = inLang(headlineWords, lang);
  const latest = years.findLast((one) => one.expected === undefined);
  const items = years.map((one) => ({
    label: String(one.year),
    value: yearValue(type, one),
    note: [groupSize && `${one.companies}/${groupSize}`, one.expected !== undefined && w.incomplete]
      .filter(Boolean)
      .join(' '),
    isMissing: one.expected !== undefined,
    isHighlighted: one === latest,
  }));
  return { kind: 'chart', shape: 'columns', title: w[type], items };
}
