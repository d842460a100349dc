// Where a row or a typed text puts an organisation: in a commune, abroad, or nowhere that is sure.
import { parseCountry } from '#kit/base/countries.ts';
import { isAbroad, overseasDepartments } from '../core/country.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import {
  cityWithState,
  homeCountry,
  knownCityIn,
  majorCityOf,
  namesakesAbroad,
  type PlaceAbroad,
  splitCountry,
} from '../places/abroad.rules.ts';
import { type Address, parseAddress } from '../places/address.rules.ts';
import { departmentsNamed } from '../places/areas.rules.ts';
import { type Commune, frenchCommunes, largeTown } from '../places/communes.rules.ts';
import { placeKey } from '../places/place-key.rules.ts';
import { communesCalled, isWholeName, type NamedTown, namedTown } from '../places/town-search.rules.ts';
import {
  departmentOf,
  isInPerimeter,
  namesText,
  type PlaceCells,
  type ReadCommune,
  readCommune,
  readPostcode,
} from './read-commune.rules.ts';

export interface AddressCells extends Partial<PlaceCells> {
  readonly address?: string;
  readonly country?: string;
  /** Departments or regions that only tell namesakes apart. */
  readonly areas?: readonly string[];
}

export interface PlaceOptions {
  /** The codes of the territory's places. */
  readonly perimeter?: readonly string[];
  /** The list names cities of several countries without saying which. */
  readonly isInternational?: boolean;
  /** The share of its namesakes' inhabitants from which a town is taken for them all. */
  readonly largestShare?: number;
}

export interface ReadPlace extends ReadCommune {
  readonly abroad: PlaceAbroad | null;
}

/** What the rest of the row says. */
interface Context extends Required<PlaceOptions> {
  readonly postcode: string;
  readonly departments: readonly string[];
  readonly area: readonly string[];
  readonly country: string | null;
  /** The text comes from a column of towns, not of addresses. */
  readonly isTown: boolean;
}

const nowhere: ReadPlace = { commune: null, abroad: null, remarks: [] };

function leftOut(code: RowRemark['code'], text: string): ReadPlace {
  return { ...nowhere, remarks: [{ code, field: 'commune', text }] };
}

function inCommune({ name, code }: Commune, remark?: RowRemark['code'], text = name): ReadPlace {
  return { ...(remark ? leftOut(remark, text) : nowhere), commune: { name, code } };
}

function smallestArea(names: readonly string[]): readonly string[] {
  const areas = names.map(departmentsNamed).filter((codes) => codes.length > 0);
  return areas.sort((a, b) => a.length - b.length)[0] ?? [];
}

/** The town's cell comes first, then the address, then the postcode alone. */
export function readPlace(cells: AddressCells, options: PlaceOptions = {}): ReadPlace {
  const { commune = '', communeCode = '', postcode = '', department = '', address = '' } = cells;
  const { perimeter = [], isInternational = false, largestShare = usualLargestShare } = options;
  if (!(commune || communeCode || postcode || address || cells.country)) return nowhere;
  if (communeCode !== '')
    return { ...nowhere, ...readCommune({ commune, communeCode, postcode, department }, perimeter) };
  const remarks: RowRemark[] = [];
  const country = cells.country ? parseCountry(cells.country) : null;
  if (cells.country && country === null)
    remarks.push({ code: 'COUNTRY_UNKNOWN', text: cells.country.slice(0, 80) });
  const given = readPostcode(postcode, remarks) || (commune && address ? parseAddress(address).postcode : '');
  const code = departmentOf(department);
  const context: Context = {
    perimeter,
    largestShare,
    isInternational: isInternational || (Boolean(cells.country) && country === null),
    postcode: given,
    departments: code === '' ? [] : [code],
    area: smallestArea([department, ...(cells.areas ?? [])]),
    country: country ?? (commune && address ? splitCountry(parseAddress(address)).country : null),
    isTown: commune !== '',
  };
  let place = readText(commune || address, context);
  if (commune && address && !place.commune && !place.abroad?.city) {
    const second = readText(address, { ...context, isTown: false });
    if (second.commune || second.abroad?.city) place = second;
  }
  return place.abroad ? place : { ...place, remarks: [...remarks, ...place.remarks] };
}

