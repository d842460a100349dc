import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { lastDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { type ProposalRefusal, proposalRefusals } from '../../model/request-life.rules.ts';
import { openVisits } from '../site-visits/queries.ts';

type Refusal = ProposalRefusal | 'NEWER_VERSION';

/**
 * T11: puts the project before the jury. What the jury reads is frozen: the last version filed, whose number the step keeps, and
 * no other can be filed from there. Every reason for refusing is told at once. `seen`: the number of the version that was shown.
 */
export async function proposeCandidature(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { seen: string },
): Promise<Result<{ deposit: number }, Refusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const at = ctx.now();
  return runAction<{ deposit: number }, Refusal>(ctx, {
    allowed: hidden(officePermissions, 'instruction.keep'),
    once: input.once,
    events: (data) => ({
      event: 'candidature.proposed',
      subject: `label/candidature/${id}`,
      data: { ...data },
    }),
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const deposit = await lastDeposit({ db: readOnly(tx) }, id);
      const visits = await openVisits({ db: readOnly(tx) }, id);
      const { state, open } = file;
      const refusals = proposalRefusals({ state, open, visits, lastDeposit: deposit });
      if (deposit === null || refusals.length > 0) return refuse(...refusals);
      if (String(deposit) !== input.seen) return refuse('NEWER_VERSION');
      const { fr, en } = instructionWords.proposedBasis;
      const step = await takeStep(tx, at, viewer, {
        candidatureId: id,
        event: 'proposed',
        details: { deposit },
        basis: { fr: fr(deposit), en: en(deposit) },
      });
      assert(step.ok, 'a file held since it was decided is still in co-construction');
      const link = input.linkTo(`/candidatures/${slug}`);
      await tellTeam(tx, at, file, instructionMail('proposed', file.title, link));
      return ok({ deposit });
    },
  });
}
