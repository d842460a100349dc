import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import type { Answers } from '#kit/questionnaire/answers.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import type { BankAccount } from './bank-account.rules.ts';
import type { Call, Instrument, TrancheBasis } from './call.rules.ts';
import type { Entry } from './entry.rules.ts';
import type { LetterParties, Parties } from './parties.rules.ts';
import type { ForeignReceipt } from './receipt.rules.ts';
import type { Repayment } from './repayment.rules.ts';
import type { Results } from './results.rules.ts';
import type { SignedCopy } from './signed-copy.rules.ts';

/** What an applicant files. */
export interface Request {
  readonly beneficiary: string;
  /** Null for an organisation established abroad, which has a country and a registration number instead. */
  readonly siret: string | null;
  /** ISO 3166. */
  readonly country: string | null;
  readonly registration: string | null;
  readonly territory: string;
  readonly title: string;
  readonly description: string;
  /** Index in the call's tracks. */
  readonly track: number;
  readonly instrument: Instrument;
  readonly askedCents: Cents;
  readonly costCents: Cents;
  /** One for each line of the call's checklist. */
  readonly answers: readonly string[];
  /** Answers to the call's own questions, by key. */
  readonly replies: Answers;
  /** De minimis aid received elsewhere; null where the call asks for no declaration. */
  readonly deMinimisCents: Cents | null;
  /** The SIRENs of the companies that it says it is linked to, separated by spaces. */
  readonly linkedSirens?: string | null;
}

type Demand = Pick<Request, 'siret' | 'country' | 'registration' | 'track' | 'instrument'>;

/** A request as a correction stores it. Earlier corrections lack the optional fields, which they could not change. */
export interface StoredStatements
  extends Omit<Request, keyof Demand | 'askedCents' | 'costCents' | 'deMinimisCents'>,
    Partial<Demand> {
  readonly askedCents?: number;
  readonly costCents: number;
  readonly deMinimisCents: number | null;
}

export interface StoredCorrection extends StoredStatements {
  /** As `legalUnitOf` gives it, so that ceilings find the application. */
  readonly legalUnit?: string;
  /** The version of the proposed terms that this correction ended. */
  readonly lapsedTerms?: number;
  /** A founder named the new company, and changed nothing else. */
  readonly namesCompany?: true;
}

export function storedStatements(request: Request): Required<StoredStatements> {
  const { beneficiary, siret, country, registration, territory, title, description } = request;
  const { track, instrument, answers, replies, askedCents, costCents, deMinimisCents } = request;
  return {
    ...{ beneficiary, siret, country, registration, territory, title, description },
    ...{ track, instrument, answers, replies },
    askedCents: Number(askedCents),
    costCents: Number(costCents),
    deMinimisCents: deMinimisCents === null ? null : Number(deMinimisCents),
    linkedSirens: request.linkedSirens ?? null,
  };
}

/** The fields of a request that these statements replace. */
export function revivedStatements(stored: StoredCorrection): Partial<Request> {
  const {
    askedCents,
    costCents,
    deMinimisCents,
    legalUnit: _,
    lapsedTerms: __,
    namesCompany: ___,
    ...texts
  } = stored;
  return {
    ...texts,
    ...(askedCents !== undefined && { askedCents: BigInt(askedCents) }),
    costCents: BigInt(costCents),
    deMinimisCents: deMinimisCents === null ? null : BigInt(deMinimisCents),
  };
}

export interface Tranche {
  readonly id: string;
  /** From 1. */
  readonly rank: number;
  readonly cents: Cents;
  readonly dueOn: string;
  readonly condition: string;
  /** Without one, the beneficiary claims it with a report, and the first of several needs no receipts. */
  readonly basis?: TrancheBasis | null;
}

/** A private co-investor; null: the amount is not known. */
export interface Partner {
  readonly name: string;
  readonly cents: Cents | null;
}

