import { sql } from 'kysely';
import { findKnownUnits, type TellableUnit } from '#sirene/public.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { SeenCandidate } from '../model/match-state.rules.ts';

/** A question to review, with its best candidate. */
export interface OpenProposal {
  readonly actorId: string;
  readonly slug: string;
  readonly questionId: string;
  readonly best: SeenCandidate;
  readonly unit: TellableUnit;
  /** Whether the second candidate has the same score. */
  readonly isTied: boolean;
}

interface Row extends Pick<OpenProposal, 'actorId' | 'slug' | 'questionId'> {
  readonly candidates: readonly SeenCandidate[];
}

/** The questions to review among these, if their best candidate may still be shown. */
export async function openProposals(
  ctx: Reader,
  column: 'slug' | 'question_id',
  values: readonly string[],
): Promise<OpenProposal[]> {
  const { rows } = await sql<Row>`
    select m.actor_id as "actorId", a.slug, m.question_id as "questionId", m.candidates
    from register.actor_matching as m join register.actor as a on a.id = m.actor_id and ${owned(ctx, 'a')}
    where m.state = 'to_review' and ${sql.ref(column === 'slug' ? 'a.slug' : 'm.question_id')}::text = any(${values}::text[])
    order by a.slug collate "C"`.execute(ctx.db);
  const units = await findKnownUnits(
    ctx,
    rows.flatMap((row) => row.candidates[0]?.siren ?? []),
  );
  return rows.flatMap(({ candidates: [best, second], ...question }) => {
    const unit = best && units.get(best.siren);
    return best && unit ? [{ ...question, best, unit, isTied: best.score === second?.score }] : [];
  });
}
