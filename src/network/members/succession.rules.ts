// Who counts on a day, once territories have merged or split.

import type { LastingTerritory, Territories } from '#label/public.ts';
import { type Member, type Series, yearOf } from '../model/member.rules.ts';
import { joinSeries, memberFigures, withSeries } from '../model/series.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { figureIn } from '../model/totals.rules.ts';
import { territoryOfMember } from './sources.rules.ts';

export interface MembersOfDay {
  readonly members: readonly Member[];
  /** By the id of each territory that no longer counts, those that count in its place. */
  readonly replaced: ReadonlyMap<string, readonly string[]>;
}

/** The first year whose figures cover what a successor took over. Those of a new territory all do. */
function firstWholeYear({ labels }: LastingTerritory, since: string): number {
  return labels.some((one) => one.since !== null && yearOf(one.since) < yearOf(since)) ? yearOf(since) : 0;
}

function hasFigures(member: Member | undefined, from: number, year: number): boolean {
  const { jobs, companies } = memberFigures(member ?? null, { latest: year, raised: year });
  const hasJobs =
    member?.kind !== 'spreadsheet' || member.series?.totals.some((one) => one.measure === 'jobs');
  const figure = hasJobs ? jobs : companies;
  return figure !== null && (figure.year ?? year) >= from;
}

interface Predecessor {
  readonly territory: LastingTerritory;
  readonly series: Series | undefined;
  readonly since: string;
}

/** A merger's earlier years are the sum of its predecessors'. After a split, growth starts with the successor's own figures. */
function inheritedSeries(
  own: Series | undefined,
  territory: LastingTerritory,
  predecessors: readonly Predecessor[],
): Series | undefined {
  const from = Math.max(...predecessors.map(({ since }) => firstWholeYear(territory, since)));
  const inherited = predecessors.flatMap((one) => one.series ?? []);
  const base = own ?? inherited[0];
  if (!base) return undefined;
  const { before = [], whole = [] } = Object.groupBy(own?.totals ?? [], ({ year }) =>
    (year ?? 0) < from ? 'before' : 'whole',
  );
  const isEarlier = ({ measure, year }: Total): boolean => figureIn(whole, measure, year ?? 0) === null;
  const { totals, comparableFrom } = joinSeries(whole, [
    ...(from > 0 ? [before] : []),
    ...predecessors.map(({ series }) => series?.totals.filter(isEarlier) ?? []),
  ]);
  const [since] = predecessors
    .flatMap((one) => (one.series && (one.series.since ?? one.territory.labels[0]?.since)) ?? [])
    .sort();
  const limits = [comparableFrom, ...[base, ...inherited].map((one) => one.comparableFrom)];
  return { ...base, totals, since, comparableFrom: Math.max(...limits.map((year) => year ?? 0)) };
}

/** `gone` are the territories whose successors had figures for that day, and have left the network since. */
export function withSuccessions(
  all: readonly Member[],
  territories: Territories,
  day: string,
  gone: ReadonlySet<string>,
): MembersOfDay {
  const linksOf = (one: LastingTerritory): LastingTerritory['successors'] =>
    one.successors.filter(({ since }) => since <= day);
  const succeeded = territories.all.filter((one) => linksOf(one).length > 0);
  const replaced = new Map<string, readonly string[]>();
  if (succeeded.length === 0) return { members: all, replaced };
  const byTerritory = new Map(all.toReversed().map((one) => [territoryOfMember(one, territories), one]));
  // `path` guards against a cycle, which the undoing of a merge may leave.
  const takersOf = (territory: LastingTerritory, path: readonly LastingTerritory[] = []): string[] =>
    linksOf(territory).flatMap(({ id, since }) => {
      const next = territories.byId.get(id);
      if (!next || path.includes(next)) return [];
      const member = byTerritory.get(next);
      const inherits =
        territory.successors.length === 1 &&
        member &&
        byTerritory.get(path[0] ?? territory)?.kind === 'spreadsheet' &&
        path.every((one) => one.successors.length === 1);
      const counts = inherits || hasFigures(member, firstWholeYear(next, since), yearOf(day));
      return [...(counts ? [id] : []), ...takersOf(next, [...path, territory])];
    });
  for (const territory of succeeded) {
    const takers = takersOf(territory);
    if (takers.length > 0 || gone.has(territory.id)) replaced.set(territory.id, takers);
  }
  const seriesOf = (
    territory: LastingTerritory,
    path: readonly LastingTerritory[] = [],
  ): Series | undefined => {
    const predecessors = succeeded.flatMap((one): Predecessor | [] => {
      const link = linksOf(one).find(({ id }) => id === territory.id);
      if (!link || path.includes(one)) return [];
      const isMerger = one.successors.length === 1 && replaced.has(one.id);
      return {
        territory: one,
        since: link.since,
        series: isMerger ? seriesOf(one, [...path, territory]) : undefined,
      };
    });
    const own = byTerritory.get(territory)?.series;
    return predecessors.length > 0 ? inheritedSeries(own, territory, predecessors) : own;
  };
  const members = all.flatMap((member) => {
    const territory = territoryOfMember(member, territories);
    if (territory && replaced.has(territory.id)) return [];
    const series = territory && byTerritory.get(territory) === member && seriesOf(territory);
    return series && series !== member.series ? withSeries(member, series) : member;
  });
  return { members, replaced };
}
