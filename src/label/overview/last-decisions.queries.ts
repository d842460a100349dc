import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DecisionOutcome } from '../model/advice.rules.ts';

export interface LastDecision {
  readonly slug: string;
  readonly title: Said;
  readonly outcome: DecisionOutcome;
  readonly at: Date;
}

/** The last signed decision on each of a territory's candidatures, if it is less than a year old. */
export async function lastDecisionsOf(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
): Promise<LastDecision[]> {
  const { rows } = await sql<LastDecision>`
    select distinct on (c.id) c.slug, jsonb_build_object('fr', c.title_fr, 'en', c.title_en) as title, t.outcome, a.at
    from label.candidature as c
    join label.decision as d on d.candidature_id = c.id
    join label.decision_act as a on a.decision_id = d.id
    join label.decision_text as t on t.decision_id = d.id and t.version = a.version
    where c.organisation_id = ${organisationId} and a.at > ${ctx.now()}::timestamptz - interval '1 year'
    order by c.id, d.number desc`.execute(ctx.db);
  return rows;
}
