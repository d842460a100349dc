// What an application would add to the profile that the team linked it to.
import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CompanyTexts, figuresIn, withDatedHeadcount } from '#kit/questionnaire/company-fields.ts';
import { uninvitableAmong } from '#people/public.ts';
import { shownActor } from '#register/actors/actors/values.queries.ts';
import { factAsGiven, readFact } from '#register/actors/company-facts/read-fact.rules.ts';
import { yearContent } from '#register/actors/company-facts/yearly.rules.ts';
import type { FactContent } from '#register/actors/figures/data/fact.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import {
  type AskedChange,
  type CorrectionFault,
  readCorrection,
} from '#register/actors/updates/corrections.rules.ts';
import { companiesById } from '#register/community/companies/company.queries.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';
import { roleForNewcomer } from '#register/community/companies/people.rules.ts';
import { readYearly } from './figure-answers.queries.ts';
import { withPitchInItsLanguage } from './pitch.rules.ts';
import { withSectorCode } from './sector.rules.ts';
import { isStranger } from './strangers.rules.ts';

interface AttachedLogo {
  readonly sha256: string;
  readonly filename: string;
}

export interface LinkedApplication {
  readonly actorId: string;
  /** The applicant's account. Null when the team filed. */
  readonly organisationId: string | null;
  readonly answers: CompanyTexts;
  readonly logo: AttachedLogo | null;
  readonly filedAt: Date;
  readonly emails: readonly string[];
}

export interface ProfileOffer {
  readonly company: ListedCompany;
  readonly changes: readonly AskedChange[];
  readonly logo: AttachedLogo | null;
  /** The answers that the directory does not accept. */
  readonly refused: readonly (CorrectionFault & { readonly field: string; readonly text: string })[];
  /** All confidential, since an application is private. The company can publish them. */
  readonly figures: readonly FactContent[];
  readonly newcomers: readonly { readonly name: string | null; readonly email: string }[];
  readonly hasManager: boolean;
  readonly contacts: readonly { readonly name: string | null; readonly email: string | null }[];
  /** The application's addresses that nothing links to the company. */
  readonly strangers: readonly string[];
}

/** Only for fields that never had a value, so that no edit or removal is undone. */
async function newTexts(
  { ctx }: Visit,
  company: ListedCompany,
  answers: CompanyTexts,
): Promise<Pick<ProfileOffer, 'changes' | 'refused'>> {
  const { facts } = found(await shownActor(ctx.db, company.slug));
  const { rows } = await sql<{ field: string }>`
    select field from register.field_value where actor_id = any(${company.ids}::uuid[])
    union select field from register.correction_field join register.correction as c on c.id = correction_id
      where c.actor_id = any(${company.ids}::uuid[])`.execute(ctx.db);
  const texts = new Map(Object.entries(withSectorCode(withPitchInItsLanguage(answers, {}))));
  const filled = [...facts].filter(([, values]) => values.length > 0).map(([field]) => field);
  for (const field of [...filled, ...rows.map((row) => row.field)]) texts.delete(field);
  const { changes, faults } = readCorrection(
    (field) => texts.get(field) ?? '',
    facts,
    () => [],
    await perimeterCodes(ctx),
  );
  const refused = faults.flatMap(({ field, code }) =>
    field ? [{ field, code, text: texts.get(field) ?? '' }] : [],
  );
  return { changes, refused };
}

async function everHadLogo({ ctx }: Visit, { ids }: ListedCompany): Promise<boolean> {
  const { rows } = await sql`select from register.logo where actor_id = any(${ids}::uuid[]) limit 1`.execute(
    ctx.db,
  );
  return rows.length > 0;
}

/** Only for years that have no figure. */
async function newFigures(
  { ctx }: Visit,
  company: ListedCompany,
  { answers, filedAt }: LinkedApplication,
): Promise<FactContent[]> {
  const given = figuresIn(withDatedHeadcount(answers, {}, Number(civilDay(filedAt).slice(0, 4))));
  const known = given.length === 0 ? [] : await readYearly({ ctx, company }, 'team');
  return given
    .filter(
      ({ type, year, value }) =>
        value >= 0n && !known.some((one) => one.type === type && one.date.startsWith(String(year))),
    )
    .map((one) => yearContent(one, one.value, true))
    .filter((one) => readFact(one.type, factAsGiven(one), civilDay(ctx.now())).ok);
}

/** Without those who have, or once had, a role in the company. */
async function newcomersAmong(
  visit: Visit,
  company: ListedCompany,
  emails: readonly string[],
): Promise<ProfileOffer['newcomers']> {
  const { rows } = await sql<{ name: string | null; email: string }>`
    select p.name, given.email from unnest(${emails.map((one) => one.toLowerCase())}::text[]) as given (email)
    left join people.person as p using (email)
    where not exists (select from people.mandate where person_id = p.id and organisation_id = any(${company.ids}::uuid[]))
    order by p.id, given.email`.execute(visit.ctx.db);
  const barred = await uninvitableAmong(visit, emails);
  return rows.filter((one) => !barred.includes(one.email));
}

async function strangersAmong(
  { ctx }: Visit,
  company: ListedCompany,
  contacts: ProfileOffer['contacts'],
  { emails, filedAt }: LinkedApplication,
): Promise<string[]> {
  const { rows } = await sql<{ website: string | null; wasListedBefore: boolean }>`
    select website, siren is not null and exists (select from register.field_value
      where actor_id = any(${company.ids}::uuid[]) and entered_at < ${filedAt}) as "wasListedBefore"
    from register.actor where id = ${company.id}`.execute(ctx.db);
  return emails
    .map((one) => one.toLowerCase())
    .filter((email) => isStranger(email, { ...found(rows[0]), contacts }));
}

/** Null if nothing is added or refused, or if the profile is not the territory's or was merged into its buyer's. */
export async function readProfileOffer(
  visit: Visit,
  application: LinkedApplication,
): Promise<ProfileOffer | null> {
  const { ctx } = visit;
  const [company] = await companiesById(ctx, [application.actorId]);
  if (!company?.ids.includes(application.actorId) || company.territory.id !== ctx.territory?.id) return null;
  const { changes, refused } = await newTexts(visit, company, application.answers);
  const figures = await newFigures(visit, company, application);
  const newcomers = await newcomersAmong(visit, company, application.emails);
  const logo = application.logo && !(await everHadLogo(visit, company)) ? application.logo : null;
  if (!logo && changes.length + refused.length + figures.length + newcomers.length === 0) return null;
  const people = (await readPeople(ctx, [company])).get(company.id) ?? [];
  // An applicant who is listed only through an application proves nothing.
  const contacts = people
    .filter((one) => one.contactId !== null || one.role !== null || one.applicantIds.length === 0)
    .map(({ name, email }) => ({ name, email }));
  return {
    contacts,
    strangers: await strangersAmong(visit, company, contacts, application),
    company,
    changes,
    logo,
    refused,
    figures,
    newcomers,
    hasManager: roleForNewcomer(people) === 'company_member',
  };
}
