// An import only adds to a person, and notes what it added so that it can be undone alone.
import {
  type ImportedPart,
  newSubscriber,
  type Subscriber,
  type SubscriberValues,
  subscriberLimits,
  withoutTags,
  withTags,
} from './rules.ts';

const details = ['name', 'firstName', 'organisation', 'lang', 'consent'] as const;

/** Null if the import adds nothing. `newId` is for somebody who is not `held`. */
export function withImported(
  held: Subscriber | undefined,
  given: SubscriberValues,
  importId: string,
  newId: string,
): Subscriber | null {
  const before = held ?? newSubscriber(newId, given.email);
  // A first name from the file may not be that of the stored name.
  const isOtherName = before.name !== null && !before.name.includes(given.firstName ?? '');
  const filled = details.filter(
    (key) => before[key] === null && given[key] !== null && !(key === 'firstName' && isOtherName),
  );
  const day = before.consent?.on === null ? (given.consent?.on ?? null) : null;
  const short = given.tags.filter((tag) => tag.length <= subscriberLimits.tagLength);
  const tags = withTags(before.tags, short).slice(before.tags.length, subscriberLimits.tags);
  if (held && filled.length + tags.length === 0 && day === null) return null;
  const earlier = before.imported?.[importId];
  const part: ImportedPart = {
    isNew: earlier?.isNew ?? !held,
    filled: [...(earlier?.filled ?? []), ...filled, ...(day ? (['consentDay'] as const) : [])],
    tags: [...(earlier?.tags ?? []), ...tags],
  };
  return {
    ...before,
    ...Object.fromEntries(filled.map((key) => [key, given[key]])),
    ...(day && before.consent && { consent: { ...before.consent, on: day } }),
    tags: [...before.tags, ...tags],
    imported: { ...before.imported, [importId]: part },
  };
}

/** Null if only this import gave the person, and nobody tagged them since. Otherwise they go with the next import that added to them. */
export function withoutImported(row: Subscriber, importId: string): Subscriber | null {
  const { [importId]: part, ...others } = row.imported ?? {};
  if (!part) return row;
  const [heir] = Object.entries(others);
  const tags = withoutTags(row.tags, part.tags);
  // Somebody who stays for a tag keeps their name, so that the team knows who they are.
  if (part.isNew && !heir) return tags.length === 0 ? null : { ...row, tags, consent: null, imported: null };
  const cleared = details.filter((key) => part.filled.includes(key));
  const isUndated = part.filled.includes('consentDay') && row.consent !== null;
  return {
    ...row,
    ...(isUndated && row.consent && { consent: { ...row.consent, on: null } }),
    ...Object.fromEntries(cleared.map((key) => [key, null])),
    tags,
    imported: heir ? { ...others, [heir[0]]: { ...heir[1], isNew: heir[1].isNew || part.isNew } } : null,
  };
}
