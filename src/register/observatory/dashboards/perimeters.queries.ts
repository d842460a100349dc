import { compareTexts } from '#kit/cache/sorted-rows.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { communeCounts, listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { localActors, localOnly } from '#register/actors/model/local-filter.rules.ts';
import { epciOf } from '#register/actors/places/epci.rules.ts';
import { countedPerimeter, localRows } from '#register/actors/places/local-rows.queries.ts';
import { listSavedViews } from '../charts/saved-views.queries.ts';
import { type Perimeter, perimeterToken, readPerimeter, territoryToken } from './request.rules.ts';

/** The places where somebody is listed, as perimeters, the most numerous first; and how many actors have no known commune. */
export interface Places {
  readonly register: Perimeter;
  readonly territory: Perimeter;
  /** All the communes that belong to an EPCI; null while there is only one EPCI. */
  readonly epcis: Perimeter | null;
  readonly each: readonly Perimeter[];
  readonly communes: readonly Perimeter[];
  readonly unplaced: number;
}

export const listPlaces = keptByArguments(readPlaces);

async function readPlaces(ctx: Reader): Promise<Places> {
  const rows = [...communeCounts(await listedRows(ctx))]
    .map(([code, { name, count }]) => ({ code, name, count }))
    .sort((a, b) => b.count - a.count || compareTexts(`${a.name} ${a.code}`, `${b.name} ${b.code}`));
  const held = rows.flatMap((row) => (row.code === null ? [] : [{ ...row, code: row.code }]));
  const local = await localRows(ctx);
  const localCodes = communeCounts((await countedPerimeter(ctx)).codes.length > 0 ? local : []);
  // A part of the territory counts as the territory does, or it could have more jobs than the whole.
  const counted = (one: Perimeter): Perimeter =>
    one.filters.commune.every((code) => localCodes.has(code))
      ? { ...one, filters: localOnly(one.filters) }
      : one;
  const groups = new Map<string, { name: string; communes: string[]; count: number }>();
  for (const { code, count } of held) {
    const epci = epciOf(code);
    if (epci === null) continue;
    const group = groups.get(epci.code) ?? { name: epci.name, communes: [], count: 0 };
    group.communes.push(code);
    group.count += count;
    groups.set(epci.code, group);
  }
  const each = [...groups]
    .map(([key, { name, communes, count }]) => place('epci', key, { fr: name, en: name }, communes, count))
    .map(counted)
    .sort((a, b) => b.count - a.count);
  const all = each.flatMap((one) => one.filters.commune);
  const total = each.reduce((sum, one) => sum + one.count, 0);
  const together = {
    fr: `Les ${each.length} intercommunalités`,
    en: `The ${each.length} groups of towns`,
  };
  return {
    register: {
      kind: 'register',
      token: '',
      name: { fr: 'Tout l’annuaire', en: 'The whole directory' },
      filters: everyActor,
      count: rows.reduce((sum, one) => sum + one.count, 0),
    },
    territory: {
      kind: 'territory',
      token: territoryToken,
      name: territoryWords.territory,
      filters: localActors,
      count: local.length,
    },
    epcis: each.length > 1 ? counted(place('epcis', '', together, all, total)) : null,
    each,
    communes: held.map(({ code, name, count }) => {
      const said = name ?? code;
      return counted(place('commune', code, { fr: said, en: said }, [code], count));
    }),
    unplaced: rows.find((row) => row.code === null)?.count ?? 0,
  };
}

function place(
  kind: 'epci' | 'epcis' | 'commune',
  key: string,
  name: Perimeter['name'],
  communes: readonly string[],
  count: number,
): Perimeter {
  return {
    kind,
    token: perimeterToken({ kind, key }),
    name,
    filters: { ...everyActor, commune: communes },
    count,
  };
}

/** The perimeter that an address asks for; null when nobody is listed there. */
export function findPerimeter(text: string, places: Places): Perimeter | null {
  const asked = readPerimeter(text);
  if (asked === null) return null;
  const { register, territory, epcis, each, communes } = places;
  return (
    [register, territory, epcis, ...each, ...communes].find((one) => one?.token === perimeterToken(asked)) ??
    null
  );
}

/** The views of the team, to open the dashboard on. */
export async function viewPerimeters(
  ctx: Reader,
): Promise<{ token: string; name: Perimeter['name']; query: string }[]> {
  const views = (await listSavedViews(ctx)).filter((view) => view.lostFilter === null);
  return views.map(({ slug, name, query }) => ({
    token: slug,
    name,
    query,
  }));
}
