import { present } from '#kit/base/result.ts';
import { parseSiren, parseSiret } from '#kit/base/siren.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { plainText } from '../core/plain-text.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import { emailWebsiteKey, websiteKey } from './domains.rules.ts';
import { nameKey } from './identity-names.rules.ts';

/** What an actor of the register is recognised by. */
export interface KnownActor {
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

export interface Sought extends Pick<ActorClues, 'website' | 'email'> {
  readonly slug: string;
  readonly name: string;
  readonly siren: string | null;
  readonly communeCode: string | null;
}

export type Recognised =
  | { readonly as: 'known'; readonly actor: KnownActor; readonly remarks: readonly RowRemark[] }
  | { readonly as: 'new'; readonly remarks: readonly RowRemark[] }
  | {
      readonly as: 'refused';
      readonly remarks: readonly RowRemark[];
      readonly among?: readonly KnownActor[];
    };

const named = (actors: readonly KnownActor[]) => actors.slice(0, 5).map((one) => one.name);

/**
 * Who a row is about. By the address of the profile; by SIREN with the same name, one SIREN serving several institutions; by SIREN
 * alone where one actor bears it and the list gives it one name; by exact name where neither SIREN nor commune speaks against.
 * Nothing is merged on less: a double is seen and undone, a wrong merge spoils both.
 * The actors are kept outside the heap. One that is found again is the same object, as long as the caller holds it.
 */
export class ActorIndex {
  readonly #actors = new PackedList<KnownActor>();
  readonly #byId = new NumbersByKey();
  readonly #bySlug = new NumbersByKey();
  readonly #bySiren = new NumbersByKey();
  readonly #byName = new NumbersByKey();
  readonly #byWebsite = new NumbersByKey();

  constructor(actors: readonly KnownActor[]) {
    for (const actor of actors) this.add(actor);
  }

  add(actor: KnownActor): void {
    this.#actors.shared(this.#store(actor), actor);
  }

  /** The same for actors that the caller does not keep, which can then be freed at once. */
  addCopies(actors: readonly KnownActor[]): void {
    for (const actor of actors) this.#store(actor);
  }

