import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { countHolders } from '#people/public.ts';
import type { Call } from '../model/call.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { waitingOrganisations } from './versions.queries.ts';

/** Those who are told of a new version of the call. */
export async function toWaiting({ ctx }: Visit, call: Call): Promise<Mailed> {
  return {
    to: await countHolders(ctx, await waitingOrganisations(ctx, call), fundingPermissions['funding.apply']),
  };
}
