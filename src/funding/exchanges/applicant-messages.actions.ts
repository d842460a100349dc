import { messageMails } from '#intake/public.ts';
import { addApplicantMessage, addManagerReply } from '#intake/writes.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { tell } from '../applications/notify.actions.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { fundingRequests } from '../model/requests.rules.ts';
import { stopUnlessSide } from './actions.ts';

type Answer = Promise<Result<unknown, Objection>>;
type SentText = Submitted<{ readonly said: string }>;

/** In any state: an applicant may also ask about a refusal. */
export function writeToManager(context: ActionContext, application: Application, sent: SentText): Answer {
  stopUnlessSide(context, application, 'applicant');
  const { said } = sent.values;
  return recordAct<string>(context, 'funding.apply', sent, async (tx) => {
    await holdEnvelopes(tx, [application.call.envelope.id]);
    const message = { store: fundingRequests, applicationId: application.id, said };
    await addApplicantMessage(tx, context.ctx.now(), context.viewer, message);
    const news = { to: ['manager'], subject: 'written', says: messageMails.written, text: said } as const;
    await tell(tx, [{ ...news, hand: context, application }]);
    return ok({ event: 'request.opened', subject: applicationSubject(application.id) });
  });
}

export function replyToApplicant(
  context: ActionContext,
  application: Application,
  requestId: string,
  sent: SentText,
): Answer {
  stopUnlessSide(context, application, 'manager');
  const { said } = sent.values;
  return recordAct<string>(context, 'envelope.manage', sent, async (tx) => {
    await holdEnvelopes(tx, [application.call.envelope.id]);
    const reply = { store: fundingRequests, applicationId: application.id, said, requestId };
    if (!(await addManagerReply(tx, context.ctx.now(), context.viewer, reply)))
      return refuse({ field: null, code: 'REQUEST_RESOLVED' });
    const news = { to: ['applicant'], subject: 'replied', says: messageMails.replied, text: said } as const;
    if (said !== '') await tell(tx, [{ ...news, hand: context, application }]);
    return ok({ event: 'request.resolved', subject: applicationSubject(application.id) });
  });
}
