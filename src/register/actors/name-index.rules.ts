import { present } from '#kit/base/result.ts';
import { sirenIn } from '#kit/base/siren.ts';
import { plainText } from '#kit/base/text.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { identityReasons, type MatchReason } from '../model/identity.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import { websiteKey } from './domains.rules.ts';
import {
  compareIdentities,
  compareNames,
  type Identity,
  type IdentityContext,
  type IdentityRecord,
  type IdentityVerdict,
  identityKeys,
  identityOf,
  soughtKeys,
} from './identity.rules.ts';
import { nameKey } from './identity-names.rules.ts';
import { SiteBearers, siteNamesMax } from './site-bearers.rules.ts';

/** What an actor of the register is recognised by. */
export interface KnownActor extends IdentityRecord {
  readonly id: string;
  readonly slug: string;
  /** `left`: withdrawn because it asked to; no list brings it back, nor one that the team `archived`. */
  readonly state: 'listed' | 'withdrawn' | 'left' | 'archived';
  readonly name: string;
  /** Every name that stands, the shown one included. */
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  readonly websites?: readonly string[];
  /** The addresses of profiles merged into it: a list that still carries one is about this actor. */
  readonly aliases: readonly string[];
  readonly communeCode: string | null;
}

/** What a row or a form says about an organisation. Anything may be blank. */
export interface ActorClues {
  /** A name or a former one. It may also be a profile's link or identifier, a SIREN, a website or an e-mail address. */
  readonly name?: string | null | undefined;
  /** Or a SIRET. */
  readonly siren?: string | null | undefined;
  readonly website?: string | null | undefined;
  readonly email?: string | null | undefined;
  readonly communeCode?: string | null | undefined;
  readonly country?: string | null | undefined;
  /** The caller can ask, so a variant of the name is a candidate too. */
  readonly withDoubts?: boolean;
}

export interface FoundActor {
  /** Null when there is none, or when somebody must choose among the candidates. */
  readonly actor: KnownActor | null;
  /** The listed actors that it may be. Without `actor`, ask: even a single one is then in doubt. */
  readonly candidates: readonly KnownActor[];
}

/** The ids of the organisations that have a contact with this e-mail address, in lower case. */
export type ContactOwners = ReadonlyMap<string, readonly string[]>;

const noContacts: ContactOwners = new Map();

/** The slug in a text that holds the link to a profile. */
export function slugInLink(text: string): string | undefined {
  return /\/acteurs\/([a-z0-9-]+)/.exec(text)?.[1];
}

export interface Sought
  extends Pick<ActorClues, 'website' | 'email'>,
    Pick<IdentityRecord, 'otherNames' | 'country'> {
  readonly slug: string;
  readonly name: string;
  readonly formerNames?: readonly string[];
  readonly siren: string | null;
  readonly communeCode: string | null;
}

/** What the whole of a list says about one of its rows. */
export interface ListClues {
  /** The SIREN to which it gives several names. */
  readonly sharedSirens: ReadonlySet<string>;
  readonly sites: Pick<SiteBearers, 'isShared'>;
}

const noList: ListClues = { sharedSirens: new Set(), sites: new SiteBearers() };

export interface Match {
  readonly actor: KnownActor;
  readonly reason: MatchReason;
}

type Compared = IdentityVerdict & { readonly actor: KnownActor; readonly isNamesake: boolean };

/** A key that more actors have is not looked up, so that a row is never compared with the whole directory. */
const comparedMax = 50;
/** The same for a part of a name, which seldom finds anything. */
const partBearersMax = 8;
/** Of names, SIREN and websites together, for one actor. */
const learntMax = 40;

