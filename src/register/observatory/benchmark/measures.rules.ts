// The figures by which places are compared, and a territory's rank for each.
import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { exactValue, type Value, valueText } from '#kit/blocks/value.ts';
import { inBoth, type PictureItem } from '../findings/model/finding.rules.ts';
import { type Area, type Comparison, shortName } from './comparison.rules.ts';
import { toDate } from './counts.rules.ts';
import { benchmarkWords, rankText, subjects } from './words.rules.ts';

export interface Measure {
  readonly key: string;
  readonly name: Said;
  /** What follows « pour » in a sentence. It may hold `{list}` or `{column}`. */
  readonly phrase: Said;
  readonly isPerInhabitant: boolean;
  /** Set for a sum of funds. */
  readonly period?: string;
  /** It is the sum of the column that the team named. */
  readonly isColumn?: boolean;
  of(area: Area): number;
  value(amount: number): Value;
}

export function shareValue(share: number): Value {
  return { precision: 'exact', amount: share, unit: 'share', decimals: share < 0.095 ? 1 : 0 };
}

export function shareText(share: number): Said {
  return inBoth((lang) => valueText(shareValue(share), lang));
}

export function measureText(measure: Measure, area: Area): Said {
  return inBoth((lang) => valueText(measure.value(measure.of(area)), lang));
}

/** Funds to date, and those of the latest year that has at least half as many companies as the fullest. */
function periodsOf({ country }: Comparison): string[] {
  const years = Object.entries(country.tally.raised).filter(([period]) => period !== toDate);
  const most = Math.max(...years.map(([, sum]) => sum.companies));
  const latest = years.findLast(([, sum]) => 2 * sum.companies >= most);
  return [...(latest ? [latest[0]] : []), ...(toDate in country.tally.raised ? [toDate] : [])];
}

function fundsMeasures(period: string): Measure[] {
  const when =
    period === toDate
      ? { fr: 'depuis la création', en: 'since founding' }
      : { fr: `en ${period}`, en: `in ${period}` };
  return [true, false].map((isPerInhabitant) => {
    const fr = `levés ${isPerInhabitant ? 'par habitant ' : ''}${when.fr}`;
    const en = `raised ${isPerInhabitant ? 'per inhabitant ' : ''}${when.en}`;
    return {
      key: `funds-${period}${isPerInhabitant ? '-density' : ''}`,
      name: { fr: `Fonds ${fr}`, en: `Funds ${en}` },
      phrase: { fr: `les fonds ${fr}`, en: `funds ${en}` },
      isPerInhabitant,
      period,
      of: ({ tally, population }) => (tally.raised[period]?.cents ?? 0) / (isPerInhabitant ? population : 1),
      value: (cents) =>
        exactValue(isPerInhabitant && cents >= 1_000 ? 100 * Math.round(cents / 100) : cents, 'cents'),
    };
  });
}

export function quoted(text: string): Said {
  return { fr: `«\u00a0${text}\u00a0»`, en: `“${text}”` };
}

/** Like one of `subjects`, in the team's own word. */
function named(word: string): { name: Said; many: Said; of: string } {
  return {
    name: inBoth(() => word.charAt(0).toUpperCase() + word.slice(1)),
    many: inBoth(() => word),
    of: de(word),
  };
}

/** None unless over a third of the rows have a value. */
function columnMeasures({ list, country }: Comparison): Measure[] {
  const { known = 0, blank = 0 } = country.tally.summed ?? {};
  if (2 * known <= blank) return [];
  const { column = '', word } = list.counts;
  const name = word ? named(word).name : quoted(column);
  return [true, false].map((isPerInhabitant) => ({
    key: `column-${sha256(quoted(column).en).slice(0, 6)}${isPerInhabitant ? '-density' : ''}`,
    name: isPerInhabitant
      ? { fr: `${name.fr} pour 1\u202f000 habitants`, en: `${name.en} per 1,000 inhabitants` }
      : { fr: `Total ${de(word ?? name.fr)}`, en: `Total of ${word ?? name.en}` },
    phrase: isPerInhabitant
      ? { fr: `${word ? 'les ' : ''}{column} par habitant`, en: '{column} per inhabitant' }
      : {
          fr: word ? `le nombre ${de(word).slice(0, -word.length)}{column}` : 'le total de {column}',
          en: `the ${word ? 'number' : 'total'} of {column}`,
        },
    isPerInhabitant,
    isColumn: true,
    of: ({ tally, population }) => (tally.summed?.total ?? 0) / (isPerInhabitant ? population / 1_000 : 1),
    value: (amount) => ({ precision: 'exact', amount, unit: 'number', decimals: decimalsFor(amount) }),
  }));
}

/** Two digits at least. */
function decimalsFor(amount: number): number {
  if (Number.isInteger(amount) || amount >= 100) return 0;
  return amount >= 1 ? 1 : Math.min(6, 1 - Math.floor(Math.log10(amount)));
}

