import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { meetingOf } from '../meetings/queries.ts';
import type { Meeting } from '../meetings/rules.ts';
import type { JuryCall, Reader } from '../model/call.rules.ts';
import type { Jury } from '../model/jury.rules.ts';
import { finalRanking } from '../ranking/queries.ts';
import type { CallState, Scored, Waiting } from './rules.ts';

/** The waiting list of each of these calls, in order. It may name applications that were decided elsewhere since. Checks no right. */
export async function waitingLists(
  ctx: Pick<Ctx, 'db'>,
  subjects: readonly string[],
): Promise<(subject: string) => readonly Waiting[]> {
  if (subjects.length === 0) return () => [];
  const { rows } = await sql<Waiting & { subject: string }>`
    select subject, application_id as "applicationId", position, cents, remainder from jury.waiting
    where subject = any (${[...subjects]}::text[]) order by position, application_id`.execute(ctx.db);
  const bySubject = Map.groupBy(rows, (one) => one.subject);
  return (subject) => bySubject.get(subject) ?? [];
}

/** Without a jury, no application has a rank. */
export async function readCallState(ctx: Reader, call: JuryCall, jury: Jury | null): Promise<CallState> {
  const ranking = jury && (await finalRanking(ctx, jury));
  const unscored = { rank: null, mean: null, reviews: 0, assigned: 0 };
  const scored: Scored[] = ranking
    ? ranking.applications.map((row) => ({ ...row, reviews: row.scored }))
    : (await call.applications(ctx)).map((application) => ({ ...unscored, application }));
  const waitingOf = await waitingLists(ctx, [call.subject]);
  const meeting = await lastMeeting(ctx, ranking?.round ?? call);
  const { rows } = await sql<{ total: bigint }>`
    select total from jury.allocation where subject = ${call.subject}`.execute(ctx.db);
  return { scored, waiting: waitingOf(call.subject), allocation: rows[0]?.total ?? null, meeting, ranking };
}

/** Until a second round has met, decisions can cite the first meeting, whose advice no longer counts. */
async function lastMeeting(ctx: Reader, { subject, firstRound }: JuryCall): Promise<Meeting | null> {
  const own = await meetingOf(ctx, subject);
  if (own || !firstRound) return own;
  const first = await meetingOf(ctx, firstRound.subject);
  return first && { ...first, items: [] };
}
