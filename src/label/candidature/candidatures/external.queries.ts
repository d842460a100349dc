import type { Selectable } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CandidatureTables, ExternalCallTables } from '../../model/tables.ts';

/** What a team recorded about its application to an external call. */
export type ExternalRecord = Selectable<ExternalCallTables['label.external_call']>;

export function externalCall(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<ExternalRecord> {
  return ctx.db
    .withTables<ExternalCallTables>()
    .selectFrom('label.external_call')
    .selectAll()
    .where('candidature_id', '=', candidatureId)
    .executeTakeFirstOrThrow();
}

/** The subject under which the decision's document is stored. */
export function decisionSubject(candidatureId: string): string {
  return `label/external-decision/${candidatureId}`;
}

export async function isExternalSlug(ctx: Pick<Ctx, 'db'>, slug: string): Promise<boolean> {
  const row = await ctx.db
    .withTables<{ 'label.candidature': CandidatureTables['label.candidature'] & { slug: string } }>()
    .selectFrom('label.candidature')
    .select('known_from')
    .where('slug', '=', slug)
    .executeTakeFirst();
  return row?.known_from === 'never';
}
