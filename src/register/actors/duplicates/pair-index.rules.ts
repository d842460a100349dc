// Finds duplicates without comparing everybody with everybody: two actors are compared when they share a key. The pairs depend on
// the actors alone, not on the order in which they came, so that an index that was updated gives those of a new one.
import { present } from '#kit/base/result.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import {
  compareIdentities,
  type Identity,
  type IdentityContext,
  identityKeys,
  identityOf,
  soughtKeys,
} from '../actors/identity.rules.ts';
import { SiteBearers } from '../actors/site-bearers.rules.ts';
import type { DuplicateActor, DuplicatePair } from '../model/pair.rules.ts';
import { judgePair } from './find-duplicates.rules.ts';

/** A key that more actors have makes no pair, since their number grows with its square. */
export const keyBearersMax = 12;

export interface ComparedActor extends DuplicateActor {
  /** The ids of the actors that a source links it with. */
  readonly linkedTo: readonly string[];
}

/** What the rule of identity reads. The rest is read only for the actors that it pairs. */
export type IndexedActor = Pick<
  DuplicateActor,
  'id' | 'name' | 'names' | 'sirens' | 'website' | 'communeCode' | 'country'
>;

/** The ids of two actors that the rule does not tell apart. */
export type Match = readonly [string, string];

function identityOfActor({ name, names, sirens, website, communeCode, country }: IndexedActor): Identity {
  return identityOf({ name, names, sirens, communeCode, country, websites: website ? [website] : [] });
}

/** The actors are kept outside the heap. */
export class PairIndex {
  readonly #actors = new PackedList<IndexedActor>();
  readonly #byId = new NumbersByKey();
  readonly #byKey = new NumbersByKey();
  readonly #sites = new SiteBearers();
  readonly #context: IdentityContext = {
    isShared: (address) => this.#sites.isShared(address),
    sirenBearers: (siren) => this.#byKey.count(`siren ${siren}`),
  };
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Answers whether it may match an actor that was added before it. So one of the two actors of each match answers true. */
  add(actor: IndexedActor): boolean {
    const identity = identityOfActor(actor);
    const position = this.#actors.add(actor);
    const keys = identityKeys(identity);
    const mayMatch = keys.some((key) => soughtKeys(key).some((sought) => this.#hasFewBearers(sought)));
    this.#byId.add(actor.id, position);
    for (const key of keys) this.#byKey.add(key, position);
    this.#sites.add(identity);
    this.#size += 1;
    return mayMatch;
  }

  /** Puts `fresh` in place of the actors with these ids. Gives the ids of all whose pairs may have changed. */
  replace(ids: ReadonlySet<string>, fresh: readonly IndexedActor[]): Set<string> {
    const removed = [...ids].flatMap((id) => this.#byId.get(id));
    const changed = [...removed.map((position) => this.#actorAt(position)), ...fresh];
    const touched = new Set(changed.flatMap((actor) => identityKeys(identityOfActor(actor))));
    const before = [...touched].map((key) => [key, this.#effectOf(key)] as const);
    for (const position of removed) this.#remove(position);
    for (const actor of fresh) this.add(actor);
    const others = before.flatMap(([key, effect]) =>
      effect === this.#effectOf(key) ? [] : this.#byKey.get(key),
    );
    return new Set([...ids, ...others.map((position) => this.#actorAt(position).id)]);
  }

  /** An actor's matches. To get each once, those with an actor that `isAlsoAsked` are given for only one of the two. */
  matchesOf(id: string, isAlsoAsked: (id: string) => boolean): Match[] {
    const [position] = this.#byId.get(id);
    if (position === undefined) return [];
    const own = identityOfActor(this.#actorAt(position));
    return this.#candidatesOf(own).flatMap((candidate): Match[] => {
      if (candidate === position) return [];
      const other = this.#actorAt(candidate);
      if (candidate > position && isAlsoAsked(other.id)) return [];
      return compareIdentities(own, identityOfActor(other), this.#context).is === 'different'
        ? []
        : [[id, other.id]];
    });
  }

  /** The pairs that these matches make. `actors` are by id; a match with one that is not among them makes none. */
  pairsOf(matches: readonly Match[], actors: ReadonlyMap<string, ComparedActor>): DuplicatePair[] {
    return matches.flatMap((ids) => {
      const [a, b] = ids
        .flatMap((id) => actors.get(id) ?? [])
        .sort((x, y) => compareTexts(x.slug, y.slug))
        .map((actor) => ({ actor, identity: identityOfActor(actor) }));
      return (a && b && judgePair(a, b, this.#context, a.actor.linkedTo.includes(b.actor.id))) ?? [];
    });
  }

  #remove(position: number): void {
    const actor = this.#actorAt(position);
    const identity = identityOfActor(actor);
    this.#byId.remove(actor.id, position);
    for (const key of identityKeys(identity)) this.#byKey.remove(key, position);
    this.#sites.remove(identity);
    this.#size -= 1;
  }

  #actorAt(position: number): IndexedActor {
    return present(this.#actors.at(position), 'a key names an actor');
  }

  #hasFewBearers(key: string): boolean {
    const count = this.#byKey.count(key);
    return count > 0 && count <= keyBearersMax;
  }

  #candidatesOf(identity: Identity): number[] {
    const isRare = (key: string): boolean => this.#byKey.count(key) <= keyBearersMax;
    const keys = identityKeys(identity).filter(isRare).flatMap(soughtKeys).filter(isRare);
    return [...new Set(keys.flatMap((key) => this.#byKey.get(key)))];
  }

  /** All that pairs take from the number of a key's bearers. */
  #effectOf(key: string): string {
    const count = this.#byKey.count(key);
    if (key.startsWith('siren')) return String(count);
    return `${count <= keyBearersMax} ${key.startsWith('site') && this.#sites.isShared(key.slice(5))}`;
  }
}
