// How the preview of an import describes a person: what the list will hold, then what it does not take from the file.
import type { Lang } from '#kit/base/i18n.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { areTagsValid, type SubscriberValues, withoutTags } from '#register/community/subscribers/rules.ts';
import { contradicted, type Replaceable } from '#register/community/subscribers/statements.rules.ts';
import { peopleImportWords as w } from './people-import.messages.ts';

interface PreviewedPerson {
  readonly said: SubscriberValues;
  readonly held: SubscriberValues | undefined;
  readonly after: SubscriberValues;
  /** Their refusal, stored or in the file. */
  readonly status: string | undefined;
  readonly otherEmails: readonly string[];
  /** The address that replaced this one, for somebody of another name. */
  readonly movedTo: string | undefined;
}

export function describePerson(person: PreviewedPerson, lang: Lang): string {
  const { said, held, after, status, otherEmails, movedTo } = person;
  const shown = (values: SubscriberValues, keys: readonly Replaceable[]): string[] =>
    keys.flatMap((key) =>
      key === 'lang' && values.lang ? w.languages[values.lang][lang] : (values[key] ?? []),
    );
  const agreement = after.consent ? w.subscribes : w.noConsent;
  const standing = status ? refusalWords[status === 'dead' ? 'dead' : 'objected'] : agreement;
  const missingTags = withoutTags(said.tags, after.tags);
  const isOverLimit = !areTagsValid([...after.tags, ...missingTags]);
  const empty = (['name', 'organisation', 'lang'] as const).filter((key) => after[key] === null);
  const notTaken = [
    ...shown(said, [...contradicted(after, said), ...empty]),
    ...(isOverLimit ? [] : missingTags),
  ];
  const replaced = held ? shown(held, contradicted(after, held)) : [];
  const stored = [
    standing[lang],
    ...(after.name === null ? [] : [after.email]),
    ...shown(after, ['organisation', 'lang']),
    ...after.tags,
  ];
  return [
    stored.join(', '),
    ...(replaced.length > 0 ? [w.replaced[lang](replaced.join(', '))] : []),
    ...(notTaken.length > 0 ? [w.notTaken[lang](notTaken.join(', '))] : []),
    ...(isOverLimit ? [w.tagsLeftOut[lang]] : []),
    ...(otherEmails.length > 0 ? [w.otherEmails[lang](otherEmails.join(', '))] : []),
    ...(movedTo ? [w.formerAddress[lang](movedTo)] : []),
  ].join(' — ');
}
