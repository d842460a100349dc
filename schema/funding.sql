-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE DOMAIN funding.cents AS bigint CHECK (VALUE >= 1 AND VALUE <= '999999999999999'::bigint);

CREATE TABLE funding.account (
  name text NOT NULL,
  scope text NOT NULL,
  PRIMARY KEY (name),
  CHECK (scope IN ('source', 'envelope', 'award'))
);
CREATE TRIGGER not_by_hand BEFORE INSERT OR DELETE OR UPDATE OR TRUNCATE ON funding.account FOR EACH STATEMENT WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.agreement (
  application_id uuid NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (application_id),
  FOREIGN KEY (application_id) REFERENCES funding.decision(first_of)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.agreement FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.amendment (
  proposal_id uuid NOT NULL,
  application_id uuid NOT NULL,
  reasons text NOT NULL,
  organisation_id uuid NOT NULL,
  beneficiary text NOT NULL,
  siret text,
  de_minimis_cents bigint,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  country text,
  registration text,
  parties jsonb,
  PRIMARY KEY (proposal_id),
  UNIQUE (proposal_id, application_id),
  FOREIGN KEY (application_id) REFERENCES funding.decision(first_of),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  FOREIGN KEY (proposal_id, application_id) REFERENCES funding.proposal(id, application_id),
  CHECK (num_nonnulls(country, registration) =
CASE
    WHEN siret IS NULL THEN 2
    ELSE 0
END),
  CHECK (de_minimis_cents >= 0),
  CHECK (reasons <> ''),
  CHECK (siret ~ '^[0-9]{14}$')
);
CREATE INDEX amendment_application ON funding.amendment (application_id);
CREATE INDEX amendment_legal_unit ON funding.amendment (COALESCE("left"(siret, 9), (country || '-') || upper(regexp_replace(registration, '[^A-Za-z0-9]', '', 'g') COLLATE "C")));
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.amendment FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.amendment_decision (
  proposal_id uuid NOT NULL,
  application_id uuid NOT NULL,
  number integer,
  act text,
  vote jsonb,
  closed_account_id uuid,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (proposal_id),
  CONSTRAINT amendment_numbered_once UNIQUE (application_id, number),
  FOREIGN KEY (closed_account_id) REFERENCES funding.bank_account(id),
  FOREIGN KEY (proposal_id, application_id) REFERENCES funding.amendment(proposal_id, application_id),
  CHECK ((act IS NULL) = (number IS NULL)),
  CHECK (number > 0)
);
CREATE CONSTRAINT TRIGGER amendment_booked AFTER INSERT ON funding.amendment_decision DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.number IS NOT NULL) EXECUTE FUNCTION funding.check_amendment_booked();
CREATE TRIGGER amendment_in_order BEFORE INSERT ON funding.amendment_decision FOR EACH ROW EXECUTE FUNCTION funding.check_amendment();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.amendment_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.application (
  id uuid NOT NULL,
  call_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  beneficiary text NOT NULL,
  siret text,
  territory text NOT NULL,
  title text NOT NULL,
  description text NOT NULL,
  track integer NOT NULL,
  instrument text NOT NULL,
  asked_cents funding.cents NOT NULL,
  cost_cents funding.cents NOT NULL,
  answers jsonb NOT NULL,
  de_minimis_cents bigint,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  salt uuid NOT NULL DEFAULT gen_random_uuid(),
  call_version integer NOT NULL DEFAULT 1,
  replies jsonb NOT NULL DEFAULT '{}'::jsonb,
  country text,
  registration text,
  serial integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  linked_sirens text,
  PRIMARY KEY (id),
  UNIQUE (id, asked_cents),
  CONSTRAINT application_serial_once UNIQUE (serial),
  FOREIGN KEY (call_id) REFERENCES funding.call(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (call_version > 0),
  CHECK (country ~ '^[A-Z]{2}$'),
  CHECK (de_minimis_cents >= 0),
  CONSTRAINT application_identified CHECK (num_nonnulls(country, registration) =
CASE
    WHEN siret IS NULL THEN 2
    ELSE 0
END),
  CHECK (instrument IN ('grant', 'equity', 'loan', 'recoverable_advance', 'guarantee')),
  CHECK (linked_sirens ~ '^[0-9]{9}( [0-9]{9})*$'),
  CHECK (registration ~ '[A-Za-z0-9]'),
  CHECK (siret ~ '^[0-9]{14}$'),
  CHECK (length(title) >= 1 AND length(title) <= 256)
);
CREATE INDEX application_abroad ON funding.application (((country || '-') || upper(regexp_replace(registration, '[^A-Za-z0-9]', '', 'g') COLLATE "C"))) WHERE country IS NOT NULL;
CREATE INDEX application_call ON funding.application (call_id);
CREATE INDEX application_organisation ON funding.application (organisation_id);
CREATE INDEX application_siren ON funding.application ("left"(siret, 9));
CREATE INDEX application_with_links ON funding.application (id) WHERE linked_sirens IS NOT NULL;
CREATE TRIGGER application_within_call BEFORE INSERT ON funding.application FOR EACH ROW EXECUTE FUNCTION funding.check_application();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.application FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.application_version (
  application_id uuid NOT NULL,
  version integer NOT NULL,
  previous jsonb NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (application_id, version),
  FOREIGN KEY (application_id) REFERENCES funding.application(id),
  CHECK (version > 1)
);
CREATE INDEX application_version_unit ON funding.application_version ((content ->> 'legalUnit'));
CREATE INDEX application_version_with_links ON funding.application_version (application_id) WHERE (content ->> 'linkedSirens') IS NOT NULL;
CREATE TRIGGER correction_within_call BEFORE INSERT ON funding.application_version FOR EACH ROW EXECUTE FUNCTION funding.check_correction();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.application_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.approval (
  order_id uuid NOT NULL,
  account_id uuid NOT NULL,
  person_id uuid NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  salt uuid NOT NULL DEFAULT gen_random_uuid(),
  account_reason text,
  unsigned text,
  CONSTRAINT order_approved_once PRIMARY KEY (order_id),
  FOREIGN KEY (account_id) REFERENCES funding.bank_account(id),
  FOREIGN KEY (order_id) REFERENCES funding.entry(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (account_reason <> ''),
  CHECK (unsigned IN ('confirmed', 'unconfirmed'))
);
CREATE TRIGGER approval_by_another BEFORE INSERT ON funding.approval FOR EACH ROW EXECUTE FUNCTION funding.check_approval();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.approval FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.balance (
  holder_id uuid NOT NULL,
  account text NOT NULL,
  cents bigint NOT NULL,
  PRIMARY KEY (holder_id, account),
  CONSTRAINT never_overdrawn CHECK (cents >= 0 OR (account IN ('authorised', 'funded', 'returns')))
);
CREATE TRIGGER not_by_hand BEFORE INSERT OR DELETE OR UPDATE OR TRUNCATE ON funding.balance FOR EACH STATEMENT WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.bank_account (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  iban text,
  given_by uuid NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  salt uuid NOT NULL DEFAULT gen_random_uuid(),
  holder text,
  details text,
  PRIMARY KEY (id),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  FOREIGN KEY (given_by) REFERENCES people.person(id),
  CONSTRAINT bank_account_described CHECK (num_nonnulls(iban, details) = 1),
  CHECK (details <> ''),
  CHECK (holder <> '')
);
CREATE INDEX bank_account_application ON funding.bank_account (application_id);
CREATE INDEX bank_account_number ON funding.bank_account (COALESCE(iban, upper(regexp_replace(split_part(details, chr(10), 1), '[^A-Za-z0-9]', '', 'g') COLLATE "C")));
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.bank_account FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.bulk_decision (
  id uuid NOT NULL,
  key text NOT NULL,
  organisation_id uuid NOT NULL,
  kind text NOT NULL,
  results jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (key),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (kind IN ('award', 'refusal'))
);
CREATE TRIGGER bulk_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.bulk_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.call (
  id uuid NOT NULL,
  slug text NOT NULL,
  envelope_id uuid NOT NULL,
  title jsonb NOT NULL,
  purpose text NOT NULL,
  opens_on date NOT NULL,
  closes_on date,
  rules jsonb NOT NULL,
  at timestamptz NOT NULL,
  starting_grid jsonb,
  PRIMARY KEY (id),
  CONSTRAINT funding_call_slug UNIQUE (slug),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  CHECK (closes_on >= opens_on),
  CHECK (purpose IN ('accelerator', 'event_abroad', 'competition', 'project')),
  CHECK (slug ~ '^[a-z0-9-]+$')
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.call FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.call_version (
  call_id uuid NOT NULL,
  version integer NOT NULL,
  title jsonb NOT NULL,
  purpose text NOT NULL,
  opens_on date NOT NULL,
  closes_on date,
  rules jsonb NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT funding_call_version_once PRIMARY KEY (call_id, version),
  FOREIGN KEY (call_id) REFERENCES funding.call(id),
  CHECK (closes_on >= opens_on),
  CHECK (purpose IN ('accelerator', 'event_abroad', 'competition', 'project')),
  CHECK (reason <> ''),
  CHECK (version > 1)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.call_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.certificate (
  order_id uuid NOT NULL,
  version integer NOT NULL,
  content jsonb NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (order_id, version),
  FOREIGN KEY (order_id) REFERENCES funding.approval(order_id),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.certificate FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER sent_once BEFORE INSERT ON funding.certificate FOR EACH ROW EXECUTE FUNCTION funding.check_sent_once();

CREATE TABLE funding.closing (
  envelope_id uuid NOT NULL,
  through date NOT NULL,
  act text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (envelope_id, through),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id)
);
CREATE TRIGGER closing_moves_on BEFORE INSERT ON funding.closing FOR EACH ROW EXECUTE FUNCTION funding.check_closing();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.closing FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.committee (
  envelope_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  act text NOT NULL,
  on_day date NOT NULL,
  CONSTRAINT committee_of_envelope_once PRIMARY KEY (envelope_id),
  UNIQUE (organisation_id),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.committee FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.committee_member (
  envelope_id uuid NOT NULL,
  person_id uuid NOT NULL,
  capacity text NOT NULL,
  act text NOT NULL,
  named_at timestamptz NOT NULL,
  term integer NOT NULL DEFAULT 1,
  presides boolean NOT NULL DEFAULT false,
  PRIMARY KEY (envelope_id, person_id, term),
  FOREIGN KEY (envelope_id) REFERENCES funding.committee(envelope_id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (capacity <> ''),
  CHECK (term > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.committee_member FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.committee_revocation (
  envelope_id uuid NOT NULL,
  person_id uuid NOT NULL,
  term integer NOT NULL,
  act text NOT NULL,
  revoked_at timestamptz NOT NULL,
  CONSTRAINT naming_revoked_once PRIMARY KEY (envelope_id, person_id, term),
  FOREIGN KEY (envelope_id, person_id, term) REFERENCES funding.committee_member(envelope_id, person_id, term),
  CHECK (act <> '')
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.committee_revocation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.cost_review (
  report_id uuid NOT NULL,
  version integer NOT NULL,
  rejections jsonb NOT NULL,
  reasons text NOT NULL,
  entry_key text NOT NULL,
  recovery_id uuid,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (report_id, version),
  FOREIGN KEY (recovery_id) REFERENCES funding.recovery(id),
  FOREIGN KEY (report_id) REFERENCES funding.report_review(report_id),
  CHECK (version > 0)
);
CREATE TRIGGER cost_review_within_claim BEFORE INSERT ON funding.cost_review FOR EACH ROW EXECUTE FUNCTION funding.check_cost_review();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.cost_review FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.de_minimis_basis (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  added text[] NOT NULL,
  excluded text[] NOT NULL,
  instrument text NOT NULL,
  face_cents bigint,
  equivalent_cents bigint,
  reason text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  regime text,
  PRIMARY KEY (seq),
  FOREIGN KEY (application_id) REFERENCES funding.application(id),
  CHECK (equivalent_cents >= 0 AND equivalent_cents <= face_cents),
  CHECK (face_cents > 0),
  CHECK (reason <> ''),
  CHECK (regime IN ('general', 'farming', 'fishing')),
  CONSTRAINT equivalent_of_amount CHECK ((face_cents IS NULL) = (equivalent_cents IS NULL))
);
CREATE INDEX de_minimis_basis_application ON funding.de_minimis_basis (application_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.de_minimis_basis FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.de_minimis_check (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  highest_cents bigint NOT NULL,
  counted_cents bigint NOT NULL,
  reason text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (application_id) REFERENCES funding.application(id),
  CHECK (counted_cents >= 0),
  CHECK (highest_cents >= 0),
  CHECK (reason <> '')
);
CREATE INDEX de_minimis_check_application ON funding.de_minimis_check (application_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.de_minimis_check FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.de_minimis_declaration (
  application_id uuid NOT NULL,
  declared_on date NOT NULL,
  aid_number text,
  cents bigint NOT NULL,
  at timestamptz NOT NULL,
  equivalent_cents bigint,
  PRIMARY KEY (application_id),
  CONSTRAINT aid_number_once UNIQUE (aid_number),
  FOREIGN KEY (application_id) REFERENCES funding.decision(first_of),
  CHECK (aid_number <> ''),
  CHECK (cents >= 0),
  CHECK (equivalent_cents >= 0)
);

CREATE TABLE funding.decision (
  application_id uuid NOT NULL,
  outcome text NOT NULL,
  envelope_id uuid,
  proposal_id uuid,
  act text,
  reasons text NOT NULL,
  vote jsonb,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  round integer NOT NULL DEFAULT 1,
  first_of uuid GENERATED ALWAYS AS (
CASE
    WHEN round = 1 THEN application_id
    ELSE NULL::uuid
END),
  PRIMARY KEY (application_id, round),
  UNIQUE (application_id, envelope_id),
  UNIQUE (first_of),
  FOREIGN KEY (application_id) REFERENCES funding.application(id),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  FOREIGN KEY (proposal_id, application_id) REFERENCES funding.proposal(id, application_id),
  CHECK ((act IS NULL) = (outcome = 'withdrawn')),
  CHECK (num_nonnulls(envelope_id, proposal_id) =
CASE outcome
    WHEN 'awarded' THEN 2
    ELSE 0
END),
  CHECK (outcome IN ('awarded', 'refused', 'withdrawn')),
  CHECK (round > 0)
);
CREATE TRIGGER follows_a_withdrawal BEFORE INSERT ON funding.decision FOR EACH ROW WHEN (new.round > 1) EXECUTE FUNCTION funding.check_later_decision();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER terms_still_stand BEFORE INSERT ON funding.decision FOR EACH ROW WHEN (new.proposal_id IS NOT NULL) EXECUTE FUNCTION funding.check_terms_stand();

CREATE TABLE funding.document (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  kind text NOT NULL,
  number integer,
  organisation_id uuid,
  content jsonb NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (application_id) REFERENCES funding.decision(first_of),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK ((number IS NULL) = (kind <> 'amendment')),
  CHECK (kind IN ('award_letter', 'refusal_letter', 'agreement', 'amendment', 'cost_statement'))
);
CREATE INDEX document_application ON funding.document (application_id);
CREATE INDEX document_beneficiary ON funding.document ((content #>> '{parties,beneficiary,key}'::text[]), seq) WHERE (content #>> '{parties,beneficiary,key}'::text[]) IS NOT NULL;
CREATE INDEX document_funder ON funding.document ((content #>> '{parties,funder,key}'::text[]), seq) WHERE (content #>> '{parties,funder,key}'::text[]) IS NOT NULL;
CREATE TRIGGER document_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.document FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.draft (
  id uuid NOT NULL,
  call_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  fields jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (organisation_id, call_id),
  FOREIGN KEY (call_id) REFERENCES funding.call(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);

CREATE TABLE funding.entry (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  key text NOT NULL,
  kind text NOT NULL,
  envelope_id uuid NOT NULL,
  counterpart_id uuid,
  award_id uuid,
  tranche_id uuid,
  cents funding.cents NOT NULL,
  on_day date NOT NULL,
  act text NOT NULL,
  bank_reference text,
  resolves uuid,
  reverses uuid,
  signed_cents bigint GENERATED ALWAYS AS (
CASE
    WHEN reverses IS NULL THEN cents::bigint
    ELSE - cents::bigint
END),
  person_id uuid,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT entry_key_once UNIQUE (key),
  UNIQUE (seq),
  FOREIGN KEY (award_id, envelope_id) REFERENCES funding.decision(application_id, envelope_id),
  FOREIGN KEY (counterpart_id) REFERENCES funding.envelope(id),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  FOREIGN KEY (resolves) REFERENCES funding.entry(id),
  FOREIGN KEY (reverses) REFERENCES funding.entry(id),
  FOREIGN KEY (tranche_id) REFERENCES funding.tranche(id),
  CHECK (act <> ''),
  CONSTRAINT entry_bank_reference CHECK ((bank_reference IS NOT NULL) = (kind IN ('payment', 'repayment', 'interest', 'proceeds'))),
  CHECK (bank_reference <> ''),
  CHECK (counterpart_id <> envelope_id),
  CONSTRAINT entry_order_by_somebody CHECK (kind <> 'order' OR person_id IS NOT NULL),
  CONSTRAINT entry_order_is_voided CHECK (reverses IS NULL OR (kind <> ALL (ARRAY['order', 'void']))),
  CONSTRAINT entry_resolves_an_order CHECK ((resolves IS NOT NULL) = (kind IN ('payment', 'void'))),
  CONSTRAINT entry_shape CHECK (
CASE
    WHEN kind IN ('authorisation', 'appropriation') THEN num_nonnulls(counterpart_id, award_id, tranche_id) = 0
    WHEN kind IN ('authorisation_transfer', 'appropriation_transfer') THEN counterpart_id IS NOT NULL AND num_nonnulls(award_id, tranche_id) = 0
    WHEN kind IN ('commitment', 'decommitment', 'validation', 'order', 'void', 'payment', 'past_payment') THEN counterpart_id IS NULL AND num_nonnulls(award_id, tranche_id) = 2
    WHEN kind IN ('repayment', 'interest', 'disposal', 'proceeds', 'write_off') THEN award_id IS NOT NULL AND num_nonnulls(counterpart_id, tranche_id) = 0
    ELSE false
END)
);
CREATE INDEX entry_award ON funding.entry (award_id, on_day) WHERE award_id IS NOT NULL;
CREATE INDEX entry_bank_reference ON funding.entry (upper(regexp_replace(bank_reference, '[^A-Za-z0-9]', '', 'g'))) WHERE bank_reference IS NOT NULL;
CREATE INDEX entry_counterpart ON funding.entry (counterpart_id, seq) WHERE counterpart_id IS NOT NULL;
CREATE INDEX entry_envelope ON funding.entry (envelope_id, seq);
CREATE INDEX entry_resolves ON funding.entry (resolves) WHERE resolves IS NOT NULL;
CREATE UNIQUE INDEX entry_reversed_once ON funding.entry (reverses) WHERE reverses IS NOT NULL;
CREATE TRIGGER entry_booked AFTER INSERT ON funding.entry REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION funding.book();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.entry FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER past_payment_imported BEFORE INSERT ON funding.entry FOR EACH ROW WHEN (new.kind = 'past_payment') EXECUTE FUNCTION funding.check_past_payment();

CREATE TABLE funding.envelope (
  id uuid NOT NULL,
  slug text NOT NULL,
  name jsonb NOT NULL,
  axis text NOT NULL,
  year integer,
  standing text NOT NULL,
  funder_name text NOT NULL,
  funder_siret text NOT NULL,
  iban text,
  promised_cents funding.cents,
  promised_for date,
  at timestamptz NOT NULL,
  salt uuid NOT NULL DEFAULT gen_random_uuid(),
  PRIMARY KEY (id),
  CONSTRAINT envelope_slug UNIQUE (slug),
  CHECK (axis IN ('acceleration', 'attractiveness', 'communities', 'other')),
  CHECK (funder_siret ~ '^[0-9]{14}$'),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('real', 'rehearsal')),
  CHECK (year >= 1990 AND year <= 2200)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.envelope FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.explanation (
  line_id uuid NOT NULL,
  said text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT line_explained_once PRIMARY KEY (line_id),
  FOREIGN KEY (line_id) REFERENCES funding.statement_line(id),
  CHECK (said <> '')
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.explanation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.fact_sheet (
  slug text NOT NULL,
  rank integer NOT NULL,
  kind text NOT NULL,
  name jsonb NOT NULL,
  facts jsonb NOT NULL,
  CONSTRAINT fact_sheet_once PRIMARY KEY (slug),
  UNIQUE (rank),
  CHECK (kind IN ('envelope', 'scheme', 'deal', 'call'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.fact_sheet FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.fact_sheet_revision (
  slug text NOT NULL,
  version integer NOT NULL,
  name jsonb NOT NULL,
  facts jsonb NOT NULL,
  CONSTRAINT fact_sheet_revised_once PRIMARY KEY (slug, version),
  FOREIGN KEY (slug) REFERENCES funding.fact_sheet(slug),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.fact_sheet_revision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.foreign_receipt (
  report_id uuid NOT NULL,
  rank integer NOT NULL,
  label text NOT NULL,
  currency text NOT NULL,
  amount numeric NOT NULL,
  rate numeric NOT NULL,
  on_day date NOT NULL,
  cents funding.cents NOT NULL,
  PRIMARY KEY (report_id, rank),
  FOREIGN KEY (report_id) REFERENCES funding.report(id),
  CHECK (amount > 0::numeric),
  CHECK (currency ~ '^[A-Z]{3}$' AND currency <> 'EUR'),
  CHECK (rate > 0::numeric)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.foreign_receipt FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.imported_award (
  application_id uuid NOT NULL,
  import_id uuid NOT NULL,
  key text NOT NULL,
  version integer NOT NULL,
  paid_cents bigint NOT NULL,
  PRIMARY KEY (application_id),
  CONSTRAINT award_imported_once UNIQUE (key, version),
  FOREIGN KEY (application_id) REFERENCES funding.decision(first_of),
  FOREIGN KEY (import_id) REFERENCES funding.past_import(id),
  CHECK (paid_cents >= 0),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.imported_award FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.imported_payment (
  entry_key text NOT NULL,
  application_id uuid NOT NULL,
  cents funding.cents NOT NULL,
  PRIMARY KEY (entry_key),
  FOREIGN KEY (application_id) REFERENCES funding.imported_award(application_id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.imported_payment FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.in_kind (
  id uuid NOT NULL,
  standing text NOT NULL,
  giver_name text NOT NULL,
  giver_siret text,
  beneficiary_name text NOT NULL,
  beneficiary_siret text,
  what text NOT NULL,
  quantity numeric(12,2) NOT NULL,
  unit text NOT NULL,
  value_cents funding.cents,
  method text,
  act text NOT NULL,
  award_id uuid,
  evidence_url text,
  pieces integer NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  beneficiary_rna text,
  PRIMARY KEY (id),
  FOREIGN KEY (award_id) REFERENCES funding.decision(first_of),
  CHECK (act <> ''),
  CHECK (beneficiary_rna ~ '^W[0-9]{9}$'),
  CHECK (beneficiary_siret ~ '^[0-9]{14}$'),
  CHECK (evidence_url ~ '^https?://'),
  CHECK (giver_siret ~ '^[0-9]{14}$'),
  CONSTRAINT in_kind_has_evidence CHECK (evidence_url IS NOT NULL OR pieces > 0),
  CHECK (method <> ''),
  CHECK (pieces >= 0),
  CHECK (quantity > 0::numeric),
  CHECK (standing IN ('real', 'rehearsal')),
  CHECK (unit <> ''),
  CONSTRAINT in_kind_value_has_method CHECK (value_cents IS NULL OR method IS NOT NULL),
  CHECK (length(what) >= 1 AND length(what) <= 256)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.in_kind FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.in_kind_reversal (
  in_kind_id uuid NOT NULL,
  reason text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT in_kind_reversed_once PRIMARY KEY (in_kind_id),
  FOREIGN KEY (in_kind_id) REFERENCES funding.in_kind(id),
  CHECK (reason <> '')
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.in_kind_reversal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.insolvency (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  published_on date,
  declared_on date,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  CHECK (declared_on IS NULL OR published_on IS NOT NULL)
);
CREATE INDEX insolvency_application ON funding.insolvency (application_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.insolvency FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.letter_template (
  id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  kind text NOT NULL,
  lang text NOT NULL,
  title text NOT NULL,
  body text NOT NULL,
  subject text,
  other_subject text,
  other_body text,
  is_markdown boolean,
  PRIMARY KEY (id),
  CONSTRAINT letter_template_title_once UNIQUE (organisation_id, kind, title),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (kind IN ('award', 'refusal', 'message')),
  CHECK (lang IN ('fr', 'en'))
);

CREATE TABLE funding.management (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  envelope_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  since date NOT NULL,
  act text NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);
CREATE INDEX management_envelope ON funding.management (envelope_id, since);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.management FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.move (
  kind text NOT NULL,
  credit text NOT NULL,
  debit text NOT NULL,
  side text NOT NULL DEFAULT 'own',
  PRIMARY KEY (kind, credit, side),
  FOREIGN KEY (credit) REFERENCES funding.account(name),
  FOREIGN KEY (debit) REFERENCES funding.account(name),
  CHECK (side IN ('own', 'counterpart'))
);
CREATE TRIGGER not_by_hand BEFORE INSERT OR DELETE OR UPDATE OR TRUNCATE ON funding.move FOR EACH STATEMENT WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.partner (
  proposal_id uuid NOT NULL,
  rank integer NOT NULL,
  name text NOT NULL,
  cents funding.cents,
  PRIMARY KEY (proposal_id, rank),
  FOREIGN KEY (proposal_id) REFERENCES funding.proposal(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.partner FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.past_import (
  id uuid NOT NULL,
  state text NOT NULL,
  file_name text NOT NULL,
  file_sha256 text NOT NULL,
  file text,
  source jsonb NOT NULL,
  choices jsonb,
  added jsonb NOT NULL DEFAULT '[]'::jsonb,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CHECK ((file IS NOT NULL) = (state = 'draft')),
  CHECK (state IN ('draft', 'applied', 'undone', 'abandoned'))
);

CREATE TABLE funding.payment_file (
  id uuid NOT NULL,
  envelope_id uuid NOT NULL,
  body text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  salt uuid NOT NULL DEFAULT gen_random_uuid(),
  PRIMARY KEY (id),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.payment_file FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.payment_mandate (
  order_id uuid NOT NULL,
  version integer NOT NULL,
  number text,
  issued_on date,
  rejected_on date,
  reason text,
  at timestamptz NOT NULL,
  PRIMARY KEY (order_id, version),
  FOREIGN KEY (order_id) REFERENCES funding.approval(order_id),
  CHECK ((number IS NULL) = (issued_on IS NULL) AND (rejected_on IS NULL) = (reason IS NULL) AND num_nonnulls(number, reason) > 0),
  CHECK (number <> ''),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.payment_mandate FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.payment_method (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  envelope_id uuid NOT NULL,
  method text NOT NULL,
  iban text,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  CHECK (method IN ('transfer', 'certificate'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.payment_method FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.proposal (
  id uuid NOT NULL,
  application_id uuid NOT NULL,
  version integer NOT NULL,
  asked_cents bigint NOT NULL,
  cents funding.cents NOT NULL,
  stake integer,
  seat text,
  pari_passu text,
  final_report_on date NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  yearly_report_on date,
  repayment jsonb,
  PRIMARY KEY (id),
  UNIQUE (application_id, version),
  UNIQUE (id, application_id),
  FOREIGN KEY (application_id) REFERENCES funding.application(id),
  CHECK (pari_passu IN ('yes', 'no')),
  CHECK (stake >= 1 AND stake <= 10000)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.proposal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER proposal_quotes_request BEFORE INSERT ON funding.proposal FOR EACH ROW EXECUTE FUNCTION funding.check_proposal();
CREATE CONSTRAINT TRIGGER proposal_within_request AFTER INSERT ON funding.proposal DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.cents::bigint > new.asked_cents) EXECUTE FUNCTION funding.check_above_request();

CREATE TABLE funding.questionnaire_copy (
  call_id uuid NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  envelope_id uuid,
  call jsonb,
  PRIMARY KEY (call_id),
  FOREIGN KEY (envelope_id) REFERENCES funding.envelope(id),
  CONSTRAINT questionnaire_copy_draft CHECK ((envelope_id IS NULL) = (call IS NULL))
);

CREATE TABLE funding.recovery (
  id uuid NOT NULL,
  application_id uuid NOT NULL,
  number integer NOT NULL,
  cents funding.cents NOT NULL,
  grounds text NOT NULL,
  reply_until date NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  calculation text,
  overpaid_cents bigint,
  parties jsonb,
  PRIMARY KEY (id),
  UNIQUE (application_id, number),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  CHECK (number > 0),
  CHECK (overpaid_cents >= 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.recovery FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.recovery_abandonment (
  recovery_id uuid NOT NULL,
  reasons text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (recovery_id),
  FOREIGN KEY (recovery_id) REFERENCES funding.recovery(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.recovery_abandonment FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER recovery_holds AFTER INSERT ON funding.recovery_abandonment FOR EACH ROW EXECUTE FUNCTION funding.check_recovery();

CREATE TABLE funding.recovery_claim (
  recovery_id uuid NOT NULL,
  version integer NOT NULL,
  cents funding.cents NOT NULL,
  reference text NOT NULL,
  grounds text NOT NULL,
  calculation text NOT NULL,
  appeal text NOT NULL,
  capacity text NOT NULL,
  due_on date NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  parties jsonb,
  signatory text,
  PRIMARY KEY (recovery_id, version),
  FOREIGN KEY (recovery_id) REFERENCES funding.recovery(id),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.recovery_claim FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER recovery_holds AFTER INSERT ON funding.recovery_claim FOR EACH ROW EXECUTE FUNCTION funding.check_recovery();

CREATE TABLE funding.recovery_entry (
  entry_id uuid NOT NULL,
  recovery_id uuid NOT NULL,
  PRIMARY KEY (entry_id),
  FOREIGN KEY (entry_id) REFERENCES funding.entry(id),
  FOREIGN KEY (recovery_id) REFERENCES funding.recovery(id)
);
CREATE INDEX recovery_entry_recovery ON funding.recovery_entry (recovery_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.recovery_entry FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER recovery_holds AFTER INSERT ON funding.recovery_entry FOR EACH ROW EXECUTE FUNCTION funding.check_recovery();

CREATE TABLE funding.recovery_reply (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  recovery_id uuid NOT NULL,
  said text NOT NULL,
  is_copied boolean NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (recovery_id) REFERENCES funding.recovery(id)
);
CREATE INDEX recovery_reply_recovery ON funding.recovery_reply (recovery_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.recovery_reply FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.referral (
  proposal_id uuid NOT NULL,
  envelope_id uuid NOT NULL,
  question text NOT NULL,
  note text NOT NULL,
  PRIMARY KEY (proposal_id),
  FOREIGN KEY (envelope_id) REFERENCES funding.committee(envelope_id),
  FOREIGN KEY (proposal_id) REFERENCES funding.proposal(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.referral FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.refusal_withdrawal (
  application_id uuid NOT NULL,
  round integer NOT NULL,
  reasons text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (application_id, round),
  FOREIGN KEY (application_id, round) REFERENCES funding.decision(application_id, round),
  CHECK (reasons <> '')
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.refusal_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER withdraws_a_refusal BEFORE INSERT ON funding.refusal_withdrawal FOR EACH ROW EXECUTE FUNCTION funding.check_refusal_withdrawal();

CREATE TABLE funding.reminder (
  application_id uuid NOT NULL,
  about text NOT NULL,
  stage text NOT NULL,
  on_day date NOT NULL,
  CONSTRAINT funding_reminded_once PRIMARY KEY (application_id, about, stage),
  FOREIGN KEY (application_id) REFERENCES funding.decision(first_of),
  CHECK (stage IN ('soon', 'late'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.reminder FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.report (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  kind text NOT NULL,
  tranche_id uuid,
  said text NOT NULL,
  spent_cents bigint,
  results jsonb NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  replies jsonb,
  costs jsonb,
  startups jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  FOREIGN KEY (tranche_id) REFERENCES funding.tranche(id),
  CHECK ((tranche_id IS NOT NULL) = (kind = 'tranche')),
  CHECK (kind IN ('tranche', 'progress', 'final')),
  CHECK (spent_cents >= 0)
);
CREATE INDEX report_application ON funding.report (application_id);
CREATE INDEX report_tranche ON funding.report (tranche_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.report FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.report_form (
  call_id uuid NOT NULL,
  questionnaire jsonb NOT NULL,
  measures jsonb,
  at timestamptz NOT NULL,
  PRIMARY KEY (call_id),
  FOREIGN KEY (call_id) REFERENCES funding.call(id)
);

CREATE TABLE funding.report_review (
  report_id uuid NOT NULL,
  outcome text NOT NULL,
  reasons text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (report_id),
  FOREIGN KEY (report_id) REFERENCES funding.report(id),
  CHECK (outcome IN ('accepted', 'returned'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.report_review FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.report_waiver (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  reasons text,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  reopening_reasons text,
  reopened_report_id uuid,
  yearly_report_on date,
  terms_version integer,
  PRIMARY KEY (seq),
  CONSTRAINT report_reopened_once UNIQUE (reopened_report_id),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  FOREIGN KEY (reopened_report_id) REFERENCES funding.report(id),
  CONSTRAINT reopening_waives_nothing CHECK (reasons IS NULL OR reopening_reasons IS NULL),
  CHECK (reasons <> ''),
  CHECK (reopening_reasons <> ''),
  CONSTRAINT yearly_report_has_terms CHECK ((yearly_report_on IS NULL) = (terms_version IS NULL))
);
CREATE INDEX report_waiver_application ON funding.report_waiver (application_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.report_waiver FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.request (
  id uuid NOT NULL,
  application_id uuid NOT NULL,
  number integer NOT NULL,
  reason text NOT NULL,
  item text,
  about text,
  clock text,
  state text NOT NULL,
  due date,
  resolution text,
  resolved_at timestamptz,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (application_id, number),
  FOREIGN KEY (application_id) REFERENCES funding.application(id),
  CHECK ((state = 'resolved') = (resolution IS NOT NULL) AND (resolution IS NULL) = (resolved_at IS NULL)),
  CHECK (number > 0),
  CHECK (reason IN ('question', 'incorrect', 'incomplete', 'outdated', 'missing', 'message')),
  CHECK (resolution IN ('modification', 'explanation', 'withdrawn')),
  CHECK (state IN ('asked', 'answered', 'resolved'))
);

CREATE TABLE funding.request_turn (
  id uuid NOT NULL,
  request_id uuid NOT NULL,
  number integer NOT NULL,
  kind text NOT NULL,
  said text NOT NULL,
  version integer,
  due date,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (request_id, number),
  FOREIGN KEY (request_id) REFERENCES funding.request(id),
  CHECK ((kind = 'corrected') = (version IS NOT NULL)),
  CHECK (kind IN ('asked', 'explained', 'corrected', 'resolved')),
  CHECK (number > 0),
  CHECK (length(said) <= 5000),
  CHECK (version > 1)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.request_turn FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.resending (
  order_id uuid NOT NULL,
  former_file_id uuid NOT NULL,
  file_id uuid NOT NULL,
  CONSTRAINT order_resent_once PRIMARY KEY (order_id, former_file_id),
  FOREIGN KEY (file_id) REFERENCES funding.payment_file(id),
  FOREIGN KEY (former_file_id) REFERENCES funding.payment_file(id),
  FOREIGN KEY (order_id) REFERENCES funding.sending(order_id),
  CHECK (file_id <> former_file_id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.resending FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.sending (
  order_id uuid NOT NULL,
  file_id uuid NOT NULL,
  CONSTRAINT order_sent_once PRIMARY KEY (order_id),
  FOREIGN KEY (file_id) REFERENCES funding.payment_file(id),
  FOREIGN KEY (order_id) REFERENCES funding.approval(order_id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.sending FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER sent_once BEFORE INSERT ON funding.sending FOR EACH ROW EXECUTE FUNCTION funding.check_sent_once();

CREATE TABLE funding.signed_copy (
  application_id uuid NOT NULL,
  number integer NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (application_id, number),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  CHECK (number > 0)
);
CREATE TRIGGER signed_copy_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.signed_copy FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.signed_copy_review (
  application_id uuid NOT NULL,
  number integer NOT NULL,
  rank integer NOT NULL,
  outcome text NOT NULL,
  reasons text,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (application_id, number, rank),
  FOREIGN KEY (application_id, number) REFERENCES funding.signed_copy(application_id, number),
  CHECK (reasons IS NOT NULL OR outcome = 'accepted'),
  CHECK (outcome IN ('accepted', 'rejected', 'reopened')),
  CHECK (rank > 0)
);
CREATE TRIGGER signed_copy_review_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.signed_copy_review FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.startup_list (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  startups jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id)
);
CREATE INDEX startup_list_application ON funding.startup_list (application_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.startup_list FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.statement (
  id uuid NOT NULL,
  iban text NOT NULL,
  standing text NOT NULL,
  reference text NOT NULL,
  closes_on date NOT NULL,
  opening_cents bigint NOT NULL,
  closing_cents bigint NOT NULL,
  print text NOT NULL,
  file_sha256 text NOT NULL,
  at timestamptz NOT NULL,
  format text NOT NULL DEFAULT 'camt.053',
  PRIMARY KEY (id),
  CONSTRAINT statement_recorded_once UNIQUE (print),
  CONSTRAINT statement_says_one_thing UNIQUE (iban, reference, closes_on),
  CHECK (format IN ('camt.053', 'cfonb120')),
  CHECK (standing IN ('real', 'rehearsal'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.statement FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.statement_line (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  statement_id uuid NOT NULL,
  cents bigint NOT NULL,
  on_day date NOT NULL,
  end_to_end_id text,
  bank_references jsonb NOT NULL,
  label text NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (statement_id) REFERENCES funding.statement(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.statement_line FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.tranche (
  id uuid NOT NULL,
  proposal_id uuid NOT NULL,
  rank integer NOT NULL,
  cents funding.cents NOT NULL,
  due_on date NOT NULL,
  condition text NOT NULL,
  basis text,
  PRIMARY KEY (id),
  UNIQUE (proposal_id, rank),
  FOREIGN KEY (proposal_id) REFERENCES funding.proposal(id),
  CHECK (basis IN ('signature', 'report', 'final'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.tranche FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER tranche_within_terms AFTER INSERT ON funding.tranche FOR EACH ROW EXECUTE FUNCTION funding.check_tranche();

CREATE TABLE funding.turnover (
  envelope_id uuid NOT NULL,
  grain text NOT NULL,
  starts_on date NOT NULL,
  account text NOT NULL,
  cents bigint NOT NULL,
  PRIMARY KEY (envelope_id, grain, starts_on, account),
  CHECK (grain IN ('month', 'day'))
);
CREATE TRIGGER not_by_hand BEFORE INSERT OR DELETE OR UPDATE OR TRUNCATE ON funding.turnover FOR EACH STATEMENT WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE funding.valuation (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  cents bigint NOT NULL,
  method text NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (application_id) REFERENCES funding.agreement(application_id),
  CHECK (cents >= 0)
);
CREATE INDEX valuation_application ON funding.valuation (application_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON funding.valuation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE VIEW funding.leg AS
 SELECT move.kind,
    move.side,
    account.name AS account,
    account.scope,
        CASE account.name
            WHEN move.debit THEN 1
            ELSE '-1'::integer
        END AS sign
   FROM funding.move
     JOIN funding.account ON account.name = move.credit OR account.name = move.debit;

CREATE VIEW funding.line AS
 SELECT entry.id AS entry_id,
        CASE leg.side
            WHEN 'own'::text THEN entry.envelope_id
            ELSE entry.counterpart_id
        END AS envelope_id,
    entry.award_id,
    entry.tranche_id,
    entry.on_day,
    leg.account,
    leg.scope,
    leg.sign * entry.signed_cents AS cents
   FROM funding.entry
     JOIN funding.leg USING (kind);

CREATE VIEW funding.standing_decision AS
 SELECT application_id,
    outcome,
    envelope_id,
    proposal_id,
    act,
    reasons,
    vote,
    on_day,
    at,
    round,
    first_of
   FROM funding.decision
  WHERE NOT (EXISTS ( SELECT
           FROM funding.refusal_withdrawal withdrawal
          WHERE withdrawal.application_id = decision.application_id AND withdrawal.round = decision.round));

CREATE VIEW funding.stated_link AS
 SELECT COALESCE(version.content ->> 'legalUnit'::text, "left"(a.siret, 9)) AS unit,
    linked.linked,
    a.on_day
   FROM funding.application a
     LEFT JOIN LATERAL ( SELECT application_version.content
           FROM funding.application_version
          WHERE application_version.application_id = a.id
          ORDER BY application_version.version DESC
         LIMIT 1) version ON true
     LEFT JOIN LATERAL ( SELECT de_minimis_basis.added,
            de_minimis_basis.excluded
           FROM funding.de_minimis_basis
          WHERE de_minimis_basis.application_id = a.id
          ORDER BY de_minimis_basis.seq DESC
         LIMIT 1) basis ON true
     CROSS JOIN LATERAL unnest(basis.added || string_to_array(
        CASE
            WHEN version.content IS NULL THEN a.linked_sirens
            ELSE version.content ->> 'linkedSirens'::text
        END, ' '::text)) linked(linked)
  WHERE (a.id = ANY ((ARRAY( SELECT application.id
           FROM funding.application
          WHERE application.linked_sirens IS NOT NULL
        UNION
         SELECT application_version.application_id
           FROM funding.application_version
          WHERE (application_version.content ->> 'linkedSirens'::text) IS NOT NULL
        UNION
         SELECT de_minimis_basis.application_id
           FROM funding.de_minimis_basis
          WHERE de_minimis_basis.added <> '{}'::text[])))) AND (EXISTS ( SELECT
           FROM funding.decision
          WHERE decision.application_id = a.id AND decision.outcome = 'awarded'::text)) AND (linked.linked <> ALL (COALESCE(basis.excluded, '{}'::text[])));

CREATE VIEW funding.terms AS
 SELECT decision.application_id,
    0 AS number,
    decision.proposal_id,
    '-infinity'::date AS since
   FROM funding.decision
  WHERE decision.outcome = 'awarded'::text
UNION ALL
 SELECT amendment_decision.application_id,
    amendment_decision.number,
    amendment_decision.proposal_id,
    amendment_decision.on_day AS since
   FROM funding.amendment_decision
  WHERE amendment_decision.number IS NOT NULL;

CREATE OR REPLACE FUNCTION funding.amended_ceiling(award uuid, named uuid, moved_on date)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
AS $function$
begin
  if moved_on < (select max(since) from funding.terms where application_id = award) then raise exception 'AMENDED_SINCE'; end if;
  return funding.ceiling_on(award, named, 'infinity');
end $function$;

CREATE OR REPLACE FUNCTION funding.amended_organisation(award uuid)
 RETURNS uuid
 LANGUAGE plpgsql
 STABLE
AS $function$
begin
  return (
    select organisation_id from funding.amendment_decision as decided join funding.amendment using (proposal_id)
    where decided.application_id = award and number is not null order by number desc limit 1);
end $function$;

CREATE OR REPLACE FUNCTION funding.book()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
declare touched record;
begin
  -- An older snapshot would not see a closing committed while it waited.
  if current_setting('transaction_isolation') <> 'read committed' then raise exception 'READ_COMMITTED_ONLY'; end if;
  -- One order for everybody: two transfers in opposite directions wait for each other instead of dying together.
  perform from funding.envelope where id = any (array(select unnest(array[envelope_id, counterpart_id]) from added))
  order by id for no key update;
  if exists (select from added where on_day <= (select max(through) from funding.closing where envelope_id in (added.envelope_id, counterpart_id)))
    then raise exception 'PERIOD_CLOSED'; end if;
  if exists (
    select from added where counterpart_id is not null
      and (select count(distinct standing) from funding.envelope where id in (envelope_id, counterpart_id)) > 1
  ) then raise exception 'OTHER_BOOKS'; end if;
  perform funding.check_entry(row(added.*)::funding.entry) from added where kind = 'validation' or resolves is not null or reverses is not null;

  insert into funding.balance
  select holder_id, account, cents + coalesce((select cents from funding.balance where holder_id = moved.holder_id and account = moved.account), 0)
  from (
    select holder_id, account, sum(sign * signed_cents) as cents
    from added join funding.leg using (kind), unnest(case
      when scope = 'award' then array[envelope_id, award_id, tranche_id]
      when side = 'own' then array[envelope_id] else array[counterpart_id] end) as holder_id
    where holder_id is not null group by 1, 2
  ) as moved
  on conflict (holder_id, account) do update set cents = excluded.cents;

  insert into funding.turnover
  select case side when 'own' then envelope_id else counterpart_id end, grain, date_trunc(grain, on_day::timestamp)::date, account, sum(sign * signed_cents)
  from added join funding.leg using (kind), unnest(array['month', 'day']) as grain group by 1, 2, 3, 4
  on conflict (envelope_id, grain, starts_on, account) do update set cents = turnover.cents + excluded.cents;

  -- A tranche of other terms than those decided, or of another award, has a ceiling of nothing.
  if exists (
    select from (
      select award_id, tranche_id, min(on_day) filter (where kind in ('commitment', 'decommitment')) as since
      from added where tranche_id is not null group by 1, 2
    ) as one
    where (select sum(cents) from funding.balance where holder_id = tranche_id) > coalesce(
      (select funding.amended_ceiling(award_id, tranche_id, since) from funding.amendment_decision where application_id = award_id and number = 1),
      (select cents from funding.tranche join funding.decision using (proposal_id) where id = tranche_id and application_id = award_id), -1)
  ) then raise exception 'OVER_TRANCHE'; end if;

  -- An entry dated before others must hold on its own day, and on each day since.
  for touched in select one as id, min(on_day) as since from added, unnest(array[envelope_id, counterpart_id]) as one where one is not null group by 1 loop
    continue when not exists (select from funding.turnover where envelope_id = touched.id and grain = 'day' and starts_on > touched.since);
    if exists (
      select from (
        select sum(cents) over (partition by account order by starts_on) as held
        from funding.turnover where envelope_id = touched.id and grain = 'day' and account in ('available', 'credits')
        union all
        select sum(cents) over (partition by holder_id, account order by on_day)
        from funding.line, unnest(array[award_id, tranche_id]) as holder_id
        where award_id = any (array(select award_id from added where envelope_id = touched.id)) and scope = 'award' and holder_id is not null
        union all
        select coalesce(
            (select funding.ceiling_on(award_id, tranche_id, entry.on_day) from funding.amendment_decision where application_id = award_id and number = 1),
            (select cents from funding.tranche where id = tranche_id))
          - sum(case kind when 'commitment' then signed_cents else -signed_cents end) over (partition by tranche_id order by on_day)
        from funding.entry
        where award_id = any (array(select award_id from added where envelope_id = touched.id)) and kind in ('commitment', 'decommitment')
      ) as past where held < 0
    ) then raise exception 'OVERDRAWN_THAT_DAY'; end if;
  end loop;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION funding.ceiling_on(award uuid, named uuid, day date)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
AS $function$
declare place integer := (select rank from funding.tranche where id = named);
begin
  if named is distinct from (
    select id from funding.terms join funding.tranche using (proposal_id) where application_id = award and rank = place order by number limit 1
  ) then return -1; end if;
  return coalesce((
    select cents from funding.tranche where rank = place
      and proposal_id = (select proposal_id from funding.terms where application_id = award and since <= day order by number desc limit 1)), 0);
end $function$;

CREATE OR REPLACE FUNCTION funding.check_above_request()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (select from funding.amendment where proposal_id = new.id) then
    raise exception 'OVER_ASKED' using errcode = 'check_violation', constraint = 'proposal_check';
  end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_amendment()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if new.number is null then return new; end if;
  perform from funding.envelope
  where id = (select envelope_id from funding.decision where application_id = new.application_id and outcome = 'awarded') for no key update;
  if new.number - 1 is distinct from (select max(number) from funding.terms where application_id = new.application_id)
    or exists (select from funding.terms where application_id = new.application_id and (since > new.on_day or proposal_id = new.proposal_id))
    or exists (select from funding.entry where award_id = new.application_id and on_day > new.on_day and kind in ('commitment', 'decommitment'))
    then raise exception 'AMENDMENT_OUT_OF_ORDER'; end if;
  if new.vote is null and exists (
    select from funding.application join funding.call on call.id = call_id
    where application.id = new.application_id and rules -> 'demands' ? 'committee'
  ) then raise exception 'NO_VOTE'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_amendment_booked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (
    select from funding.terms join funding.tranche using (proposal_id), funding.ceiling_on(application_id, id, 'infinity') as allowed
    where application_id = new.application_id and allowed >= 0
      and allowed <> (select coalesce(sum(cents), 0) from funding.balance where holder_id = id)
  ) or (select cents from funding.proposal where id = new.proposal_id)
    is distinct from (select sum(cents) from funding.tranche where proposal_id = new.proposal_id)
    then raise exception 'AMENDMENT_NOT_BOOKED'; end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_application()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare v_rules jsonb;
begin
  select rules into v_rules from funding.call where id = new.call_id and new.call_version = 1
  union all select rules from funding.call_version where call_id = new.call_id and version = new.call_version;
  if v_rules is null and new.call_version > 1 then raise exception 'UNKNOWN_CALL_VERSION'; end if;
  if new.asked_cents > (v_rules -> 'tracks' -> new.track ->> 'maxCents')::bigint
    or new.asked_cents::numeric * 10000 > new.cost_cents * (v_rules ->> 'costShareMax')::numeric
  then raise exception 'OVER_THE_CALL'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_approval()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (
    select from funding.entry join funding.bank_account as account on account.application_id = entry.award_id
    where entry.id = new.order_id and kind = 'order' and account.id = new.account_id
      and new.person_id not in (entry.person_id, account.given_by)
  ) then raise exception 'FOUR_EYES'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_closing()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  -- Entries under way end first.
  perform from funding.envelope where id = new.envelope_id for no key update;
  if exists (select from funding.closing where envelope_id = new.envelope_id and through >= new.through)
    then raise exception 'PERIOD_CLOSED'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_correction()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare v_rules jsonb; v_asked bigint := new.content ->> 'askedCents';
begin
  select coalesce(later.rules, call.rules) into v_rules
  from funding.application join funding.call on call.id = application.call_id
  left join funding.call_version as later on later.call_id = call.id and later.version = application.call_version
  where application.id = new.application_id;
  if v_asked > (v_rules -> 'tracks' -> (new.content ->> 'track')::integer ->> 'maxCents')::bigint
    or v_asked::numeric * 10000 > (new.content ->> 'costCents')::numeric * (v_rules ->> 'costShareMax')::numeric
  then raise exception 'OVER_THE_CALL'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_cost_review()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (
    select from funding.report join funding.report_review on report_id = id
    where id = new.report_id and outcome = 'accepted'
      and spent_cents >= (select coalesce(sum((line ->> 'cents')::bigint), 0) from jsonb_array_elements(new.rejections) as line)
  ) then raise exception 'OVER_CLAIMED'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_entry(e funding.entry)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
declare other funding.entry;
begin
  if e.reverses is not null then
    select * into other from funding.entry where id = e.reverses;
    if other.reverses is not null then raise exception 'REVERSAL_OF_REVERSAL'; end if;
    if (e.kind, e.envelope_id, e.counterpart_id, e.award_id, e.tranche_id, e.cents, e.resolves) is distinct from
      (other.kind, other.envelope_id, other.counterpart_id, other.award_id, other.tranche_id, other.cents, other.resolves)
      then raise exception 'NOT_ITS_MIRROR'; end if;
    if e.on_day < other.on_day then raise exception 'BEFORE_ITS_CAUSE'; end if;
  elsif e.resolves is not null then
    select * into other from funding.entry where id = e.resolves;
    if (other.kind, other.tranche_id, other.cents) is distinct from ('order', e.tranche_id, e.cents) then raise exception 'NOT_ITS_MIRROR'; end if;
    if e.on_day < other.on_day then raise exception 'BEFORE_ITS_CAUSE'; end if;
    if e.cents < any (select sum(signed_cents) over (order by on_day) from funding.entry where resolves = e.resolves)
      then raise exception 'ORDER_SETTLED'; end if;
    if e.kind = 'payment' and not exists (select from funding.approval where order_id = e.resolves) then raise exception 'FOUR_EYES'; end if;
  elsif not exists (
    select from funding.report join funding.report_review on report_id = id
    where (tranche_id = e.tranche_id or kind = 'final') and application_id = e.award_id and outcome = 'accepted'
  ) then
    if not exists (select from funding.agreement where application_id = e.award_id) or not exists (
      select from funding.terms join funding.tranche using (proposal_id)
      where application_id = e.award_id and basis = 'signature' and rank = (select rank from funding.tranche where id = e.tranche_id)
    ) then raise exception 'CONDITION_NOT_MET'; end if;
  end if;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_later_decision()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (select from funding.refusal_withdrawal where application_id = new.application_id and round = new.round - 1)
    then raise exception 'ALREADY_DECIDED'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_past_payment()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if new.reverses is null and not exists (
    select from funding.imported_payment where entry_key = new.key and application_id = new.award_id and cents = new.cents
  ) then raise exception 'FOUR_EYES'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_proposal()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if new.asked_cents <> coalesce(
    (select (content ->> 'askedCents')::bigint from funding.application_version
      where application_id = new.application_id order by version desc limit 1),
    (select asked_cents from funding.application where id = new.application_id))
  then raise exception 'NOT_THE_AMOUNT_ASKED' using errcode = 'foreign_key_violation',
    constraint = 'proposal_application_id_asked_cents_fkey'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_recovery()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare notice funding.recovery; claim funding.recovery_claim; settled bigint;
begin
  select * into notice from funding.recovery where id = new.recovery_id;
  perform from funding.envelope
  where id = (select envelope_id from funding.decision where application_id = notice.application_id and outcome = 'awarded') for no key update;
  select * into claim from funding.recovery_claim where recovery_id = notice.id order by version desc limit 1;
  if claim.on_day <= notice.reply_until and not exists (select from funding.recovery_reply where recovery_id = notice.id)
    then raise exception 'REPLY_AWAITED'; end if;
  if claim.cents > notice.cents then raise exception 'OVER_NOTICE'; end if;
  if exists (
    select from funding.recovery_entry join funding.entry on id = entry_id
    where recovery_id = notice.id
      and (award_id is distinct from notice.application_id or kind not in ('repayment', 'write_off') or reverses is not null
        or kind = 'write_off' and claim.cents is null)
  ) then raise exception 'NOT_A_RECEIPT'; end if;
  select sum(cents) into settled from funding.recovery_entry join funding.entry on id = entry_id
  where recovery_id = notice.id and not exists (select from funding.entry as other where other.reverses = entry.id);
  if settled > coalesce(claim.cents, notice.cents) or settled > 0 and exists (select from funding.recovery_abandonment where recovery_id = notice.id)
    then raise exception 'OVER_CLAIM'; end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_refusal_withdrawal()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (select from funding.decision where application_id = new.application_id and round = new.round and outcome = 'refused')
    then raise exception 'NOT_A_REFUSAL'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_sent_once()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform from funding.envelope where id = (select envelope_id from funding.entry where id = new.order_id) for no key update;
  if tg_table_name = 'certificate' and exists (select from funding.sending where order_id = new.order_id)
    or tg_table_name = 'sending' and exists (select from funding.certificate where order_id = new.order_id)
    then raise exception 'ALREADY_SENT'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_terms_stand()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (
    select from funding.application_version where application_id = new.application_id
      and (content ->> 'lapsedTerms')::integer >= (select version from funding.proposal where id = new.proposal_id)
  ) then raise exception 'TERMS_LAPSED'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION funding.check_tranche()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if (select sum(cents) from funding.tranche where proposal_id = new.proposal_id) > (select cents from funding.proposal where id = new.proposal_id)
    then raise exception 'OVER_TERMS'; end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION funding.linked_units(p_units text[], p_organisation uuid, p_day date)
 RETURNS text[]
 LANGUAGE plpgsql
 STABLE
AS $function$
declare
  v_units text[] := p_units;
  v_actors uuid[] := array(select register.survivor(actor_id) from register.applicant_link
    where organisation_id = p_organisation and state = 'confirmed');
  v_size integer := -1;
begin
  while v_size <> cardinality(v_units) + cardinality(v_actors) loop
    v_size := cardinality(v_units) + cardinality(v_actors);
    v_actors := array(
      select unnest(v_actors)
      union select coalesce(survivor_id, id) from register.actor where siren = any(v_units)
      union select other.id from (
          select to_id as id, type, until_date, from_id as known from register.standing_relation where from_id = any(v_actors)
          union all select from_id, type, until_date, to_id from register.standing_relation where to_id = any(v_actors)) as other
        where (type = 'became' or type = 'subsidiary_of'
            and coalesce(until_date collate "C" >= left(to_char(p_day, 'YYYY-MM-DD'), length(until_date)), true))
          and not exists (select from register.actor where id in (other.id, other.known) and kind = 'public_body'));
    v_units := array(
      select unit from (
        select unnest(v_units) as unit
        union select siren from register.actor where id = any(v_actors) or survivor_id = any(v_actors)
        union select left(a.siret, 9) from register.applicant_link as link
          join funding.application as a on a.organisation_id = link.organisation_id
          where link.actor_id = any(v_actors) and link.state = 'confirmed'
            and exists (select from funding.decision where application_id = a.id and outcome = 'awarded')
        union select unnest(array[unit, linked]) from funding.stated_link
          where (unit = any(v_units) or linked = any(v_units)) and on_day >= p_day - interval '3 years') as found
      where unit is not null);
  end loop;
  return v_units;
end $function$;
