import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { tellTeam } from '../../../candidature/candidatures/notifications.queries.ts';
import { takeStep } from '../../../candidature/candidatures/steps.actions.ts';
import { officePermissions } from '../../../core/office.permissions.ts';
import { letterFaults, type WrittenFault } from '../../../model/reply-period.rules.ts';
import { lastAppealDay } from '../appeal-clock.rules.ts';
import { type MailPlace, suspensionMail } from '../mail.messages.ts';
import { findDecisionFile } from '../queries.ts';

export interface SuspensionInput {
  readonly slug: string;
  readonly event: 'suspended' | 'suspension_lifted';
  readonly reasons: string;
  readonly place: MailPlace;
}
export type SuspendRefusal = WrittenFault | 'AUTHORITY_ONLY' | 'NOT_FROM_THIS_STATE';

/**
 * Suspends a label, or lifts its suspension (T24): by the authority, with reasons that everybody reads. No right of reply comes first:
 * it is for what cannot wait (L121-2, 1° CRPA), and it can be undone.
 */
export async function suspendLabel(
  ctx: Ctx,
  viewer: Viewer,
  { slug, event, reasons, place }: SuspensionInput,
): Promise<Result<null, SuspendRefusal>> {
  if (!may(viewer, officePermissions, 'decision.take')) return refuse('AUTHORITY_ONLY');
  const { candidature } = found(await findDecisionFile(ctx, slug));
  const faults = letterFaults(reasons);
  if (faults.length > 0) return refuse(...faults);
  return runAction<null, SuspendRefusal>(ctx, {
    allowed: those(officePermissions, 'decision.take'),
    once: null,
    events: { event: `label.${event}`, subject: `label/candidature/${candidature.id}` },
    work: async (tx) => {
      const step = await takeStep(tx, ctx.now(), viewer, {
        candidatureId: candidature.id,
        event,
        basis: { fr: reasons, en: reasons },
      });
      if (!step.ok) return refuse('NOT_FROM_THIS_STATE');
      const mail = suspensionMail(place, event, reasons, lastAppealDay(ctx.now()));
      await tellTeam(tx, ctx.now(), candidature, mail);
      return ok(null);
    },
  });
}