/** The terms that the manager proposes. */
export interface Proposal {
  readonly id: string;
  readonly version: number;
  readonly cents: Cents;
  /** Hundredths of a per cent of the capital. */
  readonly stake: number | null;
  readonly seat: string | null;
  readonly pariPassu: 'yes' | 'no' | null;
  readonly repayment: Repayment | null;
  readonly finalReportOn: string;
  /** When the first yearly report is due; null if none is required. */
  readonly yearlyReportOn: string | null;
  readonly partners: readonly Partner[];
  readonly tranches: readonly Tranche[];
}

/** A committee's vote, as the decision that follows it cites it in public (FND-04). */
export interface CitedVote {
  readonly committee: string;
  readonly day: string;
  /** The result, in the words of the council's engine. */
  readonly wording: Said;
  /** In which capacity each member sits; no name. */
  readonly capacities: readonly string[];
  /** Where those who may read the minutes find them. */
  readonly minutesPath: string;
}

export interface Decision {
  readonly outcome: 'awarded' | 'refused' | 'withdrawn';
  readonly act: string | null;
  readonly reasons: string;
  readonly vote: CitedVote | null;
  readonly day: string;
}

/** A refusal that the manager withdrew. It is never public, even once the application is awarded. */
interface WithdrawnRefusal {
  readonly refusal: Pick<Decision, 'act' | 'reasons' | 'day'>;
  readonly reasons: string;
  readonly day: string;
}

/** One line of the costs that a report claims. Amounts are whole cents, as JSON holds them. */
export interface ClaimedLine {
  readonly label: Said;
  readonly cents: number;
  /** In the application's budget; null for a line that it does not have. */
  readonly plannedCents: number | null;
}

export interface CostRejection {
  /** From 1. A report with one total has one line. */
  readonly line: number;
  readonly cents: number;
  readonly reason: string;
}

/** What the manager rejected of a report's costs, when accepting it (version 1) or in a correction. */
export interface CostReview {
  readonly version: number;
  readonly rejections: readonly CostRejection[];
  readonly reasons: string;
  /** The keys of its entries start with this. */
  readonly entryKey: string;
  readonly recoveryId: string | null;
  readonly day: string;
  readonly at: string;
}

/** A company that an accelerator says it supported. */
export interface NamedStartup {
  readonly name: string;
  readonly siren: string | null;
  /** When it joined: a year, a month or a day. */
  readonly since: string | null;
}

export interface Report {
  readonly id: string;
  readonly kind: 'tranche' | 'progress' | 'final';
  readonly trancheId: string | null;
  readonly said: string;
  /** As claimed. `costsOf` gives what is accepted. */
  readonly spentCents: Cents | null;
  readonly costs: readonly ClaimedLine[] | null;
  readonly costReviews: readonly CostReview[];
  readonly results: Results;
  /** All of them since the start; null if the report has no list. */
  readonly startups?: readonly NamedStartup[] | null;
  /** It was the final report until the award was reopened, on that day. */
  readonly reopenedOn?: string | null;
  /** The call's own questions as they were then, with the answers. Never public. */
  readonly replies?: { readonly asked: Questionnaire; readonly answers: Answers } | null;
  readonly foreignReceipts: readonly ForeignReceipt[];
  readonly day: string;
  readonly review: {
    readonly outcome: 'accepted' | 'returned';
    readonly reasons: string;
    readonly day: string;
  } | null;
}

/** Why the manager counts less de minimis aid than the same legal unit declared in another application. */
interface DeMinimisCheck {
  /** The highest declaration that the reason explains. */
  readonly highestCents: Cents;
  readonly countedCents: Cents;
  readonly reason: string;
  readonly day: string;
}

export type DeMinimisRegime = 'general' | 'farming' | 'fishing';

