import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { candidatureById } from '../../candidature/candidatures/queries.ts';
import { labelledSince } from '../../candidature/plan/labelled.queries.ts';
import { readNews, readReceipts } from '../../candidature/plan/news.queries.ts';
import { readPlan, readPlanDraft } from '../../candidature/plan/queries.ts';
import { readRemoved } from '../../candidature/plan/removed.queries.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { PlanProgress } from '../../model/progress.rules.ts';
import { planProgress } from './progress.rules.ts';

/** The last filed version. For a call that is run elsewhere, the one that the team says it submitted. */
export async function readBaseline(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<{ readonly number: number; readonly plan: Plan | null } | null> {
  const { rows } = await sql<{ number: number; plan: Plan | null }>`
    select number, content -> 'plan' as plan from label.deposit left join label.external_call using (candidature_id)
    where candidature_id = ${candidatureId} and (organiser is null or number = external_call.deposit)
    order by number desc limit 1`.execute(ctx.db);
  return rows[0] ?? null;
}

/** The day on which each commitment was last found not kept or void, unless it was found kept since. */
async function readBroken(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Map<string, string>> {
  const { rows } = await sql<{ id: string; happened: string; outcome: string }>`
    select distinct on (commitment_id) commitment_id as id, happened, outcome from label.delivery
    where candidature_id = ${candidatureId} and outcome <> 'partly_kept'
    order by commitment_id, at desc, delivery.id desc`.execute(ctx.db);
  return new Map(rows.filter(({ outcome }) => outcome !== 'kept').map(({ id, happened }) => [id, happened]));
}

/** Today's plan beside the filed one, with the accepted news up to this day. It is private: the caller checks who may read it. */
export async function readPlanProgress(ctx: Ctx, candidatureId: string, day: string): Promise<PlanProgress> {
  const candidature = present(await candidatureById(ctx, candidatureId), 'a plan has a candidature');
  const removed = await readRemoved(ctx, candidatureId, await readPlanDraft(ctx, candidatureId));
  return planProgress({
    day,
    since: await labelledSince(ctx, candidature),
    filed: (await readBaseline(ctx, candidatureId))?.plan ?? null,
    current: await readPlan(ctx, candidatureId),
    removed: removed.flatMap(({ changes }) => changes),
    news: (await readNews(ctx, candidatureId)).filter(({ status }) => status === 'accepted'),
    receipts: await readReceipts(ctx, candidatureId, day),
    broken: await readBroken(ctx, candidatureId),
    counted: new Map(),
  });
}