  /** Puts `fresh` in the place of the actors with these ids. Not for use after `learn`. */
  replace(ids: Iterable<string>, fresh: readonly KnownActor[]): void {
    for (const position of [...ids].flatMap((id) => this.#byId.get(id))) {
      const actor = this.#actors.at(position);
      if (actor) this.#eachKey(actor, (index, key) => index.remove(key, position));
    }
    this.addCopies(fresh);
  }

  /** Another name or number was learnt on the way through the list. */
  learn(actor: KnownActor, sought: Sought): void {
    const position = this.#byId.get(actor.id).at(-1);
    const note = (index: NumbersByKey, key: string): void => {
      if (position !== undefined && !index.get(key).includes(position)) index.add(key, position);
    };
    if (sought.siren !== null) note(this.#bySiren, sought.siren);
    note(this.#byName, nameKey(sought.name));
  }

  slugs(): ReadonlySet<string> {
    const slugs = new Set<string>();
    for (let position = 0; position < this.#actors.length; position += 1) {
      const actor = this.#actors.at(position);
      if (actor && this.#byId.get(actor.id).includes(position))
        for (const slug of [actor.slug, ...actor.aliases]) slugs.add(slug);
    }
    return slugs;
  }

  /** Those who bear this name or one of these SIRENs, in any state, by slug. */
  bearing(name: string | null, sirens: readonly string[]): KnownActor[] {
    const namesakes = name === null ? [] : this.#all(this.#byName, nameKey(name));
    const bearers = sirens.flatMap((siren) => this.#all(this.#bySiren, siren));
    return [...new Set([...namesakes, ...bearers])].sort((a, b) => (a.slug < b.slug ? -1 : 1));
  }

  #store(actor: KnownActor): number {
    const position = this.#actors.add(actor);
    this.#eachKey(actor, (index, key) => index.add(key, position));
    return position;
  }

  #eachKey(actor: KnownActor, visit: (index: NumbersByKey, key: string) => void): void {
    visit(this.#byId, actor.id);
    for (const slug of [actor.slug, ...actor.aliases]) visit(this.#bySlug, slug);
    for (const siren of new Set(actor.sirens)) visit(this.#bySiren, siren);
    for (const key of new Set([...new Set(actor.names)].map(nameKey))) visit(this.#byName, key);
    for (const key of new Set(websiteKeys(actor))) visit(this.#byWebsite, key);
  }

  #all(index: NumbersByKey, key: string): KnownActor[] {
    return index.get(key).map((position) => present(this.#actors.shared(position), 'a key names an actor'));
  }

  /** Who a link names, with those who were withdrawn when nobody listed answers. */
  named(text: string): readonly KnownActor[] {
    const bySlug = this.#all(this.#bySlug, slugInLink(text) ?? text).at(-1);
    if (bySlug !== undefined) return [bySlug];
    const { candidates } = this.find({ name: text });
    return candidates.length > 0 ? candidates : this.#all(this.#byName, nameKey(text));
  }

  /**
   * The listed organisation that these clues mean: by its profile's link, its SIREN, its name or a former one, its website, a
   * contact's address, or that address's domain. A weaker clue only chooses among namesakes, or serves when no name is known.
   */
  find(clues: ActorClues, contacts: ContactOwners = noContacts): FoundActor {
    const sought = soughtOf(clues);
    const among = (actors: readonly KnownActor[], isSure = true): FoundActor => {
      const candidates = actors.filter(isListed).sort((a, b) => (a.slug < b.slug ? -1 : 1));
      return { actor: isSure && candidates.length === 1 ? (candidates[0] ?? null) : null, candidates };
    };
    const met = this.recognise(sought, 1, contacts);
    if (met.as === 'refused') return among(met.among ?? [], false);
    if (met.as === 'known' && (isListed(met.actor) || sought.slug !== '')) return among([met.actor]);
    const bearers = this.#all(this.#bySiren, sought.siren ?? '');
    const doubtful = [...bearers, ...this.#all(this.#byName, nameKey(sought.name))].filter(isListed);
    if (doubtful.length > 0) return among([...new Set(doubtful)], false);
    const bySlug = this.#all(this.#bySlug, sought.name).at(-1);
    if (bySlug) return among([bySlug]);
    const { actors, by } = this.atAddress(sought, contacts);
    // A person may work for another organisation than the one that gave them their address.
    const isSure = by === 'website' || actors.every((one) => mayBeNameOf(sought.name, one));
    return among(actors, isSure && actors.every((one) => fits(one, { ...sought, communeCode: null })));
  }

  /** The listed actors with this website, else with this contact, else whose website is this address's domain. */
  atAddress(
    { website, email }: Pick<ActorClues, 'website' | 'email'>,
    contacts: ContactOwners,
  ): { readonly by: 'website' | 'email'; readonly actors: readonly KnownActor[] } {
    const at = (key: string | null): KnownActor[] => this.#all(this.#byWebsite, key ?? '').filter(isListed);
    const sites = website ? at(websiteKey(website)) : [];
    if (sites.length > 0 || !email) return { by: 'website', actors: sites };
    const ids = contacts.get(email.trim().toLowerCase()) ?? [];
    const owners = ids.flatMap((id) => this.#all(this.#byId, id).slice(-1)).filter(isListed);
    return { by: 'email', actors: owners.length > 0 ? owners : at(emailWebsiteKey(email)) };
  }

  /** For a list that may create the actor. `namesOfSiren`: how many names this list gives to the SIREN. */
  recognise(sought: Sought, namesOfSiren: number, contacts: ContactOwners = noContacts): Recognised {
    if (sought.slug !== '') {
      const actor = this.#all(this.#bySlug, sought.slug).at(-1);
      if (actor !== undefined) return known(actor);
      return { as: 'refused', remarks: [{ code: 'SLUG_UNKNOWN', field: 'slug', text: sought.slug }] };
    }
    const met =
      (sought.siren === null ? null : this.#bySirenOf(sought, namesOfSiren)) ?? this.#byNameOf(sought);
    if (met.as !== 'refused') return met;
    const [only, other] = this.atAddress(sought, contacts).actors.filter((one) => met.among?.includes(one));
    if (only && !other) return known(only);
    // « Alpha SAS » is not « Alpha SARL », nor the company that was once called so.
    const namesakes = listedFirst(this.#all(this.#byName, nameKey(sought.name)));
    const [spelt, twin] = namesakes.filter((one) => plainText(one.name) === plainText(sought.name));
    return spelt && !twin && met.among?.includes(spelt) ? known(spelt) : met;
  }

  #bySirenOf(sought: Sought, namesOfSiren: number): Recognised | null {
    const bearers = listedFirst(this.#all(this.#bySiren, sought.siren ?? ''));
    if (bearers.length === 0) return null;
    const key = nameKey(sought.name);
    const same = bearers.filter(
      (one) => one.names.some((name) => nameKey(name) === key) || this.#bears(one, key),
    );
    const [only] = same;
    if (only !== undefined) return same.length === 1 ? known(only) : narrowed(same, sought);
    const [bearer] = bearers;
    if (bearer !== undefined && bearers.length === 1 && namesOfSiren <= 1)
      return known(bearer, [{ code: 'NAME_DIFFERS', field: 'name', actors: named(bearers) }]);
    return { as: 'new', remarks: [{ code: 'SIREN_SHARED', field: 'siren', actors: named(bearers) }] };
  }

  #bears(actor: KnownActor, key: string): boolean {
    return this.#all(this.#byName, key).includes(actor);
  }

  #byNameOf(sought: Sought): Recognised {
    const same = listedFirst(this.#all(this.#byName, nameKey(sought.name)));
    const fitting = same.filter((one) => fits(one, sought));
    const [only] = fitting;
    // Among namesakes, that nothing speaks against is no evidence: the place must speak for.
    if (only !== undefined) return same.length === 1 ? known(only) : narrowed(fitting, sought);
    if (same.length === 0) return { as: 'new', remarks: [] };
    return { as: 'new', remarks: [{ code: 'HOMONYM', field: 'name', actors: named(same) }] };
  }
}

function isListed({ state }: KnownActor): boolean {
  return state === 'listed';
}

function websiteKeys({ websites = [] }: KnownActor): string[] {
  return websites.flatMap((website) => websiteKey(website) ?? []);
}

function sirenIn(text: string): string | null {
  return /^[\d\s.]{9,}$/.test(text) ? (parseSiren(text) ?? parseSiret(text)?.slice(0, 9) ?? null) : null;
}

/** A name that is really a link, a SIREN or an address counts as such. « Algolab.io » may be both a name and a website. */
function soughtOf({ name, siren, website, email, communeCode }: ActorClues): Sought {
  const text = name?.trim() ?? '';
  const isAddress = /^\S+@\S+\.\S+$/.test(text);
  return {
    slug: slugInLink(text) ?? '',
    name: isAddress ? '' : text,
    siren: parseSiren(siren ?? '') ?? parseSiret(siren ?? '')?.slice(0, 9) ?? sirenIn(text),
    website: website || (isAddress ? null : text),
    email: isAddress ? text : email,
    communeCode: communeCode ?? null,
  };
}

/** True for no name, and for one that begins or ends another: « Orvanne » for « Atelier Orvanne ». */
function mayBeNameOf(name: string, { names }: KnownActor): boolean {
  const isPart = (part: string, whole: string): boolean =>
    part.length >= 4 && (whole.startsWith(part) || whole.endsWith(part));
  const key = nameKey(name);
  return name === '' || names.map(nameKey).some((own) => isPart(key, own) || isPart(own, key));
}

function fits(actor: KnownActor, { siren, communeCode }: Sought): boolean {
  if (siren !== null && actor.sirens.length > 0 && !actor.sirens.includes(siren)) return false;
  return communeCode === null || actor.communeCode === null || actor.communeCode === communeCode;
}

/** Of several that fit, the one whose commune is known to be this one; else a person must say which. */
function narrowed(actors: readonly KnownActor[], { communeCode }: Sought): Recognised {
  const here = actors.filter((one) => communeCode !== null && one.communeCode === communeCode);
  const [only] = here;
  if (only !== undefined && here.length === 1) return known(only);
  // Profiles of undone imports are listed nowhere, so nobody could choose among them.
  if (actors.every((one) => one.state === 'withdrawn')) return { as: 'new', remarks: [] };
  const remark: RowRemark = { code: 'ACTOR_AMBIGUOUS', field: 'name', actors: named(actors) };
  return { as: 'refused', remarks: [remark], among: actors };
}

function known(actor: KnownActor, remarks: readonly RowRemark[] = []): Recognised {
  const back: RowRemark[] = actor.state === 'withdrawn' ? [{ code: 'LISTED_AGAIN' }] : [];
  return { as: 'known', actor, remarks: [...remarks, ...back] };
}

/** Those who are listed; who was withdrawn is found again only when nobody listed answers. */
function listedFirst(actors: readonly KnownActor[]): readonly KnownActor[] {
  const listed = actors.filter((one) => one.state === 'listed');
  return listed.length > 0 ? listed : actors;
}
