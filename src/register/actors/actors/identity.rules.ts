// Are two records one organisation? The one rule of every module: SIREN, then website, then name.

import { recentResults } from '#kit/base/recent-results.ts';
import { compareOwnNames, isSlip, letterDistance, nameKey, type OwnNames, ownNames } from '#sirene/public.ts';
import type { IdentityReason } from '../model/identity.rules.ts';
import { addressesOf, readSite, type Site } from './domains.rules.ts';
import { bareKey, coreKeys } from './identity-names.rules.ts';
import { type InitialsKeys, initialsKeys } from './initials.rules.ts';

/** What a profile or a row says about who it is. */
export interface IdentityRecord {
  readonly name: string;
  /** The names that it is known to have, or to have had. */
  readonly names: readonly string[];
  /** What a row gives as its other names. One may be a parent's or a brand's, so it is not enough alone. */
  readonly otherNames?: readonly string[] | undefined;
  readonly sirens: readonly string[];
  readonly websites?: readonly string[];
  readonly communeCode: string | null;
  /** Stands for the town of an organisation abroad. */
  readonly country?: string | null | undefined;
  /** Stand for the town of a row that gives only a department, a region or a postcode. */
  readonly departments?: readonly string[] | undefined;
}

/** The same, ready to be compared. Names are keys. */
export interface Identity extends OwnNames {
  readonly otherNames: readonly string[];
  readonly cores: readonly string[];
  readonly sirens: readonly string[];
  readonly sites: readonly Site[];
  readonly town: string | null;
  readonly departments: readonly string[];
  readonly initials: readonly InitialsKeys[];
}

export function identityOf(record: IdentityRecord): Identity {
  const { name, names, spellings } = ownNames([record.name, ...record.names]);
  const cores = spellings.flatMap(coreKeys);
  return {
    name,
    names,
    spellings,
    otherNames: record.otherNames?.map(nameKey) ?? [],
    cores: cores.filter((key) => !names.includes(key)),
    sirens: record.sirens,
    sites: record.websites?.map(readSite).filter((site) => site !== null) ?? [],
    town: record.communeCode ?? (record.country === 'FR' ? null : (record.country ?? null)),
    departments: record.departments ?? [],
    initials: spellings.map(initialsKeys),
  };
}

function addOnce(list: string[], item: string): void {
  if (!list.includes(item)) list.push(item);
}

/** What only the whole directory can tell. */
export interface IdentityContext {
  /** Whether so many names have this domain, host or page that it identifies nobody. */
  isShared(address: string): boolean;
  /** How many organisations are known to have this SIREN. */
  sirenBearers(siren: string): number;
}

export type IdentityVerdict =
  | { readonly is: 'same' | 'ask'; readonly reason: IdentityReason }
  | { readonly is: 'different'; readonly reason: IdentityReason | 'NOTHING_SHARED' };

/** A SIREN that more profiles have says nothing: a university has dozens of institutions. */
const sirenBearersMax = 6;

/** The verdict does not depend on the order of the two. Neither similar spelling nor a town counts alone. */
export function compareIdentities(a: Identity, b: Identity, context: IdentityContext): IdentityVerdict {
  const names = compareNames(a, b);
  const siren = a.sirens.find((one) => b.sirens.includes(one));
  if (siren !== undefined) {
    const bearers = names === 'equal' ? 1 : context.sirenBearers(siren);
    if (bearers <= 1) return { is: 'same', reason: 'SIREN' };
    return { is: bearers <= sirenBearersMax ? 'ask' : 'different', reason: 'SHARED_SIREN' };
  }
  const sites = compareSites(a, b, context);
  const isElsewhere = isAwayFrom(a, b) || isAwayFrom(b, a);
  if (a.sirens.length > 0 && b.sirens.length > 0) {
    // One may have bought the other, or have been registered again.
    const isAlike = sites === 'same' || (names !== 'unrelated' && sites !== 'different' && !isElsewhere);
    return { is: isAlike ? 'ask' : 'different', reason: 'OTHER_SIREN' };
  }
  if (sites !== 'unknown') return byWebsites(a, b, sites, names);
  if (names === 'equal')
    return isElsewhere && !hasMoved(a, b)
      ? { is: 'ask', reason: 'OTHER_TOWN' }
      : { is: 'same', reason: 'NAME' };
  if (names === 'other name') return { is: 'ask', reason: 'OTHER_NAME' };
  if (isDomainOf(a, b, context) || isDomainOf(b, a, context)) return { is: 'ask', reason: 'NAME_IS_DOMAIN' };
  if (names === 'core' && !isElsewhere) return { is: 'ask', reason: 'CORE_NAME' };
  return isMisspelt(a, b) ? { is: 'ask', reason: 'SPELLING' } : { is: 'different', reason: 'NOTHING_SHARED' };
}

