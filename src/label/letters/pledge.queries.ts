import { commitmentsOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { pledgeId } from './pledge.rules.ts';
import { lettersInForce, type SignedLetter } from './queries.ts';

/** The letters whose pledge is no commitment: it resembled one, the team withdrew it, or an earlier release stored the letter. */
export async function uncountedPledges(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<SignedLetter[]> {
  const commitments = await commitmentsOf(ctx, `label/candidature/${candidatureId}`);
  const counted = new Set(commitments.map(({ id }) => id));
  const letters = await lettersInForce(ctx, candidatureId);
  return letters.filter((letter) => letter.promise !== null && !counted.has(pledgeId(letter)));
}
