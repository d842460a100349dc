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

/** By the funding line's id, up to `day` if it is given. */
export async function readReceipts(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  day = '9999',
): Promise<Map<string, Receipts>> {
  const news = (await readNews(ctx, candidatureId)).filter(
    (one) => one.kind === 'funding' && one.status === 'accepted' && one.day <= day,
  );
  const receipts = new Map<string, Receipts>();
  for (const [id, own] of Map.groupBy(news, ({ subjectId }) => subjectId ?? '')) {
    const { awardId = null, day: last = null } = own.at(-1) ?? {};
    receipts.set(id, { awardId, day: last, byYear: amountsByYear(own) });
  }
  return receipts;
}
