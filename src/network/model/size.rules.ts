// A reader takes 4 MB in one answer, and fails beyond that.

/** The items in order, in groups of at most `count` items and `bytes` of JSON. */
export function inGroups<Item>(items: readonly Item[], bytes: number, count = Infinity): Item[][] {
  const groups: Item[][] = [];
  let left = 0;
  for (const item of items) {
    const size = Buffer.byteLength(JSON.stringify(item)) + 1;
    const last = groups.at(-1);
    if (last && last.length < count && size <= left) last.push(item);
    else {
      groups.push([item]);
      left = bytes;
    }
    left -= size;
  }
  return groups;
}
