// One row for each person, and whom a mailing may reach.

import type { Lang } from '#kit/base/i18n.ts';
import { plainText } from '#kit/base/text.ts';
import type { AudienceGroup } from '#kit/lists/list.ts';
import type { Consent } from '#register/community/subscribers/rules.ts';
import type { PersonRow } from './rules.ts';

/** One of a person's records, with what the list needs of its kind. */
export interface PersonRecord extends PersonRow {
  readonly key: string;
  /** A contact's organisation, while it is in the directory. */
  readonly actorId: string | null;
  /** A membership's. */
  readonly year: number | null;
  readonly attended: boolean;
  readonly lang: Lang | null;
  readonly firstName: string | null;
  readonly tags: readonly string[] | null;
  readonly consent: Consent | null;
  /** Changes whenever the record is written. */
  readonly version: bigint;
}

export interface ListedPerson
  extends Omit<PersonRecord, 'kind' | 'key' | 'year' | 'attended' | 'tags' | 'version'> {
  readonly kinds: readonly PersonRow['kind'][];
  readonly tags: readonly string[];
  readonly eventsAttended: number;
  /** Of last year or later. */
  readonly isRecentMember: boolean;
  /** Every name and organisation of their records, with their address and tags, as `plainText`. */
  readonly searched: string;
}

const noTags: readonly string[] = [];

/** `records` are one person's, in the order in which their details are preferred. The id is the oldest, which new records do not change. */
export function listedPerson(records: readonly PersonRecord[], year: number): ListedPerson {
  const first = <Key extends keyof PersonRecord>(key: Key): PersonRecord[Key] | null =>
    records.find((one) => one[key] !== null)?.[key] ?? null;
  const tags = first('tags') ?? noTags;
  const texts = new Set(records.flatMap(({ name, organisation, email }) => [name, organisation, email]));
  return {
    id: records.map((one) => one.id).sort()[0] ?? '',
    email: first('email'),
    name: first('name'),
    firstName: first('firstName'),
    organisation: first('organisation'),
    actorId: first('actorId'),
    lang: first('lang'),
    consent: first('consent'),
    kinds: [...new Set(records.map((one) => one.kind))],
    tags: tags.length === 0 ? noTags : tags,
    eventsAttended: records.filter((one) => one.attended).length,
    isRecentMember: records.some((one) => one.year !== null && one.year >= year - 1),
    searched: plainText([...texts, ...tags].join(' ')),
  };
}

/** Refusals apart. A contact or a member may be written to until they object; anybody else must have agreed (CNIL; GDPR art. 6(1)). */
export function whyNotMailed(person: ListedPerson): 'archived' | 'formerMember' | 'noConsent' | null {
  if (person.consent !== null || person.actorId !== null || person.isRecentMember) return null;
  if (person.kinds.includes('contact')) return 'archived';
  return person.kinds.includes('member') ? 'formerMember' : 'noConsent';
}

/** The reasons for which they may be written to. */
export function groupsOf({ consent, isRecentMember, actorId }: ListedPerson): AudienceGroup[] {
  const groups: AudienceGroup[] = [];
  if (consent !== null) groups.push('subscribers');
  if (isRecentMember) groups.push('members');
  if (actorId !== null) groups.push('contacts');
  return groups;
}

export type Relation = PersonRow['kind'] | 'other';

/** A subscriber has agreed, and has not refused since. */
export function relationsOf({ kinds, consent }: ListedPerson, refuses: boolean): readonly Relation[] {
  if (!kinds.includes('subscriber') || (consent !== null && !refuses)) return kinds;
  return kinds.length === 1 ? ['other'] : kinds.filter((kind) => kind !== 'subscriber');
}

/** Each word must be in the person's names, organisations, address or tags. */
export function personMatcher(search: string): (person: ListedPerson) => boolean {
  const words = plainText(search).split(/[\s\p{Cc}]+/u);
  return ({ searched }) => words.every((word) => searched.includes(word));
}
