import { type Selectable, sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import { addressesByOrganisation, isDemoAddress } from '#people/public.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import { callSubject } from '../model/paths.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';
import type { SignUpTables } from './tables.ts';

export type SignUp = Selectable<SignUpTables['funding.sign_up']>;

/** The sign-ups and invitations with this value that have not expired, oldest first. */
export function pendingSignUps(
  ctx: Pick<Ctx, 'db' | 'now'>,
  column: 'token_hash' | 'organisation_id' | 'needs_approval',
  value: string | boolean,
): Promise<SignUp[]> {
  return ctx.db
    .withTables<SignUpTables>()
    .selectFrom('funding.sign_up')
    .selectAll()
    .where(column, '=', value)
    .where('expires_at', '>', ctx.now())
    .orderBy('id')
    .execute();
}

export interface Account {
  readonly personId: string;
  /** The role that this person already has in the organisation concerned. */
  readonly mandateId: string | null;
  readonly organisationId: string | null;
}

/**
 * The account with the sign-up's address, if there is one. A SIRET finds an organisation only among those in which the person
 * already has a role, so typing it opens nothing.
 */
export async function accountOf(
  ctx: Pick<Ctx, 'db'>,
  signUp: SignUp,
  today: string,
): Promise<Account | null> {
  const siren = signUp.siret?.slice(0, 9) ?? null;
  const { rows } = await sql<Account>`
    select person.id as "personId", mandate.id as "mandateId", mandate.organisation_id as "organisationId"
    from people.person left join people.mandate on mandate.person_id = person.id
      and role in (${sql.join(fundingPermissions['funding.apply'])})
      and starts_on <= ${today} and (ends_on is null or ends_on > ${today})
      and mandate.organisation_id in (
        select ${signUp.organisation_id}::uuid
        union select organisation_id from funding.application where left(siret, 9) = ${siren}
        union select organisation_id from funding.application
          where id in (select application_id from funding.application_version where content ->> 'legalUnit' = ${siren})
        union select organisation_id from funding.draft where left(replace(fields ->> 'siret', ' ', ''), 9) = ${siren})
    where person.email = ${signUp.email} order by mandate.id limit 1`.execute(ctx.db);
  return rows[0] ?? null;
}

export interface KnownApplicant {
  readonly id: string;
  readonly name: string;
  readonly kind: string;
  /** With a contact's address, since anybody may sign up under any name. */
  readonly label: string;
}

/** The organisations that signed up for, were invited to or applied to this manager's calls. A demo shows no real address. */
export async function knownApplicants(hand: ActionContext, isDemo = false): Promise<KnownApplicant[]> {
  const { ctx } = hand;
  const ids = (await readCalls(ctx)).filter((one) => manages(hand, one.envelope)).map((one) => one.id);
  const { rows } = await sql<Omit<KnownApplicant, 'label'>>`
    select id, name, kind from people.organisation where id in (
      select organisation_id from funding.application where ${among('call_id', ids)}
      union select organisation_id from funding.draft where ${among('call_id', ids)}
      union select organisation_id from intake.late_filing
        where call in (select jsonb_array_elements_text(${JSON.stringify(ids.map(callSubject))}::jsonb)))
    order by name, id`.execute(ctx.db);
  const addresses = await addressesByOrganisation(
    ctx,
    rows.map((one) => one.id),
    fundingPermissions['funding.apply'],
  );
  return rows.map((one) => {
    const email = addresses.get(one.id)?.find((address) => !isDemo || isDemoAddress(address));
    return { ...one, label: email ? `${one.name} (${email})` : one.name };
  });
}
