import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Candidature, candidatureById } from '../../candidature/candidatures/queries.ts';
import { labelledSince, readBaseline } from '../../candidature/plan/labelled.queries.ts';
import { readNews, readReceipts } from '../../candidature/plan/news.queries.ts';
import { readPlan, readPlanDraft, type StoredPlan } from '../../candidature/plan/queries.ts';
import { readRemoved } from '../../candidature/plan/removed.queries.ts';
import type { DepositContent } from '../../model/deposit-content.rules.ts';
import type { PlanProgress } from '../../model/progress.rules.ts';
import { labelStarts, measureOf } from '../audits/starts.queries.ts';
import { type ProgressRecords, planProgress } from './progress.rules.ts';

/** The day on which each commitment was last found not kept or void, unless it was found kept since. */
async function readBroken(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Map<string, string>> {
  const { rows } = await sql<{ id: string; happened: string; outcome: string }>`
    select distinct on (commitment_id) commitment_id as id, happened, outcome from label.delivery
    where candidature_id = ${candidatureId} and outcome <> 'partly_kept'
    order by commitment_id, at desc, delivery.id desc`.execute(ctx.db);
  return new Map(rows.filter(({ outcome }) => outcome !== 'kept').map(({ id, happened }) => [id, happened]));
}

/** The targets on an indicator that the directory counts, measured as the programme's results measure them. */
async function readCounts(
  ctx: Ctx,
  candidature: Candidature,
  { commitments }: StoredPlan,
  filed: DepositContent['figures'] | null,
  day: string,
): Promise<Map<string, number>> {
  const countIn = ctx.data.find((one) => one.countForLabel)?.countForLabel;
  const { slug, renews, organisationId, call } = candidature;
  const counts = new Map<string, number>();
  for (const { id, target } of commitments.values()) {
    if (!target || !countIn) continue;
    const published = (await labelStarts(ctx)).flatMap(({ targets }) => targets);
    const { code, places } =
      published.find(({ commitmentId }) => commitmentId === id) ??
      measureOf(target, { indicators: call.content.indicators, filed, declared: [] });
    const label = { slug: renews ?? slug, organisationId };
    const count = code.startsWith('call:') ? null : await countIn(ctx, label, { code, places, day });
    if (count !== null) counts.set(id, count);
  }
  return counts;
}

/** Today's plan beside the filed one, with the accepted news up to this day. It is private: the caller checks who may read it. */
export async function readPlanProgress(ctx: Ctx, candidatureId: string, day: string): Promise<PlanProgress> {
  return planProgress(await readRecords(ctx, candidatureId, day));
}

export async function readRecords(ctx: Ctx, candidatureId: string, day: string): Promise<ProgressRecords> {
  const candidature = present(await candidatureById(ctx, candidatureId), 'a plan has a candidature');
  const draft = await readPlanDraft(ctx, candidatureId);
  const removed = await readRemoved(ctx, candidatureId, draft);
  const baseline = await readBaseline(ctx, candidatureId);
  return {
    day,
    since: await labelledSince(ctx, candidature),
    filed: baseline?.plan ?? null,
    current: await readPlan(ctx, candidatureId),
    removed: removed.flatMap(({ changes }) => changes),
    news: (await readNews(ctx, candidatureId)).filter(({ status }) => status === 'accepted'),
    receipts: await readReceipts(ctx, candidatureId, day),
    broken: await readBroken(ctx, candidatureId),
    counted: await readCounts(ctx, candidature, draft, baseline?.figures ?? null, day),
  };
}
