// Finds which communes the parts of an address may name.
import { communeKey, departmentOfPostcode } from '#sirene/public.ts';
import { type Address, type AddressPart, endingsOf } from './address.rules.ts';
import { departmentsNamed } from './areas.rules.ts';
import { districtCommune } from './business-districts.rules.ts';
import { type Commune, frenchCommunes, largeTown } from './communes.rules.ts';
import { placeKey } from './place-key.rules.ts';

export interface NamedTown {
  /** The words of the address that name it. */
  readonly name: string;
  /** The most populous first. */
  readonly communes: readonly Commune[];
  /** The address names a business district of that commune. */
  readonly isDistrict?: boolean;
}

/** Many smaller communes share their name with a building, or with the person after whom a street is named. */
const smallTown = 3_000;

function withoutArticle(key: string): string {
  return key.replace(/^(?:le|la|les|l) /, '');
}

export function isWholeName(name: string, commune: Commune): boolean {
  const letters = (text: string): string => withoutArticle(placeKey(text)).replaceAll(' ', '');
  return letters(name) === letters(commune.name);
}

/** The communes that have or had this name, and the large ones whose name starts so. No `departments` means any. */
export function communesCalled(name: string, departments: readonly string[] = []): Commune[] {
  const whole = placeKey(name);
  if (/\d/.test(whole)) return [];
  const { byKey, byFormerKey, byShortName } = frenchCommunes();
  const inside = (communes: readonly Commune[] = []): Commune[] =>
    communes.filter((one) => departments.length === 0 || departments.includes(one.department));
  const key = communeKey(whole);
  const alike = inside(byKey.get(key));
  const exact = alike.filter((one) => placeKey(one.name) === whole);
  const same = alike.filter((one) => isWholeName(whole, one));
  // « Lamentin » may be Le Lamentin, but « Le Lamentin » is not Lamentin.
  const hasArticle = whole !== withoutArticle(whole);
  const choices = [
    hasArticle ? exact : [],
    same,
    / sur /.test(whole) ? [] : alike,
    inside(byFormerKey.get(key)),
  ];
  const named = choices.find((some) => some.length > 0) ?? [];
  const longer = exact.some((one) => one.population >= smallTown) ? [] : inside(byShortName.get(whole));
  return [...new Set([...named, ...longer])].sort((a, b) => b.population - a.population);
}

/** The commune of the postcode that the address names, whole or by its first words. */
function servedTown({ parts, postcode }: Address): NamedTown | undefined {
  const served = frenchCommunes().byPostcode.get(postcode) ?? [];
  if (served.length === 0) return undefined;
  const names = parts.toReversed().flatMap((part) => [part.key, ...endingsOf(part)]);
  const starts = (name: string, commune: Commune): boolean => {
    const [written, official] = [withoutArticle(name), withoutArticle(placeKey(commune.name))];
    return official.startsWith(`${written} `) || written.startsWith(`${official} `);
  };
  for (const matches of [isWholeName, starts])
    for (const name of names) {
      const communes = served.filter((one) => matches(name, one));
      if (communes.length === 1) return { name, communes };
    }
  return undefined;
}

function populationOf({ communes }: NamedTown): number {
  return communes[0]?.population ?? 0;
}

function wholePart(parts: readonly AddressPart[], departments: readonly string[]): NamedTown | undefined {
  const towns = parts.map((part, at): NamedTown => {
    const area = parts
      .slice(at + 1)
      .map(({ key }) => departmentsNamed(key))
      .find((codes) => codes.length > 0);
    const communes = communesCalled(part.key, departments);
    const inArea = communes.filter((one) => area?.includes(one.department));
    // « Fontaine, Pays de la Loire » is none of the Fontaines of other regions.
    const isRuledOut =
      departments.length === 0 && communes.length > 1 && area !== undefined && area.length > 1;
    return { name: part.text, communes: inArea.length > 0 || isRuledOut ? inArea : communes };
  });
  const streetAt = parts.findLastIndex((part, at) => part.isStreet && towns[at]?.communes.length === 0);
  const isSure = (town: NamedTown): boolean =>
    populationOf(town) >= smallTown && town.communes.some((one) => isWholeName(town.name, one));
  // « Bretagne » and « Doubs » are also villages.
  const isArea = (town: NamedTown): boolean =>
    departments.length === 0 && departmentsNamed(town.name).length > 0 && populationOf(town) < largeTown;
  const after = towns.slice(streetAt + 1).filter((town) => town.communes.length > 0 && !isArea(town));
  const [first] = after;
  // In « Jaunay, Vienne », the second name is the department of the first.
  const isItsArea = (town: NamedTown): boolean =>
    departmentsNamed(town.name).includes(first?.communes[0]?.department ?? '');
  if (first) return after.some(isItsArea) ? first : (after.find(isSure) ?? first);
  return endOfPart(parts, departments) ?? towns.find((town) => isSure(town) && !isArea(town));
}

/** « 119 boulevard Brune Paris » */
function endOfPart(parts: readonly AddressPart[], departments: readonly string[]): NamedTown | undefined {
  const isPlaced = departments.length === 1;
  for (const name of parts
    .filter((part) => part.isStreet || isPlaced)
    .toReversed()
    .flatMap(endingsOf)) {
    const communes = communesCalled(name, departments).filter((one) => placeKey(one.name) === name);
    const town = { name, communes };
    const isLikely = isPlaced || populationOf(town) >= smallTown || name.split(' ').length > 2;
    if (communes.length > 0 && isLikely) return town;
  }
  return undefined;
}

/** The town that an address names. `area` holds the departments that the rest of the row gives, if any. */
export function namedTown(address: Address, area: readonly string[]): NamedTown | undefined {
  const department = departmentOfPostcode(address.postcode);
  const departments = department === '' ? area : [department];
  const town = servedTown(address) ?? wholePart(address.parts, departments);
  if (town) return town;
  const commune = districtCommune(address, departments);
  return commune && { name: commune.name, communes: [commune], isDistrict: true };
}
