// Which listed company a row of facts is about, given where the row puts it.
import { plainWords } from '#kit/base/text.ts';
import { readSite } from '#register/actors/actors/domains.rules.ts';
import type { ActorClues, FoundActor, KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import type { Counting } from '#register/actors/core/counting.rules.ts';
import { type CountedPerimeter, townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { RowLocation } from '../perimeter/side.rules.ts';

/** Before a slug: the answer that the listed profile is the local site of the row's company. */
export const localSiteAnswer = 'site:';

export interface TownContext {
  readonly perimeter: CountedPerimeter;
  /** By actor's id, how the team chose to count it. */
  readonly countings: ReadonlyMap<string, Counting>;
}

export interface RowCompany extends FoundActor {
  /** Set if only the town is against the candidate. `namesake`: nothing but the name is for it. */
  readonly otherTown?: 'namesake' | 'same company';
  /** The candidate is inside the perimeter, and the row outside. */
  readonly mayBeSite?: boolean;
}

export function rowCompany(
  find: (clues: ActorClues) => FoundActor,
  clues: ActorClues,
  place: RowLocation | undefined,
  towns: TownContext | undefined,
): RowCompany {
  const found = find(clues);
  const located = {
    ...clues,
    communeCode: place?.communeCode,
    country: place?.country,
    departments: place?.departments,
  };
  if (towns && found.candidates.length === 0) return find({ ...located, withDoubts: true });
  if (!place || !towns) return found;
  const placed = find(located);
  const { actor } = found;
  if (!actor) return placed.actor ? placed : found;
  const counting = towns.countings.get(actor.id);
  const isLocal = towns.perimeter.codes.length > 0 && townSide(actor, towns.perimeter) === 'inside';
  if (counting === 'local_site' || (isLocal && place.side === 'inside')) return found;
  const mayBeSite = isLocal && place.side === 'outside' && counting === undefined;
  if (placed.actor && !mayBeSite) return found;
  // A row that gives only a department has no town for the rule to compare.
  const isSame = placed.actor && (place.communeCode || place.country || clues.website || clues.siren);
  return { actor: null, candidates: [actor], otherTown: isSame ? 'same company' : 'namesake', mayBeSite };
}

/** The only candidate, if it is in the row's town, and one's name begins the other's and is its website's. */
export function likelyCompany(
  name: string,
  website: string,
  { candidates: [only, other], otherTown }: RowCompany,
  place: RowLocation | undefined,
): KnownActor | undefined {
  if (!only || other || otherTown || !place?.communeCode || only.communeCode !== place.communeCode)
    return undefined;
  const [short = '', long = ''] = [name, only.name].map(plainWords).sort((a, b) => a.length - b.length);
  const labels = [website, ...(only.websites ?? [])].flatMap((one) => readSite(one)?.label ?? []);
  const isNamedAfter = labels.length > 0 && labels.every((label) => label === nameKey(short));
  return isNamedAfter && long.startsWith(`${short} `) ? only : undefined;
}

/** The slugs of the profiles that these answers make local sites. */
export function localSitesOf(answers: Readonly<Record<string, string>> = {}): string[] {
  return [...new Set(Object.values(answers))]
    .filter((answer) => answer.startsWith(localSiteAnswer))
    .map((answer) => answer.slice(localSiteAnswer.length));
}
