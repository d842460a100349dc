import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { type Registration, registrationKey, registrationOf } from '#kit/base/registration.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import { enterOrganisation, enterPerson, entrustMandate } from '#people/writes.ts';
import { proposeApplicant } from '#register/writes.ts';
import {
  admissionConstraints,
  type SignUp,
  type SignUpAnswer,
  type SignUpCall,
  signUpSubject,
} from './rules.ts';

/** The ids that a sign-up leads to: those that exist, and new ones for the rest. */
export interface Admission {
  readonly call: SignUpCall;
  readonly signUp: SignUp;
  readonly personId: string;
  readonly organisationId: string;
  readonly mandateId: string;
  readonly hasAccount: boolean;
  readonly hasRole: boolean;
}

async function recognise(
  ctx: Pick<Ctx, 'db'>,
  call: SignUpCall,
  signUp: SignUp,
  ownIds: readonly string[],
): Promise<string | null> {
  const typed = registrationOf(signUp);
  if (!typed) return call.applicant.recognise(ctx, signUp, ownIds);
  const { rows } = await sql<
    Registration & { id: string }
  >`select organisation_id as id, country, registration
    from intake.given_registrations(${ownIds}::uuid[]) order by 1`.execute(ctx.db);
  return rows.find((one) => registrationKey(one) === registrationKey(typed))?.id ?? null;
}

/** A typed name or SIRET finds an organisation only among those in which the person already has a role, so it opens nothing. */
export async function planAdmission(
  ctx: Pick<Ctx, 'db' | 'now'>,
  today: string,
  call: SignUpCall,
  signUp: SignUp,
): Promise<Admission> {
  const { rows } = await sql<{ personId: string; mandateId: string | null; organisationId: string | null }>`
    select person.id as "personId", mandate.id as "mandateId", mandate.organisation_id as "organisationId"
    from people.person left join people.mandate on mandate.person_id = person.id
      and role in (${sql.join(call.applicant.roles)})
      and starts_on <= ${today} and (ends_on is null or ends_on > ${today})
    where person.email = ${signUp.email} order by mandate.id`.execute(ctx.db);
  const ownIds = rows.flatMap((one) => one.organisationId ?? []);
  const known =
    signUp.organisation_id ?? (ownIds.length > 0 ? await recognise(ctx, call, signUp, ownIds) : null);
  const held = rows.find((one) => known !== null && one.organisationId === known);
  const at = ctx.now();
  return {
    call,
    signUp,
    personId: rows[0]?.personId ?? newId(at),
    organisationId: known ?? newId(at),
    mandateId: held?.mandateId ?? newId(at),
    hasAccount: rows.length > 0,
    hasRole: held !== undefined,
  };
}

/** Deletes a sign-up. False if somebody else just did. */
export async function takeSignUp(tx: Tx, { id }: SignUp): Promise<boolean> {
  const { rows } =
    await sql`delete from intake.sign_up where id = ${id} and confirmed_at is null returning id`.execute(tx);
  return rows.length > 0;
}

/** A company or another body that only applies. Its name is only what somebody typed. */
export function enterApplicant(tx: Tx, name: string, at: Date, id: string = newId(at)): Promise<string> {
  return enterOrganisation(tx, { slug: `demandeur-${id}`, name, kind: 'applicant' }, at, id);
}

export interface Admitted {
  /** Not the planned one if the address got an account meanwhile. */
  readonly personId: string;
  readonly events: readonly JournalEvent[];
}

/** Creates what is missing of the person, the organisation and the role. */
export async function admit(
  tx: Tx,
  { ctx, today }: ActionContext,
  admission: Admission,
  grantedBy: string,
): Promise<Result<Admitted, Objection>> {
  const { call, signUp, organisationId, mandateId } = admission;
  const events: JournalEvent[] = [{ event: 'sign_up.confirmed', subject: signUpSubject(call, mandateId) }];
  if (admission.hasRole) return ok({ personId: admission.personId, events });
  const at = ctx.now();
  if (signUp.organisation_id === null) {
    const created = await call.createOrganisation(tx, signUp, organisationId, at);
    if (!created.ok) return created;
    events.push(...created.value);
    await sql`insert into intake.sign_up (id, call, organisation, organisation_id, needs_approval, expires_at, confirmed_at)
      values (${signUp.id}, ${call.key}, '', ${organisationId}, ${signUp.needs_approval}, ${at}, ${at})`.execute(
      tx,
    );
  }
  const { name, email } = signUp;
  const personId = await enterPerson(tx, { name, email, standing: 'user' }, at, admission.personId);
  const { role } = call.applicant;
  await entrustMandate(tx, { personId, organisationId, role, startsOn: today, grantedBy }, at, mandateId);
  if (signUp.siret) await proposeApplicant(tx, { organisationId, personId, siret: signUp.siret }, at);
  return ok({ personId, events });
}

/** The call's manager accepts or rejects a sign-up. The caller has checked that the call is this person's. */
export function answerSignUp(
  hand: ActionContext,
  allowed: Gate,
  { call, signUp }: { readonly call: SignUpCall; readonly signUp: SignUp | undefined },
  { values, key }: Submitted<SignUpAnswer>,
  afterAdmission?: (tx: Tx, admission: Admission) => Promise<unknown>,
): Promise<Result<unknown, Objection>> {
  return runAction<readonly JournalEvent[], Objection>(hand.ctx, {
    allowed,
    once: key,
    events: (events) => events,
    work: async (tx) => {
      if (!signUp || !(await takeSignUp(tx, signUp))) return refuse({ field: null, code: 'SIGN_UP_GONE' });
      if (!values.isAccepted)
        return ok([{ event: 'sign_up.rejected', subject: signUpSubject(call, signUp.id) }]);
      const reader = { db: readOnly(tx), now: hand.ctx.now };
      const given = values.organisationId ?? null;
      if (given !== null) {
        const unclaimed = await call.applicant.unclaimed?.(reader, signUp.organisation);
        if (!unclaimed?.some(({ id }) => id === given))
          return refuse({ field: null, code: 'ALREADY_CLAIMED' });
      }
      const planned = await planAdmission(reader, hand.today, call, {
        ...signUp,
        organisation_id: given ?? signUp.organisation_id,
      });
      const admission = { ...planned, signUp };
      const admitted = await admit(
        tx,
        hand,
        admission,
        present(hand.viewer.acting, 'a manager has a mandate').id,
      );
      if (admitted.ok) await afterAdmission?.(tx, admission);
      return admitted.ok ? ok(admitted.value.events) : admitted;
    },
    constraints: admissionConstraints,
  });
}