export function measuresOf(comparison: Comparison): Measure[] {
  const { subject, column, word } = comparison.list.counts;
  // The word goes into a sentence's template, where braces name a figure.
  const own = !column && word?.replace(/[{}]/g, '');
  const { name, many, of } = own ? named(own) : subjects[subject];
  // Only the list's name says what its organisations are.
  const inList =
    !own && subject === 'organisations' ? { fr: ' de {list}', en: ' in {list}' } : { fr: '', en: '' };
  return [
    ...columnMeasures(comparison),
    {
      key: 'density',
      name: { fr: `${name.fr} pour 100\u202f000 habitants`, en: `${name.en} per 100,000 inhabitants` },
      phrase: { fr: `les ${many.fr}${inList.fr} par habitant`, en: `${many.en}${inList.en} per inhabitant` },
      isPerInhabitant: true,
      of: ({ tally, population }) => (100_000 * tally.companies) / population,
      value: (amount) => ({ precision: 'exact', amount, unit: 'number', decimals: 1 }),
    },
    {
      key: 'companies',
      name,
      phrase: { fr: `le nombre ${of}${inList.fr}`, en: `the number of ${many.en}${inList.en}` },
      isPerInhabitant: false,
      of: ({ tally }) => tally.companies,
      value: (amount) => exactValue(amount, 'number'),
    },
    ...periodsOf(comparison).flatMap(fundsMeasures),
  ];
}

export interface Standing {
  readonly rank: number;
  /** Those with more, the first first. */
  readonly ahead: readonly Area[];
  readonly tied: number;
}

export function standingOf(own: Area, others: readonly Area[], of: (area: Area) => number): Standing {
  const ahead = others.filter((one) => of(one) > of(own)).sort((a, b) => of(b) - of(a));
  return { rank: ahead.length + 1, ahead, tied: others.filter((one) => of(one) === of(own)).length };
}

/** A sum over one or two companies would tell what each raised. */
export function isTooFew({ tally }: Area, { period }: Pick<Measure, 'period'>): boolean {
  const companies = period === undefined ? 0 : (tally.raised[period]?.companies ?? 0);
  return companies > 0 && companies < 3;
}

/** The share of the company that makes over a third of a sum, if there is one. */
export function largestShare({ tally }: Area, { period = '' }: Pick<Measure, 'period'>): number | null {
  const sum = tally.raised[period];
  return sum && 3 * sum.largest > sum.cents ? sum.largest / sum.cents : null;
}

/** The territory's rank without the company that raised most, if it is then lower. */
export function rankWithoutLargest({ own, group }: Comparison, measure: Measure): number | null {
  const sum = own.tally.raised[measure.period ?? ''];
  if (!sum || isTooFew(own, measure)) return null;
  const rankAt = (part: number): number =>
    1 + group.filter((one) => measure.of(one) > part * measure.of(own)).length;
  const rank = rankAt(1 - sum.largest / sum.cents);
  return rank > rankAt(1) ? rank : null;
}

/** The places just behind the territory, or just ahead: by one of its companies or a twentieth of them, or by a tenth of a sum. */
export function closeTo({ own, group }: Comparison, measure: Measure, side: 'behind' | 'ahead'): Area[] {
  const value = measure.of(own);
  const most =
    value * (measure.period ? 0.1 : Math.max(0.05, measure.isColumn ? 0 : 1.001 / own.tally.companies));
  const gap = (one: Area): number => (side === 'behind' ? 1 : -1) * (value - measure.of(one));
  return group.filter((one) => gap(one) > 0 && gap(one) <= most && !isTooFew(one, measure));
}

export function labelOf(area: Area, { own, isComposite }: Comparison): Said {
  return area === own && isComposite ? benchmarkWords.territory : inBoth(() => shortName(area));
}

/** The largest first. */
export function barsOf(
  comparison: Comparison,
  areas: readonly Area[],
  measure: Pick<Measure, 'of' | 'value'>,
): PictureItem[] {
  return areas
    .toSorted((a, b) => measure.of(b) - measure.of(a))
    .map((area) => ({
      label: labelOf(area, comparison),
      value: measure.value(measure.of(area)),
      isHighlighted: area === comparison.own,
    }));
}

/** For a chart under a rank. Unless its bars are the group's first in their order, each says its own rank. */
export function rankedBars(comparison: Comparison, areas: readonly Area[], measure: Measure): PictureItem[] {
  const ranked = [comparison.own, ...comparison.group];
  const drawn = areas.filter((one) => !isTooFew(one, measure)).sort((a, b) => measure.of(b) - measure.of(a));
  const ranks = drawn.map((one) => (ranked.includes(one) ? standingOf(one, ranked, measure.of).rank : null));
  // A place whose companies have no amount did not raise nothing.
  const bars = barsOf(comparison, drawn, measure).map((bar, at) =>
    (measure.period || (measure.isColumn && !drawn[at]?.tally.summed?.known)) &&
    bar.value.amount === 0 &&
    drawn[at]?.tally.companies
      ? { ...bar, value: exactValue(null, measure.period ? 'cents' : 'number') }
      : bar,
  );
  if (ranks.every((rank, at) => rank === at + 1)) return bars;
  return bars.map((bar, at) => {
    const rank = ranks[at];
    const { label } = bar;
    const numbered = inBoth((lang) =>
      rank
        ? `${rankText(rank)[lang]}\u00a0${label[lang]}`
        : `${label[lang]}, ${benchmarkWords.unranked[lang]}`,
    );
    return { ...bar, label: numbered };
  });
}
