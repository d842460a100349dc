import type { Viewer } from '#kit/context/viewer.ts';

export interface Writer {
  readonly id: string;
  readonly name: string;
}

export interface QuestionComment {
  readonly id: string;
  readonly question: string;
  readonly said: string;
  readonly at: Date;
  readonly personId: string;
  /** Null once the person is erased. */
  readonly by: string | null;
  readonly isCorrected: boolean;
  readonly isResolved: boolean;
}

/** What a team keeps beside the answers of a draft. */
export interface Teamwork {
  readonly writers: readonly Writer[];
  /** By question. Somebody who left the team owns nothing. */
  readonly owners: ReadonlyMap<string, Writer>;
  /** By question, oldest first. */
  readonly comments: ReadonlyMap<string, readonly QuestionComment[]>;
}

export type CommentChange = 'resolved' | 'reopened' | 'corrected' | 'removed';

/** Any writer resolves or reopens a comment. Its author corrects or removes it, and the lead may remove it too. */
export function mayChangeComment(
  viewer: Viewer,
  { personId }: QuestionComment,
  change: CommentChange,
): boolean {
  if (change === 'resolved' || change === 'reopened' || viewer.personId === personId) return true;
  return change === 'removed' && viewer.acting?.role === 'territory_lead';
}

/**
 * The open comments that came after this person's last one. They are for the question's owner, or the lead if it has none, and
 * for those who commented before.
 */
export function newCommentsFor(
  { personId, acting }: Viewer,
  work: Teamwork,
  question: string,
): QuestionComment[] {
  const comments = work.comments.get(question) ?? [];
  const owner = work.owners.get(question);
  const isInCharge = owner ? owner.id === personId : acting?.role === 'territory_lead';
  const ownLast = comments.findLastIndex((one) => one.personId === personId);
  return isInCharge || ownLast >= 0 ? comments.slice(ownLast + 1).filter((one) => !one.isResolved) : [];
}

export function questionAddress(slug: string, key: string): string {
  return `/candidatures/${slug}/dossier/questions/${key}`;
}