/** Whether one has a town, and the other has another town, or a department or a region without it. */
function isAwayFrom({ town }: Identity, other: Identity): boolean {
  if (town === null) return false;
  if (other.town !== null) return town !== other.town;
  return other.departments.length > 0 && !other.departments.some((code) => town.startsWith(code));
}

/** A long name's beginning and end, with its town: one wrong letter leaves one of the two whole. */
function spellingKeys({ name, town }: Pick<Identity, 'name' | 'town'>): string[] {
  if (town === null || !/^\D{8,}$/.test(name)) return [];
  // The other spelling may be a letter shorter.
  const sizes = new Set([Math.max(8, name.length - 1), name.length].map((n) => 2 * Math.floor(n / 4)));
  return [...sizes].flatMap((n) => [`part ${town} ${name.slice(0, n)}-`, `part ${town} -${name.slice(-n)}`]);
}

/** Under ten letters, a replaced one must look or sound alike: « Farnibel » and « Farnidel » are two brands. */
function isOneErrorApart(a: string, b: string): boolean {
  if (letterDistance(a, b, 1) !== 1) return false;
  const folded = (name: string): string =>
    name.replace(/[ly]/g, 'i').replace(/[kq]/g, 'c').replaceAll('z', 's');
  return a.length >= 10 || a.length !== b.length || isSlip(a, b) || folded(a) === folded(b);
}

/** A short word is no typing error: « Clinique A » is not « Clinique B ». */
function isMisspelt(a: Identity, b: Identity): boolean {
  const shortWords = ({ spellings: [name = ''] }: Identity): string | undefined =>
    name
      .toLowerCase()
      .match(/(?<!\p{L})\p{L}{1,2}(?!\p{L})/gu)
      ?.join();
  return (
    isOneErrorApart(a.name, b.name) &&
    overlap(spellingKeys(a), spellingKeys(b)) &&
    shortWords(a) === shortWords(b)
  );
}

const noDirectory: IdentityContext = { isShared: () => false, sirenBearers: () => 1 };
const recentNames = recentResults<Identity>(2_000);

export function identityOfName(name: string): Identity {
  return recentNames(name, () => identityOf({ name, names: [], sirens: [], communeCode: null }));
}

/** The rule, for two organisations known only by name. `ask` goes to a person: it must decide nothing by itself. */
export function compareOrganisations(name: string, other: string): IdentityVerdict['is'] {
  return compareIdentities(identityOfName(name), identityOfName(other), noDirectory).is;
}

/** The same for two names of one short, local list, where one wrong letter also raises a doubt. */
export function compareOrganisationsInTown(name: string, other: string): IdentityVerdict['is'] {
  const inTown = (one: string): Identity => ({ ...identityOfName(one), town: 'same' });
  return compareIdentities(inTown(name), inTown(other), noDirectory).is;
}

export function isSameOrganisation(name: string, other: string): boolean {
  return compareOrganisations(name, other) === 'same';
}

/** Unrelated companies often choose the same short name, and seldom the same longer one. */
const distinctiveLength = 7;

/** Whether one name in two French towns is one company: the name is long, and the only website is named after it. */
function hasMoved(a: Identity, b: Identity): boolean {
  const isInFrance = [a, b].every(({ town, departments }) => /\d/.test(town ?? departments.join()));
  const names = a.names.filter((name) => name.length >= distinctiveLength && b.names.includes(name));
  return isInFrance && [...a.sites, ...b.sites].some((site) => overlap(namesOfSite(site, []), names));
}

function byWebsites(a: Identity, b: Identity, sites: SiteAgreement, names: NameAgreement): IdentityVerdict {
  if (sites === 'same' || sites === 'same domain') {
    const isSure =
      names === 'equal' ||
      (sites === 'same' && names === 'other name') ||
      overlap(a.spellings.map(bareKey), b.spellings.map(bareKey));
    return isSure ? { is: 'same', reason: 'WEBSITE' } : { is: 'ask', reason: 'WEBSITE_ONLY' };
  }
  const isAsked = names === 'core' ? sites === 'same label' : names !== 'unrelated';
  return { is: isAsked ? 'ask' : 'different', reason: 'OTHER_WEBSITE' };
}

