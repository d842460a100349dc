// What a call's overview and its jury's show, whatever the kind of call.

import { juryPath, rankingPath, reviewsPath } from '../model/call.rules.ts';
import { isPending, type Jury, jurorName, seatedJurors, tasksByJuror } from '../model/jury.rules.ts';
import { type Placing, rank } from '../ranking/ranking.rules.ts';
import type { ScoreScale } from '../reviews/scale.rules.ts';

export interface ReviewerProgress {
  readonly name: string;
  readonly given: number;
  readonly assigned: number;
}

export interface ComparedApplication extends Pick<Placing, 'rank' | 'mean' | 'lowest' | 'highest'> {
  readonly title: string;
  readonly path: string;
  /** Names its group, where groups of reviewers are ranked apart. */
  readonly group?: string | undefined;
  readonly given: number;
  readonly assigned: number;
  /** It still takes reviews. */
  readonly isOpen: boolean;
}

export interface JuryOverview {
  /** Where a call has several juries or rounds. */
  readonly title?: string | undefined;
  readonly people: 'jurors' | 'experts';
  readonly reviewers: readonly ReviewerProgress[];
  /** The last day for reviews. */
  readonly dueOn: string | null;
  readonly isClosed: boolean;
  readonly scale: ScoreScale;
  readonly applications: readonly ComparedApplication[];
  readonly reviewersPath: string;
  readonly rankingPath: string;
}

export const reviewStages = ['unassigned', 'awaited', 'reviewed', 'decided'] as const;

export function reviewStageOf(one: ComparedApplication): (typeof reviewStages)[number] {
  if (!one.isOpen) return 'decided';
  if (one.assigned === 0) return 'unassigned';
  return one.given < one.assigned ? 'awaited' : 'reviewed';
}

/** Those who still owe a review, whoever owes most first. */
export function awaitedReviewers({ reviewers, isClosed }: JuryOverview): ReviewerProgress[] {
  const owed = ({ assigned, given }: ReviewerProgress): number => assigned - given;
  return isClosed ? [] : reviewers.filter((one) => owed(one) > 0).sort((a, b) => owed(b) - owed(a));
}

export function overviewOf(jury: Jury): JuryOverview {
  const { call, panel } = jury;
  const tasksOf = tasksByJuror(jury);
  return {
    people: 'jurors',
    reviewers: seatedJurors(jury).map((juror) => ({
      name: jurorName(juror),
      given: tasksOf(juror.id).filter((one) => !isPending(one)).length,
      assigned: tasksOf(juror.id).length,
    })),
    dueOn: panel.dueOn,
    isClosed: panel.closedAt !== null,
    scale: panel.grid.scale,
    applications: rank(jury).map(({ application: { id, title, isOpen }, reviews, ...placing }) => ({
      ...placing,
      title,
      isOpen,
      path: reviewsPath(call, id),
      given: reviews.length,
    })),
    reviewersPath: `${juryPath(call)}#jures`,
    rankingPath: rankingPath(call),
  };
}
