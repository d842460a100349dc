// Finds duplicates without comparing everybody with everybody: two actors are compared when they share a key. The pairs depend on
// the actors alone, not on the order in which they came, so that an index that was updated gives those of a new one.
import { present } from '#kit/base/result.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import {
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

interface Side {
  readonly actor: ComparedActor;
  readonly identity: Identity;
}

function sideOf(actor: ComparedActor): Side {
  return { actor, identity: identityOf({ ...actor, websites: actor.website ? [actor.website] : [] }) };
}

/** The actors are kept outside the heap. */
export class PairIndex {
  readonly #actors = new PackedList<ComparedActor>();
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

  add(actor: ComparedActor): void {
    const { identity } = sideOf(actor);
    const position = this.#actors.add(actor);
    this.#byId.add(actor.id, position);
    for (const key of identityKeys(identity)) this.#byKey.add(key, position);
    this.#sites.add(identity);
    this.#size += 1;
  }

  /** Puts `fresh` in place of the actors with these ids. Gives the ids of all whose pairs may have changed. */
  replace(ids: ReadonlySet<string>, fresh: readonly ComparedActor[]): Set<string> {
    const removed = [...ids].flatMap((id) => this.#byId.get(id));
    const changed = [...removed.map((position) => this.#actorAt(position)), ...fresh];
    const touched = new Set(changed.flatMap((actor) => identityKeys(sideOf(actor).identity)));
    const before = [...touched].map((key) => [key, this.#effectOf(key)] as const);
    for (const position of removed) this.#remove(position);
    for (const actor of fresh) this.add(actor);
    const others = before.flatMap(([key, effect]) =>
      effect === this.#effectOf(key) ? [] : this.#byKey.get(key),
    );
    return new Set([...ids, ...others.map((position) => this.#actorAt(position).id)]);
  }

  /** An actor's pairs. To get each pair once, those with an actor that `isAlsoAsked` are given for only one of the two. */
  pairsOf(id: string, isAlsoAsked: (id: string) => boolean): DuplicatePair[] {
    const [position] = this.#byId.get(id);
    if (position === undefined) return [];
    const own = sideOf(this.#actorAt(position));
    return this.#candidatesOf(own.identity).flatMap((candidate) => {
      if (candidate === position) return [];
      const actor = this.#actorAt(candidate);
      const isFirst = own.actor.slug < actor.slug;
      if (!isFirst && isAlsoAsked(actor.id)) return [];
      const [a, b] = isFirst ? [own, sideOf(actor)] : [sideOf(actor), own];
      const pair = judgePair(a, b, this.#context, own.actor.linkedTo.includes(actor.id));
      if (pair === null) return [];
      const [x, y] = [this.#inPair(position, own.actor), this.#inPair(candidate, actor)];
      return { ...pair, a: isFirst ? x : y, b: isFirst ? y : x };
    });
  }

  #remove(position: number): void {
    const { actor, identity } = sideOf(this.#actorAt(position));
    this.#byId.remove(actor.id, position);
    for (const key of identityKeys(identity)) this.#byKey.remove(key, position);
    this.#sites.remove(identity);
    this.#size -= 1;
  }

  #actorAt(position: number): ComparedActor {
    return present(this.#actors.at(position), 'a key names an actor');
  }

  /** One object for all the pairs of an actor. */
  #inPair(position: number, actor: ComparedActor): ComparedActor {
    return this.#actors.shared(position, shareValues([actor])[0]) ?? actor;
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
