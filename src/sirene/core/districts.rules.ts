/** The three communes that INSEE divides into municipal districts, which have codes of their own, in a row from the first. */
const dividedCommunes = [
  { code: '75056', name: 'Paris', first: 75101, count: 20 },
  { code: '69123', name: 'Lyon', first: 69381, count: 9 },
  { code: '13055', name: 'Marseille', first: 13201, count: 16 },
] as const;

interface DividedCommune {
  readonly code: string;
  readonly name: string;
  readonly districts: readonly string[];
}

/** Paris, Lyon or Marseille, by the code of each of their districts. */
export const communesByDistrict: ReadonlyMap<string, DividedCommune> = new Map(
  dividedCommunes.flatMap(({ code, name, first, count }) => {
    const districts = Array.from({ length: count }, (_, index) => String(first + index));
    const commune = { code, name, districts };
    return districts.map((district) => [district, commune] as const);
  }),
);

/** The code of the commune for that of a district (75112 is 75056); anything else is returned as it is. */
export function foldDistrict(code: string): string;
export function foldDistrict(code: string | null): string | null;
export function foldDistrict(code: string | null): string | null {
  return code === null ? null : (communesByDistrict.get(code)?.code ?? code);
}
