// The news of a labelled plan, and what they say that each funder has paid.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { amountsByYear, type News, type Receipts } from '../../model/progress.rules.ts';

/** Whatever their status, oldest first. */
export async function readNews(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<News[]> {
  const { rows } = await sql<News>`
    select id, kind, subject_id as "subjectId", status, day::text, state, expected_end as "expectedEnd", year,
      cents::float8, results, award_id as "awardId", text
    from label.plan_news where candidature_id = ${candidatureId} order by day, at, id`.execute(ctx.db);
  return rows;
}

/**
 * By the funding line's id, up to `day` if it is given. The first line that names an award has that award's payments.
 * A line whose award was undone has its typed amounts again.
 */
export async function readReceipts(
  ctx: Pick<Ctx, 'db'> & Partial<Pick<Ctx, 'data'>>,
  candidatureId: string,
  day = '9999',
): Promise<Map<string, Receipts>> {
  const news = (await readNews(ctx, candidatureId)).filter(
    ({ kind, status }) => kind === 'funding' && status === 'accepted',
  );
  const paidBy = ctx.data?.find((one) => one.findAwardPayments)?.findAwardPayments;
  const receipts = new Map<string, Receipts>();
  for (const [id, all] of Map.groupBy(news, ({ subjectId }) => subjectId ?? '')) {
    const named = all.at(-1)?.awardId ?? null;
    const payments = named === null ? null : await paidBy?.(ctx, named, day);
    const awardId = payments === null ? null : named;
    const typed = awardId ? [] : all.filter((one) => one.day <= day);
    const isNew = ![...receipts.values()].some((one) => one.awardId === awardId);
    const byYear = (isNew && payments) || amountsByYear(typed);
    receipts.set(id, { awardId, day: typed.at(-1)?.day ?? null, byYear });
  }
  return receipts;
}
