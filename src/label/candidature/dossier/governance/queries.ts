import type { Ctx } from '#kit/context/ctx.ts';
import type { GovernanceContent } from '../../../model/governance.rules.ts';
import type { CandidatureTables } from '../../../model/tables.ts';

export interface SavedGovernance {
  readonly content: GovernanceContent;
  readonly version: number;
  readonly editedBy: string;
  readonly editedAt: Date;
}

/** The steering body as last composed; null when nobody began. */
export async function findGovernance(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<SavedGovernance | null> {
  const row = await ctx.db
    .withTables<CandidatureTables>()
    .selectFrom('label.governance')
    .select(['content', 'version', 'edited_by as editedBy', 'edited_at as editedAt'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('version', 'desc')
    .executeTakeFirst();
  return row ?? null;
}
