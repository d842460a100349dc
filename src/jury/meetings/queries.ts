import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Meeting, MeetingContent } from './rules.ts';

/** The last version of the record of a jury's meeting, or null. Checks no right. */
export async function meetingOf(ctx: Pick<Ctx, 'db'>, subject: string): Promise<Meeting | null> {
  const { rows } = await sql<Omit<Meeting, keyof MeetingContent> & { content: MeetingContent }>`
    select version, held_on as "heldOn", content, at from jury.meeting
    where subject = ${subject} order by version desc limit 1`.execute(ctx.db);
  return rows.map(({ content, ...row }) => ({ ...content, ...row }))[0] ?? null;
}
