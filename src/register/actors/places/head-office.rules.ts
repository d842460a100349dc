// Whether a company that a list gives several sites is based in a place, or only has a local site there.

export interface ListedSite<Place> {
  readonly place: Place;
  /** Absent if the list does not say. */
  readonly isHeadOffice?: boolean | undefined;
}

/** Its head office is inside. If the list names none, every site that may be the head office is inside. */
export function isBasedInside<Place>(
  sites: readonly ListedSite<Place>[],
  isInside: (place: Place) => boolean,
): boolean {
  const named = sites.filter(({ isHeadOffice }) => isHeadOffice === true);
  if (named.length > 0) return named.some(({ place }) => isInside(place));
  const possible = sites.filter(({ isHeadOffice }) => isHeadOffice === undefined);
  return possible.length > 0 && possible.every(({ place }) => isInside(place));
}
