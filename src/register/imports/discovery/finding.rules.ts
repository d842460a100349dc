import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { onlineSource } from '#register/actors/sources/reference.rules.ts';
import type { Size } from './criteria.rules.ts';
import { judgmentKind } from './notices.rules.ts';

export const findingsPath = '/territoire/propositions';
export const findingsInInbox = '/territoire/a-traiter?origine=donnees-ouvertes';

export type Service = 'companies' | 'ratios' | 'bodacc';

export interface Turnover {
  readonly year: number;
  /** Whole cents, as digits. */
  readonly cents: string;
}

/** What a service says of one company. It holds nobody's name. */
export type Finding = { readonly siren: string; readonly service: Service } & (
  | {
      readonly kind: 'company';
      readonly name: string;
      readonly commune: { readonly name: string; readonly code: string };
      readonly activity: string;
      readonly size: Size;
      readonly date: string | null;
      readonly turnover: Turnover | null;
    }
  /** `date` is the end of the financial year. */
  | { readonly kind: 'turnover'; readonly turnover: Turnover; readonly date: string | null }
  /** `words` are the notice's own, where it has some. */
  | {
      readonly kind: 'closure';
      readonly date: string;
      readonly notice: string | null;
      readonly words?: string;
    }
  | { readonly kind: 'insolvency'; readonly date: string; readonly notice: string; readonly judgment: string }
  /** The notice `cancels` was cancelled or corrected. A notice that is no closure and no judgment to report cancels itself. */
  | {
      readonly kind: 'cancellation';
      readonly date: string;
      readonly notice: string;
      readonly cancels: string;
      readonly words?: string;
    }
);

export type CompanyFinding = Extract<Finding, { kind: 'company' }>;

export function companyKey(siren: string): string {
  return `company ${siren}`;
}

/** The same thing has the same key at every run, from a service or from a file. */
export function keyOf(finding: Finding): string {
  const { kind, siren } = finding;
  if (kind === 'company') return companyKey(siren);
  if (kind === 'turnover') return `${kind} ${siren} ${finding.turnover.year}`;
  return `${kind} ${siren} ${kind === 'cancellation' ? finding.cancels : (finding.notice ?? finding.date)}`;
}

export function sourceOfFinding(finding: Finding, readOn: string): ImportSource {
  if (finding.service === 'companies') return onlineSource(readOn);
  const common = { published: null, readOn, licence: 'Licence Ouverte 2.0', mark: 'S' } as const;
  return 'notice' in finding
    ? {
        ...common,
        title: `BODACC, annonce ${finding.notice}`,
        publisher: 'Direction de l’information légale et administrative',
        url: `https://www.bodacc.fr/pages/annonces-commerciales-detail/?q.id=id:${finding.notice}`,
      }
    : {
        ...common,
        title: 'Ratios financiers BCE/INPI',
        publisher: 'Ministère de l’Économie',
        url: 'https://data.economie.gouv.fr/explore/dataset/ratios_inpi_bce/',
      };
}

export interface StoredFinding {
  readonly id: string;
  readonly finding: Finding;
  readonly readOn: string;
  readonly state: 'waiting' | 'accepted' | 'dismissed';
  /** Kept although the latest search did not find it. */
  readonly isMissing: boolean;
}

export interface ListedCompany {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly siren: string;
  readonly activeFrom: string | null;
  readonly activeUntil: string | null;
}

/** A finding that the team may accept. */
export interface Proposal extends StoredFinding {
  readonly name: string;
  /** Null for a company to add. */
  readonly company: ListedCompany | null;
  /** For a cancellation: what the team had accepted. */
  readonly cancelled: Finding | null;
}

export interface Directory {
  /** By SIREN. */
  readonly companies: ReadonlyMap<string, ListedCompany>;
  /** Of every profile, with those that were merged, were archived or asked to leave. */
  readonly sirens: ReadonlySet<string>;
  /** The years with a turnover, by profile id. */
  readonly turnoverYears: ReadonlyMap<string, readonly number[]>;
}

export const findingKinds = [
  'cancellation',
  'insolvency',
  'ruling',
  'closure',
  'company',
  'turnover',
] as const;

/** As the team sees it: a judgment that opens no proceedings is not shown as an insolvency. */
export function kindOf(finding: Finding): (typeof findingKinds)[number] {
  return finding.kind === 'insolvency' ? (judgmentKind(finding.judgment) ?? 'ruling') : finding.kind;
}

function noticeKey(finding: Finding): string {
  return `${finding.siren} ${'notice' in finding ? finding.notice : ''}`;
}

/** The waiting and dismissed findings that would still change the directory, most urgent first. */
export function proposalsOf(stored: readonly StoredFinding[], directory: Directory): Proposal[] {
  const cancelledNotices = new Set(
    stored.flatMap(({ finding }) =>
      finding.kind === 'cancellation' ? `${finding.siren} ${finding.cancels}` : [],
    ),
  );
  const accepted = new Map(
    stored
      .filter(({ state, finding }) => state === 'accepted' && finding.kind !== 'cancellation')
      .map(({ finding }) => [noticeKey(finding), finding]),
  );
  const standing = stored.filter(
    ({ finding }) => finding.kind === 'cancellation' || !cancelledNotices.has(noticeKey(finding)),
  );
  // Two services report one closure: the one already decided, or else the first, stands for both.
  const closures = new Map<string, StoredFinding>();
  for (const one of standing.filter(({ finding }) => finding.kind === 'closure'))
    if (!closures.has(one.finding.siren) || one.state !== 'waiting') closures.set(one.finding.siren, one);
  // Recherche d'entreprises may give a group's accounts, and dates those that end before July from the year before.
  const inRatios = new Set(
    stored.flatMap(({ finding }) => (finding.service === 'ratios' ? finding.siren : [])),
  );
  const proposals = standing.flatMap((one): Proposal[] => {
    const { finding } = one;
    if (one.state === 'accepted') return [];
    if (finding.kind === 'company')
      return directory.sirens.has(finding.siren)
        ? []
        : [{ ...one, name: finding.name, company: null, cancelled: null }];
    const company = directory.companies.get(finding.siren);
    if (!company) return [];
    const proposal = { ...one, name: company.name, company, cancelled: null };
    switch (finding.kind) {
      case 'turnover':
        if (finding.service !== 'ratios' && inRatios.has(finding.siren)) return [];
        return directory.turnoverYears.get(company.id)?.includes(finding.turnover.year) ? [] : [proposal];
      case 'closure': {
        const isNews = company.activeUntil === null && finding.date >= (company.activeFrom ?? '');
        return isNews && closures.get(finding.siren) === one ? [proposal] : [];
      }
      case 'cancellation': {
        const cancelled = accepted.get(`${finding.siren} ${finding.cancels}`);
        // A notice that was accepted by mistake needs correcting only while the profile has the end date that it gave.
        const hasEnded = cancelled?.kind === 'closure' && cancelled.date === company.activeUntil;
        const isHarmless = finding.cancels === finding.notice && !hasEnded;
        return cancelled && !isHarmless ? [{ ...proposal, cancelled }] : [];
      }
      default:
        return judgmentKind(finding.judgment) === null ? [] : [proposal];
    }
  });
  const { compare } = new Intl.Collator('fr');
  const rank = (one: Proposal): number => findingKinds.indexOf(kindOf(one.finding));
  return proposals.sort(
    (a, b) => rank(a) - rank(b) || compare(a.name, b.name) || compare(keyOf(b.finding), keyOf(a.finding)),
  );
}
