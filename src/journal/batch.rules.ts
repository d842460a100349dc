const batchMax = 500;

/** Takes from the head of a line those who share the next transaction. Of those kept apart, the first goes and the others keep their places. */
export function nextBatch<
  One extends { readonly act: { readonly apart?: string | readonly string[] | undefined } },
>(line: One[]): One[] {
  const named = new Set<string>();
  const going: One[] = [];
  const staying: One[] = [];
  for (const one of line.splice(0, batchMax)) {
    const apart = [one.act.apart ?? []].flat();
    (apart.some((name) => named.has(name)) ? staying : going).push(one);
    for (const name of apart) named.add(name);
  }
  line.unshift(...staying);
  return going;
}
