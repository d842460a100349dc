import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { addressesOfHolders } from '#people/public.ts';
import { fundingPermissions } from '../model/rights.rules.ts';

export interface Contact {
  readonly name: string | null;
  readonly email: string;
}

type Contacts = ReadonlyMap<string, readonly Contact[]>;

/** The people who act today for each applicant, by organisation. Never public. */
export const applicantContacts: (ctx: Pick<Ctx, 'db' | 'now'>) => Promise<Contacts> = cached({
  dependsOn: ['people', 'funding/applicant'],
  key: (ctx: Pick<Ctx, 'db' | 'now'>) => civilDay(ctx.now()),
  load: async (ctx: Pick<Ctx, 'db' | 'now'>): Promise<Contacts> =>
    Map.groupBy(
      await addressesOfHolders(ctx, null, fundingPermissions['funding.apply']),
      (one) => one.organisationId,
    ),
});