/** `doubts`: the listed actors that it may be instead, the likeliest first. */
export type Recognised =
  | {
      readonly as: 'known';
      readonly actor: KnownActor;
      readonly remarks: readonly RowRemark[];
      /** Absent when it is named by its slug. */
      readonly reason?: MatchReason;
      readonly doubts?: readonly Match[];
    }
  | { readonly as: 'new'; readonly remarks: readonly RowRemark[]; readonly doubts?: readonly Match[] }
  | {
      readonly as: 'refused';
      readonly remarks: readonly RowRemark[];
      readonly among?: readonly KnownActor[];
    };

const named = (actors: readonly KnownActor[]) => actors.slice(0, 5).map((one) => one.name);

/**
 * Who a row is about: by the address of the profile, else by `compareIdentities` among the actors that share a key with it.
 * The actors are kept outside the heap. One that is found again is the same object, as long as the caller holds it.
 */
export class ActorIndex {
  readonly #actors = new PackedList<KnownActor>();
  readonly #positions = { id: new NumbersByKey(), slug: new NumbersByKey(), key: new NumbersByKey() };
  readonly #base: ActorIndex | undefined;
  /** The ids of the base's actors that were replaced here, and their keys. Only the lengths of the lists are used. */
  readonly #replaced = { id: new NumbersByKey(), key: new NumbersByKey() };
  /** A row is often stored just after it was compared, and mostly says what its actor does: its identity is then read once. */
  #last: KeyedRecord | undefined;

  /** It answers as if the actors of `base` had been added first, by slug. They are not copied, and `base` is never changed. */
  constructor(actors: readonly KnownActor[], base?: ActorIndex) {
    this.#base = base;
    for (const actor of actors) this.add(actor);
  }

  add(actor: KnownActor): void {
    this.#actors.shared(this.#store(actor), actor);
  }

  /** The same for actors that the caller does not keep, which can then be freed at once. */
  addCopies(actors: readonly KnownActor[]): void {
    for (const actor of actors) this.#store(actor);
  }

  /** Puts `fresh` in the place of the actors with these ids. */
  replace(ids: Iterable<string>, fresh: readonly KnownActor[]): void {
    for (const id of ids) this.#remove(id);
    this.addCopies(fresh);
  }

  /** Adds what a row says of an actor, so that the rows below are compared with that too. */
  learn(actor: KnownActor, sought: Sought): void {
    const given = recordOf(sought);
    if (saysTheSame(actor, given)) return;
    const learnt = {
      ...actor,
      names: [...new Set([...actor.names, ...given.names])],
      sirens: [...new Set([...actor.sirens, ...given.sirens])],
      websites: [...new Set([...(actor.websites ?? []), ...(given.websites ?? [])])],
      communeCode: actor.communeCode ?? given.communeCode,
    };
    const count = clueCount(learnt);
    if (count > clueCount(actor) && count <= learntMax) this.replace([actor.id], [learnt]);
  }

  withId(id: string): KnownActor | undefined {
    return this.#all('id', id).at(-1);
  }

  /** Its own slug, or that of a profile merged into it. */
  withSlug(slug: string): KnownActor | undefined {
    return this.#all('slug', slug).at(-1);
  }

