// Dropping a cached value frees nothing while a request still uses it, and reading it again would then hold it twice.

const heldBy = new WeakMap<object, object>();
const held = new WeakSet<object>();

/** Keeps `value` in memory for as long as `holder` is. A cache that drops such a value finds it again until it is collected. */
export function keepAlive(holder: object, value: object): void {
  heldBy.set(holder, value);
  held.add(value);
}

/** A weak reference to a value that was given to `keepAlive`, and nothing for any other. */
export function referenceIfHeld<Value>(value: Value): WeakRef<Value & object> | undefined {
  return typeof value === 'object' && value !== null && held.has(value) ? new WeakRef(value) : undefined;
}
