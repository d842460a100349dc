// Whom the forms of a call for places mail.

import type { Said } from '#kit/base/i18n.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { countHolders } from '#people/public.ts';
import { countMeetingVisitors } from '#register/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { addressesOfApplicants } from './addresses.queries.ts';
import type { Application } from './application.rules.ts';
import type { PlaceCall } from './call.rules.ts';
import { concernedApplications } from './queries.ts';

type Counted = Promise<Mailed & { readonly to: number }>;

export async function toApplicants(
  { ctx }: Visit,
  applications: readonly Application[],
  when?: Said,
): Counted {
  const addressesOf = await addressesOfApplicants(ctx, applications);
  return { to: new Set(applications.flatMap(addressesOf)).size, when };
}

export async function toApplicantsIn(
  visit: Visit,
  call: PlaceCall,
  states: readonly Application['state'][],
  when?: Said,
): Counted {
  const all = await concernedApplications(visit.ctx, call);
  return toApplicants(
    visit,
    all.filter((one) => states.includes(one.state)),
    when,
  );
}

export async function toOrganisers({ ctx }: Visit, { call }: { readonly call: PlaceCall }): Counted {
  return { to: await countHolders(ctx, [call.owner.id], outreachPermissions['call.manage']) };
}

/** The organisers are told when a winner leaves by itself. */
export async function mailedOnLeaving(
  visit: Visit,
  held: { readonly call: PlaceCall; readonly application: Application },
): Counted {
  const own = await toApplicants(visit, [held.application]);
  if (held.application.state !== 'chosen') return own;
  return { to: own.to + (await toOrganisers(visit, held)).to, atMost: true };
}

/** Adds the visitors who asked to meet these winners at the call's mission. They are told only if the form's box is ticked. */
export async function withVisitors(
  { ctx }: Visit,
  { mission }: PlaceCall,
  winners: readonly Application[],
  mailed: Counted,
): Counted {
  const [own, slugs] = [await mailed, winners.flatMap((one) => one.actor?.slug ?? [])];
  const visitors = mission ? await countMeetingVisitors(ctx, mission, slugs) : 0;
  return visitors > 0 ? { ...own, to: own.to + visitors, atMost: true } : own;
}
