// Which company a request is about, and under which mandate.

import { addressIn } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { eachMandate, may, type Viewer } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withViewer } from '#kit/http/with-mandate.ts';
import { addressesOf } from '#people/public.ts';
import { applicantsOf, companiesOf } from './company.queries.ts';
import {
  type CompanyVisit,
  companyParameter,
  companyPermissions,
  type ListedCompany,
} from './company.rules.ts';
import { readPeople } from './people.queries.ts';

/**
 * The request for the reader's company: the one that `?entreprise=` names, else that of their preferred mandate, else the first.
 * Ends with a 404 for anybody else's, and for a post that does not say which of several it is about.
 */
export async function companyVisit(visit: Visit): Promise<CompanyVisit> {
  const all = await companiesOf(visit.ctx, visit.viewer);
  const named = visit.url.searchParams.get(companyParameter);
  if (named !== null) return visitFor(visit, found(all.find((one) => one.slugs.includes(named))), all);
  const isAmbiguous = all.length > 1 && visit.request.method === 'POST';
  const preferred = all.find((one) => one.ids.includes(visit.viewer.acting?.organisationId ?? ''));
  return visitFor(visit, found(isAmbiguous ? null : (preferred ?? all[0])), all);
}

/** The same for each of the reader's companies, for a page that is open to others too. */
export async function companyVisits(visit: Visit): Promise<CompanyVisit[]> {
  const all = await companiesOf(visit.ctx, visit.viewer);
  return Promise.all(all.map((company) => visitFor(visit, company, all)));
}

/** The company that this applicant organisation is, if the reader is one of its people. */
export async function applyingCompany(visit: Visit, organisationId: string): Promise<CompanyVisit | null> {
  const all = await companyVisits(visit);
  return all.find(({ company }) => company.reader.applicantIds.includes(organisationId)) ?? null;
}

export interface OwnDetails {
  /** Blank if nobody entered it. */
  readonly name: string;
  readonly email: string;
  /** Null for somebody of several companies. */
  readonly organisation: string | null;
}

/** What a public form fills in for one of a company's people. With `actorId`, only for that company's. */
export async function ownDetails(visit: Visit, actorId?: string): Promise<OwnDetails | null> {
  const all = await companyVisits(visit);
  const [first, ...others] = all.filter(({ company }) => !actorId || company.ids.includes(actorId));
  if (!first) return null;
  const { ctx, company } = first;
  const { email } = company.reader;
  const self = (await readPeople(ctx, [company])).get(company.id)?.find((one) => one.email === email);
  return { name: self?.name ?? '', email, organisation: others.length === 0 ? company.name : null };
}

async function visitFor(
  visit: Visit,
  company: ListedCompany,
  all: readonly ListedCompany[],
): Promise<CompanyVisit> {
  const under = (verb: keyof typeof companyPermissions): Viewer | undefined =>
    eachMandate(visit.viewer).find((one) => company.ids.some((id) => may(one, companyPermissions, verb, id)));
  const asManager = under('company.manage');
  const own = withViewer(visit, found(asManager ?? under('company.read')));
  const personId = found(visit.viewer.personId);
  const [addresses, applicants] = await Promise.all([
    addressesOf(visit.ctx, [personId]),
    applicantsOf(visit.ctx, company),
  ]);
  const reader = {
    personId,
    email: found(addresses.get(personId)),
    isManager: asManager !== undefined,
    applicantIds: applicants.filter((id) => visit.viewer.mandates.some((one) => one.organisationId === id)),
  };
  const { id, slug, main } = company.territory;
  return {
    ...own,
    ctx: { ...own.ctx, territory: { id, slug, main } },
    href: (path) => addressIn(visit.lang, scopedPath('territory', company.territory, path)),
    company: { ...company, reader, others: all.filter((one) => one !== company) },
  };
}
