import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import type { CompanySettings } from '#register/community/companies/settings.rules.ts';
import { type Offer, offerFor } from '#register/community/memberships/offer.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { readReceipts } from '#register/community/memberships/receipt.queries.ts';
import { currentReceipt, earnsReceipt } from '#register/community/memberships/receipt.rules.ts';
import { type Membership, withoutDuplicates } from '#register/community/memberships/rules.ts';

export interface OwnMembership extends Membership {
  readonly hasReceipt: boolean;
  /** The company made it, and the team has not changed it since. */
  readonly isCancellable: boolean;
}

export interface OwnMemberships {
  readonly settings: CompanySettings;
  /** Latest first. */
  readonly held: readonly OwnMembership[];
  readonly offer: Offer | null;
}

export async function readOwnMemberships(
  ctx: Reader & Pick<Ctx, 'now'>,
  company: ListedCompany,
): Promise<OwnMemberships> {
  const [settings, all] = [
    await readCompanySettings(ctx),
    withoutDuplicates(await readMemberships(ctx, [company.id])),
  ];
  const ids = all.map((one) => one.id);
  const receipts = await readReceipts(ctx.db, all);
  const { rows: untouched } = await sql<{ id: string }>`
    select id from register.membership where id = any(${ids}::uuid[]) and change_id = id`.execute(ctx.db);
  const held = all.map((one) => ({
    ...one,
    hasReceipt: earnsReceipt(one) && currentReceipt(one, receipts) !== null,
    isCancellable: untouched.some(({ id }) => id === one.id),
  }));
  return {
    settings,
    held: held.sort((a, b) => b.year - a.year),
    offer: company.isActive ? offerFor(settings, all, civilDay(ctx.now())) : null,
  };
}
