import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { News } from '../../model/progress.rules.ts';

/**
 * Adds news inside the caller's action, or replaces the news that has this id. The caller checks the permission and that the
 * subject is of this plan. News that is replaced keeps its place among those of its day, unless it is accepted only now.
 */
export async function writeNews(tx: Tx, candidatureId: string, at: Date, news: News): Promise<void> {
  const { id, kind, subjectId, status, day, state, expectedEnd, year, cents, results, awardId, text } = news;
  await sql`
    insert into label.plan_news as stored (id, candidature_id, kind, subject_id, status, day, state, expected_end, year,
      cents, results, award_id, text, at)
    values (${id}, ${candidatureId}, ${kind}, ${subjectId}, ${status}, ${day}, ${state}, ${expectedEnd}, ${year},
      ${cents}, ${JSON.stringify(results)}::text::jsonb, ${awardId}, ${text},
      greatest(${at}::timestamptz,
        (select max(at) + interval '1 microsecond' from label.plan_news where candidature_id = ${candidatureId})))
    on conflict (id) do update set status = excluded.status, day = excluded.day, state = excluded.state,
      expected_end = excluded.expected_end, year = excluded.year, cents = excluded.cents, results = excluded.results,
      award_id = excluded.award_id, text = excluded.text,
      at = case when stored.status in ('asked', 'waiting') then excluded.at else stored.at end
    where stored.candidature_id = excluded.candidature_id`.execute(tx);
}
