// What files said about a person, and what was entered in between. Undoing an import applies the other statements again.

import { foldedText } from '#kit/base/text.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import {
  isOwnConsent,
  mergedSubscriber,
  newSubscriber,
  type Subscriber,
  type SubscriberValues,
  subscriberLimits,
  withoutTags,
  withTags,
} from './rules.ts';

type Values = Omit<SubscriberValues, 'email'>;

export interface FileValues extends Values {
  /** For a consent that the file does not give itself. */
  readonly consentDay?: string | null;
  /** The team chose the file's name, organisation and language over the stored ones. */
  readonly replaces?: boolean;
}

export interface ImportedPerson extends FileValues {
  readonly email: string;
}

/** By the person or the team. A missing value stays as it is, and `tags` are added. */
export interface EnteredValues extends Partial<Values> {
  readonly removedTags?: readonly string[];
}

export type Statement =
  | { readonly importId: string; readonly said: FileValues }
  | { readonly importId: null; readonly said: EnteredValues };

/** `id` is the person's. */
export type PersonStatement = Statement & { readonly id: string };

const replaceable = ['name', 'organisation', 'lang'] as const;
export type Replaceable = (typeof replaceable)[number];

export function withEntered<Row extends SubscriberValues>(row: Row, entered: EnteredValues): Row {
  const { tags = [], removedTags = [], ...values } = entered;
  return { ...row, ...values, tags: withTags(withoutTags(row.tags, removedTags), tags) };
}

/** All that is stored about somebody, as their first statement. */
export function knownBefore({ name, firstName, organisation, lang, tags, consent }: Values): Statement {
  return { importId: null, said: { name, firstName, organisation, lang, tags, consent } };
}

/** The stored values that a file contradicts. A part of the stored name, such as the first name alone, contradicts nothing. */
export function contradicted(row: Values, said: Values): Replaceable[] {
  return replaceable.filter((key) => {
    const [held, given] = [row[key], said[key]];
    if (held === null || given === null || held === given) return false;
    const isPart = given.length < held.length && ` ${foldedText(held)} `.includes(` ${foldedText(given)} `);
    return !(key === 'name' && isPart);
  });
}

/** A file fills what is empty. It never replaces the details of somebody who subscribed in their own name. */
export function withFileValues<Row extends Values>(row: Row, said: FileValues): Row {
  const replaced = said.replaces && !isOwnConsent(row.consent) ? contradicted(row, said) : [];
  const chosen = <Key extends Replaceable>(key: Key): Values[Key] =>
    replaced.includes(key) ? said[key] : (row[key] ?? said[key]);
  const name = chosen('name');
  const isInName = (first: string | null): boolean => first !== null && (name ?? first).includes(first);
  const keepsFirstName = row.firstName !== null && !replaced.includes('name');
  const consent = row.consent ?? said.consent;
  const short = said.tags.filter((tag) => tag.length <= subscriberLimits.tagLength);
  return {
    ...row,
    name,
    firstName: keepsFirstName ? row.firstName : ([said.firstName, row.firstName].find(isInName) ?? null),
    organisation: chosen('organisation'),
    lang: chosen('lang'),
    tags: withTags(row.tags, short).slice(0, Math.max(row.tags.length, subscriberLimits.tags)),
    consent: consent && { ...consent, on: consent.on ?? dayOf(said) },
  };
}

function dayOf(said: FileValues): string | null {
  return said.consent?.on ?? said.consentDay ?? null;
}

/** The earlier imports that already said this. Saying it again changes nothing, so that a correction made since stays. */
export function importsThatSaid(earlier: readonly Statement[], said: FileValues): string[] {
  if (said.replaces) return [];
  return earlier.flatMap((one) => {
    if (one.importId === null) return [];
    const isSame =
      [...replaceable, 'firstName' as const].every((key) => one.said[key] === said[key]) &&
      one.said.tags.join('\n') === said.tags.join('\n') &&
      (said.consent === null || one.said.consent !== null) &&
      (dayOf(said) === null || dayOf(one.said) !== null);
    return isSame ? one.importId : [];
  });
}

function replayed({ id, email }: Subscriber, statements: readonly Statement[]): Subscriber {
  return statements.reduce(
    (row, one, rank) => {
      if (one.importId === null) return withEntered(row, one.said);
      return importsThatSaid(statements.slice(0, rank), one.said).length > 0
        ? row
        : withFileValues(row, one.said);
    },
    newSubscriber(id, email),
  );
}

/** The person as their remaining statements give them, or null if these give nobody. An undo adds no tag and no consent. */
export function afterUndo(row: Subscriber, remaining: readonly Statement[]): Subscriber | null {
  const given = replayed(row, remaining);
  const tags = withoutTags(row.tags, withoutTags(row.tags, given.tags));
  const consent = row.consent && given.consent;
  if (isOwnConsent(consent) || remaining.some(({ said }) => 'name' in said))
    return { ...given, tags, consent };
  // Somebody who stays for a tag or a consent that the team entered keeps their name, so that the team knows who they are.
  return tags.length > 0 || consent ? { ...row, tags, consent } : null;
}

export interface StatedPerson {
  readonly row: Subscriber;
  readonly statements: readonly Statement[];
}

const batchSize = 1000;

/** Reads the statements of a few people at a time, since every file adds one for each person. */
export async function* inStatedBatches(
  people: readonly Subscriber[],
  read: (ids: readonly string[]) => Promise<{ readonly rows: readonly PersonStatement[] }>,
): AsyncGenerator<StatedPerson, void, undefined> {
  for (const batch of inBatches(people, batchSize)) {
    const { rows } = await read(batch.map((one) => one.id));
    const byPerson = Map.groupBy(rows, (row) => row.id);
    for (const row of batch) yield { row, statements: byPerson.get(row.id) ?? [] };
  }
}

/** For two rows of one person, `kept` first. A file that gave both keeps one statement. */
export function mergedStatements(kept: StatedPerson, other: StatedPerson): Statement[] {
  const files = new Map<string, FileValues>();
  for (const { importId, said } of [...kept.statements, ...other.statements])
    if (importId !== null) files.set(importId, withFileValues(files.get(importId) ?? said, said));
  if (files.size === 0) return [];
  const [first, second] = [kept, other].flatMap(({ row, statements }) => {
    if (statements.length === 0) return row;
    const entered = statements.filter((one) => one.importId === null);
    return afterUndo(row, entered) ?? [];
  });
  return [
    ...(first ? [knownBefore(mergedSubscriber(first, second ?? first))] : []),
    ...[...files].map(([importId, said]) => ({ importId, said })),
  ];
}