/** For a territory abroad, the city that a form or a cell names: as an import reads it, or else in the territory's country. */
export function typedCityAbroad(
  commune: string,
  postcode: string,
  perimeter: readonly string[],
): PlaceAbroad | null {
  const country = homeCountry(perimeter);
  // « Laval (53130) » and « Laval (53) » are how Totem writes a commune.
  if (country === undefined || commune.length > 300 || /\((?:\d|2[AB])\d*\)$/.test(commune)) return null;
  const place = readPlace({ commune, postcode }, { perimeter });
  const { abroad } = place.commune || place.abroad ? place : readPlace({ commune, country }, { perimeter });
  return abroad?.city ? abroad : null;
}

/** The commune of a form or a cell. Its author can add the postcode, so the largest of namesakes is not assumed. */
export function typedCommune(
  commune: string,
  postcode: string,
  perimeter: readonly string[],
): ReadCommune['commune'] {
  if (typedCityAbroad(commune, postcode, perimeter)) return null;
  const named = readCommune({ commune, postcode, communeCode: '', department: '' }, perimeter).commune;
  if (named) return named;
  const place = readPlace({ commune, postcode }, { perimeter });
  return place.remarks.some(({ code }) => code === 'COMMUNE_LARGEST') ? null : place.commune;
}

const placesMax = 5;

