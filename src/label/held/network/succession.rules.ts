interface Start {
  readonly slug: string;
  readonly territoryId: string | null;
  readonly since: string | null;
  readonly succeededOn?: string | undefined;
}

/** Whether another territory had succeeded this label's by that day. */
export function hasSuccessor({ succeededOn }: Pick<Start, 'succeededOn'>, day: string): boolean {
  return succeededOn !== undefined && succeededOn <= day;
}

/** The labels whose territory had a later one or a successor by this day, so that what followed them is known. `starts` are oldest first. */
export function succeededLabels(starts: readonly Start[], day: string): Set<string> {
  const given = starts.filter(
    ({ territoryId, since }) => territoryId !== null && since !== null && since <= day,
  );
  const latest = new Map(given.map((one) => [one.territoryId, one]));
  return new Set(
    given
      .filter((one) => latest.get(one.territoryId) !== one || hasSuccessor(one, day))
      .map((one) => one.slug),
  );
}

/** How many territories these labels belong to, without those that another had succeeded by that day. */
export function territoryCount(
  labels: readonly { readonly slug: string }[],
  starts: readonly Start[],
  day: string,
): number {
  const bySlug = new Map(starts.map((one) => [one.slug, one]));
  const standing = labels.filter(({ slug }) => !hasSuccessor(bySlug.get(slug) ?? {}, day));
  return new Set(standing.map(({ slug }) => bySlug.get(slug)?.territoryId ?? slug)).size;
}
