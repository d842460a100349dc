import { sql } from 'kysely';
import { type Commitment, type Correction, correctionsOn } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type CommitmentStage, commitmentRecordKind, correctionListOf } from './correction.rules.ts';

export async function commitmentStage(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  { id, publishedAt }: Commitment,
): Promise<CommitmentStage> {
  if (publishedAt !== null) return 'published';
  const { rows } = await sql`
    select 1 from label.deposit
    where candidature_id = ${candidatureId} and content -> 'commitments' @> ${JSON.stringify([{ id }])}::jsonb
    limit 1`.execute(ctx.db);
  return rows.length > 0 ? 'filed' : 'draft';
}

/** The corrections that were made to a candidature's commitments at these stages, latest first. */
export async function commitmentCorrections(
  ctx: Pick<Ctx, 'db'>,
  slug: string,
  stages: readonly CommitmentStage[],
): Promise<Correction[]> {
  const all: Correction[] = [];
  for (const stage of stages) all.push(...(await correctionsOn(ctx, correctionListOf(slug, stage))));
  return all
    .filter((one) => one.kind === commitmentRecordKind)
    .sort((a, b) => b.at.getTime() - a.at.getTime() || b.number - a.number);
}
