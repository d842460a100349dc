import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { draftDeadline } from '../../candidatures/deadline.queries.ts';
import { candidatureById } from '../../candidatures/queries.ts';
import { readModel } from '../model/queries.ts';
import { readRecipients } from '../recipient.queries.ts';
import { teamLetters } from '../requests/queries.ts';
import { deadlineOn, type LetterDeadline, wasToldLater } from './rules.ts';

/** Read at each page and mail, so it follows a call whose closing moves. */
export async function letterDeadline(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
): Promise<LetterDeadline | null> {
  const candidature = await candidatureById(ctx, candidatureId);
  if (!candidature) return null;
  const { neededBy = null } = await readModel(ctx, candidature);
  return deadlineOn(civilDay(ctx.now()), neededBy, await draftDeadline(ctx, candidature));
}

/** How many of those who can be reminded were mailed a later day. */
export async function countToldLater(ctx: Ctx, candidatureId: string): Promise<number> {
  const { rows } = await sql<{ day: string | null }>`
    select max(announced_day)::text as day from label.letter_invitation where candidature_id = ${candidatureId}`.execute(
    ctx.db,
  );
  const latest = rows[0]?.day;
  const deadline = latest ? await letterDeadline(ctx, candidatureId) : null;
  if (!latest || !deadline || latest <= deadline.day) return 0;
  const told = (await teamLetters(ctx, candidatureId)).filter((one) => wasToldLater(one, deadline));
  const recipients = await readRecipients(
    ctx,
    told.map((one) => one.invitationId),
  );
  return [...recipients.values()].filter((one) => one.email).length;
}
