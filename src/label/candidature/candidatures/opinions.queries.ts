import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { AdviceOutcome } from '../../model/advice.rules.ts';

/** By candidature id, the committee's last final opinion. A dossier that is being examined again has none. Checks no right. */
export async function lastOpinions(ctx: Pick<Ctx, 'db'>): Promise<Map<string, AdviceOutcome>> {
  const { rows } = await sql<{ id: string; outcome: AdviceOutcome }>`
    select distinct on (c.id) c.id, opinion.outcome
    from (
      select candidature_id, outcome, at, step from label.outside_advice
      union all
      select place.candidature_id, advice.content ->> 'outcome', advice.at, 0
      from label.advice join label.session_candidature as place on place.id = advice.session_candidature_id
    ) as opinion
    join label.candidature as c on c.id = opinion.candidature_id
    where c.state not in ('filed', 'to_complete', 'co_construction', 'proposed', 'in_committee')
    order by c.id, opinion.at desc, opinion.step desc`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.outcome]));
}
