import { type PlaceTable, PreparedMap } from '#kit/base/prepared-places.ts';

export interface Commune {
  readonly code: string;
  readonly name: string;
  readonly department: string;
  readonly postcodes: readonly string[];
  readonly population: number;
}

/** The census of the populations in the installed version of `@etalab/decoupage-administratif`, as its README's sources give it. */
export const censusYear = 2023;

/** A town of this size is known outside its department, and by the first words of its name. */
export const largeTown = 10_000;

interface CommuneIndex {
  get(key: string): readonly Commune[] | undefined;
}

interface Communes {
  /** Its parts are the departments. */
  readonly byCode: PreparedMap<Commune>;
  readonly byPostcode: CommuneIndex;
  /** By the `communeKey` of their name. */
  readonly byKey: CommuneIndex;
  /** By that of a commune that merged into them. */
  readonly byFormerKey: CommuneIndex;
  /** Large towns by the `placeKey` of their first words: « Levallois », « Illkirch », « Évry ». */
  readonly byShortName: CommuneIndex;
}

const communes: Communes = {
  byCode: new PreparedMap('communes'),
  byPostcode: communeIndex('postcodes'),
  byKey: communeIndex('names'),
  byFormerKey: communeIndex('formerNames'),
  byShortName: communeIndex('shortNames'),
};

/** The communes of France as `@etalab/decoupage-administratif` gives them (INSEE's official geographic code). */
export function frenchCommunes(): Communes {
  return communes;
}

function communeIndex(table: PlaceTable): CommuneIndex {
  const codes = new PreparedMap<readonly string[]>(table);
  return { get: (key) => codes.get(key)?.map((code) => communes.byCode.get(code) as Commune) };
}
