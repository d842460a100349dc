/** How many facts and figures are worked on at once. */
export const factsAtOnce = 4_000;

/** Cuts a list into batches whose counts add up to `size` at most. An item with a larger count is alone in its batch. */
export function batchesByCount<Item>(
  items: Iterable<Item>,
  countOf: (item: Item) => number,
  size: number,
): Item[][] {
  const batches: Item[][] = [];
  let total = Number.POSITIVE_INFINITY;
  for (const item of items) {
    const count = countOf(item);
    if (total + count > size) {
      batches.push([]);
      total = 0;
    }
    batches.at(-1)?.push(item);
    total += count;
  }
  return batches;
}
