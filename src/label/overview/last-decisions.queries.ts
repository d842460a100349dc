import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { candidatureOf, selectCandidatures } from '../candidature/candidatures/queries.ts';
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

/** The application that a journal entry is about; null for another subject. */
export async function candidatureNamedBy(
  ctx: Pick<Ctx, 'db'>,
  subject: string,
): Promise<{ readonly slug: string; readonly title: Said } | null> {
  const id = subject.replace('label/candidature/', '');
  const [row] = isId(id) ? await selectCandidatures(ctx).where('candidature.id', '=', id).execute() : [];
  return row ? candidatureOf(row) : null;
}

/** The last applications that were filed here, with the time of their latest version. */
export async function lastFiled(ctx: Pick<Ctx, 'db'>): Promise<Omit<LastDecision, 'outcome'>[]> {
  const { rows } = await sql<Omit<LastDecision, 'outcome'>>`
    select c.slug, jsonb_build_object('fr', c.title_fr, 'en', c.title_en) as title, max(d.at) as at
    from label.deposit as d join label.candidature as c on c.id = d.candidature_id
    where c.standing <> 'historical' and c.known_from <> 'never' and c.state not in ('abandoned', 'closed')
    group by c.id order by at desc, c.slug limit 4`.execute(ctx.db);
  return rows;
}
