import { type DroppingStore, dropWhenMemoryIsShort } from './memory-room.ts';

type Memoized<Value> = (key: string, compute: () => Value) => Value;

interface Result<Value> {
  readonly value: Value;
  readonly characters: number;
  usedAt: number;
}

/** An object's size is not known, but its key lists what it was computed from, and grows with it. */
const charactersMax = 1_000_000;
/** One page may ask for several large results in turn. */
const alwaysKept = 4;

class RecentResults<Value> implements DroppingStore {
  readonly #size: number;
  /** The least recently used first. */
  readonly #results = new Map<string, Result<Value>>();
  #characters = 0;

  constructor(size: number) {
    this.#size = size;
  }

  get(key: string, compute: () => Value): Value {
    const known = this.#results.get(key);
    if (known) {
      known.usedAt = performance.now();
      this.#results.delete(key);
      this.#results.set(key, known);
      return known.value;
    }
    const value = compute();
    const characters = key.length + (typeof value === 'string' ? value.length : 0);
    this.#remove(key);
    this.#results.set(key, { value, characters, usedAt: performance.now() });
    this.#characters += characters;
    while (this.#isOverfull()) this.#remove(this.#results.keys().next().value ?? key);
    return value;
  }

  dropUnused(since: number): void {
    for (const [key, { usedAt }] of this.#results) {
      if (usedAt > since) return;
      this.#remove(key);
    }
  }

  #isOverfull(): boolean {
    const count = this.#results.size;
    return count > this.#size || (count > alwaysKept && this.#characters > charactersMax);
  }

  #remove(key: string): void {
    this.#characters -= this.#results.get(key)?.characters ?? 0;
    this.#results.delete(key);
  }
}

/**
 * Memoizes a pure function for the last `size` keys asked for, or fewer if they are long. Any result may be dropped when memory is
 * short. Stored data goes in `kit/cache`.
 */
export function recentResults<Value>(size: number): Memoized<Value> {
  const results = new RecentResults<Value>(size);
  dropWhenMemoryIsShort(results);
  return (key, compute) => results.get(key, compute);
}

/** The same, but kept when memory is short. It is for results that are caches, which drop their own values. */
export function pinnedRecentResults<Value>(size: number): Memoized<Value> {
  const results = new RecentResults<Value>(size);
  return (key, compute) => results.get(key, compute);
}
