import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { RankedApplication } from '../ranking/ranking.rules.ts';

export interface Picked {
  readonly ids: readonly string[];
  /** Keeps only this many of them, the best ranked. */
  readonly best: number | null;
}

/** What the form holds. */
export interface ShortlistAnswers extends Picked {
  /** Who gets a mail: `added` are those who were not on the list. */
  readonly notify: 'nobody' | 'added' | 'all';
  readonly message: string | null;
}

type Row = Pick<RankedApplication, 'application' | 'rank' | 'missed'>;

interface Refusal {
  readonly field: keyof Picked;
  readonly code: 'BELOW_PASS_MARK' | 'TIED_AT_LIMIT' | 'NOBODY_SHORTLISTED';
  readonly text?: string;
}

const titlesOf = (rows: readonly Row[]): string => rows.map((row) => row.application.title).join(', ');

/** The undecided applications that have a score and pass. */
export function suggestedIds(ranking: readonly Row[]): string[] {
  return ranking
    .filter((row) => row.application.isOpen && row.rank !== null && row.missed.length === 0)
    .map((row) => row.application.id);
}

/**
 * The next shortlist, from the first round's ranking. A decided application stays as it is. One below a pass mark cannot join, and one
 * that fell below it since it joined can stay.
 */
export function nextShortlist(
  ranking: readonly Row[],
  current: ReadonlySet<string>,
  { ids, best }: Picked,
): Result<string[], Refusal> {
  const wanted = new Set(ids);
  const ticked = ranking.filter(({ application }) => application.isOpen && wanted.has(application.id));
  const kept = ticked.slice(0, best ?? undefined);
  const next = ticked[kept.length];
  if (next && next.rank === kept.at(-1)?.rank)
    return refuse({
      field: 'best',
      code: 'TIED_AT_LIMIT',
      text: titlesOf(ticked.filter((row) => row.rank === next.rank)),
    });
  const failing = kept.filter((row) => row.missed.length > 0 && !current.has(row.application.id));
  if (failing.length > 0) return refuse({ field: 'ids', code: 'BELOW_PASS_MARK', text: titlesOf(failing) });
  if (kept.length === 0 && current.size === 0) return refuse({ field: 'ids', code: 'NOBODY_SHORTLISTED' });
  const decided = ranking.filter(({ application }) => !application.isOpen && current.has(application.id));
  return ok([...kept, ...decided].map((row) => row.application.id));
}

/** Those of the next shortlist who get a mail. A decided application gets none. */
export function notifiedIds(
  ranking: readonly Row[],
  current: ReadonlySet<string>,
  next: readonly string[],
  notify: ShortlistAnswers['notify'],
): string[] {
  if (notify === 'nobody') return [];
  const open = new Set(ranking.filter((row) => row.application.isOpen).map((row) => row.application.id));
  return next.filter((id) => open.has(id) && (notify === 'all' || !current.has(id)));
}