function overlap<Item>(some: readonly Item[], others: readonly Item[]): boolean {
  return some.some((one) => others.includes(one));
}

type NameAgreement = 'equal' | 'other name' | 'core' | 'unrelated';

/** « Orvalys Santé » and « Orvalys Énergie » each agree with « Orvalys », and not with one another. */
export function compareNames(a: Identity, b: Identity): NameAgreement {
  const own = compareOwnNames(a, b);
  if (own) return own;
  if (overlap([...a.names, ...a.otherNames], b.names) || overlap(b.otherNames, a.names)) return 'other name';
  return shortens(a, b) || shortens(b, a) ? 'core' : 'unrelated';
}

/** Whether the first name is a part of the second, or has initials for some of its words. */
function shortens(a: Identity, b: Identity): boolean {
  return (
    overlap(b.cores, a.names) ||
    a.initials.some(({ short }) => b.initials.some(({ long }) => overlap(short, long)))
  );
}

/** From the strongest. `same domain`: one is a part of the other's site. `same label`: as in orvalys.fr and orvalys.com. */
const siteAgreements = ['same', 'same domain', 'same label', 'different', 'unknown'] as const;
type SiteAgreement = (typeof siteAgreements)[number];

export function compareSites(a: Identity, b: Identity, context: IdentityContext): SiteAgreement {
  const found = a.sites.flatMap((x) => b.sites.map((y) => compareSite(x, y, context)));
  return siteAgreements.find((one) => found.includes(one)) ?? 'unknown';
}

function compareSite(a: Site, b: Site, { isShared }: IdentityContext): SiteAgreement {
  if (a.page === b.page && !isShared(a.page)) return 'same';
  if (isShared(a.host) || isShared(b.host)) return 'unknown';
  // Two subdomains may be two customers of one hosting service.
  const isWithin = a.host === b.host || a.host === b.domain || b.host === a.domain;
  if (isWithin) return 'same domain';
  return a.label === b.label ? 'same label' : 'different';
}

/** The names that a domain spells: `orvalyscare` for orvalys.care, and `orvalys` unless its owner is « Orvalys Care ». */
function namesOfSite({ label, domain }: Site, names: readonly string[]): string[] {
  const whole = domain.replace(/[.-]/g, '');
  return names.includes(whole) ? [] : [label, whole];
}

function isDomainOf(named: Identity, other: Identity, { isShared }: IdentityContext): boolean {
  return other.sites.some(
    (site) => !isShared(site.domain) && overlap(namesOfSite(site, other.names), named.names),
  );
}

/** An index finds every record that the rule may pair with this one under the `soughtKeys` of these keys. */
export function identityKeys({
  names,
  otherNames,
  cores,
  initials,
  sirens,
  sites,
  town,
}: Identity): string[] {
  const keys = sirens.map((siren) => `siren ${siren}`);
  keys.push(...spellingKeys({ name: names[0] ?? '', town }));
  // With its town, a name that very many have still finds a few.
  for (const name of names) keys.push(`name ${name}`, `town ${town} ${name}`);
  for (const name of otherNames) addOnce(keys, `name ${name}`);
  for (const core of cores) addOnce(keys, `core ${core}`);
  for (const { short, long } of initials) {
    for (const key of short) addOnce(keys, `short ${key}`);
    for (const key of long) addOnce(keys, `long ${key}`);
  }
  for (const site of sites) {
    for (const address of addressesOf(site)) addOnce(keys, `site ${address}`);
    for (const core of namesOfSite(site, names)) if (!names.includes(core)) addOnce(keys, `core ${core}`);
  }
  return keys;
}

/** A name meets names and cores, a core meets names, initials meet the words that they stand for, and any other key meets itself. */
export function soughtKeys(key: string): string[] {
  if (key.startsWith('name')) return [key, `core${key.slice(4)}`];
  if (key.startsWith('short')) return [`long${key.slice(5)}`];
  if (key.startsWith('long')) return [`short${key.slice(4)}`];
  return [key.startsWith('core') ? `name${key.slice(4)}` : key];
}