  /** Every actor, in no particular order. */
  *[Symbol.iterator](): Generator<KnownActor> {
    for (const actor of this.#base ?? []) if (!this.#isReplaced(actor.id)) yield actor;
    for (let position = 0; position < this.#actors.length; position += 1) {
      const actor = this.#actors.at(position);
      if (actor && this.#positions.id.get(actor.id).includes(position)) yield actor;
    }
  }

  slugs(): ReadonlySet<string> {
    const slugs = new Set<string>();
    for (const actor of this) for (const slug of [actor.slug, ...actor.aliases]) slugs.add(slug);
    return slugs;
  }

  /** Those, in any state, that have this name or SIREN, by slug; `withDoubts`, also those that it may be. */
  matching(clues: ActorClues, withDoubts = false): KnownActor[] {
    const sought = soughtOf(clues);
    const found = this.#compare({ ...sought, website: clues.website }, noList)
      .filter(({ is, isNamesake }) => isNamesake || (withDoubts && is !== 'different'))
      .map(({ actor }) => actor);
    const all = new Set([...found, ...this.#namesakes(sought.name), ...this.#bearers(sought.siren)]);
    return [...all].sort((a, b) => (a.slug < b.slug ? -1 : 1));
  }

  #store(actor: KnownActor): number {
    const position = this.#actors.add(actor);
    this.#eachKey(actor, (index, key) => index.add(key, position));
    return position;
  }

  #remove(id: string): void {
    for (const position of this.#positions.id.get(id)) {
      const actor = this.#actors.at(position);
      if (actor) this.#eachKey(actor, (index, key) => index.remove(key, position));
    }
    const inBase = this.#base?.withId(id);
    if (!inBase || this.#isReplaced(id)) return;
    this.#replaced.id.add(id, 0);
    for (const key of this.#read(inBase).keys) this.#replaced.key.add(key, 0);
  }

  #eachKey(actor: KnownActor, visit: (index: NumbersByKey, key: string) => void): void {
    visit(this.#positions.id, actor.id);
    for (const slug of [actor.slug, ...actor.aliases]) visit(this.#positions.slug, slug);
    for (const key of this.#read(actor).keys) visit(this.#positions.key, key);
  }

  #read(record: IdentityRecord): KeyedRecord {
    if (this.#last && saysTheSame(this.#last.record, record)) return this.#last;
    const identity = identityOf(record);
    this.#last = { record, identity, keys: identityKeys(identity) };
    return this.#last;
  }

  #isShared(address: string): boolean {
    const key = `site ${address}`;
    const count = this.#count(key);
    if (count <= siteNamesMax || count > comparedMax) return count > siteNamesMax;
    return new Set(this.#all('key', key).map(({ name }) => nameKey(name))).size > siteNamesMax;
  }

  #namesakes(name: string): KnownActor[] {
    return this.#all('key', `name ${nameKey(name)}`);
  }

  #bearers(siren: string | null): KnownActor[] {
    return this.#all('key', `siren ${siren}`);
  }

  #all(by: 'id' | 'slug' | 'key', key: string): KnownActor[] {
    const own = this.#positions[by]
      .get(key)
      .map((position) => present(this.#actors.shared(position), 'a key names an actor'));
    if (!this.#base) return own;
    const kept = this.#base.#all(by, key).filter(({ id }) => !this.#isReplaced(id));
    return kept.sort((a, b) => (a.slug < b.slug ? -1 : 1)).concat(own);
  }

  #count(key: string): number {
    const inBase = this.#base ? this.#base.#count(key) : 0;
    return this.#positions.key.count(key) + (inBase === 0 ? 0 : inBase - this.#replaced.key.count(key));
  }

  #isReplaced(id: string): boolean {
    return this.#replaced.id.count(id) > 0;
  }

  /** Who a link names, with those who were withdrawn when nobody listed answers. */
  named(text: string): readonly KnownActor[] {
    const bySlug = this.withSlug(slugInLink(text) ?? text);
    if (bySlug !== undefined) return [bySlug];
    const { candidates } = this.find({ name: text });
    return candidates.length > 0 ? candidates : this.#namesakes(text);
  }

  /**
   * The listed organisation that these clues mean: by its profile's link, by the rule of identity, then by a contact's address or
   * that address's domain. The caller renames nobody, so a website that only one has is enough under an unknown name.
   */
  find(clues: ActorClues, contacts: ContactOwners = noContacts): FoundActor {
    const sought = soughtOf(clues);
    const among = (actors: readonly KnownActor[], isSure = true): FoundActor => {
      const candidates = actors.filter(isListed).sort((a, b) => (a.slug < b.slug ? -1 : 1));
      return { actor: isSure && candidates.length === 1 ? (candidates[0] ?? null) : null, candidates };
    };
    // A name that reads like a website, as « Algolab.io » does, speaks against no other website.
    const met = this.recognise({ ...sought, website: clues.website }, noList, contacts);
    if (met.as === 'refused') return among(met.among ?? [], false);
    if (met.as === 'known' && (isListed(met.actor) || sought.slug !== '')) return among([met.actor]);
    // A name typed alone that only holds another is a new organisation: forms would otherwise refuse it.
    const doubts = clues.website || clues.withDoubts ? (met.doubts ?? []).map(({ actor }) => actor) : [];
    const doubtful = [...this.#bearers(sought.siren), ...this.#namesakes(sought.name)].filter(isListed);
    if (doubtful.length > 0) return among([...new Set([...doubtful, ...doubts])], false);
    const bySlug = this.withSlug(sought.name);
    if (bySlug) return among([bySlug]);
    const { actors, by } = this.#atAddress(sought, contacts);
    if (actors.length === 0) return among(doubts, false);
    // A person may work for another organisation than the one that gave them their address.
    const isSure = by === 'website' || actors.every((one) => mayBeNameOf(sought.name, one));
    return among(actors, isSure && actors.every((one) => !hasOtherSiren(one, sought)));
  }

  /** The listed actors with this website, else with this contact, else whose website is this address's domain. */
  #atAddress(
    { website, email }: Pick<ActorClues, 'website' | 'email'>,
    contacts: ContactOwners,
  ): { readonly by: 'website' | 'email'; readonly actors: readonly KnownActor[] } {
    const at = (key: string | null): KnownActor[] =>
      key === null || this.#isShared(key)
        ? []
        : this.#all('key', `site ${key}`).filter((one) => isListed(one) && websiteKeys(one).includes(key));
    const sites = website ? at(websiteKey(website)) : [];
    if (sites.length > 0 || !email) return { by: 'website', actors: sites };
    const ids = contacts.get(email.trim().toLowerCase()) ?? [];
    const owners = ids.flatMap((id) => this.withId(id) ?? []).filter(isListed);
    return { by: 'email', actors: owners.length > 0 ? owners : at(websiteKey(email)) };
  }

  /** For a list that may create the actor. */
  recognise(sought: Sought, list: ListClues, contacts: ContactOwners): Recognised {
    if (sought.slug !== '') {
      const actor = this.withSlug(sought.slug);
      if (actor !== undefined) return known(actor);
      return { as: 'refused', remarks: [{ code: 'SLUG_UNKNOWN', field: 'slug', text: sought.slug }] };
    }
    const compared = this.#compare(sought, list);
    if (compared.length === 0 && !sought.email) return { as: 'new', remarks: [] };
    const same = strongestMatches(compared);
    const [first] = same;
    const doubts = first && isListed(first.actor) ? [] : this.#doubts(compared, sought, contacts);
    if (!first) return { as: 'new', remarks: newcomerRemarks(compared), doubts };
    const actors = same.map(({ actor }) => actor);
    const actor = isAlone(same, compared) ? first.actor : this.#choose(actors, compared, sought, contacts);
    if (actor) {
      const isRenamed = first.reason === 'SIREN' && !first.isNamesake;
      const remarks: RowRemark[] = isRenamed
        ? [{ code: 'NAME_DIFFERS', field: 'name', actors: [actor.name] }]
        : [];
      return { ...known(actor, remarks), reason: first.reason, doubts };
    }
    // Profiles of undone imports are listed nowhere, so nobody could choose among them.
    if (actors.every((one) => one.state === 'withdrawn')) return { as: 'new', remarks: [], doubts };
    const remark: RowRemark = { code: 'ACTOR_AMBIGUOUS', field: 'name', actors: named(actors) };
    return { as: 'refused', remarks: [remark], among: actors };
  }

  #compare(sought: Sought, list: ListClues): Compared[] {
    const { identity, keys } = this.#read(recordOf(sought));
    const actors = new Set<KnownActor>();
    for (const own of keys)
      for (const key of soughtKeys(own)) {
        const count = this.#count(key);
        const max = key.startsWith('part') ? partBearersMax : comparedMax;
        if (count > 0 && count <= max) for (const one of this.#all('key', key)) actors.add(one);
      }
    const context: IdentityContext = {
      isShared: (address) => list.sites.isShared(address) || this.#isShared(address),
      sirenBearers: (siren) => {
        const count = this.#count(`siren ${siren}`);
        const bearers = count > comparedMax ? count : listedFirst(this.#bearers(siren)).length;
        return bearers + Number(list.sharedSirens.has(siren));
      },
    };
    return [...actors].map((actor) => {
      const other = this.#read(actor).identity;
      const isNamesake = compareNames(identity, other) === 'equal';
      return { ...compareIdentities(identity, other, context), actor, isNamesake };
    });
  }

  /** What two SIRENs or a shared one mean is left to the inbox, which can also record a purchase. */
  #doubts(compared: readonly Compared[], sought: Sought, contacts: ContactOwners): Match[] {
    const asked = compared
      .filter(isMatch)
      .filter(({ is }) => is === 'ask')
      .sort(byStrength);
    // One person may be the contact of two companies, so rows of one list are not compared by it.
    const owners = this.#atAddress({ email: sought.email }, contacts).actors.filter(
      ({ id }) => !id.startsWith('line:'),
    );
    return [...asked, ...owners.map((actor): Match => ({ actor, reason: 'CONTACT' }))].filter(
      ({ actor }) => isListed(actor) && (sought.siren === null || actor.sirens.length === 0),
    );
  }

  /** Of several that fit, the only one in this town, else at this address, else spelt so. */
  #choose(
    actors: readonly KnownActor[],
    compared: readonly Compared[],
    sought: Sought,
    contacts: ContactOwners,
  ): KnownActor | undefined {
    const here = actors.filter(
      ({ communeCode }) => communeCode !== null && communeCode === sought.communeCode,
    );
    const atAddress = this.#atAddress(sought, contacts).actors.filter((one) => actors.includes(one));
    // « Alpha SAS » is not « Alpha SARL », nor the company that was once called so.
    const spelt = listedFirst(compared.flatMap(({ actor, isNamesake }) => (isNamesake ? actor : []))).filter(
      ({ name }) => plainText(name) === plainText(sought.name),
    );
    return [here, atAddress, spelt].find((some) => some.length === 1)?.find((one) => actors.includes(one));
  }
}

function recordOf(sought: Sought): IdentityRecord {
  const { name, formerNames = [], otherNames, siren, website, communeCode, country } = sought;
  const [sirens, websites] = [siren === null ? [] : [siren], website ? [website] : []];
  return { name, names: [name, ...formerNames], otherNames, sirens, websites, communeCode, country };
}

interface KeyedRecord {
  readonly record: IdentityRecord;
  readonly identity: Identity;
  readonly keys: readonly string[];
}

function saysTheSame(a: IdentityRecord, b: IdentityRecord): boolean {
  if (a.name !== b.name || a.communeCode !== b.communeCode || (a.country ?? null) !== (b.country ?? null))
    return false;
  return (['names', 'otherNames', 'sirens', 'websites'] as const).every((list) => {
    const [some, others] = [a[list] ?? [], b[list] ?? []];
    return some.every((one) => others.includes(one)) && others.every((one) => some.includes(one));
  });
}

function clueCount({ names, sirens, websites = [], communeCode }: KnownActor): number {
  return new Set(names).size + sirens.length + websites.length + Number(communeCode !== null);
}

type Matching = Compared & { readonly is: 'same' | 'ask' };

function isMatch(one: Compared): one is Matching {
  return one.is !== 'different';
}

function byStrength(a: Matching, b: Matching): number {
  const reason = identityReasons.indexOf(a.reason) - identityReasons.indexOf(b.reason);
  const state = Number(isListed(b.actor)) - Number(isListed(a.actor));
  return reason || state || Number(b.isNamesake) - Number(a.isNamesake);
}

/** Those that are the same for the strongest reason. Another website does not bring back one that was archived or asked to leave. */
function strongestMatches(compared: readonly Compared[]): Matching[] {
  const hasListed = compared.some(({ actor, isNamesake }) => isNamesake && isListed(actor));
  const same = compared.filter(isMatch).filter(({ is, reason, actor, isNamesake }) => {
    if (isListed(actor) || reason === 'SIREN' || reason === 'WEBSITE') return is === 'same';
    return !hasListed && (is === 'same' || (isNamesake && reason === 'OTHER_WEBSITE'));
  });
  const [best] = same.sort(byStrength);
  return best ? same.filter((one) => byStrength(one, best) === 0) : [];
}

/** Among namesakes, a name is enough only if the others have another website. */
function isAlone([first, second]: readonly Matching[], compared: readonly Compared[]): boolean {
  if (second || first?.reason !== 'NAME') return !second;
  return !compared.some(
    (one) => one !== first && one.isNamesake && isListed(one.actor) && one.reason !== 'OTHER_WEBSITE',
  );
}

function newcomerRemarks(compared: readonly Compared[]): RowRemark[] {
  const names = (isMeant: (one: Compared) => boolean): string[] =>
    named(listedFirst(compared.filter(isMeant).map(({ actor }) => actor)));
  const bearers = names(({ reason }) => reason === 'SHARED_SIREN');
  if (bearers.length > 0) return [{ code: 'SIREN_SHARED', field: 'siren', actors: bearers }];
  const namesakes = names(({ isNamesake }) => isNamesake);
  return namesakes.length > 0 ? [{ code: 'HOMONYM', field: 'name', actors: namesakes }] : [];
}

function isListed({ state }: KnownActor): boolean {
  return state === 'listed';
}

function websiteKeys({ websites = [] }: KnownActor): string[] {
  return websites.flatMap((website) => websiteKey(website) ?? []);
}

/** A name that is really a link, a SIREN or an address counts as such. « Algolab.io » may be both a name and a website. */
function soughtOf({ name, siren, website, email, communeCode, country }: ActorClues): Sought {
  const text = name?.trim() ?? '';
  const isAddress = /^\S+@\S+\.\S+$/.test(text);
  return {
    slug: slugInLink(text) ?? '',
    name: isAddress ? '' : text,
    siren: sirenIn(siren ?? '') ?? sirenIn(text),
    website: website || (isAddress ? null : text),
    email: isAddress ? text : email,
    communeCode: communeCode ?? null,
    country,
  };
}

/** True for no name, and for one that begins or ends another: « Orvanne » for « Atelier Orvanne ». */
function mayBeNameOf(name: string, { names }: KnownActor): boolean {
  const isPart = (part: string, whole: string): boolean =>
    part.length >= 4 && (whole.startsWith(part) || whole.endsWith(part));
  const key = nameKey(name);
  return name === '' || names.map(nameKey).some((own) => isPart(key, own) || isPart(own, key));
}

function hasOtherSiren({ sirens }: KnownActor, { siren }: Sought): boolean {
  return siren !== null && sirens.length > 0 && !sirens.includes(siren);
}

function known(actor: KnownActor, remarks: readonly RowRemark[] = []): Extract<Recognised, { as: 'known' }> {
  const back: RowRemark[] = actor.state === 'withdrawn' ? [{ code: 'LISTED_AGAIN' }] : [];
  return { as: 'known', actor, remarks: [...remarks, ...back] };
}

/** Those who are listed; who was withdrawn is found again only when nobody listed answers. */
function listedFirst(actors: readonly KnownActor[]): readonly KnownActor[] {
  const listed = actors.filter((one) => one.state === 'listed');
  return listed.length > 0 ? listed : actors;
}
