// Finds duplicates without comparing everybody with everybody: two actors are compared when they share a key. The pairs depend on
// the actors alone, not on the order in which they came, so that an index that was updated gives those of a new one.
import { wordClass } from '#sirene/public.ts';
import type { DuplicateActor, DuplicatePair } from '../model/pair.rules.ts';
import { judgePair, type PairTerms, type Traits, traitsOf } from './find-duplicates.rules.ts';

/** Profiles under one SIREN beyond which it says nothing: a university bears dozens of institutions. */
const bearersMax = 6;

/** Bearers of a word or a fragment beyond which it says nothing; in a very large register, of a name or a website too. */
export const keyBearersMax = 12;

/** `same keys`: a name but for its spelling, initials, a website, a SIREN or a rare word. `near names` adds fragments of names. */
export type DuplicateReach = 'near names' | 'same keys';

export interface ComparedActor extends DuplicateActor {
  /** The ids of the actors that a source links it with. */
  readonly linkedTo: readonly string[];
}

interface Indexed extends Traits {
  readonly actor: ComparedActor;
  readonly keys: readonly string[];
}

export interface PairIndex {
  readonly size: number;
  add(actor: ComparedActor): void;
  /** Puts `actors` in place of those with these ids. Gives the ids of all whose pairs may have changed. */
  replace(ids: ReadonlySet<string>, actors: readonly ComparedActor[]): Set<string>;
  /** An actor's pairs. To get each pair once, those with an actor that `isAlsoAsked` are given for only one of the two. */
  pairsOf(id: string, isAlsoAsked: (id: string) => boolean): DuplicatePair[];
}

/** A logarithm in steps of one half, so that one more actor seldom changes the weight of a word, and with it other actors' scores. */
function roundedLog(count: number): number {
  return Math.round(2 * Math.log2(count)) / 2;
}

/** The weight of the rarest word in a register of this size. An index holds for the sizes that give the same. */
export function rarestAmong(actors: number): number {
  return roundedLog(actors + 2);
}

export function createPairIndex(reach: DuplicateReach, rarest: number): PairIndex {
  const actors = new Map<string, Indexed>();
  const bearers = new Map<string, Indexed[]>();
  const count = (key: string): number => bearers.get(key)?.length ?? 0;
  const terms: Omit<PairTerms, 'linked'> = {
    weightOf: (word) => (rarest - roundedLog(count(`word ${word}`) + 1)) / rarest,
    bearers: (siren) => count(`siren ${siren}`),
    bearersMax,
    hosted: (host) => count(`host ${host}`),
    named: (glued) => count(`name ${glued}`),
  };
  const isTelling = (key: string): boolean =>
    key.startsWith('siren')
      ? count(key) <= bearersMax
      : count(key) <= keyBearersMax || (reach === 'near names' && !/^(word|near)/.test(key));
  /** All that pairs take from the number of a key's bearers. */
  const effectOf = (key: string): string => {
    if (key.startsWith('word')) return `${isTelling(key)} ${roundedLog(count(key) + 1)}`;
    return `${isTelling(key)} ${/^(siren|host|name)/.test(key) && Math.min(count(key), bearersMax + 1)}`;
  };
  const insert = (one: Indexed): void => {
    actors.set(one.actor.id, one);
    for (const key of one.keys) {
      const others = bearers.get(key);
      if (others) others.push(one);
      else bearers.set(key, [one]);
    }
  };
  const remove = (one: Indexed): void => {
    actors.delete(one.actor.id);
    for (const key of one.keys) {
      const others = bearers.get(key) ?? [];
      others.splice(others.indexOf(one), 1);
      if (others.length === 0) bearers.delete(key);
    }
  };
  const candidatesOf = ({ keys }: Indexed): Set<Indexed> => {
    const found = new Set<Indexed>();
    for (const key of keys) {
      const sought = counterpartOf(key);
      if (isTelling(key) && isTelling(sought))
        for (const other of bearers.get(sought) ?? []) found.add(other);
    }
    return found;
  };

  return {
    get size() {
      return actors.size;
    },
    add: (actor) => insert(indexed(actor, reach)),
    replace: (ids, fresh) => {
      const removed = [...ids].flatMap((id) => actors.get(id) ?? []);
      const added = fresh.map((actor) => indexed(actor, reach));
      const keys = new Set([...removed, ...added].flatMap((one) => one.keys));
      const before = [...keys].map((key) => [key, effectOf(key)] as const);
      removed.forEach(remove);
      added.forEach(insert);
      const affected = new Set(ids);
      for (const [key, effect] of before)
        if (effect !== effectOf(key)) for (const one of bearers.get(key) ?? []) affected.add(one.actor.id);
      return affected;
    },
    pairsOf: (id, isAlsoAsked) => {
      const own = actors.get(id);
      if (own === undefined) return [];
      return [...candidatesOf(own)].flatMap((other) => {
        const isFirst = own.actor.slug < other.actor.slug;
        if (other === own || (!isFirst && isAlsoAsked(other.actor.id))) return [];
        const linked = own.actor.linkedTo.includes(other.actor.id);
        return judgePair(isFirst ? own : other, isFirst ? other : own, { ...terms, linked }) ?? [];
      });
    },
  };
}

/** A name of one word meets the names that have it as their initials. Any other key meets itself. */
function counterpartOf(key: string): string {
  if (key.startsWith('short')) return key.replace('short', 'initials');
  return key.startsWith('initials') ? key.replace('initials', 'short') : key;
}

function indexed(actor: ComparedActor, reach: DuplicateReach): Indexed {
  const { names, host } = traitsOf(actor);
  const keys = actor.sirens.map((siren) => `siren ${siren}`);
  if (host !== null) keys.push(`host ${host}`);
  for (const { form } of names) {
    const { glued, whole, words } = form;
    keys.push(`name ${glued}`, `name ${whole}`, ...words.map((word) => `word ${word}`));
    if (words.length === 1) keys.push(`short ${glued}`);
    if (words.length >= 3) keys.push(`initials ${words.map((word) => word[0]).join('')}`);
    if (reach === 'same keys') continue;
    const texts = [glued, ...words.filter((word) => wordClass(word) === 'own')];
    keys.push(...texts.flatMap(fragmentsOf).map((fragment) => `near ${fragment}`));
  }
  return { actor, names, host, keys: [...new Set(keys)] };
}

/** A typing error leaves the start or the end of a long text as it was; two short texts are the same once a letter is left out. */
function fragmentsOf(text: string): string[] {
  const ends = [3, 5, 8, 12]
    .filter((length) => length <= text.length)
    .flatMap((length) => [`${text.slice(0, length)}-`, `-${text.slice(-length)}`]);
  if (text.length < 4 || text.length > 10) return ends;
  return [...ends, text, ...Array.from(text, (_letter, at) => text.slice(0, at) + text.slice(at + 1))];
}
