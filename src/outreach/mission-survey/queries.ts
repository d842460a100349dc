import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { delegatesOf, keysOf, type Mission } from '../core/model.rules.ts';
import type { Answer, Respondent } from './rules.ts';

/** Each member of today's delegation, with its latest answer. */
export async function readRespondents({ db }: Pick<Ctx, 'db'>, mission: Mission): Promise<Respondent[]> {
  const { rows } = await sql<{ delegate: string; answer: Answer | null; at: Date }>`
    select delegate, answer, at from outreach.mission_answer where mission = ${mission.slug}
    order by revision desc nulls last, at desc`.execute(db);
  return delegatesOf(mission).map((one) => {
    const keys = keysOf(mission, one);
    const own = rows.filter((row) => keys.includes(row.delegate));
    return { ...one, answer: own[0]?.answer ?? null, askedAt: own.find((row) => !row.answer)?.at ?? null };
  });
}
