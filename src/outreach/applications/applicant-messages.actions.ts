import { callMailSubject, messageMails } from '#intake/public.ts';
import { addApplicantMessage, addManagerReply, mailTeams } from '#intake/writes.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { worded } from '#kit/http/objection.ts';
import type { Done } from '../calls/actions.ts';
import { applicationPath } from '../calls/call.rules.ts';
import { mailApplicants } from '../calls/mail.actions.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { applicationEvent, changeApplication, type Held } from './actions.ts';
import { placeRequests } from './rules.ts';

type SentText = Submitted<{ readonly said: string }>;

export function writeToTeam(context: ActionContext, seen: Held, { values: { said }, key }: SentText): Done {
  return changeApplication(context, 'author', seen, key, async (tx, { call, application }) => {
    const at = context.ctx.now();
    const message = { store: placeRequests, applicationId: application.id, said };
    await addApplicantMessage(tx, at, context.viewer, message);
    const team = {
      organisationIds: [call.owner.id],
      roles: outreachPermissions['call.manage'],
      subject: callMailSubject('message', call.title),
      path: applicationPath(call, application.id),
      publicUrl: context.publicUrl,
    };
    await mailTeams(tx, at, team, messageMails.written, { text: `${application.name}\n${said}` });
    return ok([applicationEvent(application, 'asked')]);
  });
}

export function replyToApplicant(
  context: ActionContext,
  seen: Held,
  requestId: string,
  { values: { said }, key }: SentText,
): Done {
  return changeApplication(context, 'team', seen, key, async (tx, { call, application }) => {
    const reply = { store: placeRequests, applicationId: application.id, said, requestId };
    if (!(await addManagerReply(tx, context.ctx.now(), context.viewer, reply)))
      return refuse({ field: null, code: 'REQUEST_RESOLVED' });
    if (said !== '')
      await mailApplicants(tx, context, call, [application], (_, lang) =>
        worded(messageMails.replied, { text: said }, lang),
      );
    return ok([applicationEvent(application, 'request_closed')]);
  });
}
