// Are two records one organisation? The one rule of imports, the finder and the search for duplicates: SIREN, then website, then name.
import type { IdentityReason } from '../model/identity.rules.ts';
import { readSite, type Site } from './domains.rules.ts';
import { coreKeys, nameKey, splitFormerNames } from './identity-names.rules.ts';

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
}

/** The same, ready to be compared. Names are keys. */
export interface Identity {
  readonly name: string;
  readonly names: readonly string[];
  readonly otherNames: readonly string[];
  readonly cores: readonly string[];
  readonly sirens: readonly string[];
  readonly sites: readonly Site[];
  readonly town: string | null;
}

export function identityOf(record: IdentityRecord): Identity {
  const split = [...new Set([record.name, ...record.names])].map(splitFormerNames);
  const texts = split.flatMap(({ name, formerNames }) => [name, ...formerNames]);
  const keys = texts.map(nameKey);
  const names = [...new Set(keys)].filter((key) => /[\p{L}\d]/u.test(key));
  return {
    name: keys[0] ?? '',
    names,
    otherNames: record.otherNames?.map(nameKey) ?? [],
    cores: texts.flatMap(coreKeys).filter((key) => !names.includes(key)),
    sirens: record.sirens,
    sites: record.websites?.flatMap((website) => readSite(website) ?? []) ?? [],
    town: record.communeCode ?? (record.country === 'FR' ? null : (record.country ?? null)),
  };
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

/** The verdict does not depend on the order of the two. Similar spelling counts for nothing, and a town never decides alone. */
export function compareIdentities(a: Identity, b: Identity, context: IdentityContext): IdentityVerdict {
  const names = compareNames(a, b);
  const sites = compareSites(a, b, context);
  const isElsewhere = a.town !== null && b.town !== null && a.town !== b.town;
  const siren = a.sirens.find((one) => b.sirens.includes(one));
  if (siren !== undefined) {
    const bearers = context.sirenBearers(siren);
    if (names === 'equal' || bearers <= 1) return { is: 'same', reason: 'SIREN' };
    return { is: bearers <= sirenBearersMax ? 'ask' : 'different', reason: 'SHARED_SIREN' };
  }
  if (a.sirens.length > 0 && b.sirens.length > 0) {
    // One may have bought the other, or have been registered again.
    const isAlike = sites === 'same' || (names !== 'unrelated' && sites !== 'different' && !isElsewhere);
    return { is: isAlike ? 'ask' : 'different', reason: 'OTHER_SIREN' };
  }
  if (sites !== 'unknown') return byWebsites(sites, names);
  if (names === 'equal')
    return isElsewhere ? { is: 'ask', reason: 'OTHER_TOWN' } : { is: 'same', reason: 'NAME' };
  if (names === 'other name') return { is: 'ask', reason: 'OTHER_NAME' };
  if (isDomainOf(a, b, context) || isDomainOf(b, a, context)) return { is: 'ask', reason: 'NAME_IS_DOMAIN' };
  if (names === 'core' && !isElsewhere) return { is: 'ask', reason: 'CORE_NAME' };
  return { is: 'different', reason: 'NOTHING_SHARED' };
}

function byWebsites(sites: SiteAgreement, names: NameAgreement): IdentityVerdict {
  if (sites === 'same' || sites === 'same domain') {
    const isSure = names === 'equal' || (sites === 'same' && names !== 'unrelated');
    return isSure ? { is: 'same', reason: 'WEBSITE' } : { is: 'ask', reason: 'WEBSITE_ONLY' };
  }
  const isAsked = names === 'core' ? sites === 'same label' : names !== 'unrelated';
  return { is: isAsked ? 'ask' : 'different', reason: 'OTHER_WEBSITE' };
}

function overlap(some: readonly string[], others: readonly string[]): boolean {
  return some.some((one) => others.includes(one));
}

type NameAgreement = 'equal' | 'other name' | 'core' | 'unrelated';

/** « Orvalys Santé » and « Orvalys Énergie » each agree with « Orvalys », and not with one another. */
export function compareNames(a: Identity, b: Identity): NameAgreement {
  if (a.names.includes(b.name) || b.names.includes(a.name)) return 'equal';
  if (overlap([...a.names, ...a.otherNames], b.names) || overlap(b.otherNames, a.names)) return 'other name';
  return overlap(a.cores, b.names) || overlap(b.cores, a.names) ? 'core' : 'unrelated';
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
function namesOfSite({ label, domain }: Site, ownNames: readonly string[]): string[] {
  const whole = domain.replace(/[.-]/g, '');
  return ownNames.includes(whole) ? [] : [label, whole];
}

function isDomainOf(named: Identity, other: Identity, { isShared }: IdentityContext): boolean {
  return other.sites.some(
    (site) => !isShared(site.domain) && overlap(namesOfSite(site, other.names), named.names),
  );
}

/** An index finds every record that the rule may pair with this one under the `soughtKeys` of these keys. */
export function identityKeys({ names, otherNames, cores, sirens, sites, town }: Identity): string[] {
  const keys = new Set<string>();
  for (const siren of sirens) keys.add(`siren ${siren}`);
  // With its town, a name that very many have still finds a few.
  for (const name of [...names, ...otherNames]) keys.add(`name ${name}`).add(`town ${town} ${name}`);
  for (const site of sites) keys.add(`site ${site.domain}`).add(`site ${site.host}`).add(`site ${site.page}`);
  for (const core of [...cores, ...sites.flatMap((site) => namesOfSite(site, names))])
    if (!names.includes(core)) keys.add(`core ${core}`);
  return [...keys];
}

/** A name meets names and cores, a core meets names, and any other key meets itself. */
export function soughtKeys(key: string): string[] {
  if (key.startsWith('name')) return [key, key.replace('name', 'core')];
  return [key.startsWith('core') ? key.replace('core', 'name') : key];
}