/** How the manager counts an application's de minimis aid. */
interface DeMinimisBasis {
  /** Legal units to count with the beneficiary, and those not to count although something links them to it. */
  readonly added: readonly string[];
  readonly excluded: readonly string[];
  /** Null if the manager stated none. */
  readonly regime: DeMinimisRegime | null;
  /** The gross grant equivalent of `instrument` for `faceCents`, in whole cents as JSON holds them. Both are null if none was given. */
  readonly instrument: Instrument;
  readonly faceCents: number | null;
  readonly equivalentCents: number | null;
  readonly reason: string;
  readonly day: string;
}

/** What became of the beneficiary in the directory. */
export interface CompanyToday {
  readonly name: string;
  readonly activeUntil: string | null;
  readonly isArchived: boolean;
}

/** Who holds an award. */
export interface Holder
  extends Pick<Request, 'beneficiary' | 'siret' | 'country' | 'registration' | 'deMinimisCents'> {
  readonly organisationId: string;
}

interface AmendmentDecision {
  /** From 1; null, like the act, when the draft was abandoned. */
  readonly number: number | null;
  readonly act: string | null;
  readonly vote: CitedVote | null;
  readonly closedAccountId: string | null;
  readonly day: string;
  /** ISO 8601, as for every `at` below. */
  readonly at: string;
}

/** New terms or a new holder for an award. It is public once approved. */
export interface Amendment {
  readonly terms: Proposal;
  readonly holder: Holder;
  readonly before: { readonly terms: Proposal; readonly holder: Holder };
  /** Null for a draft from before amendments named them. */
  readonly parties: Parties | null;
  readonly reasons: string;
  readonly day: string;
  readonly at: string;
  readonly decision: AmendmentDecision | null;
}

export interface ApprovedAmendment extends Amendment {
  readonly decision: AmendmentDecision & { readonly number: number; readonly act: string };
}

/** The funder as a notice or a decision named it, and the language that it wrote in. */
export interface Issuer {
  readonly lang: Lang;
  readonly name: string;
  readonly siret: string;
  /** The account to repay to; null when the public accountant collects. */
  readonly iban: string | null;
}

interface WithIssuer {
  readonly issuer?: Issuer;
}

/** The decision to recover, with what its titre de recette must state. */
export interface Claim {
  readonly version: number;
  readonly cents: Cents;
  readonly reference: string;
  readonly grounds: string;
  readonly calculation: string;
  readonly appeal: string;
  /** Null for a claim from before they were kept. */
  readonly parties: (Parties & WithIssuer) | null;
  /** The name of whoever signs it, if it was given. */
  readonly signatory: string | null;
  /** Of whoever signs it. */
  readonly capacity: string;
  readonly dueOn: string;
  readonly day: string;
  readonly at: string;
}

/** A notice that paid money may be asked back, and what followed. `publicDebt` says what is public. */
export interface Recovery {
  readonly id: string;
  readonly number: number;
  readonly cents: Cents;
  readonly grounds: string;
  readonly calculation: string | null;
  /** The overpayment when the notice was sent; null for a notice from before this was kept. */
  readonly overpaidCents: Cents | null;
  /** Null for a notice from before they were kept. */
  readonly parties: (LetterParties & WithIssuer) | null;
  readonly replyUntil: string;
  readonly day: string;
  readonly at: string;
  readonly replies: readonly {
    readonly id: string;
    readonly said: string;
    readonly isCopied: boolean;
    readonly day: string;
  }[];
  readonly claims: readonly Claim[];
  readonly abandonment: { readonly reasons: string; readonly day: string } | null;
  readonly entryIds: readonly string[];
}

interface Reopening {
  readonly reasons: string;
  readonly day: string;
  /** For an imported investment: its first yearly report, under its terms up to that version. */
  readonly yearlyReportOn: string | null;
  readonly termsVersion: number | null;
}

