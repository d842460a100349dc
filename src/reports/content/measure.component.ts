import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { both, type Display, type Measure, type Note, type SectionKey } from '../core/rules.ts';
import { measureNames, measureWords as w } from './messages.ts';
import type { Release } from './secrecy.rules.ts';

/** By measure, the confidential sums that were published for the year. */
export type Fingerprints = ReadonlyMap<string, string>;

export function figure(count: number | null): Display {
  return { kind: 'figure', text: count === null ? null : both((lang) => formatNumber(count, lang)) };
}

/** Largest first. */
type Counts = readonly { readonly label: Said; readonly value: number }[];

export function countChart(counts: Counts): Display {
  return orderedChart(counts.toSorted((a, b) => b.value - a.value));
}

export function orderedChart(counts: Counts): Display {
  const bars = counts
    .filter((one) => one.value > 0)
    .map((one) => ({ ...one, text: both((lang) => formatNumber(one.value, lang)) }));
  return { kind: 'chart', bars };
}

type Origin = Omit<Note, 'definition'>;
type Builder = (key: keyof typeof measureNames, display: Display, coverage?: Said) => Measure;

/** Builds the measures of a section that share a source. */
export function measuresFrom(section: SectionKey, origin: Origin): Builder {
  return (key, display, coverage = origin.coverage) => ({
    key,
    section,
    label: both((lang) => measureNames[key][lang][0]),
    display,
    note: { ...origin, coverage, definition: both((lang) => measureNames[key][lang][1]) },
  });
}

export function remarkOf({ verdict }: Release): Said | undefined {
  return verdict === 'unsafe' || verdict === 'changed'
    ? both((lang) => w.withheld[lang][verdict])
    : undefined;
}
