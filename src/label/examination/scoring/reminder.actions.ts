import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { addressesOf } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import type { ReviewTables } from '../../model/jury.tables.ts';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import { reviewsAwaitedTopic } from './mail-topic.queries.ts';
import { type Review, sessionReviews } from './reviews.queries.ts';

export type RemindExpertRefusal = 'NOTHING_AWAITED' | 'NO_ADDRESS' | 'REMINDED_TODAY';

/** Writes to an expert about the opinions that are awaited from them, once a civil day at most. */
export async function remindExpert(
  ctx: Ctx,
  viewer: Viewer,
  jury: ReviewedJurySession,
  input: {
    readonly expertId: string;
    readonly mail: (awaited: readonly Review[]) => { subject: string; body: string };
  },
): Promise<Result<null, RemindExpertRefusal>> {
  const { expertId } = input;
  const own = (await sessionReviews(ctx, jury.id)).filter((one) => one.expertId === expertId);
  if (own.length === 0) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const event = { event: 'expert.reminded', subject: `label/session/${jury.id}` };
  return runAction<null, RemindExpertRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: event,
    work: async (tx) => {
      const awaited = (await sessionReviews({ db: readOnly(tx) }, jury.id))
        .filter((one) => one.expertId === expertId && one.state !== 'given' && one.state !== 'withdrawn')
        .filter((one) => jury.dossiers.some((dossier) => dossier.id === one.candidatureId));
      const to = (await addressesOf({ db: readOnly(tx) }, [expertId])).get(expertId);
      const refusals: RemindExpertRefusal[] = [];
      if (awaited.length === 0) refusals.push('NOTHING_AWAITED');
      if (!to) return refuse(...refusals, 'NO_ADDRESS');
      if (refusals.length > 0) return refuse(...refusals);
      await tx
        .withTables<ReviewTables>()
        .insertInto('label.review_reminder')
        .values({
          ...{ id: newId(at), session_id: jury.id, expert_id: expertId, on_day: civilDay(at) },
          ...signature(viewer, at),
        })
        .execute();
      const about = mailAbout(reviewsAwaitedTopic, `${jury.id}/${expertId}`);
      await addMessage(tx, { recipient: to, about, ...input.mail(awaited) }, at);
      return ok(null);
    },
    constraints: { review_reminder_once_a_day: 'REMINDED_TODAY' },
  });
}
