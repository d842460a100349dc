import type { CitedFigure } from '#evidence/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { CallContent, Mark, SourceRef } from './call-content.rules.ts';
import type {
  Actor,
  CandidatureEvent,
  CandidatureState,
  TransitionDetails,
} from './candidature-states.rules.ts';
import type { Readiness } from './completeness.rules.ts';
import type {
  DepositContent,
  DepositPiece,
  LetterOrigin,
  PromiseKind,
  SummaryContent,
  TextPublication,
} from './deposit-content.rules.ts';
import type { JsonObject } from './draft-field.rules.ts';
import type { GovernanceContent } from './governance.rules.ts';
import type { OfficeRecord } from './office-application.rules.ts';
import type { TypedAnswers } from './questionnaire.rules.ts';
import type { DossierAsset, Look } from './rich-answer.rules.ts';

interface EditionRow {
  id: string;
  slug: string;
  version: number;
  name_fr: string;
  name_en: string;
  kind: 'permanent' | 'dated';
  opens: PartialDate | null;
  closes: PartialDate | null;
  numerus_clausus: number | null;
  content: Jsonb<CallContent>;
  added_at: Date;
  /** The territory that keeps this call for itself; null for a published call. */
  organisation_id: Defaulted<string | null>;
}

export interface CandidatureRow {
  id: string;
  slug: string;
  edition_id: string;
  organisation_id: string;
  carrier: string;
  title_fr: string;
  title_en: string;
  about_fr: string;
  about_en: string;
  standing: 'historical' | 'rehearsal' | 'real';
  state: CandidatureState;
  version: number;
  added_at: Date;
  /** When it entered its state, and from when the completeness check is counted: migration 0121. */
  since: Defaulted<Date | null>;
  clock_from: Defaulted<Date | null>;
}

interface AnswerText {
  candidature_id: string;
  question: string;
  version: number;
  text: string;
  /** Null is syntax 1. */
  syntax: 2 | null;
  blank_reason: string | null;
  readiness: Readiness;
  edited_by: string;
  edited_at: Date;
}

/** The tables of migration 0060; letters, commitments and receipts are in 0061 (`SupportTables`). */
export type LabelTables = {
  'label.edition': EditionRow;
  'label.candidature': CandidatureRow;
  /** The steps with the corrections of past ones. */
  'label.corrected_transition': LabelTables['label.candidature_transition'];
  'label.candidature_transition': {
    id: string;
    candidature_id: string;
    number: number;
    from_state: CandidatureState | null;
    event: CandidatureEvent;
    to_state: CandidatureState;
    actor: Actor;
    at: Date | null;
    known_date: PartialDate | null;
    date_fr: string | null;
    date_en: string | null;
    basis_fr: string;
    basis_en: string;
    mark: Mark | null;
    sources: Jsonb<readonly SourceRef[]>;
    details: Jsonb<TransitionDetails>;
    person_id: string | null;
    mandate_id: string | null;
  };
  'label.waiver': {
    id: string;
    candidature_id: string;
    item: string;
    granted_by_fr: string;
    granted_by_en: string;
    known_date: PartialDate | null;
    date_fr: string | null;
    date_en: string | null;
    reason_fr: string;
    reason_en: string;
    mark: Mark | null;
    sources: Jsonb<readonly SourceRef[]>;
    added_at: Date;
    basis: Defaulted<string | null>;
  };
  'label.answer': AnswerText;
  'label.answer_revision': AnswerText;
  'label.figure_choice': {
    candidature_id: string;
    indicator: string;
    figure_id: string | null;
    blank_reason: string | null;
    version: number;
    edited_by: string;
    edited_at: Date;
  };
  'label.deposit': {
    id: string;
    candidature_id: string;
    number: number;
    at: Date;
    person_id: string;
    mandate_id: string;
    content: Jsonb<DepositContent>;
    sha256: string;
    pieces: Jsonb<readonly DepositPiece[]>;
    document_version: number | null;
    look: Jsonb<Look> | null;
    time_zone: string | null;
  };
  'label.dossier_asset': {
    candidature_id: string;
    kind: DossierAsset['kind'];
    id: string;
    content: Jsonb<DossierAsset['content']>;
  };
};

interface Signed {
  at: Date;
  person_id: string;
  mandate_id: string;
}

