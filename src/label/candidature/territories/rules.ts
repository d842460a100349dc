// A territory over time: its names, the entries merged into it, and who succeeded it.

import { namesAPlace, territoryKey, territoryName } from './names.rules.ts';

export const historyPath = '/reseau/territoires/historique';

export interface TerritoryLabel {
  readonly title: string;
  readonly since: string | null;
  readonly until: string | null;
  readonly departments: readonly string[];
  readonly isThematic?: boolean;
  /** The entry that it was given to, before any merge. */
  readonly territoryId?: string | null;
}

export interface TerritoryLink {
  readonly territoryId: string;
  readonly otherId: string;
  readonly kind: 'same' | 'successor' | 'unrelated';
  readonly since: string | null;
}

interface ConfirmedName {
  readonly territoryId: string;
  readonly name: string;
  readonly shownSince: string | null;
}

interface Entry {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
}

export interface TerritoryRecords {
  readonly entries: readonly Entry[];
  /** Oldest first. */
  readonly labels: readonly (TerritoryLabel & { readonly territoryId: string; readonly slug: string })[];
  readonly links: readonly TerritoryLink[];
  readonly names: readonly ConfirmedName[];
}

export interface LastingTerritory extends Entry {
  /** The present one first. */
  readonly names: readonly string[];
  readonly confirmedNames: readonly string[];
  /** Its name is the office's choice, which also comes before its site's. */
  readonly isRenamed: boolean;
  /** The other entries that count as this territory. */
  readonly merged: readonly Entry[];
  readonly labels: TerritoryRecords['labels'];
  readonly successors: readonly { readonly id: string; readonly since: string }[];
  readonly unrelated: readonly string[];
}

export interface Territories {
  /** By name. */
  readonly all: readonly LastingTerritory[];
  /** Also by the id of a merged entry. */
  readonly byId: ReadonlyMap<string | null, LastingTerritory>;
  /** By label's slug. */
  readonly byLabel: ReadonlyMap<string | null, LastingTerritory>;
}

const yearIn = (date: string | null): number => (date === null ? Number.NaN : Number(date.slice(0, 4)));

/** Two labels that were held at once, under two names, for two places. */
function areSideBySide(a: TerritoryLabel, b: TerritoryLabel): boolean {
  if (a.isThematic || b.isThematic || territoryKey(a.title) === territoryKey(b.title)) return false;
  const shared = a.departments.some((code) => b.departments.includes(code));
  if (shared && a.departments.length !== b.departments.length) return false;
  const isApart = !shared && a.departments.length > 0 && b.departments.length > 0;
  // A territory that was entered twice may have been labelled twice.
  if (!isApart && a.territoryId !== b.territoryId) return false;
  const outlasts = (one: TerritoryLabel, other: TerritoryLabel): boolean =>
    one.until === null ? isApart : yearIn(one.until) > yearIn(other.since);
  return yearIn(a.since) === yearIn(b.since) || (outlasts(a, b) && outlasts(b, a));
}

/** Up to which year this name covered only a part of the territory, as its labels tell. Null if it never did. */
export function lastYearAsPart(labels: readonly TerritoryLabel[], name: string): number | null {
  const key = territoryKey(name);
  const years = labels
    .filter((one) => territoryKey(one.title) === key)
    .flatMap((own) => labels.filter((other) => areSideBySide(own, other)))
    .map(({ since, until }) => yearIn(until) - 1 || yearIn(since) || 0);
  return years.length > 0 ? Math.max(...years) : null;
}

