// What a team changed in its talk: the order, the time, the slides that it removed and those that it wrote.
import type { Lang } from '#kit/base/i18n.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { SlideFigure } from '#kit/pdf/slides.ts';

export const talkMinutes = 20;
export const ownSlidesMax = 30;
export const tableColumnsMax = 8;
export const coverKey = 'cover';
export const openingKey = 'opening';
export const requestKey = 'request';
export const ownPrefix = 'own-';

/** A blank title or blank notes leave Totem's. Only a slide of the team's own has the other texts. */
export interface SlideTexts {
  readonly title?: string;
  readonly notes?: string;
  readonly figures?: readonly SlideFigure[];
  readonly table?: string;
  readonly alt?: string;
  readonly text?: string;
  readonly source?: string;
  /** A hash of the values that the slide showed when they were saved. */
  readonly basis?: string;
}

export interface SlideWords extends SlideTexts {
  /** Zero keeps it for questions. */
  readonly minutes?: number;
  /** `own-figures`, `own-table`, `own-picture`, or the key of the proposal whose block it shows. */
  readonly shows?: string;
  /** A stored JPEG. */
  readonly picture?: ImageFile;
}

export interface PlannedSlide extends SlideWords {
  readonly key: string;
  readonly isRemoved?: boolean;
  readonly en?: SlideTexts;
}

export type StoredTalk = readonly PlannedSlide[];

/** `council` is the id of a note, or `noCouncil`. */
export function talkPath(slug: string, rest = '', council?: string): string {
  return `/candidatures/${slug}/dossier/presentation${rest}${council ? `?conseil=${council}` : ''}`;
}

export const noCouncil = 'aucun';

export function isOwn(key: string): boolean {
  return key.startsWith(ownPrefix);
}

const excerptTitles = new Map([
  ['project', 'Le projet'],
  ['governance', 'La gouvernance'],
  ['budget', 'Le budget'],
]);

/** Release 0.11 made three slides from the answers. One that the team edited becomes its own, and is removed if it has only notes. */
export function withoutExcerpts(stored: StoredTalk): StoredTalk {
  return stored.flatMap((one) => {
    const topic = excerptTitles.get(one.key);
    if (topic === undefined) return one;
    if (!one.title && !one.text && !one.notes) return [];
    const isRemoved = one.isRemoved === true || !(one.title || one.text);
    return { minutes: 1, ...one, key: ownPrefix + one.key, title: one.title || topic, isRemoved };
  });
}

/** Before the first of the following keys that the talk has. The cover and the opening go first. */
function withKey(stored: StoredTalk, key: string, order: readonly string[]): StoredTalk {
  const rankOf = (other: string): number => stored.findIndex((one) => one.key === other);
  if (rankOf(key) >= 0) return stored;
  if (key === coverKey || key === openingKey) return stored.toSpliced(rankOf(coverKey) + 1, 0, { key });
  const following = order.slice(order.indexOf(key) + 1).map(rankOf);
  return stored.toSpliced(following.find((rank) => rank > 0) ?? stored.length, 0, { key });
}

export function withProposals(stored: StoredTalk, proposed: readonly string[]): StoredTalk {
  return proposed.reduce((talk, key) => withKey(talk, key, proposed), stored);
}

export const ways = ['up', 'down', 'remove', 'restore', 'delete'] as const;
export type Way = (typeof ways)[number];

export interface TalkKeys {
  /** The slides that Totem puts in the talk today. */
  readonly proposed: readonly string[];
  /** Those, and the others that the team can add. */
  readonly offered: readonly string[];
  /** The slides that are shown: those of the talk, then those for questions. */
  readonly groups: readonly (readonly string[])[];
}

/** Null where there is nothing to do. The cover stays first. A slide whose data is gone keeps its place, and is stepped over. */
export function arranged(stored: StoredTalk, keys: TalkKeys, key: string, way: Way): StoredTalk | null {
  const slide = stored.find((one) => one.key === key);
  const isOffered = keys.offered.includes(key);
  if (!slide) return way === 'restore' && isOffered ? withKey(stored, key, keys.offered) : null;
  if (key === coverKey) return null;
  const at = stored.indexOf(slide);
  const group = keys.groups.find((one) => one.includes(key));
  if (way === 'delete') return group || isOffered ? null : stored.toSpliced(at, 1);
  if (way === 'restore') return slide.isRemoved ? stored.with(at, { ...slide, isRemoved: false }) : null;
  if (slide.isRemoved) return null;
  if (way === 'remove') return stored.with(at, { ...slide, isRemoved: true });
  if (!group) return null;
  const movable = stored.filter((one) => one.key !== coverKey && group.includes(one.key));
  const neighbour = movable[movable.indexOf(slide) + (way === 'up' ? -1 : 1)];
  return neighbour ? stored.with(at, neighbour).with(stored.indexOf(neighbour), slide) : null;
}

/** English texts are kept beside the French ones. */
export function edited(slide: PlannedSlide, words: SlideWords, lang: Lang): PlannedSlide {
  if (lang === 'fr') return { ...slide, ...words };
  const { minutes, shows, picture, ...en } = words;
  return { ...slide, minutes, shows, picture, en };
}

/** Until it is translated, a slide of the team's own keeps its French texts, and any other takes Totem's. */
export function wordsIn(slide: PlannedSlide, lang: Lang): SlideWords {
  if (lang === 'fr') return slide;
  return { ...(isOwn(slide.key) ? slide : { minutes: slide.minutes }), basis: undefined, ...slide.en };
}

/** It goes before the request. */
export function withNewSlide(stored: StoredTalk, slide: PlannedSlide): StoredTalk {
  const request = stored.findIndex((one) => one.key === requestKey);
  return stored.toSpliced(request < 0 ? stored.length : request, 0, slide);
}