/** Of « Munich & Paris », the first town in France is taken. */
function readText(text: string, context: Context): ReadPlace {
  const several = /\d/.test(text) || !context.isTown ? [] : text.split(/[;&|+]|(?<![ -]s)\//i, placesMax);
  const places = several.length > 1 ? several.map((one) => readOne(one, context)) : [];
  const first = places.find((one) => one.commune) ?? places.find((one) => one.abroad?.city);
  const isList = places.filter((one) => one.commune || one.abroad?.city).length > 1;
  if (first && isList) return { ...first, remarks: leftOut('COMMUNE_FIRST', text.slice(0, 80)).remarks };
  const place = readOne(text, context);
  const isUnknown = place.remarks[0]?.code === 'COMMUNE_UNRESOLVED';
  const listed = isUnknown ? text.replace(/ (?:et|and) /gi, ' & ') : text;
  return listed === text || !context.isTown ? place : readText(listed, context);
}

function readOne(text: string, context: Context): ReadPlace {
  const usual = frenchCommunes()
    .byPostcode.get(context.postcode)
    ?.find((one) => one.name === text);
  if (usual && !isAbroad(context.country ?? 'FR')) return inCommune(usual);
  const parsed = parseAddress(text);
  const whole = { ...parsed, postcode: parsed.postcode || context.postcode };
  const served = frenchCommunes().byPostcode.get(whole.postcode) ?? [];
  const sure = served.find((one) => isWholeName(whole.parts.at(-1)?.key ?? '', one));
  if (sure && !isAbroad(context.country ?? 'FR')) return inCommune(sure);
  const { country: written, rest: address } = splitCountry(whole);
  const country = written ?? context.country;
  const withState = country === null || isAbroad(country) ? cityWithState(whole) : null;
  // "Atlanta, Georgia" is not in the country of that name.
  if (withState && withState.country === (context.country ?? withState.country))
    return { ...nowhere, abroad: withState };
  if (country !== null && isAbroad(country)) return inCountry(address, country, context);
  const overseas = overseasDepartments[country ?? ''];
  const departments = overseas ? [overseas] : context.departments;
  const place = withoutCountry(address, { ...context, country, departments });
  if (place) return place;
  // A column of addresses often has streets alone, which is no fault.
  const namesNone = address.parts.every((part) => part.isStreet && !context.isTown && parsed.postcode === '');
  return namesNone ? nowhere : leftOut('COMMUNE_UNRESOLVED', text.slice(0, 80));
}

function inCountry(address: Address, country: string, { isTown }: Context): ReadPlace {
  const [only, ...others] = address.parts;
  const isName = isTown && only && others.length === 0 && !only.isStreet && !/\d/.test(only.key);
  return {
    ...nowhere,
    abroad: { city: knownCityIn(address, country) ?? (isName ? only.text : null), country },
  };
}

/** A French city of this size is meant even in a country that has a namesake. */
const largeCity = 100_000;

/** For a territory in Canada, « Laval » is in Canada. */
function inHomeCountry(
  address: Address,
  town: NamedTown | undefined,
  { perimeter }: Context,
): ReadPlace | null {
  const country = homeCountry(perimeter);
  if (country === undefined || town?.communes.some((one) => one.population >= largeCity)) return null;
  const isElsewhere = (majorCityOf(address)?.country ?? country) !== country;
  const city = isElsewhere ? null : knownCityIn(address, country);
  return city === null ? null : { ...nowhere, abroad: { city, country } };
}

/** An address that names no country other than France. */
function withoutCountry(address: Address, context: Context): ReadPlace | null {
  const town = namedTown(address, context.departments);
  const mayBeAbroad = context.country === null && context.departments.length + context.area.length === 0;
  const atHome = mayBeAbroad ? inHomeCountry(address, town, context) : null;
  if (atHome) return atHome;
  if (town) {
    // « Porto » is not short for Porto-Vecchio.
    const isLarge = town.communes.some((one) => one.population >= largeTown && isWholeName(town.name, one));
    const isBare = mayBeAbroad && address.postcode === '' && !isLarge;
    return (isBare ? insteadOfVillage(town, address, context) : null) ?? amongNamesakes(town, context);
  }
  // A territory overseas has postcodes of its own, and many districts named like a town elsewhere.
  const isOverseas = /^9[78]\d{3}$/.test(address.postcode);
  const isElsewhere = address.parts.some(({ key }) =>
    communesCalled(key).some((one) => one.population >= largeTown),
  );
  const major = mayBeAbroad && !isElsewhere ? majorCityOf(address) : null;
  if (major) return { ...nowhere, abroad: major };
  const [served, ...alsoServed] = frenchCommunes().byPostcode.get(address.postcode) ?? [];
  const isSearched =
    context.isInternational || address.parts.at(-1)?.key.length === 2 || (served && !isOverseas);
  const [abroad, ...others] = mayBeAbroad && isSearched ? namesakesAbroad(address) : [];
  if (abroad && others.length > 0) return leftOut('CITY_AMBIGUOUS', abroad.city ?? '');
  if (abroad) return served && !context.isInternational ? null : { ...nowhere, abroad };
  const contradicts = isOverseas ? isElsewhere : communesCalled(address.parts.at(-1)?.key ?? '').length > 0;
  if (!served || alsoServed.length > 0 || contradicts) return null;
  return inCommune(served, 'COMMUNE_FROM_POSTCODE');
}

/** « Montréal » and « Cologne » are also villages, which only their own territory would mean. */
function insteadOfVillage(town: NamedTown, address: Address, context: Context): ReadPlace | null {
  const major = majorCityOf(address);
  if (!major && !context.isInternational) return null;
  const area = address.parts.flatMap(({ key }) => departmentsNamed(key));
  const isLocal = (one: Commune): boolean =>
    area.includes(one.department) || isInPerimeter(one, context.perimeter);
  if (town.communes.some(isLocal)) return null;
  if (major) return { ...leftOut('CITY_ABROAD', `${major.city} (${major.country})`), abroad: major };
  return namesakesAbroad(address).length > 0 ? leftOut('CITY_AMBIGUOUS', town.name) : null;
}

/** A town is taken for its namesakes when it has this share of all their inhabitants: La Rochelle, but not Saint-Denis. */
const usualLargestShare = 0.95;
const largestMin = 5_000;

function amongNamesakes({ name, communes: all, isDistrict }: NamedTown, context: Context): ReadPlace {
  const inArea = all.filter((one) => context.area.includes(one.department));
  const communes = inArea.length > 0 ? inArea : all;
  const [first] = communes;
  if (first === undefined) return nowhere;
  if (isDistrict) return inCommune(first, 'COMMUNE_READ_AS');
  if (communes.length === 1) {
    const isRenamed = first.name !== name && !isWholeName(name, first);
    const isShortened = isRenamed && placeKey(first.name).includes(placeKey(name));
    return inCommune(first, isShortened ? 'COMMUNE_READ_AS' : isRenamed ? 'COMMUNE_MERGED' : undefined);
  }
  const isElsewhere = context.area.length > 0 && inArea.length === 0;
  const inside = isElsewhere ? [] : communes.filter((one) => isInPerimeter(one, context.perimeter));
  if (inside[0] && inside.length === 1)
    return inCommune(inside[0], 'COMMUNE_IN_PERIMETER', namesText(inside));
  const left = inside.length > 0 ? inside : communes;
  const inhabitants = left.reduce((sum, one) => sum + one.population, 0);
  const largest = left.find(
    ({ population }) => population >= Math.max(largestMin, inhabitants * context.largestShare),
  );
  const [exact, ...others] = left.filter((one) => placeKey(one.name) === placeKey(name));
  if (
    exact &&
    others.length === 0 &&
    (largest ?? exact) === exact &&
    left.every((one) => isWholeName(name, one))
  )
    return inCommune(exact);
  if (largest) return inCommune(largest, 'COMMUNE_LARGEST', namesText([largest]));
  return leftOut('COMMUNE_AMBIGUOUS', namesText(left.toSorted((a, b) => a.code.localeCompare(b.code))));
}
