import type { Ctx } from '#kit/context/ctx.ts';
import { servedBy } from '#people/public.ts';
import type { JuryApplication } from '../model/call.rules.ts';

/** The name of an applicant in whose team this person is or was. Such a person may not read the call's jury. */
export async function ownApplicant(
  ctx: Pick<Ctx, 'db'>,
  applications: readonly JuryApplication[],
  personId: string,
): Promise<string | null> {
  const applicants = new Set(applications.map((one) => one.identity.organisationId));
  const own = (await servedBy(ctx, [personId])).find((one) => applicants.has(one.organisationId));
  return own?.organisationName ?? null;
}
