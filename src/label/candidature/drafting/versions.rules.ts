/** One save of an answer, without its text. */
export interface Revision {
  readonly version: number;
  readonly editedBy: string;
  readonly editedAt: Date;
  readonly length: number;
  /** Of its text. */
  readonly hash: string;
}

/** The last of a run of saves, and the others, latest first. */
export interface AnswerVersion extends Revision {
  readonly earlier: readonly Revision[];
}

const pauseMs = 10 * 60_000;
const longestRunMs = 30 * 60_000;
const largeCut = 200;

/**
 * Groups saves, given oldest first, into versions, latest first. A version ends when its author stops or has written for long,
 * and before what somebody may want to undo: a large cut, or the return of an earlier text.
 */
export function groupRevisions(revisions: readonly Revision[]): AnswerVersion[] {
  const runs: Revision[][] = [];
  const seen = new Set<string>();
  for (const revision of revisions) {
    const run = runs.at(-1);
    if (run && continues(run, revision, seen)) run.push(revision);
    else runs.push([revision]);
    seen.add(revision.hash);
  }
  return runs.toReversed().flatMap((run) => {
    const [last, ...earlier] = run.toReversed();
    return last ? [{ ...last, earlier }] : [];
  });
}

function continues(run: readonly Revision[], next: Revision, seen: ReadonlySet<string>): boolean {
  const [first = next] = run;
  const last = run.at(-1) ?? next;
  const since = ({ editedAt }: Revision): number => next.editedAt.getTime() - editedAt.getTime();
  if (next.editedBy !== last.editedBy || since(last) >= pauseMs || since(first) >= longestRunMs) return false;
  if (next.hash === last.hash) return true;
  return !seen.has(next.hash) && last.length - next.length <= Math.min(largeCut, last.length / 2);
}
