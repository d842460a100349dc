import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { everybody, hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { isDemoAddress } from '#people/public.ts';
import { openSession } from '#people/writes.ts';
import { type CompanyVisit, companyPermissions } from '#register/public.ts';
import { openCompanyApplicant } from '#register/writes.ts';
import { admit, planAdmission, takeSignUp } from './admission.writes.ts';
import { signUpMail } from './messages.ts';
import { requestSignUp } from './request.writes.ts';
import {
  admissionConstraints,
  type MailSite,
  type NewSignUp,
  type SignUp,
  type SignUpCall,
  signUpSubject,
} from './rules.ts';

/** Answers whether the manager must confirm the sign-up. */
export function askForAccount(
  hand: ActionContext,
  site: MailSite,
  call: SignUpCall,
  sent: Submitted<NewSignUp>,
): Promise<Result<boolean, Objection>> {
  return requestSignUp(hand, site, { call, mail: signUpMail }, sent);
}

/** In place of a sign-up, for one of a company's people. Answers the organisation from which they apply. */
export function applyAsCompany(
  { ctx, viewer, company }: CompanyVisit,
  call: SignUpCall,
): Promise<Result<string, Objection>> {
  const at = ctx.now();
  const grantedBy = present(viewer.acting, 'a company’s person has a mandate').id;
  return runAction<string, Objection>(ctx, {
    allowed: hidden(companyPermissions, 'company.read'),
    once: null,
    events: { event: 'sign_up.confirmed', subject: signUpSubject(call, newId(at)) },
    work: async (tx) =>
      call.closed
        ? refuse({ field: null, code: 'CALL_NOT_OPEN' })
        : ok(await openCompanyApplicant(tx, company, { at, grantedBy })),
  });
}

export interface Confirmed {
  readonly organisationId: string;
  /** Only for a new account: an existing one signs in as usual, under its own sign-in rules. */
  readonly session: string | null;
  readonly events: readonly JournalEvent[];
}

/** Confirms a sign-up by its mailed link, once. */
export async function confirmSignUp(
  hand: ActionContext,
  site: MailSite,
  { call, signUp }: { readonly call: SignUpCall; readonly signUp: SignUp },
  lang: Lang,
): Promise<Result<Confirmed, Objection>> {
  const admission = await planAdmission(hand.ctx, hand.today, call, signUp);
  const { personId, mandateId, organisationId } = admission;
  return runAction<Confirmed, Objection>(
    { ...hand.ctx, author: { kind: 'person', id: personId, mandateId } },
    {
      allowed: everybody(),
      once: null,
      events: ({ events }) => events,
      work: async (tx) => {
        if (!(await takeSignUp(tx, signUp))) throw new Stop('NOT_FOUND');
        const admitted = await admit(tx, hand, admission, 'sign-up');
        if (!admitted.ok) return admitted;
        const isNew = !admission.hasAccount && admitted.value.personId === personId;
        const demo = site.demo && isDemoAddress(signUp.email);
        const session = isNew
          ? await openSession(tx, { personId, mandateId, demo, lang, method: 'link' }, hand.ctx.now())
          : null;
        return ok({ organisationId, session, events: admitted.value.events });
      },
      constraints: admissionConstraints,
    },
  );
}

/** For the retention job: deletes the sign-ups and invitations that nobody confirmed in time. */
export async function deleteExpiredSignUps(ctx: Ctx): Promise<void> {
  await runAction<null, never>(ctx, {
    allowed: everybody(),
    once: null,
    events: [],
    work: async (tx) => {
      await sql`delete from intake.sign_up where confirmed_at is null and expires_at <= ${ctx.now()}`.execute(
        tx,
      );
      return ok(null);
    },
  });
}
