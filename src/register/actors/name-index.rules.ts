import { parseSiren, parseSiret } from '#kit/base/siren.ts';
import { nameForm } from '#sirene/public.ts';
import { plainText } from '../core/plain-text.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import { emailWebsiteKey, websiteKey } from './domains.rules.ts';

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
 */
export class ActorIndex {
  readonly #byId = new Map<string, KnownActor>();
  readonly #bySlug = new Map<string, KnownActor>();
  readonly #bySiren = new Map<string, KnownActor[]>();
  readonly #byName = new Map<string, KnownActor[]>();
  readonly #byWebsite = new Map<string, KnownActor[]>();

  constructor(actors: readonly KnownActor[]) {
    for (const actor of actors) this.add(actor);
  }

  add(actor: KnownActor): void {
    this.#byId.set(actor.id, actor);
    for (const slug of [actor.slug, ...actor.aliases]) this.#bySlug.set(slug, actor);
    for (const siren of actor.sirens) push(this.#bySiren, siren, actor);
    for (const key of new Set(actor.names.map(nameKey))) push(this.#byName, key, actor);
    for (const key of websiteKeys(actor)) push(this.#byWebsite, key, actor);
  }

  /** Puts `fresh` in the place of the actors with these ids. Not for use after `learn`. */
  replace(ids: Iterable<string>, fresh: readonly KnownActor[]): void {
    for (const actor of [...ids].flatMap((id) => this.#byId.get(id) ?? [])) {
      this.#byId.delete(actor.id);
      for (const slug of [actor.slug, ...actor.aliases]) this.#bySlug.delete(slug);
      for (const siren of actor.sirens) pull(this.#bySiren, siren, actor);
      for (const name of actor.names) pull(this.#byName, nameKey(name), actor);
      for (const key of websiteKeys(actor)) pull(this.#byWebsite, key, actor);
    }
    for (const actor of fresh) this.add(actor);
  }

  /** Another name or number was learnt on the way through the list. */
  learn(actor: KnownActor, sought: Sought): void {
    if (sought.siren !== null) push(this.#bySiren, sought.siren, actor);
    push(this.#byName, nameKey(sought.name), actor);
  }

  slugs(): ReadonlySet<string> {
    return new Set(this.#bySlug.keys());
  }

  /** Who a link names, with those who were withdrawn when nobody listed answers. */
  named(text: string): readonly KnownActor[] {
    const bySlug = this.#bySlug.get(slugInLink(text) ?? text);
    if (bySlug !== undefined) return [bySlug];
    const { candidates } = this.find({ name: text });
    return candidates.length > 0 ? candidates : (this.#byName.get(nameKey(text)) ?? []);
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
    const bearers = this.#bySiren.get(sought.siren ?? '') ?? [];
    const doubtful = [...bearers, ...(this.#byName.get(nameKey(sought.name)) ?? [])].filter(isListed);
    if (doubtful.length > 0) return among([...new Set(doubtful)], false);
    const bySlug = this.#bySlug.get(sought.name);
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
    const at = (key: string | null): KnownActor[] => (this.#byWebsite.get(key ?? '') ?? []).filter(isListed);
    const sites = website ? at(websiteKey(website)) : [];
    if (sites.length > 0 || !email) return { by: 'website', actors: sites };
    const ids = contacts.get(email.trim().toLowerCase()) ?? [];
    const owners = ids.flatMap((id) => this.#byId.get(id) ?? []).filter(isListed);
    return { by: 'email', actors: owners.length > 0 ? owners : at(emailWebsiteKey(email)) };
  }

  /** For a list that may create the actor. `namesOfSiren`: how many names this list gives to the SIREN. */
  recognise(sought: Sought, namesOfSiren: number, contacts: ContactOwners = noContacts): Recognised {
    if (sought.slug !== '') {
      const actor = this.#bySlug.get(sought.slug);
      if (actor !== undefined) return known(actor);
      return { as: 'refused', remarks: [{ code: 'SLUG_UNKNOWN', field: 'slug', text: sought.slug }] };
    }
    const met =
      (sought.siren === null ? null : this.#bySirenOf(sought, namesOfSiren)) ?? this.#byNameOf(sought);
    if (met.as !== 'refused') return met;
    const [only, other] = this.atAddress(sought, contacts).actors.filter((one) => met.among?.includes(one));
    if (only && !other) return known(only);
    // « Alpha SAS » is not « Alpha SARL », nor the company that was once called so.
    const namesakes = listedFirst(this.#byName.get(nameKey(sought.name)) ?? []);
    const [spelt, twin] = namesakes.filter((one) => plainText(one.name) === plainText(sought.name));
    return spelt && !twin && met.among?.includes(spelt) ? known(spelt) : met;
  }

  #bySirenOf(sought: Sought, namesOfSiren: number): Recognised | null {
    const bearers = listedFirst(this.#bySiren.get(sought.siren ?? '') ?? []);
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
    return this.#byName.get(key)?.includes(actor) === true;
  }

  #byNameOf(sought: Sought): Recognised {
    const same = listedFirst(this.#byName.get(nameKey(sought.name)) ?? []);
    const fitting = same.filter((one) => fits(one, sought));
    const [only] = fitting;
    // Among namesakes, that nothing speaks against is no evidence: the place must speak for.
    if (only !== undefined) return same.length === 1 ? known(only) : narrowed(fitting, sought);
    if (same.length === 0) return { as: 'new', remarks: [] };
    return { as: 'new', remarks: [{ code: 'HOMONYM', field: 'name', actors: named(same) }] };
  }
}

/** How names are compared: without accents, case, legal form nor spaces; « Fit Lab » is « Fitlab ». */
export function nameKey(name: string): string {
  return nameForm(name)?.whole ?? plainText(name);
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

function push(map: Map<string, KnownActor[]>, key: string, actor: KnownActor): void {
  const known = map.get(key);
  if (known === undefined) map.set(key, [actor]);
  else if (!known.includes(actor)) known.push(actor);
}

function pull(map: Map<string, KnownActor[]>, key: string, actor: KnownActor): void {
  const others = map.get(key)?.filter((one) => one !== actor) ?? [];
  if (others.length > 0) map.set(key, others);
  else map.delete(key);
}
