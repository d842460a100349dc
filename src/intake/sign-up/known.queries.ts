// What an application form need not ask again.
import { sql } from 'kysely';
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

export interface KnownIdentity {
  readonly name: string | null;
  readonly siret: string | null;
  /** These two are only for one of the company's own people. */
  readonly companyVisit: CompanyVisit | null;
  readonly company: CompanyTexts | undefined;
}

/** The caller has checked that the reader applies for this organisation. A typed SIRET never leads to a company. */
export async function knownIdentity(visit: Visit, organisationId: string): Promise<KnownIdentity> {
  const [given] = await givenIdentities(visit.ctx, [organisationId]);
  const own = await applyingCompany(visit, organisationId);
  return {
    name: given?.name ?? own?.company.name ?? null,
    siret: given?.siret ?? (own && (await siretOfCompany(own))),
    companyVisit: own,
    company: own ? await companyTexts(own) : undefined,
  };
}
