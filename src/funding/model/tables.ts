import type { Grid } from '#jury/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { Answers } from '#kit/questionnaire/answers.ts';
import type { Account } from './accounts.rules.ts';
import type {
  CitedVote,
  ClaimedLine,
  CostRejection,
  Decision,
  NamedStartup,
  Report,
  StoredCorrection,
  StoredStatements,
} from './application.rules.ts';
import type { CallRules, Instrument, Purpose, TrancheBasis } from './call.rules.ts';
import type { DocumentContent, DocumentKind } from './document.rules.ts';
import type { EntryKind } from './entry.rules.ts';
import type { Axis, PaymentMethod, Standing } from './envelope.rules.ts';
import type { Parties } from './parties.rules.ts';
import type { Repayment } from './repayment.rules.ts';
import type { Results } from './results.rules.ts';
import type { CopyReview } from './signed-copy.rules.ts';

type Dated = { on_day: string; at: Date };
type Ordered = { seq: Defaulted<bigint> };
type OfApplication = Dated & { application_id: string };

export type FundingTables = {
  'funding.envelope': {
    id: string;
    slug: string;
    name: Jsonb<Said>;
    axis: Axis;
    year: number | null;
    standing: Standing;
    funder_name: string;
    funder_siret: string;
    iban: string | null;
    promised_cents: bigint | null;
    promised_for: string | null;
    at: Date;
  };
  'funding.management': Ordered & {
    envelope_id: string;
    organisation_id: string;
    since: string;
    act: string;
  };
  'funding.payment_method': Ordered & {
    envelope_id: string;
    method: PaymentMethod;
    iban: string | null;
    at: Date;
  };
  'funding.closing': { envelope_id: string; through: string; act: string; at: Date };
  'funding.call': {
    id: string;
    slug: string;
    envelope_id: string;
    title: Jsonb<Said>;
    purpose: Purpose;
    opens_on: string;
    closes_on: string | null;
    rules: Jsonb<CallRules>;
    starting_grid: Jsonb<Grid> | null;
    at: Date;
  };
  'funding.call_version': {
    call_id: string;
    version: number;
    title: Jsonb<Said>;
    purpose: Purpose;
    opens_on: string;
    closes_on: string | null;
    rules: Jsonb<CallRules>;
    reason: string;
    at: Date;
  };
  'funding.draft': {
    id: string;
    call_id: string;
    organisation_id: string;
    fields: Jsonb<Record<string, string>>;
    at: Date;
  };
  'funding.application_version': {
    application_id: string;
    version: number;
    previous: Jsonb<StoredStatements>;
    content: Jsonb<StoredCorrection>;
    at: Date;
  };
  'funding.application': Dated & {
    serial: Defaulted<number>;
    call_version: Defaulted<number>;
    replies: Jsonb<Answers>;
    id: string;
    call_id: string;
    organisation_id: string;
    beneficiary: string;
    siret: string | null;
    country: string | null;
    registration: string | null;
    territory: string;
    title: string;
    description: string;
    track: number;
    instrument: Instrument;
    asked_cents: bigint;
    cost_cents: bigint;
    answers: Jsonb<string[]>;
    de_minimis_cents: bigint | null;
    linked_sirens: string | null;
  };
  'funding.proposal': OfApplication & {
    id: string;
    version: number;
    asked_cents: bigint;
    cents: bigint;
    stake: number | null;
    seat: string | null;
    pari_passu: 'yes' | 'no' | null;
    repayment: Jsonb<Repayment> | null;
    final_report_on: string;
    yearly_report_on: string | null;
  };
  'funding.partner': { proposal_id: string; rank: number; name: string; cents: bigint | null };
  'funding.tranche': {
    id: string;
    proposal_id: string;
    rank: number;
    cents: bigint;
    due_on: string;
    condition: string;
    basis: TrancheBasis | null;
  };
  'funding.refusal_withdrawal': OfApplication & { round: number; reasons: string };
  'funding.decision': OfApplication & {
    round: Defaulted<number>;
    outcome: Decision['outcome'];
    envelope_id: string | null;
    proposal_id: string | null;
    act: string | null;
    reasons: string;
    vote: Jsonb<CitedVote> | null;
  };
  'funding.document': OfApplication &
    Ordered & {
      id: string;
      kind: DocumentKind;
      number: number | null;
      organisation_id: string | null;
      content: Jsonb<DocumentContent>;
    };
  'funding.agreement': OfApplication;
  'funding.signed_copy': OfApplication & { number: number };
  'funding.signed_copy_review': OfApplication & {
    number: number;
    rank: number;
    outcome: CopyReview['outcome'];
    reasons: string | null;
  };
  'funding.bank_account': OfApplication &
    Ordered & {
      id: string;
      iban: string | null;
      holder: string | null;
      details: string | null;
      given_by: string;
    };
  'funding.report': OfApplication &
    Ordered & {
      id: string;
      kind: Report['kind'];
      tranche_id: string | null;
      said: string;
      spent_cents: bigint | null;
      costs: Jsonb<ClaimedLine[]> | null;
      replies: string | null;
      results: Jsonb<Results>;
      startups: Jsonb<NamedStartup[]> | null;
    };
  'funding.startup_list': Ordered & { application_id: string; startups: Jsonb<NamedStartup[]>; at: Date };
  'funding.foreign_receipt': {
    report_id: string;
    rank: number;
    label: string;
    currency: string;
    amount: string;
    rate: string;
    on_day: string;
    cents: bigint;
  };
  'funding.de_minimis_check': OfApplication &
    Ordered & { highest_cents: bigint; counted_cents: bigint; reason: string };
  'funding.report_review': Dated & { report_id: string; outcome: 'accepted' | 'returned'; reasons: string };
  'funding.cost_review': Dated & {
    report_id: string;
    version: number;
    rejections: Jsonb<CostRejection[]>;
    reasons: string;
    entry_key: string;
    recovery_id: string | null;
  };
  'funding.valuation': OfApplication & Ordered & { cents: bigint; method: string };
  'funding.amendment': OfApplication & {
    parties: Jsonb<Parties> | null;
    proposal_id: string;
    reasons: string;
    organisation_id: string;
    beneficiary: string;
    siret: string | null;
    country: string | null;
    registration: string | null;
    de_minimis_cents: bigint | null;
  };
  'funding.amendment_decision': OfApplication & {
    proposal_id: string;
    number: number | null;
    act: string | null;
    vote: Jsonb<CitedVote> | null;
    closed_account_id: string | null;
  };
  'funding.recovery': OfApplication & {
    id: string;
    number: number;
    cents: bigint;
    grounds: string;
    calculation: string | null;
    overpaid_cents: bigint | null;
    parties: string | null;
    reply_until: string;
  };
  'funding.recovery_reply': Dated &
    Ordered & { id: string; recovery_id: string; said: string; is_copied: boolean };
  'funding.recovery_claim': Dated & {
    recovery_id: string;
    version: number;
    cents: bigint;
    reference: string;
    grounds: string;
    calculation: string;
    appeal: string;
    parties: string | null;
    signatory: string | null;
    capacity: string;
    due_on: string;
  };
  'funding.recovery_abandonment': Dated & { recovery_id: string; reasons: string };
  'funding.insolvency': OfApplication & Ordered & { published_on: string | null; declared_on: string | null };
  'funding.report_waiver': OfApplication &
    Ordered & {
      reasons: string | null;
      reopening_reasons: string | null;
      reopened_report_id: string | null;
      yearly_report_on: string | null;
      terms_version: number | null;
    };
  'funding.reminder': { application_id: string; about: string; stage: 'soon' | 'late'; on_day: string };
  'funding.entry': Dated &
    Ordered & {
      id: string;
      key: string;
      kind: EntryKind;
      envelope_id: string;
      counterpart_id: string | null;
      award_id: string | null;
      tranche_id: string | null;
      cents: bigint;
      act: string;
      bank_reference: string | null;
      resolves: string | null;
      reverses: string | null;
      signed_cents: Defaulted<bigint>;
      person_id: string | null;
    };
  'funding.approval': Dated & {
    order_id: string;
    account_id: string;
    person_id: string;
    account_reason: string | null;
    unsigned: 'confirmed' | 'unconfirmed' | null;
  };
  'funding.balance': { holder_id: string; account: Account; cents: bigint };
};
