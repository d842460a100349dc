import { civilDay } from '#kit/dates/instant.ts';
import { isMember, type LabelRow, type LabelStart } from '#label/public.ts';
import type { Member } from '../model/member.rules.ts';

type Start = Pick<LabelStart, 'slug' | 'territoryId' | 'since'>;

/**
 * A member is linked to one label, but its territory may have had several. `given` are the labels given by some day.
 * Each member takes its territory's label in force on that day, or else the latest, but never another member's.
 */
export function withLabelsOfDay<M extends Pick<Member, 'labelSlug'>>(
  members: readonly M[],
  starts: readonly Start[],
  given: readonly Pick<LabelRow, 'slug' | 'standing'>[],
): M[] {
  const inForce = new Map(given.map((one) => [one.slug, isMember(one.standing)]));
  const holders = new Map(starts.map((one) => [one.slug, one.territoryId]));
  const latestFirst = starts
    .filter((one) => inForce.has(one.slug))
    .sort((a, b) => (b.since ?? '').localeCompare(a.since ?? ''));
  const byHolder = Map.groupBy(latestFirst, (one) => one.territoryId);
  const taken = new Set(members.map((one) => one.labelSlug));
  return members.map((member) => {
    const linked = member.labelSlug ?? '';
    const holder = holders.get(linked);
    if (!holder || inForce.get(linked)) return member;
    const free = (byHolder.get(holder) ?? []).filter(({ slug }) => slug === linked || !taken.has(slug));
    const label = free.find(({ slug }) => inForce.get(slug)) ?? free[0];
    if (!label || label.slug === linked) return member;
    taken.add(label.slug);
    return { ...member, labelSlug: label.slug };
  });
}

/** This label and the others of its territory, oldest first. */
export function labelsOfTerritory<One extends Start>(starts: readonly One[], slug: string | null): One[] {
  const territoryId = starts.find((one) => one.slug === slug)?.territoryId;
  return starts.filter((one) => (territoryId ? one.territoryId === territoryId : one.slug === slug));
}

export function earlierLabels(starts: readonly Start[], slug: string): Pick<Start, 'slug' | 'since'>[] {
  const own = labelsOfTerritory(starts, slug);
  return own
    .slice(
      0,
      own.findIndex((one) => one.slug === slug),
    )
    .map((one) => ({ slug: one.slug, since: one.since }));
}

/** A member without a label is in the network from the day it was added, unless it is an applicant. */
export function isListedWithoutLabel(member: Member, day: string): boolean {
  const { labelSlug, needsLabel, kind, sheets = [] } = member;
  if (labelSlug !== null || (needsLabel && sheets.length === 0)) return false;
  return kind === 'example' || [member, ...sheets].some(({ addedAt }) => civilDay(addedAt) <= day);
}

/** A row of the results: a label, a member without one, or both. */
export interface ResultSubject {
  /** Without a label, the slug is the member's id and there is no start. */
  readonly label: Pick<LabelStart, 'slug' | 'since' | 'targets'>;
  readonly isLabelled: boolean;
  readonly earlier: readonly Pick<LabelStart, 'slug' | 'since'>[];
  readonly territoryId: string | null;
  readonly member: Member | undefined;
  /** The ids of the territories in whose place it counts. */
  readonly replaces?: readonly string[];
}
