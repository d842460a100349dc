// What the published lists hold for four territories, worked out with none of Totem's code.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { fundsRaised, letters, type RealList, townFinder } from './real-lists-expected.ts';

/** The SIREN of each territory's intercommunalities. */
export const territories: Readonly<Record<string, readonly string[]>> = {
  'Grenoble, Grésivaudan, Voironnais': ['200040715', '200018166', '243800984'],
  'Nantes Métropole': ['244400404'],
  'Toulouse Métropole': ['243100518'],
  'Aix-Marseille-Provence': ['200054807'],
};

interface Epci {
  readonly code: string;
  readonly membres: readonly { readonly code: string }[];
}

function communesOf(codes: readonly string[]): Set<string> {
  const all: Epci[] = createRequire(import.meta.url)('@etalab/decoupage-administratif/data/epci.json');
  const own = all.filter(({ code }) => codes.includes(code));
  assert.equal(own.length, codes.length);
  return new Set(own.flatMap(({ membres }) => membres.map(({ code }) => code)));
}

export interface LocalFigures {
  /** By `letters`. */
  readonly names: ReadonlySet<string>;
  /** With only the rows that count. */
  readonly lists: readonly RealList[];
  readonly jobs: number;
  readonly euros: ReadonlyMap<number, number>;
  /** The names of those that raised funds, the best funded first. */
  readonly bestFunded: readonly string[];
}

const largeEmployer = 500;

/** The total that a directory states, or the sum of the rounds if that is more. */
export function totalRaised(lists: readonly RealList[], name: string): number {
  const own = lists.map((list) => ({
    ...list,
    rows: list.rows.filter((row) => letters(row[list.name] ?? '') === name),
  }));
  const stated = own
    .flatMap(({ rows }) => rows)
    .map((row) => {
      const [, number = '0', unit = 'k'] = /^€([\d.]+)([kmb])$/.exec(row['financement'] ?? '') ?? [];
      return Math.round(Number(number) * 1000 ** ('kmb'.indexOf(unit) + 1));
    });
  return Math.max(
    ...stated,
    [...fundsRaised(own).values()].reduce((sum, euros) => sum + euros, 0),
  );
}

/**
 * Companies are told by their name alone. One is local from the first row that places it inside, and brings the figures of that file
 * and of later ones. The staff of a large employer is not counted, nor is a round that its row places in a town outside.
 */
export function localFigures(lists: readonly RealList[], codes: readonly string[]): LocalFigures {
  const [communes, townsOf] = [communesOf(codes), townFinder()];
  const staff = new Map<string, number>();
  const isElsewhere = (cell = ''): boolean =>
    townsOf(cell).length > 0 && !townsOf(cell).some((code) => communes.has(code));
  const local = lists.map((list) => {
    for (const row of list.rows) {
      const name = letters(row[list.name] ?? '');
      if (!staff.has(name) && townsOf(row[list.town ?? ''] ?? '').some((code) => communes.has(code)))
        staff.set(name, Number.parseInt(row['employees'] ?? '', 10) || 0);
    }
    return {
      ...list,
      rows: list.rows.filter((row) => staff.has(letters(row[list.name] ?? '')) && !isElsewhere(row['hq'])),
    };
  });
  return {
    names: new Set(staff.keys()),
    lists: local,
    jobs: [...staff.values()].reduce((sum, count) => sum + (count < largeEmployer ? count : 0), 0),
    euros: fundsRaised(local),
    bestFunded: [...staff.keys()]
      .map((name) => ({ name, euros: totalRaised(local, name) }))
      .filter(({ euros }) => euros > 0)
      .sort((a, b) => b.euros - a.euros || a.name.localeCompare(b.name))
      .map(({ name }) => name),
  };
}
