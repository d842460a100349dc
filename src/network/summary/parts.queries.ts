import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { SummaryParts } from '../model/summary-parts.rules.ts';

export async function summaryParts(_ctx: Ctx & { readonly territory: Scope }): Promise<SummaryParts> {
  return {};
}
