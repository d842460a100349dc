import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { holdFile, holdJury } from '../../candidature/candidatures/locks.queries.ts';
import { tellPeople } from '../../candidature/candidatures/notifications.queries.ts';
import { endExamination, takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';

/** T25: the team's lead withdraws the candidature, at any time before the decision. Requests and visits fall with it; the file stays. */
export async function withdrawCandidature(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput,
): Promise<Result<null, 'NOT_NOW' | Repeated>> {
  const { id, organisationId } = await ownCandidature(ctx, viewer, input.slug);
  if (!may(viewer, labelPermissions, 'candidature.file', organisationId)) throw new Stop('FORBIDDEN');
  const { slug } = input;
  const at = ctx.now();
  const event = { event: 'candidature.withdrawn', subject: `label/candidature/${id}` };
  return runAction<null, 'NOT_NOW'>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: input.once,
    events: event,
    work: async (tx) => {
      await holdJury(tx);
      const file = await holdFile(ctx, tx, { id, slug });
      if (!eventsFor('territory_lead', file.state).includes('withdrawn')) return refuse('NOT_NOW');
      const basis = instructionWords.withdrawnBasis;
      const step = await takeStep(tx, at, viewer, { candidatureId: id, event: 'withdrawn', basis });
      assert(step.ok, 'a candidature held since it was decided may still be withdrawn');
      await endExamination(tx, at, viewer, id, basis);
      const desk = input.linkTo(`/instruction/${slug}`);
      await tellPeople(tx, at, [file.contactId], instructionMail('withdrawn', file.title, desk));
      return ok(null);
    },
  });
}
