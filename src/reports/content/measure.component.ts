import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Release } from '#kit/base/secrecy.ts';
import { formatDayOfYear } from '#kit/dates/partial-date.ts';
import {
  type Bar,
  both,
  type Display,
  type Measure,
  type Note,
  noText,
  type SectionKey,
} from '../core/rules.ts';
import { measureNames, singularNames, measureWords as w } from './messages.ts';

/** By measure, the confidential sums that were published for the year. */
export type Fingerprints = ReadonlyMap<string, string>;

export function figure(count: number | null): Display {
  if (count === null) return { kind: 'figure', text: null };
  return { kind: 'figure', text: both((lang) => formatNumber(count, lang)), value: count };
}

/** Largest first. */
type Counts = readonly { readonly label: Said; readonly value: number }[];

export function countChart(counts: Counts): Display {
  return orderedChart(counts.toSorted((a, b) => b.value - a.value));
}

export function barsOf(counts: Counts): Bar[] {
  return counts
    .filter((one) => one.value > 0)
    .map((one) => ({ ...one, text: both((lang) => formatNumber(one.value, lang)) }));
}

export function orderedChart(counts: Counts): Display {
  return { kind: 'chart', bars: barsOf(counts) };
}

/** « 12 mars »: the year is the report's. */
export function shortDay(day: string): Said {
  return both((lang) => formatDayOfYear(day, lang));
}

function labelOf(key: keyof typeof measureNames, display: Display): Said {
  const isOne = display.kind === 'figure' && display.value === 1;
  return (isOne && singularNames[key]) || both((lang) => measureNames[key][lang][0]);
}

export type Origin = Omit<Note, 'definition' | 'coverage'> & Partial<Pick<Note, 'coverage'>>;
type Builder = (key: keyof typeof measureNames, display: Display, coverage?: Said) => Measure;

/** Builds the measures of a section that share a source. */
export function measuresFrom(section: SectionKey, origin: Origin): Builder {
  return (key, display, coverage = origin.coverage ?? noText) => ({
    key,
    section,
    label: labelOf(key, display),
    display,
    note: { ...origin, coverage, definition: both((lang) => measureNames[key][lang][1]) },
  });
}

export function withheldOf({ verdict }: Release): Pick<Measure, 'remark' | 'withheld'> {
  if (verdict !== 'unsafe' && verdict !== 'changed') return {};
  return { withheld: verdict, remark: both((lang) => w.withheld[lang][verdict]) };
}

/** Adds a few words to those that are shown beside the measure. */
export function withBasis(measure: Measure, more: Said): Measure {
  if (!more.fr) return measure;
  return {
    ...measure,
    basis: both((lang) => [measure.basis?.[lang], more[lang]].filter(Boolean).join(', ')),
  };
}
