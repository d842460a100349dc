import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Owner } from '../core/cohort.rules.ts';

export const assessmentColumns = ['actor', 'actor_name', 'criterion', 'answer', 'basis'];

/** The owner's latest answer for each criterion and each listed or archived company. */
export async function assessmentRows({ db }: Pick<Ctx, 'db'>, owner: Owner): Promise<string[][]> {
  const { rows } = await sql<{
    slug: string;
    name: string;
    criterion: string;
    answer: boolean | null;
    basis: string;
  }>`
    select distinct on (a.slug, s.criterion) a.slug, a.name, s.criterion, s.answer, s.basis
    from champions.assessment as s join register.actor as a on a.id = register.holder(s.actor_id)
    where s.owner_id = ${owner.id} and (a.state = 'listed' or a.archive_reason is not null)
    order by a.slug, s.criterion, s.seq desc`.execute(db);
  return rows
    .filter((row) => row.answer !== null)
    .map(({ slug, name, criterion, answer, basis }) => [slug, name, criterion, String(answer), basis]);
}

export const handDecisionColumns = ['rule_set', 'actor', 'actor_name', 'verdict', 'reason'];

/** The owner's decisions in force, in each of its rule sets, on listed or archived companies. */
export async function handDecisionRows({ db }: Pick<Ctx, 'db'>, owner: Owner): Promise<string[][]> {
  const { rows } = await sql<{
    id: string;
    slug: string;
    name: string;
    verdict: string | null;
    reason: string;
  }>`
    select distinct on (s.id, a.slug) s.id, a.slug, a.name, h.verdict, h.reason
    from champions.hand_decision as h join champions.rule_set as s on s.id = h.rule_set_id
    join register.actor as a on a.id = register.holder(h.actor_id)
    where s.owner_id = ${owner.id} and (a.state = 'listed' or a.archive_reason is not null)
    order by s.id, a.slug, h.seq desc`.execute(db);
  return rows.flatMap(({ id, slug, name, verdict, reason }) =>
    verdict ? [[id, slug, name, verdict, reason]] : [],
  );
}
