import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { linkTopicName, undeliveredAbout } from '#people/public.ts';
import { writes } from '../core/access.rules.ts';
import { delegatesOf, keysOf, type Mission } from '../core/model.rules.ts';
import { type Answer, missionSurveyLinkKind, type Respondent } from './rules.ts';

/** The organisation that runs the mission today. Null if the programme runs it alone. */
export function teamIdOf({ holderId, announcerId }: Mission): string | null {
  return holderId ?? announcerId;
}

/** For somebody who runs the mission: the team whose answers they read. Null for the programme, which reads all those of its missions. */
export function readerTeamId(hand: ActionContext, mission: Mission): string | null {
  return mission.isProgrammes && writes(hand, mission.award?.call) ? null : teamIdOf(mission);
}

/** Each member of today's delegation, with its latest answer. With `teamId`, the latest that was given to that team. */
export async function readRespondents(
  { db }: Pick<Ctx, 'db'>,
  mission: Mission,
  teamId: string | null,
): Promise<Respondent[]> {
  const { rows } = await sql<{ delegate: string; answer: Answer | null; at: Date; hash: string | null }>`
    select delegate, answer, at, token_hash as hash from outreach.mission_answer where mission = ${mission.slug}
      and (answer is null or ${teamId}::uuid is null or team_id = ${teamId}::uuid)
    order by revision desc nulls last, at desc`.execute(db);
  const hashes = rows.flatMap((row) => row.hash ?? []);
  const undelivered = await undeliveredAbout({ db }, linkTopicName(missionSurveyLinkKind), hashes);
  return delegatesOf(mission).map((one) => {
    const keys = keysOf(mission, one);
    const own = rows.filter((row) => keys.includes(row.delegate));
    const askedAt = own.find((row) => !row.answer)?.at ?? null;
    const lastSent = own.filter((row) => !row.answer && row.at.getTime() === askedAt?.getTime());
    const isUndelivered = lastSent.length > 0 && lastSent.every((row) => undelivered.has(row.hash ?? ''));
    return { ...one, answer: own[0]?.answer ?? null, askedAt, isUndelivered };
  });
}
