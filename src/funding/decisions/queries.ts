import type { LetterKind } from '#intake/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { RowResult } from './rules.ts';
import type { DecisionTables } from './tables.ts';

export interface BulkDecision {
  readonly kind: LetterKind;
  readonly results: readonly RowResult[];
  readonly at: Date;
}

/** Null unless the acting mandate's organisation made it. */
export async function findBulkDecision(
  { ctx, viewer }: ActionContext,
  id = '',
): Promise<BulkDecision | null> {
  if (!isId(id) || !viewer.acting) return null;
  const row = await ctx.db
    .withTables<DecisionTables>()
    .selectFrom('funding.bulk_decision')
    .select(['kind', 'results', 'at'])
    .where('id', '=', id)
    .where('organisation_id', '=', viewer.acting.organisationId)
    .executeTakeFirst();
  return row ?? null;
}
