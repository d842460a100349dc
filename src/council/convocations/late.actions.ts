import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { lockOwnDraft } from '../agenda/sitting.actions.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { unconvenedMembers } from '../sittings/unconvened.queries.ts';
import { findConvocation } from './queries.ts';
import { sendToMembers } from './send.actions.ts';

type LateFault = Fault<'NOBODY_TO_CONVENE' | 'ALREADY_DONE'>;

/** Sends the convocation to whoever lacks it. A short notice is not refused: leaving a member out would be worse. */
export function sendLateConvocations(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly once: string;
    readonly linkTo: (secret: string) => string;
    readonly pageOf: (slug: string) => string;
  },
): Promise<Result<JournalEvent, LateFault>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sending.follow'),
    once: given.once,
    lock: (tx) => lockOwnDraft(tx, viewer, given.slug, at, 'sending.follow'),
    work: async (tx, { draft }): Promise<Result<JournalEvent, LateFault>> => {
      const members = await unconvenedMembers(tx, draft.id);
      if (members.length === 0) return refuse({ field: null, code: 'NOBODY_TO_CONVENE' });
      const convocation = found(await findConvocation({ db: tx }, draft.id));
      const { byEmail } = await sendToMembers(tx, { draft, convocation, members, ...given }, at);
      return ok({
        event: 'convocation.sent_later',
        subject: `council/convocation/${convocation.id}`,
        data: { sentOn: civilDay(at), members: members.length, byEmail },
      });
    },
    events: (event) => event,
    constraints: { sending_once: { field: null, code: 'ALREADY_DONE' } },
  });
}
