import { sirenIn } from '#kit/base/siren.ts';
import { plainText } from '#kit/base/text.ts';
import { nameKey } from '#sirene/public.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import { ActorStore } from './actor-store.rules.ts';
import {
  byStrength,
  type Compared,
  isAlone,
  isMatch,
  listedFirst,
  named,
  newcomerRemarks,
  strongestMatches,
} from './best-match.rules.ts';
import { websiteKey } from './domains.rules.ts';
import { compareIdentities, compareNames, type IdentityContext, soughtKeys } from './identity.rules.ts';
import {
  type ActorClues,
  type ContactOwners,
  type FoundActor,
  isAcronymOf,
  isListed,
  type KnownActor,
  type ListClues,
  type Match,
  type Recognised,
  recordOf,
  type Sought,
} from './known-actor.rules.ts';
import { SiteBearers, siteNamesMax } from './site-bearers.rules.ts';

const noContacts: ContactOwners = new Map();

/** The slug in a text that holds the link to a profile. */
export function slugInLink(text: string): string | undefined {
  return /\/acteurs\/([a-z0-9-]+)/.exec(text)?.[1];
}

const noList: ListClues = { sharedSirens: new Set(), sites: new SiteBearers() };

/** A key that more actors have is not looked up, so that a row is never compared with the whole directory. */
const comparedMax = 50;
/** The same for a part of a name, which seldom finds anything. */
const partBearersMax = 8;

/** Who a row is about: by the address of the profile, else by `compareIdentities` among the actors that share a key with it. */
export class ActorIndex extends ActorStore {
  /** Those, in any state, that have this name or SIREN, by slug; `withDoubts`, also those that it may be. */
  matching(clues: ActorClues, withDoubts = false): KnownActor[] {
    const sought = soughtOf(clues);
    const found = this.#compare({ ...sought, website: clues.website }, noList)
      .filter(({ is, isNamesake }) => isNamesake || (withDoubts && is !== 'different'))
      .map(({ actor }) => actor);
    const all = new Set([...found, ...this.#namesakes(sought.name), ...this.#bearers(sought.siren)]);
    return [...all].sort((a, b) => (a.slug < b.slug ? -1 : 1));
  }

  #isShared(address: string): boolean {
    const key = `site ${address}`;
    const count = this.count(key);
    if (count <= siteNamesMax || count > comparedMax) return count > siteNamesMax;
    return new Set(this.all('key', key).map(({ name }) => nameKey(name))).size > siteNamesMax;
  }

  #namesakes(name: string): KnownActor[] {
    return this.all('key', `name ${nameKey(name)}`);
  }

  #bearers(siren: string | null): KnownActor[] {
    return this.all('key', `siren ${siren}`);
  }

  /** Who a link names, with those who were withdrawn when nobody listed answers. */
  named(text: string): readonly KnownActor[] {
    if (this.isEmpty()) return [];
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
        : this.all('key', `site ${key}`).filter((one) => isListed(one) && websiteKeys(one).includes(key));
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
    const { identity, keys } = this.read(recordOf(sought));
    const actors = new Set<KnownActor>();
    for (const own of keys)
      for (const key of soughtKeys(own)) {
        const count = this.count(key);
        const max = key.startsWith('part') ? partBearersMax : comparedMax;
        if (count > 0 && count <= max) for (const one of this.all('key', key)) actors.add(one);
      }
    const context: IdentityContext = {
      isShared: (address) => list.sites.isShared(address) || this.#isShared(address),
      sirenBearers: (siren) => {
        const count = this.count(`siren ${siren}`);
        const bearers = count > comparedMax ? count : listedFirst(this.#bearers(siren)).length;
        return bearers + Number(list.sharedSirens.has(siren));
      },
    };
    return [...actors].map((actor): Compared => {
      const other = this.read(actor).identity;
      const isNamesake = compareNames(identity, other) === 'equal';
      const verdict = compareIdentities(identity, other, context);
      return sought.isCompany && verdict.reason === 'NAME' && isAcronymOf(sought.name, actor)
        ? { is: 'ask', reason: 'OTHER_NAME', actor, isNamesake: false }
        : { ...verdict, actor, isNamesake };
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

function websiteKeys({ websites = [] }: KnownActor): string[] {
  return websites.flatMap((website) => websiteKey(website) ?? []);
}

/** A name that is really a link, a SIREN or an address counts as such. « Algolab.io » may be both a name and a website. */
function soughtOf({ name, siren, website, email, communeCode, ...clues }: ActorClues): Sought {
  const text = name?.trim() ?? '';
  const isAddress = /^\S+@\S+\.\S+$/.test(text);
  return {
    slug: slugInLink(text) ?? '',
    name: isAddress ? '' : text,
    siren: sirenIn(siren ?? '') ?? sirenIn(text),
    website: website || (isAddress ? null : text),
    email: isAddress ? text : email,
    communeCode: communeCode ?? null,
    country: clues.country,
    departments: clues.departments,
    isCompany: clues.isCompany,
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
