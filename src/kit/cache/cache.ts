import { type DroppingStore, dropWhenMemoryIsShort } from '../base/memory-room.ts';
import { referenceIfHeld } from './in-use.ts';

/** A value that is out of date, with the version at which it was read. */
export interface Outdated<Value> {
  readonly value: Value;
  readonly version: string;
}

export interface Cache<Value> {
  /**
   * The value under this key at this version. The first reader of a version calls `update` on the previous value, or `load` if there
   * is none; concurrent readers wait for that call. Read the version before the data, so that a value is never older than its version.
   * Updates of one key run one after the other. After a failure nothing is kept.
   */
  get(
    key: string,
    version: string,
    load: () => Promise<Value>,
    update?: (before: Outdated<Value>) => Promise<Value>,
  ): Promise<Value>;
  /** What is kept under this key, whatever its version. */
  peek(key: string): Promise<Value> | undefined;
  delete(key: string): void;
}

interface Entry<Value> {
  readonly version: string;
  readonly value: Promise<Value>;
  size: number;
  /** When it was last asked for, by `performance.now()`. Null while it loads. */
  usedAt: number | null;
  reference?: WeakRef<Value & object> | undefined;
}

let awaitedLoads = 0;

/** Whether a reader waits for a load that another one began. A load that gives way to requests must then go on. */
export function isLoadAwaited(): boolean {
  return awaitedLoads > 0;
}

function noteAwaited(value: Promise<unknown>): void {
  const end = (): void => {
    awaitedLoads -= 1;
  };
  awaitedLoads += 1;
  value.then(end, end);
}

/** Apart from `get`, whose callbacks would otherwise hold the old value for as long as a new one is loaded in its place. */
function updated<Value>(
  { value, version }: Entry<Value>,
  load: () => Promise<Value>,
  update: (before: Outdated<Value>) => Promise<Value>,
): Promise<Value> {
  return value.then((old) => update({ value: old, version }), load);
}

/**
 * Holds values up to a total size of `limit`, least recently used out first. A value counts for 1, or for `sizeOf` once loaded.
 * Any value may also be dropped when memory is short.
 */
export function createCache<Value>(limit: number, sizeOf?: (value: Value) => number): Cache<Value> {
  const cache = createPinnedCache(limit, sizeOf);
  dropWhenMemoryIsShort(cache);
  return cache;
}

/** The same, but kept when memory is short. It is for a small value whose loss would make other caches load again. */
export function createPinnedCache<Value>(
  limit: number,
  sizeOf?: (value: Value) => number,
): Cache<Value> & DroppingStore {
  const entries = new Map<string, Entry<Value>>();
  const dropped = new Map<string, Pick<Entry<Value>, 'version' | 'size' | 'reference'>>();
  let total = 0;

  const remove = (key: string): void => {
    total -= entries.get(key)?.size ?? 0;
    entries.delete(key);
    dropped.delete(key);
  };
  const store = (key: string, entry: Entry<Value>, size: number): void => {
    remove(key);
    entry.size = size;
    entries.set(key, entry);
    total += size;
    if (total <= limit) return;
    for (const oldest of entries.keys()) if (total > limit) remove(oldest);
  };
  const foundAgain = (key: string): Entry<Value> | undefined => {
    const entry = dropped.get(key);
    const value = entry?.reference?.deref();
    return entry && value && { ...entry, value: Promise.resolve(value), usedAt: performance.now() };
  };

  return {
    get: (key, version, load, update) => {
      const known = entries.get(key) ?? foundAgain(key);
      if (known?.usedAt === null && (known.version === version || update)) noteAwaited(known.value);
      if (known?.version === version) {
        if (known.usedAt !== null) known.usedAt = performance.now();
        store(key, known, known.size);
        return known.value;
      }
      const value = known && update ? updated(known, load, update) : load();
      const entry: Entry<Value> = { version, value, size: 0, usedAt: null };
      store(key, entry, sizeOf ? 0 : 1);
      value.then(
        (loaded) => {
          entry.usedAt = performance.now();
          entry.reference = referenceIfHeld(loaded);
          if (sizeOf && entries.get(key) === entry) store(key, entry, sizeOf(loaded));
        },
        () => entries.get(key) === entry && remove(key),
      );
      return value;
    },
    peek: (key) => entries.get(key)?.value,
    delete: remove,
    dropUnused: (since) => {
      for (const [key, { usedAt, version, size, reference }] of entries) {
        if (usedAt === null || usedAt > since) continue;
        remove(key);
        if (reference) dropped.set(key, { version, size, reference });
      }
      for (const oldest of dropped.keys()) if (dropped.size > limit) dropped.delete(oldest);
    },
  };
}
