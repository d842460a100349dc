// What an application form need not ask again.
import { sql } from 'kysely';
import { type Registration, registrationOf } from '#kit/base/registration.ts';
import { isSiret } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CompanyTexts } from '#kit/questionnaire/company-fields.ts';
import {
  applicantsOf,
  applyingCompany,
  type CompanyVisit,
  companySiret,
  companyTexts,
  formerNames,
  nameKey,
  presentCompanies,
  registrationCountry,
} from '#register/public.ts';

interface GivenIdentity {
  readonly name: string | null;
  readonly siret: string;
}

/** On any call for a grant or a place. What was filed comes before drafts, and the latest first. */
async function givenIdentities({ db }: Ctx, organisationIds: readonly string[]): Promise<GivenIdentity[]> {
  const { rows } = await sql<GivenIdentity>`select nullif(name, '') as name, siret
    from intake.given_identities(${organisationIds}::uuid[]) where siret is not null
    order by is_filed desc, at desc`.execute(db);
  return rows.filter((one) => isSiret(one.siret));
}

/** A colleague's application gives only a number that belongs to the company's SIREN. */
async function siretOfCompany({ ctx, company }: CompanyVisit): Promise<string | null> {
  const listed = await companySiret(ctx, company);
  if (listed) return listed;
  const given = await givenIdentities(ctx, await applicantsOf(ctx, company));
  return given.find(({ siret }) => company.sirens.includes(siret.slice(0, 9)))?.siret ?? null;
}

async function givenRegistration(
  { db }: Ctx,
  organisationId: string,
): Promise<(Registration & Pick<GivenIdentity, 'name'>) | undefined> {
  const { rows } = await sql<
    Registration & Pick<GivenIdentity, 'name'>
  >`select nullif(name, '') as name, country, registration
    from intake.given_registrations(array[${organisationId}::uuid]) order by is_filed desc, at desc limit 1`.execute(
    db,
  );
  return rows[0];
}

/** The company's present name, then its former ones. None for an applicant that is not confirmed to be a listed company. */
async function namesOf(ctx: Ctx, organisationId: string, own: CompanyVisit | null): Promise<string[]> {
  if (own) {
    const { name, slug } = own.company;
    return [name, ...((await formerNames(ctx, [slug])).get(slug) ?? [])];
  }
  const [linked] = (await presentCompanies(ctx, [], [organisationId])).get(organisationId) ?? [];
  return linked ? [linked.name, ...linked.formerNames] : [];
}

export interface KnownIdentity {
  readonly name: string | null;
  readonly siret: string | null;
  readonly abroad: Registration | null;
  /** From the directory, for a company that has given no number yet and would have no SIRET. */
  readonly country: string | null;
  /** Replaces a name that the company has given up. A legal name that was never the directory's stays. */
  presentName(given: string): string;
  /** These two are only for one of the company's own people. */
  readonly companyVisit: CompanyVisit | null;
  readonly company: CompanyTexts | undefined;
}

/** The caller has checked that the reader applies for this organisation. A typed SIRET never leads to a company. */
export async function knownIdentity(visit: Visit, organisationId: string): Promise<KnownIdentity> {
  const [given] = await givenIdentities(visit.ctx, [organisationId]);
  const own = await applyingCompany(visit, organisationId);
  const abroad = given ? undefined : await givenRegistration(visit.ctx, organisationId);
  const company = own ? await companyTexts(own) : undefined;
  const names = await namesOf(visit.ctx, organisationId, own);
  // A new name that still waits for the team is not asked for again.
  const present = company?.name ?? names[0];
  const presentName = (name: string): string =>
    present && nameKey(name) !== nameKey(present) && names.map(nameKey).includes(nameKey(name))
      ? present
      : name;
  const name = (given ?? abroad)?.name ?? own?.company.name;
  return {
    name: name ? presentName(name) : null,
    siret: given?.siret ?? (own && !abroad ? await siretOfCompany(own) : null),
    abroad: registrationOf(abroad ?? {}),
    country: own && !given && !abroad ? await registrationCountry(own.ctx, own.company) : null,
    presentName,
    companyVisit: own,
    company,
  };
}
