import { addApplicantNotice } from '#intake/writes.ts';
import { sumCents } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { formOf } from '#kit/http/form.ts';
import {
  type StepAction,
  type StepResult,
  type StepScene,
  stepAction,
} from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import type { Application } from '../model/application.rules.ts';
import { declineAct, tranchesNow } from '../model/application-state.rules.ts';
import { fundingRequests } from '../model/requests.rules.ts';

export type DeclineStep = 'decline' | 'recordDecline';

/** An advance that was made payable is taken back first, so that the whole award returns to the envelope. */
function planDecline({ application, hand: context, row }: StepScene, reasons: string): StepResult {
  const reversals = application.entries
    .filter((one) => one.kind === 'validation' && !one.reverses && !one.reversedBy)
    .map(({ id, kind, trancheId, cents }) => ({ kind, trancheId, cents, reverses: id, act: declineAct }));
  const releases = tranchesNow(application)
    .map(({ id, balances }) => ({
      kind: 'decommitment' as const,
      trancheId: id,
      cents: balances.committed + balances.payable,
      act: declineAct,
    }))
    .filter((one) => one.cents > 0n);
  const message = { store: fundingRequests, applicationId: application.id, said: reasons };
  return ok({
    event: 'award.declined',
    postings: [...reversals, ...releases],
    // The ledger is public, so the reasons go to the private thread.
    elsewhere: async (tx: Tx) => {
      if (reasons !== '') await addApplicantNotice(tx, row.at, context.viewer, message);
    },
    news: {
      to: ['applicant', 'manager'],
      subject: 'declined',
      says: mailWords.declineRecorded,
      toManager: reasons === '' ? mailWords.declined : mailWords.declinedWithReasons,
      amount: sumCents(releases.map((one) => one.cents)),
      text: reasons,
    },
  });
}

/** The winner gives up an award of which nothing was paid, or its manager records that it did. */
export function declineAward(
  context: ActionContext,
  application: Application,
  step: DeclineStep,
  { once, values }: Submitted<{ readonly reasons: string }>,
): ReturnType<StepAction> {
  const action = stepAction(step, async (scene) => planDecline(scene, values.reasons));
  return action(context, application, { once, files: [], form: formOf(new URLSearchParams(values)) });
}
