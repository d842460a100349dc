import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import { addressesByOrganisation, isDemoAddress } from '#people/public.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import { callSubject } from '../model/paths.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';

/** The first of these organisations that gave a SIRET of the same legal unit, in a draft or in an application. */
export async function organisationWithSiret(
  ctx: Pick<Ctx, 'db'>,
  siret: string,
  organisationIds: readonly string[],
): Promise<string | null> {
  const siren = siret.slice(0, 9);
  const { rows } = await sql<{ id: string }>`
    select organisation_id as id from (
      select organisation_id from funding.application where left(siret, 9) = ${siren}
      union select organisation_id from funding.application
        where id in (select application_id from funding.application_version where content ->> 'legalUnit' = ${siren})
      union select organisation_id from funding.draft where left(replace(fields ->> 'siret', ' ', ''), 9) = ${siren}) as known
    where ${among('organisation_id', organisationIds)} order by 1 limit 1`.execute(ctx.db);
  return rows[0]?.id ?? null;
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
