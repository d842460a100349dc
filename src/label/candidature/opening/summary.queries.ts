import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { SummaryContent } from '../../model/deposit-content.rules.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';

export interface Summary {
  readonly content: SummaryContent;
  readonly sha256: string;
  readonly at: Date;
}

/** The summary of a candidature; null where its call asked for none. */
export async function findSummary(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Summary | null> {
  const row = await ctx.db
    .withTables<CandidatureTables>()
    .selectFrom('label.summary')
    .select(['content', 'sha256', 'at'])
    .where('candidature_id', '=', candidatureId)
    .executeTakeFirst();
  return row ?? null;
}

export interface WaitingSummary {
  readonly slug: string;
  readonly title: Said;
  readonly at: Date;
}

/** The summaries that the office has not answered, oldest first. For those who examine only. */
export async function waitingSummaries(ctx: Pick<Ctx, 'db'>): Promise<WaitingSummary[]> {
  const rows = await ctx.db
    .withTables<LabelTables & Pick<CandidatureTables, 'label.summary'>>()
    .selectFrom('label.summary as summary')
    .innerJoin('label.candidature as c', 'c.id', 'summary.candidature_id')
    .select(['c.slug', 'c.title_fr', 'c.title_en', 'summary.at'])
    .where('c.state', '=', 'summary_received')
    .orderBy('summary.at')
    .orderBy('c.slug')
    .execute();
  return rows.map(({ slug, title_fr: fr, title_en: en, at }) => ({ slug, title: { fr, en }, at }));
}
