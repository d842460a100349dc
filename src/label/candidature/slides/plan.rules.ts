// What a team changed in its talk: the order, the time, the slides that it removed and those that it wrote.
import type { SlideFigure } from '#kit/pdf/slides.ts';

export const talkMinutes = 20;
export const ownSlidesMax = 30;
export const coverKey = 'cover';
export const requestKey = 'request';
export const ownPrefix = 'own-';

/** A blank title leaves Totem's. Only a slide of the team's own has figures and a source. A text also replaces an answer's excerpts. */
export interface SlideWords {
  readonly title?: string;
  readonly minutes?: number;
  readonly notes?: string;
  readonly figures?: readonly SlideFigure[];
  readonly text?: string;
  readonly source?: string;
}

export interface PlannedSlide extends SlideWords {
  readonly key: string;
  readonly isRemoved?: boolean;
}

export type Plan = readonly PlannedSlide[];

/** `council` is the id of a note, or `noCouncil`. */
export function talkPath(slug: string, rest = '', council?: string): string {
  return `/candidatures/${slug}/dossier/presentation${rest}${council ? `?conseil=${council}` : ''}`;
}

export const noCouncil = 'aucun';

export function isOwn(key: string): boolean {
  return key.startsWith(ownPrefix);
}

/** A proposal that the plan does not know yet goes after the one that precedes it. */
export function withProposals(stored: Plan, proposed: readonly string[]): Plan {
  const plan = [...stored];
  for (const [at, key] of proposed.entries())
    if (!plan.some((one) => one.key === key))
      plan.splice(plan.findIndex((one) => one.key === proposed[at - 1]) + 1, 0, { key });
  return plan;
}

export const ways = ['up', 'down', 'remove', 'restore', 'delete'] as const;
export type Way = (typeof ways)[number];

/** Null where there is nothing to do. The cover stays first. A slide whose data is gone keeps its place, and is stepped over. */
export function arranged(plan: Plan, proposed: readonly string[], key: string, way: Way): Plan | null {
  const slide = plan.find((one) => one.key === key);
  if (!slide || key === coverKey) return null;
  const at = plan.indexOf(slide);
  if (way === 'delete') return isOwn(key) && slide.isRemoved ? plan.toSpliced(at, 1) : null;
  if (way === 'restore') return slide.isRemoved ? plan.with(at, { ...slide, isRemoved: false }) : null;
  if (slide.isRemoved) return null;
  if (way === 'remove') return plan.with(at, { ...slide, isRemoved: true });
  const movable = plan.filter(
    (one) => !one.isRemoved && one.key !== coverKey && (isOwn(one.key) || proposed.includes(one.key)),
  );
  const neighbour = movable.includes(slide) && movable[movable.indexOf(slide) + (way === 'up' ? -1 : 1)];
  return neighbour ? plan.with(at, neighbour).with(plan.indexOf(neighbour), slide) : null;
}

/** A new slide goes before the request. */
export function withWords(plan: Plan, key: string, words: SlideWords): Plan {
  if (plan.some((one) => one.key === key))
    return plan.map((one) => (one.key === key ? { ...one, ...words } : one));
  const request = plan.findIndex((one) => one.key === requestKey);
  return plan.toSpliced(request < 0 ? plan.length : request, 0, { key, ...words });
}
