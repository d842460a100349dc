// Which company a request is about, and under which mandate.

import { addressIn } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { eachMandate, may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withViewer } from '#kit/http/with-mandate.ts';
import { addressesOf } from '#people/public.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { publicPurchases } from '#register/actors/needs/purchase.queries.ts';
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
 * A company that has closed or was bought comes after the others.
 * Ends with a 404 for anybody else's, and for a post that does not say which of several it is about.
 */
export async function companyVisit(visit: Visit): Promise<CompanyVisit> {
  const all = await companiesOf(visit.ctx, visit.viewer);
  const named = visit.url.searchParams.get(companyParameter);
  if (named !== null) return visitFor(visit, found(all.find((one) => one.slugs.includes(named))), all);
  const isAmbiguous = all.length > 1 && visit.request.method === 'POST';
  const living = await livingAmong(visit.ctx, all);
  const preferred = living.find((one) => one.ids.includes(visit.viewer.acting?.organisationId ?? ''));
  return visitFor(visit, found(isAmbiguous ? null : (preferred ?? living[0])), all);
}

/** Those that are open and were not bought; failing that, those that are open; failing that, all. */
async function livingAmong(ctx: Ctx, all: readonly ListedCompany[]): Promise<readonly ListedCompany[]> {
  if (all.length < 2) return all;
  const today = civilDay(ctx.now());
  const open = all.filter((one) => !isClosedOn(one.activeUntil, today));
  const purchases = await publicPurchases(
    ctx,
    open.map((one) => one.slug),
    today,
  );
  return [open.filter((one) => !purchases.has(one.slug)), open].find((some) => some.length > 0) ?? all;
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

/** One of a person's companies as they read it, and that person under their mandate in it. */
export async function asReadBy(
  ctx: Ctx,
  viewer: Viewer,
  company: ListedCompany,
  all: readonly ListedCompany[],
): Promise<Pick<CompanyVisit, 'viewer' | 'company'>> {
  const under = (verb: keyof typeof companyPermissions): Viewer | undefined =>
    eachMandate(viewer).find((one) => company.ids.some((id) => may(one, companyPermissions, verb, id)));
  const asManager = under('company.manage');
  const personId = found(viewer.personId);
  const [addresses, applicants] = await Promise.all([
    addressesOf(ctx, [personId]),
    applicantsOf(ctx, company),
  ]);
  const reader = {
    personId,
    email: found(addresses.get(personId)),
    isManager: asManager !== undefined,
    applicantIds: applicants.filter((id) => viewer.mandates.some((one) => one.organisationId === id)),
  };
  return {
    viewer: found(asManager ?? under('company.read')),
    company: { ...company, reader, others: all.filter((one) => one !== company) },
  };
}

async function visitFor(
  visit: Visit,
  company: ListedCompany,
  all: readonly ListedCompany[],
): Promise<CompanyVisit> {
  const read = await asReadBy(visit.ctx, visit.viewer, company, all);
  const own = withViewer(visit, read.viewer);
  const { id, slug, main } = company.territory;
  return {
    ...own,
    ctx: { ...own.ctx, territory: { id, slug, main } },
    href: (path) => addressIn(visit.lang, scopedPath('territory', company.territory, path)),
    company: read.company,
  };
}
