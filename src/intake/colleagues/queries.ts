import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  applicantsOf,
  type CompanyPerson,
  type CompanyVisit,
  companiesOfApplicants,
  type ListedCompany,
  readPeople,
} from '#register/public.ts';
import type {
  AskedParty,
  CompanyApplication,
  ContactNeed,
  Filed,
  PossibleContact,
  SummarySource,
} from './rules.ts';

function inForce({ now }: Ctx): RawBuilder<boolean> {
  const today = civilDay(now());
  return sql`starts_on <= ${today} and (ends_on is null or ends_on > ${today})`;
}

type AskerIds = Readonly<Record<AskedParty, readonly string[]>>;

/** By id, those of these applications that were made from this company's account. */
async function madeFromAccount(
  ctx: Ctx,
  company: ListedCompany,
  ids: readonly string[],
): Promise<Map<string, AskerIds>> {
  const askers = (party: AskedParty): RawBuilder<string[]> =>
    sql`array(select person_id::text from people.mandate where id = any(${sql.ref(`asked_of_${party}`)}) and ${inForce(ctx)})`;
  const { rows } = await sql<AskerIds & { id: string }>`
    select application_id as id, ${askers('colleague')} as colleague, ${askers('organiser')} as organiser
    from intake.company_application
    where application_id = any(${ids}::uuid[]) and actor_id = any(${company.ids}::uuid[])`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row]));
}

/** Those that the reader may read and, for a manager, those that colleagues made from the company's account. */
export async function companyApplications(
  { ctx, company }: Pick<CompanyVisit, 'ctx' | 'company'>,
  sources: readonly SummarySource[],
): Promise<CompanyApplication[]> {
  const { isManager, applicantIds } = company.reader;
  const applicants = isManager ? await applicantsOf(ctx, company) : applicantIds;
  if (applicants.length === 0) return [];
  const all = (await Promise.all(sources.map((source) => source(ctx, applicants)))).flat();
  if (all.length === 0) return [];
  const made = await madeFromAccount(
    ctx,
    company,
    all.map((one) => one.id),
  );
  const people = (await readPeople(ctx, [company])).get(company.id) ?? [];
  return all.flatMap((one) => {
    const isReadable = applicantIds.includes(one.organisationId);
    const handlers = people.filter((person) => person.applicantIds.includes(one.organisationId));
    const isAbandoned = one.state === 'draft' && handlers.length === 0;
    if (!isReadable && (!made.has(one.id) || isAbandoned)) return [];
    const askers = (party: AskedParty): CompanyPerson[] =>
      people.filter(
        (person) => made.get(one.id)?.[party].includes(person.personId ?? '') && !handlers.includes(person),
      );
    return {
      ...one,
      isReadable,
      handlers,
      askers: { colleague: askers('colleague'), organiser: askers('organiser') },
    };
  });
}

/** The ids of the calls that the reader knows a colleague to have answered. */
export async function answeredByColleagues(
  visit: Pick<CompanyVisit, 'ctx' | 'company'>,
  source: SummarySource,
): Promise<Set<string>> {
  const all = visit.company.reader.isManager ? await companyApplications(visit, [source]) : [];
  return new Set(all.filter((one) => !one.isReadable).map((one) => one.call.id));
}

/** By application id. An imported award that never had a contact has lost none. */
export async function contactNeeds(
  ctx: Ctx,
  applications: readonly Filed[],
): Promise<Map<string, ContactNeed>> {
  if (applications.length === 0) return new Map();
  const { rows } = await sql<{ id: string; reads: string[] }>`
    select organisation_id as id, '{}'::text[] as reads from people.mandate as ended
    where role = 'beneficiary' and ends_on is not null
      and not exists (select from people.mandate where organisation_id = ended.organisation_id and ${inForce(ctx)})
    union all
    select application_id, array(select organisation_id::text from people.mandate where person_id = asker.person_id and ${inForce(ctx)})
    from intake.company_application join people.mandate as asker on asker.id = any(asked_of_organiser)
    where asked_of_organiser <> '{}' and ${inForce(ctx)}`.execute(ctx.db);
  const byId = Map.groupBy(rows, (row) => row.id);
  return new Map(
    applications.flatMap(({ id, organisationId }): [string, ContactNeed][] => {
      if (organisationId === null) return [];
      const isLost = byId.has(organisationId);
      const isAsked = (byId.get(id) ?? []).some(({ reads }) => !reads.includes(organisationId));
      return isLost || isAsked ? [[id, { isLost, isAsked }]] : [];
    }),
  );
}

/** Whom the organiser may give access: the managers who ask, or any of them once the application has no contact. */
export async function possibleContacts(
  ctx: Ctx,
  application: Filed,
  need: ContactNeed | undefined,
): Promise<PossibleContact[]> {
  const { id, organisationId } = application;
  if (!need || !organisationId) return [];
  const company = (await companiesOfApplicants(ctx, [organisationId])).get(organisationId);
  // A buyer's managers are not those of the company that it bought.
  if (!company || !(await applicantsOf(ctx, company)).includes(organisationId)) return [];
  const askers = (await madeFromAccount(ctx, company, [id])).get(id)?.organiser ?? [];
  const people = (await readPeople(ctx, [company])).get(company.id) ?? [];
  return people.flatMap(({ personId, name, email, role, applicantIds }) => {
    if (!personId || !email || role !== 'company_manager' || applicantIds.includes(organisationId)) return [];
    const hasAsked = askers.includes(personId);
    return hasAsked || need.isLost ? { company, personId, name: name ?? email, email, hasAsked } : [];
  });
}
