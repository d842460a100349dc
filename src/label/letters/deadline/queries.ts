import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { draftDeadline } from '../../candidatures/deadline.queries.ts';
import { candidatureById } from '../../candidatures/queries.ts';
import { readModel } from '../model/queries.ts';
import { deadlineOn, type LetterDeadline } from './rules.ts';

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
