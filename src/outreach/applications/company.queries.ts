// Applications for a place, by company.

import { sql } from 'kysely';
import { type ApplicationSummary, ofSameCompany, type SummarySource } from '#intake/public.ts';
import { registrationKey } from '#kit/base/registration.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { applicantsOf, companiesOfApplicants } from '#register/public.ts';
import { type Application, isInPlay, sirenOf } from '../calls/application.rules.ts';
import { applicationPath, type PlaceCall, phaseOf } from '../calls/call.rules.ts';
import { applicationsOf, listCalls } from '../calls/queries.ts';
import { isRecent } from './rules.ts';

export const placeSummaries: SummarySource = async (ctx, organisationIds) => {
  const applications = hasArea(ctx, 'places') ? await applicationsOf(ctx, organisationIds) : [];
  const calls = applications.length > 0 ? await listCalls(ctx) : [];
  return applications.flatMap((one): ApplicationSummary[] => {
    const { id, state, organisationId } = one;
    const call = calls.find((other) => other.id === one.callId && other.state === 'published');
    if (!call || !organisationId || state === 'withdrawn' || state === 'renounced') return [];
    if (state === 'draft' && phaseOf(call, ctx.now()) !== 'open') return [];
    const isCurrent = isRecent(call, one, civilDay(ctx.now()));
    return [{ id, organisationId, call, state, isCurrent, path: applicationPath(call, id) }];
  });
};

/** The ids of those in play whose company has another one. */
export function repeatedApplications(ctx: Ctx, all: readonly Application[]): Promise<Set<string>> {
  return ofSameCompany(
    ctx,
    all.filter(isInPlay).map((one) => ({
      ...one,
      keys: [sirenOf(one), one.actor?.id, one.abroad && registrationKey(one.abroad)],
    })),
  );
}

/** The profile that this account is confirmed to be, if the call's owner may know it and it has no other SIREN. */
export async function confirmedActorId(
  ctx: Ctx,
  { owner }: PlaceCall,
  organisationId: string,
  siret: string | null,
): Promise<string | null> {
  const company = (await companiesOfApplicants(ctx, [organisationId])).get(organisationId);
  if (!company) return null;
  const isKnown = owner.kind === 'territory' ? company.territory.id === owner.id : !company.isTeamOnly;
  const fits = company.sirens.length === 0 || company.sirens.includes(siret?.slice(0, 9) ?? '');
  // An account of a company that was merged into its buyer is not the buyer's.
  return isKnown && fits && (await applicantsOf(ctx, company)).includes(organisationId) ? company.id : null;
}

type Named = Pick<Application, 'id' | 'callId' | 'organisationId' | 'name' | 'state'>;

/** Those that companies filed to these calls, without their answers. */
export async function companyFilings({ db }: Ctx, calls: readonly PlaceCall[]): Promise<Named[]> {
  const { rows } =
    await sql<Named>`select id, call_id as "callId", organisation_id as "organisationId", name, state
    from outreach.application where call_id = any(${calls.map((one) => one.id)}::uuid[])
      and organisation_id is not null and state in ('filed', 'chosen', 'refused') order by id`.execute(db);
  return rows;
}
