// Who is named as the author of each act that is published (R2131-1 CGCT), and what the clerk must confirm first.
import { plainWords } from '#kit/base/text.ts';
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

export interface Author {
  readonly author: string;
  readonly capacity: string;
}

export interface AuthoredAct extends Author {
  readonly act: Deliberation;
  readonly textVersion: number | null;
}

/** Printed in French on both extracts, and right for a woman or a man. */
export const replacementCapacity = 'présidence de séance';

/** The page sends the key of its first group in this field. */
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

/** An act under the author that the page asked for, with the version of the text that was checked. */
export function withAuthor(one: ActToPublish, author: Author): AuthoredAct {
  const textVersion = amendmentsToCheck(one).length > 0 ? (one.details?.text?.version ?? 0) : null;
  return { act: one.act, ...author, textVersion };
}

export function hasWithdrawn(author: string, { details }: ActToPublish): boolean {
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
