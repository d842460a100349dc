import { type EachResult, runForEach } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';

/** Takes a step for each candidature, under its own idempotency key. If one is refused, none changes. */
export function takeEach<Row extends { readonly slug: string }, Refusal>(
  ctx: Ctx,
  rows: readonly Row[],
  once: string,
  take: (ctx: Ctx, slug: string, once: string) => Promise<Result<unknown, Refusal>>,
): Promise<EachResult<Row, Refusal>> {
  // Signing draws two PDF files for each decision.
  return runForEach(ctx, rows, (joined, { slug }) => take(joined, slug, sha256(`${once} ${slug}`)), {
    isLong: true,
  });
}
