import { sql } from 'kysely';
import { type ReviewState, reviewLines, reviewState, type SavedLine, wholeKey } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Deposit, findDeposit, listDeposits } from '../../candidature/candidatures/deposits.queries.ts';
import { contentForJury } from '../../candidature/dossier/questionnaire/queries.ts';
import type { ReviewTables } from '../../model/jury.tables.ts';
import type { LabelTables } from '../../model/tables.ts';

/** What one expert makes of one dossier. */
export interface Review {
  readonly assignmentId: string;
  readonly candidatureId: string;
  readonly expertId: string;
  readonly state: ReviewState;
  readonly withdrawnWhy: 'conflict' | 'removed' | 'declined' | null;
  /** The last time it was given or opened again, with what was said then. */
  readonly step: { readonly at: Date; readonly said: string } | null;
  /** Of the criteria, without the words on the whole. */
  readonly lines: readonly SavedLine[];
  readonly whole: SavedLine | null;
}

/** The criteria's lines, then the overall comment. */
export function everyLine({ lines, whole }: Review): SavedLine[] {
  return whole ? [...lines, whole] : [...lines];
}

type Db = Pick<Ctx, 'db'>;

/** Every opinion that a session entrusted, those withdrawn too, the first entrusted first. */
export async function sessionReviews(ctx: Db, sessionId: string): Promise<Review[]> {
  return readReviews(ctx, 'session_id', sessionId);
}

export async function findReview(ctx: Db, assignmentId: string): Promise<Review | null> {
  return (await readReviews(ctx, 'id', assignmentId))[0] ?? null;
}

async function readReviews({ db }: Db, by: 'session_id' | 'id', value: string): Promise<Review[]> {
  const tables = db.withTables<ReviewTables>();
  const assignments = await tables
    .selectFrom('label.assignment as assignment')
    .select(['id', 'candidature_id', 'expert_id', 'ended_why'])
    // A conflict found afterwards takes an opinion out of the count at once, before anybody withdraws it.
    .select(({ selectFrom }) =>
      selectFrom('label.conflict as conflict')
        .leftJoin('label.conflict_end as over', 'over.conflict_id', 'conflict.id')
        .select(({ fn }) => fn.countAll<string>().as('standing'))
        .whereRef('conflict.expert_id', '=', 'assignment.expert_id')
        .whereRef('conflict.candidature_id', '=', 'assignment.candidature_id')
        .where('over.conflict_id', 'is', null)
        .as('conflicts'),
    )
    .where(by, '=', value)
    .orderBy('at')
    .orderBy('id')
    .execute();
  const ids = assignments.map((one) => one.id);
  if (ids.length === 0) return [];
  const linesOf = await reviewLines({ db }, 'label', ids);
  const steps = await tables
    .selectFrom('label.review_step')
    .select(['assignment_id', 'step', 'said', 'at'])
    .where('assignment_id', 'in', ids)
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .execute();
  return assignments.map(({ id, candidature_id, expert_id, ended_why, conflicts }) => {
    const withdrawnWhy = ended_why ?? (Number(conflicts) > 0 ? 'conflict' : null);
    const own = linesOf(id);
    const last = steps.find((step) => step.assignment_id === id);
    return {
      ...{ assignmentId: id, candidatureId: candidature_id, expertId: expert_id },
      state: reviewState({
        withdrawn: withdrawnWhy === null ? 'no' : 'yes',
        lastStep: last?.step ?? null,
        lines: own,
      }),
      withdrawnWhy,
      step: last ? { at: last.at, said: last.said } : null,
      lines: own.filter((line) => line.criterion !== wholeKey),
      whole: own.find((line) => line.criterion === wholeKey) ?? null,
    };
  });
}

/** The scores that experts gave on a dossier of a session, by criterion, from the lowest; those of opinions not given are nobody's. */
export async function expertScores(
  ctx: Pick<Ctx, 'db'>,
  of: { readonly sessionId: string; readonly candidatureId: string },
): Promise<ReadonlyMap<string, readonly number[]>> {
  const rows = (await sessionReviews(ctx, of.sessionId))
    .filter((one) => one.candidatureId === of.candidatureId && one.state === 'given')
    .flatMap((one) => one.lines)
    .sort((a, b) => (a.score ?? 0) - (b.score ?? 0));
  const scores = new Map<string, number[]>();
  for (const { criterion, score } of rows)
    if (score !== null) scores.set(criterion, [...(scores.get(criterion) ?? []), score]);
  return scores;
}

/**
 * The filed version that experts read: the one recorded when the project was proposed (T11), else the last one. Null for a candidature
 * of which no version is known.
 */
export async function entrustedDeposit(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Deposit | null> {
  const proposal = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature_transition')
    .select('details')
    .where('candidature_id', '=', candidatureId)
    .where('event', '=', 'proposed')
    .orderBy('number', 'desc')
    .executeTakeFirst();
  const number = proposal?.details.deposit ?? (await listDeposits(ctx, candidatureId)).at(-1)?.number ?? null;
  const deposit = number === null ? null : await findDeposit(ctx, candidatureId, number);
  return deposit && { ...deposit, content: await contentForJury(ctx, deposit.content) };
}

export interface ScoredVersion {
  readonly version: number;
  /** No version was filed since. */
  readonly isLast: boolean;
}

/** By candidature, the version that this session's experts scored: none can be filed while they review it. */
export async function scoredVersions(ctx: Db, sessionId: string): Promise<Map<string, ScoredVersion>> {
  const { rows } = await sql<ScoredVersion & { id: string }>`
    select candidature_id as id, coalesce(max(number) filter (where deposit.at <= given.at), 1) as version,
      bool_and(deposit.at <= given.at) as "isLast"
    from label.deposit join (
      select candidature_id, max(step.at) as at from label.assignment
      join label.review_step as step on step.assignment_id = assignment.id and step.step = 'given'
      where session_id = ${sessionId} group by candidature_id
    ) as given using (candidature_id)
    group by candidature_id`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row]));
}
