// A company as its own people see it: see docs/reference/company.md.
import type { Area } from '#kit/context/areas.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import type { PermissionTable } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';

export const companyPermissions = {
  'company.read': ['company_manager', 'company_member'],
  'company.manage': ['company_manager'],
} as const satisfies PermissionTable;

/** A listed organisation, with the profiles that were merged into it. Each list starts with its own value. */
export interface ListedCompany {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly kind: string;
  readonly ids: readonly string[];
  readonly slugs: readonly string[];
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  readonly isActive: boolean;
  readonly activeUntil: string | null;
  readonly isTeamOnly: boolean;
  readonly territory: Scope & { readonly name: string };
}

/** One of a company's people, signed in. */
export interface CompanyReader {
  readonly personId: string;
  readonly email: string;
  readonly isManager: boolean;
  /** The company's applicant organisations in which this person has a role: the only ones whose applications they read. */
  readonly applicantIds: readonly string[];
}

export interface OwnCompany extends ListedCompany {
  readonly reader: CompanyReader;
  /** The reader's other companies. */
  readonly others: readonly ListedCompany[];
}

/** A request in the company's territory, under the reader's mandate in that company. */
export interface CompanyVisit extends Visit {
  readonly company: OwnCompany;
}

export const companyHomePath = '/mon-entreprise';
export const introductionsTab = '/mises-en-relation';
export const companyParameter = 'entreprise';

type Addressed = Pick<ListedCompany, 'slug' | 'territory'> & Partial<Pick<OwnCompany, 'others'>>;

/** One of a company's pages, such as `/equipe`. It names the company unless the reader is known to have no other. */
export function companyPath(company: Addressed, page = '', query: Record<string, string> = {}): string {
  const named = company.others?.length === 0 ? query : { [companyParameter]: company.slug, ...query };
  const search = String(new URLSearchParams(named));
  return scopedPath('territory', company.territory, companyHomePath + page) + (search && `?${search}`);
}

/** A line of a company's first page, in the reader's language. */
export interface CompanyItem {
  /** `todo` waits for the company, `ongoing` is under way, `open` is on offer, `missing` is what its page lacks. */
  readonly section: 'todo' | 'ongoing' | 'open' | 'missing';
  readonly title: string;
  /** Short facts, shown on one line. Null is left out. */
  readonly details?: readonly (string | null)[];
  /** Its deadline, YYYY-MM-DD. */
  readonly due?: string | null;
  /** A page that the reader may open, or another site's address. The line is left out while that page's area is off. */
  readonly path?: string | undefined;
  /** The label of a button that leads to `path`. Without it, the title is the link. */
  readonly action?: string | undefined;
  /** With these fields, the button posts to `path` instead of opening it. */
  readonly posts?: Readonly<Record<string, string>>;
  /** Shown under the title, such as a badge. */
  readonly image?: { readonly path: string; readonly alt: string };
  /** In place of `path`: the survey that the button opens. */
  readonly surveyId?: string;
  readonly area?: Area;
  /** The monthly mail leaves it out. */
  readonly isRehearsal?: boolean;
}

/** What a module shows on a company's first page. It must itself leave out what this reader may not see. */
export type CompanySource = (visit: CompanyVisit) => Promise<readonly CompanyItem[]>;

/** What the monthly mail has in place of a request. */
export type CompanyReading = Pick<CompanyVisit, 'ctx' | 'viewer' | 'lang' | 'company'> & {
  readonly site: { readonly publicUrl: string };
};

/** A source that needs no request, so that the monthly mail can read it too. */
export type MailedSource = (reading: CompanyReading) => Promise<readonly CompanyItem[]>;