/** The tables of migrations 0128 and 0135. */
export type CandidatureTables = {
  /** What 0128 and 0131 add to the table of 0060; the rest of the row is in `LabelTables`. */
  'label.candidature': {
    id: string;
    known_from: 'opening' | 'deposit' | 'never';
    variant: string | null;
    city: string | null;
    country: string | null;
  };
  'label.candidature_territory': {
    candidature_id: string;
    kind: 'commune' | 'epci' | 'department';
    code: string;
  };
  /** A view: those of the opening, or of the latest correction. */
  'label.standing_territory': CandidatureTables['label.candidature_territory'];
  'label.summary': Signed & { candidature_id: string; content: Jsonb<SummaryContent>; sha256: string };
  'label.counted_figure': Signed & { id: string; candidature_id: string; content: Jsonb<CitedFigure> };
  'label.reading_link': Signed & {
    id: string;
    candidature_id: string;
    token_hash: string;
    reader: string | null;
    expires_at: Date;
  };
  'label.reading_recipient': { link_id: string; message_id: string; reader: string | null };
  'label.reading_opening': { link_id: string; at: Date };
  'label.reading_end': Signed & { link_id: string };
  'label.questionnaire_draft': {
    candidature_id: string;
    content: Jsonb<TypedAnswers>;
    edited_by: string;
    edited_at: Date;
  };
  'label.governance': {
    candidature_id: string;
    version: number;
    content: Jsonb<GovernanceContent>;
    edited_by: string;
    edited_at: Date;
  };
};

export type CouncilRequestTables = {
  'label.council_request': {
    candidature_id: string;
    organisation_id: string;
    at: Date;
    person_id: string;
    mandate_id: string;
  };
};

export type SupportTables = {
  'label.piece_blank': Signed & { id: string; candidature_id: string; slot: string; reason: string };
  'label.letter_invitation': Signed & {
    id: string;
    candidature_id: string;
    structure_name: string;
    actor_slug: string | null;
    recipient_email: string | null;
    to_contact?: boolean;
    lang: 'fr' | 'en';
    signatory_lists: boolean | null;
    team_lists: boolean | null;
    signatory_hides?: boolean;
    declined_at: Date | null;
    declined_by: 'recipient' | 'team' | null;
    /** JSON. */
    funding_line?: string | null;
  };
  'label.letter_link': { token_hash: string; invitation_id: string; at: Date; expires_at: Date };
  'label.letter_opening': { invitation_id: string; at: Date };
  'label.letter_revocation': Signed & { invitation_id: string };
  'label.letter': {
    id: string;
    invitation_id: string;
    candidature_id: string;
    version: number;
    structure_name: string;
    structure_key: string;
    capacity: string;
    body: string;
    promise_kind: PromiseKind | null;
    promise_wording: string | null;
    promise_amount_cents: bigint | null;
    promise_due: string | null;
    publication: TextPublication;
    lang: 'fr' | 'en';
    sha256: string;
    signed_at: Date;
    origin: Jsonb<LetterOrigin | null> | null;
    file_sha256: string | null;
    added_by: string | null;
  };
  'label.letter_signatory': {
    letter_id: string;
    name: string | null;
    email: string | null;
    erased_at: Date | null;
    file_deleted_at: Date | null;
  };
  'label.letter_structure': { invitation_id: string; candidature_id: string; structure_key: string };
};

/** The tables of migration 0129. */
export type CallsTables = {
  'label.edition_draft': {
    id: string;
    slug: string;
    from_edition_id: string | null;
    version: number;
    started_at: Date;
    started_by: string;
    ended_at: Date | null;
    ended_why: 'published' | 'abandoned' | null;
  };
  'label.edition_draft_text': {
    draft_id: string;
    version: number;
    file: Jsonb<JsonObject>;
    edited_at: Date;
    edited_by: string;
  };
};

export type ExternalCallTables = {
  'label.external_call': {
    candidature_id: string;
    organiser: string;
    filed_on: string | null;
    deposit: number | null;
    reference: Defaulted<string>;
    decision: 'awarded' | 'refused' | 'withdrawn' | null;
    decided_on: string | null;
    label_from: string | null;
    label_until: string | null;
    /** Blank once the lead has said that it is none of the office's applications. */
    office_slug: string | null;
    office_record: OfficeRecord | null;
    shared_commitments: readonly string[] | null;
    note: Defaulted<string>;
    /** The call of another Totem site that it was started from. A call's file gives neither the address nor the id. */
    office_url: string | null;
    call_slug: string | null;
    call_version: number | null;
    call_id: string | null;
    /** The earlier dossier whose label it renews. */
    renews: string | null;
  };
};
