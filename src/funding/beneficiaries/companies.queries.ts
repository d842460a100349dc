// An application's company as the directory has it today.
import { isDeepStrictEqual } from 'node:util';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation, type PresentCompany, presentCompanies } from '#register/public.ts';
import type { Application, CompanyToday } from '../model/application.rules.ts';
import { sirenOf } from '../model/beneficiary.rules.ts';

/** Several profiles may share a SIREN: the name then decides. */
function amongBearers(bearers: readonly PresentCompany[], filedName: string): PresentCompany | undefined {
  if (bearers.length < 2) return bearers[0];
  return bearers.find(({ name, otherNames, formerNames }) =>
    [name, ...otherNames, ...formerNames].some((one) => isSameOrganisation(one, filedName)),
  );
}

/** The confirmed link comes first. A SIREN alone replaces the filed name only for a company that was renamed. */
function companyOf(
  application: Application,
  known: ReadonlyMap<string, readonly PresentCompany[]>,
): CompanyToday | undefined {
  const { beneficiary, organisationId } = application;
  const [linked] = known.get(organisationId) ?? [];
  const found = linked ?? amongBearers(known.get(sirenOf(application) ?? '') ?? [], beneficiary);
  if (!found) return undefined;
  const { activeUntil, isArchived, formerNames } = found;
  const name = linked || formerNames.length > 0 ? found.name : beneficiary;
  return name !== beneficiary || activeUntil || isArchived ? { name, activeUntil, isArchived } : undefined;
}

/** Sets `company`. An application whose company did not change stays the same object. */
export async function withCompanies(
  ctx: Pick<Ctx, 'db'>,
  applications: readonly Application[],
): Promise<readonly Application[]> {
  if (applications.length === 0) return applications;
  const known = await presentCompanies(
    ctx,
    [...new Set(applications.flatMap((one) => sirenOf(one) ?? []))],
    [...new Set(applications.map((one) => one.organisationId))],
  );
  const current = applications.map((one) => {
    const company = companyOf(one, known);
    if (isDeepStrictEqual(company, one.company)) return one;
    const { company: _, ...filed } = one;
    return company ? { ...filed, company } : filed;
  });
  return current.every((one, rank) => one === applications[rank]) ? applications : current;
}
