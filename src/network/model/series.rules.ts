// A territory has one figure a year, whatever its sources.

import { civilDay } from '#kit/dates/instant.ts';
import { type Member, type Series, yearOf } from './member.rules.ts';
import type { Total } from './summary.rules.ts';
import {
  type AllTotals,
  type Figures,
  figureIn,
  figuresFor,
  shownTotals,
  sumOf,
  withJobsFrom,
  type Years,
} from './totals.rules.ts';

export function lastYearOf(totals: readonly Total[]): number {
  return Math.max(0, ...totals.map((one) => one.year ?? 0));
}

/**
 * The one choice of a year's source: the declared series, or null for the site's count.
 * A site counts if it has a figure, but does not replace what was declared before the year in which it joined.
 */
export function declaredIn({ kind, series, content, addedAt }: Member, year: number): Series | null {
  if (!series || kind === 'spreadsheet') return series ?? null;
  const declared = figureIn(series.totals, 'jobs', year) ?? figureIn(series.totals, 'companies', year);
  if (!declared) return null;
  const counted = content && figureIn(shownTotals(content), declared.measure, year);
  if (!counted) return series;
  const hasTakenOver =
    year >= yearOf(civilDay(addedAt)) || (counted.figureYears?.last ?? 0) > lastYearOf(series.totals);
  return hasTakenOver ? null : series;
}

/** Of a member's own totals, those that can stand for this year. */
export function totalsUpTo({ kind, readAt }: Member, totals: readonly Total[], year: number): Total[] {
  const isSite = kind === 'instance' || kind === 'hosted';
  return withJobsFrom(totals, isSite && readAt ? Math.min(year, yearOf(civilDay(readAt))) : 0);
}

/** `select` gives a site's totals. Its cohort is its own, whichever source counts. */
export function memberFigures(
  member: Member | null,
  years: Years,
  select: (all: AllTotals) => readonly Total[] = shownTotals,
): Figures {
  const own = member?.content ? totalsUpTo(member, select(member.content), years.latest) : [];
  const totalsIn = (year: number): readonly Total[] => (member && declaredIn(member, year)?.totals) ?? own;
  const figures = figuresFor(totalsIn(years.latest), years);
  const raised = [...totalsIn(years.raised), ...own, ...(member?.series?.totals ?? [])];
  return {
    ...figures,
    raised: figureIn(raised, 'raised', years.raised),
    champions: figureIn(own, 'champions', years.latest) ?? figures.champions,
  };
}

function added(parts: readonly Total[], year: number): Total | [] {
  const [first] = parts;
  if (!first) return [];
  const source = [...new Set(parts.flatMap((one) => one.source ?? []))].join(' ; ');
  return {
    ...first,
    year,
    value: sumOf(parts.map((one) => one.value)),
    figureYears: { first: Math.min(...parts.map((one) => one.figureYears?.first ?? year)), last: year },
    ...(source && { source }),
  };
}

/** One series from the figures of a whole territory and those of its parts, which add up where the whole has none. */
export function joinSeries(
  whole: readonly Total[],
  parts: readonly (readonly Total[])[],
): Pick<Series, 'totals' | 'comparableFrom'> {
  const given = Map.groupBy([...whole, ...parts.flat()], ({ measure, year }) => `${measure} ${year}`);
  const partial = new Set<number>();
  const totals = [...given.values()]
    .flatMap(([first]): Total | [] => {
      if (!first || whole.includes(first)) return first ?? [];
      const year = first.year ?? 0;
      const known = parts.flatMap((part) => figureIn(part, first.measure, year) ?? []);
      const before = figureIn(whole, first.measure, year);
      const isComplete =
        known.length === parts.length && known.every((one) => (one.year ?? 0) >= (before?.year ?? 0));
      if (!isComplete && before) return [];
      if (!isComplete && first.measure === 'jobs') partial.add(year);
      return added(known, year);
    })
    .sort((a, b) => (a.year ?? 0) - (b.year ?? 0));
  return { totals, comparableFrom: partial.size > 0 ? Math.max(...partial) + 1 : undefined };
}

export function withSeries(member: Member, series: Series): Member {
  const { kind, content } = member;
  return {
    ...member,
    series,
    content: kind === 'spreadsheet' && content ? { ...content, totals: series.totals } : content,
  };
}
