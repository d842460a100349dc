import type { Ctx } from '#kit/context/ctx.ts';
import { addressesByOrganisation } from '#people/public.ts';
import type { Application } from './application.rules.ts';

/** Where mail about each of these applications goes: to the applicant's people, or to the contact that the team gave. */
export async function addressesOfApplicants(
  ctx: Pick<Ctx, 'db' | 'now'>,
  applications: readonly Application[],
): Promise<(application: Application) => readonly string[]> {
  const ids = applications.flatMap((one) => one.organisationId ?? []);
  const known = await addressesByOrganisation(ctx, ids, ['beneficiary']);
  return ({ organisationId, contactEmail }) =>
    known.get(organisationId ?? '') ?? (contactEmail ? [contactEmail] : []);
}
