// Who is named as the author of each act that is published (R2131-1 CGCT), and what the clerk must confirm first.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { adoptedAmendments, type MinutesAmendment } from '../minutes/minutes.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { Member } from '../model/member-list.rules.ts';
import { actField } from './actes.rules.ts';
import type { ExtractDetails } from './extract.rules.ts';

export interface ActToPublish {
  readonly act: Deliberation;
  readonly details: ExtractDetails | null;
}

/** Acts that share an author, with the names of the fields that ask for them. */
export interface AuthorGroup {
  readonly key: string;
  readonly chair: Member | null;
  /** The chair took the president's place. */
  readonly isReplacement: boolean;
  readonly acts: readonly ActToPublish[];
  readonly authorField: string;
  readonly capacityField: string;
}

interface AuthoredAct {
  readonly act: Deliberation;
  readonly author: string;
  readonly capacity: string;
  readonly textVersion: number | null;
}

export type AuthorRefusal = Objection<
  'AUTHOR_REQUIRED' | 'CAPACITY_REQUIRED' | 'AUTHOR_WITHDREW' | 'AMENDMENTS_UNCHECKED' | 'CHAIRS_CHANGED'
>;

/** Printed in French on both extracts, and right for a woman or a man. */
export const replacementCapacity = 'présidence de séance';

/** The page sends the key of its first group in this field. A program that does not send it is asked nothing new. */
export const chairField = 'chair';

/** One group for each chair, the president's first. The first group has the fields `author` and `capacity`. */
export function authorGroups(acts: readonly ActToPublish[]): AuthorGroup[] {
  const isPresided = ({ details }: ActToPublish): boolean => Boolean(details?.chair && !details.item.chair);
  const sorted = acts.toSorted((a, b) => Number(isPresided(b)) - Number(isPresided(a)));
  return [...Map.groupBy(sorted, groupKey)].map(([key, own], index) => ({
    key,
    chair: own[0]?.details?.chair ?? null,
    isReplacement: own.every(({ details }) => details?.chair && details.item.chair),
    acts: own,
    authorField: index === 0 ? 'author' : `author-${key}`,
    capacityField: index === 0 ? 'capacity' : `capacity-${key}`,
  }));
}

/** An act without a chair is asked apart if somebody withdrew from it, since it may need another author. */
function groupKey({ details }: ActToPublish): string {
  if (details?.chair) return `seat-${details.chair.seat}`;
  return details?.withdrawn.length ? `item-${details.item.rank}` : 'none';
}

/** The adopted amendments that the act's text must include. A rejected draft decides nothing. */
export function amendmentsToCheck({ act, details }: ActToPublish): MinutesAmendment[] {
  const isRejected = act.outcome === 'rejected' || act.outcome === 'not_adopted';
  return details && !isRejected ? adoptedAmendments(details.item) : [];
}

/** The box's name has the version of the text that was shown, so that a tick does not hold for a later one. */
export function amendmentField({ act, details }: ActToPublish): string {
  return actField(`amended-${details?.text?.version ?? 0}-${details?.corrections ?? 0}`, act);
}

/** Each act with its author, in the order given, or every refusal. */
export function readAuthors(acts: readonly ActToPublish[], form: Form): Result<AuthoredAct[], AuthorRefusal> {
  if (acts.length === 0) return ok([]);
  if (!(chairField in form.values)) return readSingleAuthor(acts, form);
  const groups = authorGroups(acts);
  if (form.text(chairField) !== groups[0]?.key) return refuse({ field: null, code: 'CHAIRS_CHANGED' });
  const refusals = [
    ...acts.flatMap((one) => amendmentRefusals(one, form)),
    ...groups.flatMap((group) => [...blankRefusals(group, form), ...withdrawalRefusals(group, form)]),
  ];
  if (refusals.length > 0) return refuse(...refusals);
  return ok(
    acts.flatMap((one) =>
      groups
        .filter((group) => group.acts.includes(one))
        .map((group) => ({
          act: one.act,
          author: form.text(group.authorField),
          capacity: form.text(group.capacityField),
          textVersion: amendmentsToCheck(one).length > 0 ? (one.details?.text?.version ?? 0) : null,
        })),
    ),
  );
}

/** A program names one author for all the acts. Where that person withdrew, the item's chair is named instead. */
function readSingleAuthor(acts: readonly ActToPublish[], form: Form): Result<AuthoredAct[], AuthorRefusal> {
  const refusals = blankRefusals({ authorField: 'author', capacityField: 'capacity' }, form);
  if (refusals.length > 0) return refuse(...refusals);
  const given = { author: form.text('author'), capacity: form.text('capacity') };
  return ok(
    acts.map((one) => {
      const chair = hasWithdrawn(given.author, one) ? one.details?.chair?.name : null;
      const author = chair ? { author: chair, capacity: replacementCapacity } : given;
      return { act: one.act, ...author, textVersion: null };
    }),
  );
}

function blankRefusals(
  { authorField, capacityField }: Pick<AuthorGroup, 'authorField' | 'capacityField'>,
  form: Form,
): AuthorRefusal[] {
  const refusals: AuthorRefusal[] = [];
  if (form.text(authorField) === '') refusals.push({ field: authorField, code: 'AUTHOR_REQUIRED' });
  if (form.text(capacityField) === '') refusals.push({ field: capacityField, code: 'CAPACITY_REQUIRED' });
  return refusals;
}

function withdrawalRefusals({ acts, authorField }: AuthorGroup, form: Form): AuthorRefusal[] {
  const left = acts.find((one) => hasWithdrawn(form.text(authorField), one));
  return left ? [{ field: authorField, code: 'AUTHOR_WITHDREW', text: `${left.details?.item.rank}` }] : [];
}

function amendmentRefusals(one: ActToPublish, form: Form): AuthorRefusal[] {
  const field = amendmentField(one);
  if (amendmentsToCheck(one).length === 0 || form.text(field) === 'yes') return [];
  return [{ field, code: 'AMENDMENTS_UNCHECKED', text: `${one.details?.item.rank}` }];
}

function hasWithdrawn(author: string, { details }: ActToPublish): boolean {
  const isAuthor = (member: Member | null): boolean =>
    Boolean(member?.name && comparableName(member.name) === comparableName(author));
  if (details === null) return false;
  return details.withdrawn.some(isAuthor) && !isAuthor(details.chair);
}

const courtesyTitles = new Set(['m', 'mme', 'monsieur', 'madame']);

/** « Mme DURAND Éva » and « Eva Durand » give the same text. */
function comparableName(name: string): string {
  const words = plainWords(name).split(' ');
  return words
    .filter((word) => !courtesyTitles.has(word))
    .sort()
    .join(' ');
}
