import type { Repeated } from '#journal/action.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { keepFindings } from '#register/observatory/findings/actions.ts';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';

/** Keeps the proposed findings that have these keys, in their order. */
export async function keepExampleFindings(
  ctx: Ctx,
  keys: readonly string[],
): Promise<Result<null, Repeated>> {
  const proposed = await proposedFindings(ctx);
  const kept = keys.flatMap((key) => proposed.filter((one) => one.key === key));
  return keepFindings(ctx, kept, null);
}
