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
}

/** Holds values up to a total size of `limit`, least recently used out first. A value counts for 1, or for `sizeOf` once loaded. */
export function createCache<Value>(limit: number, sizeOf?: (value: Value) => number): Cache<Value> {
  const entries = new Map<string, Entry<Value>>();
  let total = 0;

  const remove = (key: string): void => {
    total -= entries.get(key)?.size ?? 0;
    entries.delete(key);
  };
  const store = (key: string, entry: Entry<Value>, size: number): void => {
    remove(key);
    entry.size = size;
    entries.set(key, entry);
    total += size;
    if (total <= limit) return;
    for (const oldest of entries.keys()) if (total > limit) remove(oldest);
  };

  return {
    get: (key, version, load, update) => {
      const known = entries.get(key);
      if (known?.version === version) {
        store(key, known, known.size);
        return known.value;
      }
      const value =
        known && update
          ? known.value.then((old) => update({ value: old, version: known.version }), load)
          : load();
      const entry = { version, value, size: 0 };
      store(key, entry, sizeOf ? 0 : 1);
      value.then(
        (loaded) => sizeOf && entries.get(key) === entry && store(key, entry, sizeOf(loaded)),
        () => entries.get(key) === entry && remove(key),
      );
      return value;
    },
    peek: (key) => entries.get(key)?.value,
    delete: remove,
  };
}
