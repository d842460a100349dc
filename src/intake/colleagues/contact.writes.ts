// The organiser gives an application to one of its company's managers, or refuses to.
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Gate } from '#kit/http/route.ts';
import { addMessage, entrustMandate } from '#people/writes.ts';
import { lockCompany } from '#register/writes.ts';
import { mailTeams } from '../core/mail.writes.ts';
import { callMailSubject } from '../core/subjects.rules.ts';
import {
  accessEvent,
  accessMails,
  askedParties,
  type ContactAnswer,
  type ExaminedApplication,
  type MoveApplication,
  type PossibleContact,
} from './rules.ts';
import { removeAsker } from './writes.ts';

type Refusal = 'NO_LONGER_WAITING';

/** The caller has checked that this person examines the application. `move` is for an organiser who may not open the account's other ones. */
export async function answerContact(
  context: ActionContext,
  allowed: Gate,
  { application, isGiven, once, findContact }: ContactAnswer,
  move?: MoveApplication,
): Promise<Result<unknown, Refusal | Repeated>> {
  const at = context.ctx.now();
  const { id, callTitle } = application;
  return runAction<JournalEvent[], Refusal>(context.ctx, {
    allowed,
    once,
    events: (events) => [...events, accessEvent('answered', at)],
    work: async (tx) => {
      const ctx = { ...context.ctx, db: readOnly(tx) };
      const seen = await findContact(ctx);
      if (seen) await lockCompany(tx, seen.company);
      const contact = seen && (await findContact(ctx));
      if (!contact || !(isGiven || contact.hasAsked)) return refuse('NO_LONGER_WAITING');
      await removeAsker(tx, id, isGiven ? askedParties : ['organiser'], contact.personId);
      if (isGiven) return giveAccess(tx, context, application, contact, move);
      const mail = translatedMail((lang) => ({
        subject: callMailSubject('application', callTitle)[lang],
        body: accessMails.declined[lang](callTitle[lang]),
      }));
      await addMessage(tx, { recipient: contact.email, companyId: contact.company.id, ...mail }, at);
      return ok([]);
    },
  });
}

async function giveAccess(
  tx: Tx,
  context: ActionContext,
  application: ExaminedApplication,
  contact: PossibleContact,
  move?: MoveApplication,
): Promise<Result<JournalEvent[], Refusal>> {
  const at = context.ctx.now();
  const moved = await move?.(tx, contact.company);
  if (moved === null) return refuse('NO_LONGER_WAITING');
  const organisationId = present((moved ?? application).organisationId, 'a company filed it');
  const grantedBy = present(context.viewer.acting, 'an organiser has a mandate').id;
  const { personId, name, email } = contact;
  const id = await entrustMandate(
    tx,
    { personId, organisationId, role: 'beneficiary', startsOn: context.today, grantedBy },
    at,
  );
  const team = {
    organisationIds: [organisationId],
    roles: ['beneficiary'] as const,
    subject: callMailSubject('newMember', application.callTitle),
    path: application.path,
    publicUrl: context.publicUrl,
  };
  await mailTeams(tx, at, team, accessMails.given, { text: `${name} (${email})` });
  return ok([...(moved?.events ?? []), { event: 'mandate.granted', subject: `people/mandate/${id}` }]);
}
