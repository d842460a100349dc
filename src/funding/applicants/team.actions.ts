import { sql } from 'kysely';
import {
  type ContactAnswer,
  callMailSubject,
  type Invitee,
  type LateFiling,
  type LateFilingCall,
  mandateConstraints,
  pendingSignUps,
} from '#intake/public.ts';
import { answerContact, mailTeams, recordLateFiling, takeSignUp } from '#intake/writes.ts';
import { de } from '#kit/base/grammar.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type Objection, worded } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { aboutRole, teamOf } from '#people/public.ts';
import { addMessage, endMandates, enterPerson, entrustMandate } from '#people/writes.ts';
import { mailWords } from '../core/mail.messages.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Call } from '../model/call.rules.ts';
import { applicantSubject, applicationsPath, callPath, teamPath } from '../model/paths.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';
import { applicantMails } from './messages.ts';
import { openApplicant } from './sign-up.actions.ts';

type Answer = Promise<Result<unknown, Objection>>;

const roles = fundingPermissions['funding.apply'];

export interface InvitedApplicant extends Invitee {
  /** Without an id, it is created. */
  readonly organisation: { readonly id?: string; readonly name: string };
}

/**
 * Gives somebody an account from which to apply: in a new organisation, or in the known one that the manager chose. A typed name
 * never chooses one, since anybody may sign up under any name.
 */
export function inviteApplicant(hand: ActionContext, call: Call, sent: Submitted<InvitedApplicant>): Answer {
  if (!manages(hand, call.envelope)) throw new Stop('FORBIDDEN');
  const at = hand.ctx.now();
  const { name, email } = sent.values;
  const { id: knownId, name: organisation } = sent.values.organisation;
  return recordAct<string>(
    hand,
    'envelope.manage',
    sent,
    async (tx) => {
      const organisationId = knownId ?? (await openApplicant(tx, call.id, { beneficiary: organisation }, at));
      const team = {
        organisationIds: [organisationId],
        roles,
        subject: callMailSubject('newMember', call.title),
        path: teamPath(call, organisationId),
        publicUrl: hand.publicUrl,
      };
      await mailTeams(tx, at, team, applicantMails.added, { text: `${name} (${email})` });
      const personId = await enterPerson(tx, { name, email, standing: 'user' }, at);
      const grantedBy = present(hand.viewer.acting, 'a manager acts under a mandate').id;
      const id = await entrustMandate(
        tx,
        { personId, organisationId, role: 'beneficiary', startsOn: hand.today, grantedBy },
        at,
      );
      const path = knownId ? applicationsPath : `${callPath(call)}/demande`;
      const says = call.rules.imported ? mailWords.invitedToAward : mailWords.invited;
      const mail = translatedMail((lang) => ({
        subject: callMailSubject('invited', call.title)[lang],
        body: `${worded(says, { text: lang === 'fr' ? de(organisation) : organisation }, lang)}\n${hand.publicUrl}${addressIn(lang, path)}`,
      }));
      await addMessage(
        tx,
        { recipient: email, ...mail, about: aboutRole({ organisationId, role: 'beneficiary' }) },
        at,
      );
      return ok({ event: 'mandate.granted', subject: `people/mandate/${id}` });
    },
    mandateConstraints,
  );
}

/** Ends a colleague's role, or cancels an invitation, in the acting organisation. One person always remains. */
export function removeColleague(hand: ActionContext, id: string, sent: Sent): Answer {
  const { organisationId } = present(hand.viewer.acting, 'an applicant has a mandate');
  return recordAct<string>(hand, 'funding.apply', sent, async (tx) => {
    await sql`select from people.organisation where id = ${organisationId} for no key update`.execute(tx);
    const ctx = { db: readOnly(tx), now: hand.ctx.now };
    const invitation = (await pendingSignUps(ctx, 'organisation_id', organisationId)).find(
      (one) => one.id === id,
    );
    if (invitation && (await takeSignUp(tx, invitation)))
      return ok({ event: 'sign_up.cancelled', subject: applicantSubject(id) });
    const team = (await teamOf(ctx, organisationId)).filter((one) => roles.some((role) => role === one.role));
    const member = team.find((one) => one.mandateId === id && one.role === 'beneficiary');
    if (!member) return refuse({ field: null, code: 'NOT_MEMBER' });
    if (team.length === 1) return refuse({ field: null, code: 'LAST_MEMBER' });
    await endMandates(
      tx,
      { personId: member.personId, organisationId, roles: ['beneficiary'] },
      hand.today,
      hand.today,
    );
    return ok({ event: 'mandate.ended', subject: applicantSubject(id) });
  });
}

export function decideLateFiling(
  hand: ActionContext,
  call: LateFilingCall,
  sent: Submitted<LateFiling>,
): Promise<Result<null, Objection>> {
  return recordLateFiling(hand, those(fundingPermissions, 'envelope.manage'), call, sent);
}

export function answerGrantContact(
  context: ActionContext,
  answer: ContactAnswer,
): ReturnType<typeof answerContact> {
  return answerContact(context, those(fundingPermissions, 'envelope.manage'), answer);
}
