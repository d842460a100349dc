import type { Said } from '#kit/base/i18n.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import { readDate } from '#kit/fields/cells.ts';
import type { ActorName, ActorRelation } from '../core/actor.rules.ts';
import { codesOf, type RelationType, relationTypes } from '../core/vocabulary.rules.ts';
import { type GivenSource, type SourceFaultCode, sourceFaults } from '../sources/rules.ts';

/** Each type as it is said of the organisation that the link starts at. */
export const outwardNames = Object.fromEntries(
  codesOf(relationTypes).map((type): [RelationType, Said] => [type, relationTypes[type].outward]),
) as Record<RelationType, Said>;

/** A link as the form gives it; `to` is a name or the word of an address. */
export interface LinkForm {
  readonly type: string;
  readonly to: string;
  readonly from: string;
  readonly until: string;
  readonly source: GivenSource;
}

export type LinkFaultCode =
  SourceFaultCode | 'TYPE_UNKNOWN' | 'OTHER_REQUIRED' | 'FROM_UNREAD' | 'UNTIL_UNREAD' | 'UNTIL_BEFORE_FROM';

export interface LinkFault<Code extends string = LinkFaultCode> {
  readonly field: keyof LinkForm | keyof GivenSource | null;
  readonly code: Code;
}

/** The type and dates of a link, as far as they are read. */
export interface ReadLinkForm {
  readonly type: RelationType | null;
  readonly fromDate: PartialDate | null;
  readonly untilDate: PartialDate | null;
  /** Everything that is wrong with the form, its source included; `today` is the civil day. */
  readonly faults: readonly LinkFault[];
}

export function readLinkForm(given: LinkForm, today: string): ReadLinkForm {
  const faults: LinkFault[] = [];
  const type = codesOf(relationTypes).find((one) => one === given.type) ?? null;
  if (type === null) faults.push({ field: 'type', code: 'TYPE_UNKNOWN' });
  if (given.to === '') faults.push({ field: 'to', code: 'OTHER_REQUIRED' });
  const fromDate = given.from === '' ? null : readDate(given.from).date;
  const untilDate = given.until === '' ? null : readDate(given.until).date;
  if (given.from !== '' && fromDate === null) faults.push({ field: 'from', code: 'FROM_UNREAD' });
  if (given.until !== '' && untilDate === null) faults.push({ field: 'until', code: 'UNTIL_UNREAD' });
  if (fromDate !== null && untilDate !== null && earliestDay(untilDate) < earliestDay(fromDate))
    faults.push({ field: 'until', code: 'UNTIL_BEFORE_FROM' });
  faults.push(...sourceFaults(given.source, today));
  return { type, fromDate, untilDate, faults };
}

export interface RelationGroup {
  readonly key: string;
  readonly title: Said;
  readonly links: readonly { readonly other: ActorName; readonly relation: ActorRelation }[];
}

/** An actor's links, by type and direction, in the order of the vocabulary. A partnership has no direction: one group. */
export function groupRelations(slug: string, relations: readonly ActorRelation[]): RelationGroup[] {
  const groups: RelationGroup[] = [];
  for (const type of codesOf(relationTypes) as RelationType[]) {
    const said = relationTypes[type];
    const out = relations
      .filter((one) => one.type === type && one.from.slug === slug)
      .map((relation) => ({ other: relation.to, relation }));
    const back = relations
      .filter((one) => one.type === type && one.to.slug === slug)
      .map((relation) => ({ other: relation.from, relation }));
    if (said.outward.fr === said.inward.fr) {
      if (out.length + back.length > 0)
        groups.push({ key: type, title: said.outward, links: [...out, ...back] });
      continue;
    }
    if (out.length > 0) groups.push({ key: `${type} out`, title: said.outward, links: out });
    if (back.length > 0) groups.push({ key: `${type} in`, title: said.inward, links: back });
  }
  return groups;
}

export interface MergedLinks {
  /** How many links the two have once they are one. */
  readonly count: number;
  /** Links that both had: said once, with both sources. */
  readonly same: number;
  /** Links between the two: not shown while they are one. */
  readonly between: number;
}

/**
 * The links of two profiles once they are one: what goes from one to the other is left out, and the same link from the same beginning
 * is one. The view `register.standing_relation` says the same in SQL.
 */
export function mergedLinks(
  slugs: readonly [string, string],
  relations: readonly (readonly ActorRelation[])[],
): MergedLinks {
  const all = relations.flat();
  const isOne = (slug: string) => slugs.includes(slug);
  const between = all.filter((one) => isOne(one.from.slug) && isOne(one.to.slug));
  const kept = all.filter((one) => !between.includes(one));
  const keys = kept.map((one) => {
    const ends = [one.from.slug, one.to.slug].map((slug) => (isOne(slug) ? '' : slug));
    return [one.type, one.fromDate, ...(one.type === 'partner_of' ? ends.sort() : ends)].join(' ');
  });
  const count = new Set(keys).size;
  // A link between the two is listed on both pages.
  return { count, same: keys.length - count, between: between.length / 2 };
}

/** When links are looked at: today, during a year, or all of them whatever their dates. */
export type Moment =
  | { readonly kind: 'today'; readonly day: string }
  | { readonly kind: 'year'; readonly year: number }
  | { readonly kind: 'all' };

/**
 * Whether a link holds at a moment: `held` when its dates say so, `undated` when its beginning is not known (it may have held: shown,
 * and drawn apart), `outside` when its dates say it did not. A year counts as soon as the link held one day of it; a date known to
 * the month or the year stands for the whole of it.
 */
export function standingOf(
  link: { readonly fromDate: PartialDate | null; readonly untilDate: PartialDate | null },
  moment: Moment,
): 'held' | 'undated' | 'outside' {
  const { fromDate, untilDate } = link;
  if (moment.kind !== 'all') {
    const [first, last] =
      moment.kind === 'today'
        ? [moment.day, moment.day]
        : [
            earliestDay(String(moment.year).padStart(4, '0')),
            `${String(moment.year).padStart(4, '0')}-12-31`,
          ];
    if (fromDate !== null && earliestDay(fromDate) > last) return 'outside';
    if (untilDate !== null && lastDay(untilDate) < first) return 'outside';
  }
  return fromDate === null ? 'undated' : 'held';
}
