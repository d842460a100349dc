// Lists that may be too long for memory, and are read again each time they are iterated.
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import { within } from './within.ts';

/** What a rule may ask of a list, whether it is an array or a `LazySequence`. */
export interface Sequence<Item> extends Iterable<Item> {
  readonly length: number;
  map<Other>(change: (item: Item) => Other): Sequence<Other>;
  flatMap<Other>(change: (item: Item) => readonly Other[]): Sequence<Other>;
  filter(test: (item: Item) => unknown): Sequence<Item>;
  find(test: (item: Item) => unknown): Item | undefined;
  some(test: (item: Item) => unknown): boolean;
  every(test: (item: Item) => unknown): boolean;
  slice(start: number, end: number): Item[];
}

/** It holds no item: the functions given to `map`, `flatMap` and `filter` run again at each reading, and `length` is one reading. */
export abstract class LazySequence<Item> implements Sequence<Item> {
  abstract [Symbol.iterator](): Iterator<Item>;

  get length(): number {
    let count = 0;
    for (const _item of this) count += 1;
    return count;
  }

  map<Other>(change: (item: Item) => Other): LazySequence<Other> {
    return lazy(() => mapped(this, change));
  }

  flatMap<Other>(change: (item: Item) => readonly Other[]): LazySequence<Other> {
    return lazy(() => flattened(mapped(this, change)));
  }

  filter(test: (item: Item) => unknown): LazySequence<Item> {
    return lazy(() => filtered(this, test));
  }

  find(test: (item: Item) => unknown): Item | undefined {
    for (const item of this) if (test(item)) return item;
    return undefined;
  }

  some(test: (item: Item) => unknown): boolean {
    for (const item of this) if (test(item)) return true;
    return false;
  }

  every(test: (item: Item) => unknown): boolean {
    return !this.some((item) => !test(item));
  }

  /** Reads from the first item to `end`. Neither position may be negative. */
  slice(start: number, end: number): Item[] {
    const items: Item[] = [];
    if (end <= start) return items;
    let position = 0;
    for (const item of this) {
      if (position >= start) items.push(item);
      position += 1;
      if (position >= end) break;
    }
    return items;
  }

  /** Arrays of `size` items; the last may be shorter. */
  *batches(size: number): Generator<Item[], void, undefined> {
    let batch: Item[] = [];
    for (const item of this) {
      if (batch.push(item) < size) continue;
      yield batch;
      batch = [];
    }
    if (batch.length > 0) yield batch;
  }
}

class Generated<Item> extends LazySequence<Item> {
  readonly #items: () => Iterable<Item>;

  constructor(items: () => Iterable<Item>) {
    super();
    this.#items = items;
  }

  [Symbol.iterator](): Iterator<Item> {
    return this.#items()[Symbol.iterator]();
  }
}

/** `items` is called for each reading. */
export function lazy<Item>(items: () => Iterable<Item>): LazySequence<Item> {
  return new Generated(items);
}

function* mapped<Item, Other>(items: Iterable<Item>, change: (item: Item) => Other): Generator<Other> {
  for (const item of items) yield change(item);
}

function* filtered<Item>(items: Iterable<Item>, test: (item: Item) => unknown): Generator<Item> {
  for (const item of items) if (test(item)) yield item;
}

function* flattened<Item>(lists: Iterable<Iterable<Item>>): Generator<Item> {
  for (const list of lists) yield* list;
}

/** The first `count` different texts. It reads no further. */
export function firstDistinct(texts: Iterable<string>, count: number): string[] {
  const found = new Set<string>();
  for (const text of texts) if (found.add(text).size >= count) break;
  return [...found];
}

const remembered = { count: 5_000, length: 200 };

/** Every text at least once, to spare a costly test its repeats. Only the first short texts are remembered, so others may come again. */
export function withFewerRepeats(texts: Iterable<string>): LazySequence<string> {
  return lazy(function* () {
    const met = new Set<string>();
    for (const text of texts) {
      const isShort = text.length <= remembered.length;
      if (isShort && met.has(text)) continue;
      if (isShort && met.size < remembered.count) met.add(text);
      yield text;
    }
  });
}

const busyMsMax = 20;
/** The request may itself be waiting for the work that pauses. */
const goFirstMsMax = 2_000;
const goingFirst = new Set<Promise<unknown>>();
/** Long work then runs for as long as it has waited, or requests that keep coming would stop it. */
let nextWaitAt = 0;

/** Set by `transact` for the work that it runs. */
export const transactionScope = new AsyncLocalStorage<{ open: boolean }>();

/** For a request of many short statements, each of which would otherwise wait for a turn of every long computation. */
export function goFirst<Value>(answer: Promise<Value>): Promise<Value> {
  const over = within(goFirstMsMax, Promise.allSettled([answer]));
  goingFirst.add(over);
  over.then(() => goingFirst.delete(over));
  return answer;
}

/** Lets other requests be served, and waits for those given to `goFirst`. A transaction does not: they may need what it holds. */
export async function pause(): Promise<void> {
  await setImmediate();
  const since = performance.now();
  if (goingFirst.size === 0 || since < nextWaitAt || transactionScope.getStore()?.open) return;
  await Promise.all(goingFirst);
  nextWaitAt = Math.max(nextWaitAt, 2 * performance.now() - since);
}

/** For a long loop: other requests are served between two items. */
export async function* withPauses<Item>(items: Iterable<Item>): AsyncGenerator<Item, void, undefined> {
  let since = performance.now();
  for (const item of items) {
    yield item;
    if (performance.now() - since < busyMsMax) continue;
    await pause();
    since = performance.now();
  }
}

/** One item after the other. */
export async function mapWithPauses<Item, Other>(
  items: Iterable<Item>,
  change: (item: Item) => Other | Promise<Other>,
): Promise<Other[]> {
  const changed: Other[] = [];
  for await (const item of withPauses(items)) changed.push(await change(item));
  return changed;
}

export async function someWithPauses<Item>(
  items: Iterable<Item>,
  test: (item: Item) => unknown,
): Promise<boolean> {
  for await (const item of withPauses(items)) if (test(item)) return true;
  return false;
}
