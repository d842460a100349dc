/** Memoizes a pure function for the last `size` keys asked for. Stored data goes in `kit/cache`. */
export function recentResults<Value>(size: number): (key: string, compute: () => Value) => Value {
  const kept = new Map<string, Value>();
  return (key, compute) => {
    const known = kept.get(key);
    const value = known ?? compute();
    kept.delete(key);
    kept.set(key, value);
    if (kept.size > size) kept.delete(kept.keys().next().value ?? key);
    return value;
  };
}
