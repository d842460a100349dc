import { grantSummaries } from '#funding/public.ts';
import { type CompanyApplication, companyApplications } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { may } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { placeSummaries } from '#outreach/public.ts';
import { findOrganisation, hiddenFromDemo } from '#people/public.ts';
import {
  type CompanyPerson,
  type CompanyVisit,
  companiesOfApplicants,
  companyPath,
  companyVisit,
  findCompany,
  type ListedCompany,
  readPeople,
  registerPermissions,
} from '#register/public.ts';
import type { Editor } from './rules.ts';

/** A company's people, as one of them or the territory's team reads them. */
export interface PeopleList {
  /** Under the mandate that the journal records. */
  readonly visit: Visit;
  /** The same, for one of the company's people. */
  readonly own: CompanyVisit | null;
  readonly company: ListedCompany;
  readonly editor: Editor;
  readonly people: readonly CompanyPerson[];
  path(query?: Record<string, string>): string;
}

export async function peopleOf(ctx: Ctx, company: ListedCompany): Promise<CompanyPerson[]> {
  return (await readPeople(ctx, [company])).get(company.id) ?? [];
}

/** For /mon-entreprise/equipe, and for /acteurs/:slug/equipe. Ends with a 404 for anybody else. */
export async function loadPeople(request: Visit): Promise<PeopleList> {
  const { slug } = request.params;
  const own = slug === undefined ? await companyVisit(request) : null;
  const visit = own ?? request;
  const company = own?.company ?? found(await findCompany(visit.ctx, slug ?? ''));
  found(own ?? (may(visit.viewer, registerPermissions, 'actor.edit', company.territory.id) || null));
  const hidden = await hiddenFromDemo(visit);
  const people = (await peopleOf(visit.ctx, company)).filter((one) => !hidden.has(one.personId ?? ''));
  const path = (query: Record<string, string> = {}): string => {
    if (own) return companyPath(own.company, '/equipe', query);
    const search = String(new URLSearchParams(query));
    return scopedPath(
      'territory',
      company.territory,
      `/acteurs/${company.slug}/equipe${search && `?${search}`}`,
    );
  };
  return { visit, own, company, editor: own?.company.reader ?? null, people, path };
}

export interface OwnApplicant {
  readonly id: string;
  readonly name: string;
  readonly isLinked: boolean;
}

/** The applicant organisations in which the reader has a role, but those of another company. */
export async function ownApplicants({ ctx, viewer, company }: CompanyVisit): Promise<OwnApplicant[]> {
  const mandates = viewer.mandates.filter((one) => one.role === 'beneficiary');
  if (mandates.length === 0) return [];
  const companies = await companiesOfApplicants(
    ctx,
    mandates.map((one) => one.organisationId),
  );
  const organisations = await Promise.all(mandates.map((one) => findOrganisation(ctx, one.organisationSlug)));
  return organisations.flatMap((one) => {
    const linkedTo = companies.get(one?.id ?? '')?.id;
    if (one?.kind !== 'applicant' || (linkedTo ?? company.id) !== company.id) return [];
    return { id: one.id, name: one.name, isLinked: linkedTo !== undefined };
  });
}

/** Of every kind of call, those that the reader may know of. */
export function knownApplications(visit: CompanyVisit): Promise<CompanyApplication[]> {
  return companyApplications(visit, [placeSummaries, grantSummaries]);
}
