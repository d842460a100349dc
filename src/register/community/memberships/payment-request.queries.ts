import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import { type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { companiesById } from '../companies/company.queries.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import type { PaymentRequest } from './payment-request.rules.ts';
import type { Membership } from './rules.ts';

export async function readPaymentRequest(
  ctx: Reader,
  membership: Membership,
  at: Date,
): Promise<PaymentRequest> {
  const [company] = membership.actorId ? await companiesById(ctx, [membership.actorId]) : [];
  const { rows } = await sql<{ name: string }>`
    select name from people.organisation where id = ${territoryOf(ctx)}`.execute(ctx.db);
  const issuer = present(rows[0], 'a membership has a territory').name;
  return { membership, siren: company?.sirens[0], issuer, settings: await readCompanySettings(ctx), at };
}
