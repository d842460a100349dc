interface Start {
  readonly slug: string;
  readonly territoryId: string | null;
  readonly since: string | null;
}

/** The labels whose territory had been given a later one by this day, so that what followed them is known. `starts` are oldest first. */
export function succeededLabels(starts: readonly Start[], day: string): Set<string> {
  const given = starts.filter(
    ({ territoryId, since }) => territoryId !== null && since !== null && since <= day,
  );
  const latest = new Map(given.map((one) => [one.territoryId, one]));
  return new Set(given.filter((one) => latest.get(one.territoryId) !== one).map((one) => one.slug));
}
