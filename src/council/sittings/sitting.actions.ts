import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { currentItem } from '../model/sitting.rules.ts';
import type { SittingEvent } from '../model/sitting-state.rules.ts';
import { quorumCountNow } from './checks.rules.ts';
import { roleIn } from './conduct.rules.ts';
import { sittingSteps } from './steps.rules.ts';
import {
  runSittingAction,
  type SittingActed,
  sittingEvent,
  stopSpeeches,
  storeSittingStep,
} from './transaction.actions.ts';

/** Cancelling is an act of its own: it wants a reason, and tells the members. */
export type SittingMove = Exclude<SittingEvent, 'cancel'>;

const journalNames: Readonly<Record<SittingMove, string>> = {
  convene: 'sitting.convened',
  open: 'sitting.opened',
  suspend: 'sitting.suspended',
  resume: 'sitting.resumed',
  close: 'sitting.closed',
  record_lack_of_quorum: 'sitting.lack_of_quorum_recorded',
};

/** Opens, suspends, resumes or closes a sitting (L2121-16, L2121-17 CGCT). A suspension stops the speaker's clock. */
export function moveSitting(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly event: SittingMove; readonly once: string },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    work: async (tx, sitting, at) => {
      const quorum = quorumCountNow(sitting);
      const step = sittingSteps(sitting, roleIn(sitting, viewer), at).find(
        (one) => one.event === given.event,
      );
      if (!step) return refuse<Refused>({ code: 'EVENT_NOT_ALLOWED' });
      if (step.refusals.length > 0) return refuse(...step.refusals);
      const item = currentItem(sitting);
      if (given.event === 'suspend' && item) await stopSpeeches(tx, item, 'pause', at);
      await storeSittingStep(tx, sitting, step, at);
      return ok([
        sittingEvent(sitting, journalNames[given.event], {
          present: quorum.present,
          inOffice: quorum.inOffice,
        }),
      ]);
    },
  });
}