/** An application with all that followed it. Lists go from the oldest. */
export interface Application extends Request {
  readonly id: string;
  /** Unique in the instance. */
  readonly serial: number;
  /** In the version in force when it was submitted. */
  readonly call: Call;
  readonly organisationId: string;
  readonly organisationName: string;
  /** The people whose mandate with the applicant ended, or will end, on or after the day of filing. */
  readonly departingTeam: readonly string[];
  readonly filedOn: string;
  readonly filedAt: Date;
  /** 1 as submitted, and one more for each correction. */
  readonly version: number;
  /** Of its last correction. */
  readonly correctedAt?: Date | null;
  /** Of the last one that did more than name a founder's new company. */
  readonly revisedAt?: Date | null;
  /** The manager's requests that are not closed. */
  readonly openRequests: readonly {
    readonly reason: string;
    readonly state: string;
    readonly due: string | null;
  }[];
  /** The last version, which is the one decided on; then that of the last approved amendment, like the holder. */
  readonly proposal: Proposal | null;
  /** The last version of the terms that a correction ended; 0 if none did. */
  readonly lapsedTerms: number;
  /** Null again once a refusal is withdrawn. */
  readonly decision: Decision | null;
  readonly withdrawnRefusals: readonly WithdrawnRefusal[];
  readonly agreedOn: string | null;
  readonly signedCopies: readonly SignedCopy[];
  /** The slots that hold a file, among the acceptance's and the amendments'. */
  readonly signedSlots: readonly string[];
  /** The last one is in force. */
  readonly accounts: readonly BankAccount[];
  readonly deMinimisCheck: DeMinimisCheck | null;
  readonly deMinimisBasis?: DeMinimisBasis | null;
  /** Present after `withLinkedUnits`: the other legal units of its single undertaking. */
  readonly linkedUnits?: readonly string[];
  /** Set by `countedWith` on an application of one of those. */
  readonly isLinked?: boolean;
  /** Present after `withCompanies`, if the company has another name, has closed or was archived. */
  readonly company?: CompanyToday;
  readonly reports: readonly Report[];
  readonly valuations: readonly { readonly cents: Cents; readonly method: string; readonly day: string }[];
  readonly entries: readonly Entry[];
  readonly amendments: readonly Amendment[];
  readonly recoveries: readonly Recovery[];
  /** The manager's decision to close the award without a final report. */
  readonly reportWaiver: { readonly reasons: string; readonly day: string } | null;
  readonly reopenings: readonly Reopening[];
  /** When the manager last sent a reminder. */
  readonly remindedOn: string | null;
  readonly insolvency: { readonly publishedOn: string | null; readonly declaredOn: string | null } | null;
  /** Present after `withKnownDetails`, for the actions that write a letter or an agreement. */
  readonly known?: { readonly parties: Parties; readonly declaredAidNumber: string | null };
}

/** An application that was granted: from then on it is public, save its answers, accounts, reports' texts, files and valuations. */
export interface Award extends Application {
  readonly proposal: Proposal;
  readonly decision: Decision & { readonly act: string };
}

/** For pages. Documents, exports and the API keep `beneficiary`, the name under which it was filed. */
export function presentName({ company, beneficiary }: Pick<Application, 'company' | 'beneficiary'>): string {
  return company?.name ?? beneficiary;
}

export function isAward(application: Application): application is Award {
  return application.decision?.outcome === 'awarded';
}

/** The number of its decision, or of the one that it waits for: 1, and one more for each withdrawn refusal. */
export function decisionRound({ withdrawnRefusals }: Application): number {
  return withdrawnRefusals.length + 1;
}

/** It was decided before this instance. Its request, its project's cost and its deadlines are not known. */
export function isImported({ call }: Pick<Application, 'call'>): boolean {
  return call.rules.imported === true;
}

/** Reports are expected. An imported investment is followed once its import or its manager has reopened it. */
export function isFollowed(application: Application): boolean {
  return !isImported(application) || application.reopenings.length > 0;
}

/** Null for an imported award: an investment then runs until its exit. */
export function finalReportDay(application: Application): string | null {
  return isImported(application) ? null : (application.proposal?.finalReportOn ?? null);
}