function namesOf(
  entries: readonly Entry[],
  labels: readonly TerritoryLabel[],
  confirmed: readonly ConfirmedName[],
): Pick<LastingTerritory, 'name' | 'names' | 'confirmedNames' | 'isRenamed'> {
  const titled = labels.filter((one) => namesAPlace(one.title));
  const latest = titled.findLast((one) => !one.isThematic);
  const chosen = confirmed.findLast(
    (one) => one.shownSince !== null && one.shownSince >= (latest?.since ?? ''),
  );
  const isWhole = latest && !titled.some((other) => areSideBySide(latest, other));
  const confirmedNames = confirmed.map((one) => one.name);
  const all = [
    ...(chosen ? [chosen.name] : []),
    ...(isWhole ? [territoryName(latest.title)] : []),
    ...entries.map((one) => one.name),
    ...titled.map((one) => territoryName(one.title)),
    ...confirmedNames,
  ];
  const names = [...Map.groupBy(all, territoryKey).values()].flatMap((same) => same.slice(0, 1));
  return { name: names[0] ?? '', names, confirmedNames, isRenamed: chosen !== undefined };
}

export function territoriesOf({ entries, labels, links, names }: TerritoryRecords): Territories {
  const ids = new Set(entries.map((one) => one.id));
  const standing = links.filter((one) => ids.has(one.otherId));
  const mergedInto = new Map(
    standing.filter((one) => one.kind === 'same').map((one) => [one.territoryId, one.otherId]),
  );
  const keptId = (id: string): string => {
    const into = mergedInto.get(id);
    return into ? keptId(into) : id;
  };
  const grouped = <One extends { readonly territoryId: string }>(all: readonly One[]): Map<string, One[]> =>
    Map.groupBy(all, (one) => keptId(one.territoryId));
  const [labelsOf, linksOf, confirmed] = [grouped(labels), grouped(standing), grouped(names)];
  const entriesOf = Map.groupBy(entries, (one) => keptId(one.id));
  const all = entries
    .filter((one) => !mergedInto.has(one.id))
    .map((entry): LastingTerritory => {
      const { id } = entry;
      const merged = (entriesOf.get(id) ?? []).filter((one) => one !== entry);
      const own = labelsOf.get(id) ?? [];
      const linked = (kind: TerritoryLink['kind']): Map<string, string> =>
        new Map(
          (linksOf.get(id) ?? [])
            .filter((one) => one.kind === kind && keptId(one.otherId) !== id)
            .map((one) => [keptId(one.otherId), one.since ?? '']),
        );
      return {
        ...entry,
        ...namesOf([entry, ...merged], own, confirmed.get(id) ?? []),
        merged,
        labels: own,
        successors: [...linked('successor')].map(([other, since]) => ({ id: other, since })),
        unrelated: [...linked('unrelated').keys()],
      };
    })
    .sort((a, b) => a.name.localeCompare(b.name, 'fr'));
  return {
    all,
    byId: new Map(all.flatMap((one) => entryIds(one).map((id) => [id, one] as const))),
    byLabel: new Map(all.flatMap((one) => one.labels.map(({ slug }) => [slug, one] as const))),
  };
}

export function entryIds({ id, merged }: LastingTerritory): string[] {
  return [id, ...merged.map((one) => one.id)];
}

export function predecessorsOf({ all }: Territories, id: string): LastingTerritory[] {
  return all.filter((one) => one.successors.some((next) => next.id === id));
}

/** By territory's id, those that had taken all of it over by that day, one after the other. A split ends the list. */
export function mergersOn({ all, byId }: Territories, day: string): Map<string, string[]> {
  return new Map(
    all.map((territory) => {
      const ids = new Set([territory.id]);
      for (const id of ids) {
        const [next, other] = byId.get(id)?.successors ?? [];
        if (next && !other && next.since <= day) ids.add(next.id);
      }
      return [territory.id, [...ids].slice(1)];
    }),
  );
}

/** Whether some territory is among its own successors, however distant. */
export function hasCycle({ all, byId }: Territories): boolean {
  return all.some(({ id, successors }) => {
    const reached = new Set(successors.map((one) => one.id));
    for (const next of reached) for (const one of byId.get(next)?.successors ?? []) reached.add(one.id);
    return reached.has(id);
  });
}
