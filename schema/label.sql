-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE label.advice (
  id uuid NOT NULL,
  session_candidature_id uuid NOT NULL,
  version integer NOT NULL,
  content jsonb NOT NULL,
  sha256 text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  document_version smallint,
  PRIMARY KEY (id),
  CONSTRAINT advice_once UNIQUE (session_candidature_id),
  FOREIGN KEY (session_candidature_id, version) REFERENCES label.advice_version(session_candidature_id, version),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER advice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.advice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.advice_version (
  session_candidature_id uuid NOT NULL,
  version integer NOT NULL,
  outcome text,
  synthesis text NOT NULL,
  points jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT advice_version_once PRIMARY KEY (session_candidature_id, version),
  FOREIGN KEY (session_candidature_id) REFERENCES label.session_candidature(id),
  CHECK (outcome IN ('favourable', 'favourable_with_reservations', 'back_to_co_construction', 'unfavourable')),
  CHECK (version > 0)
);
CREATE TRIGGER advice_version_final BEFORE INSERT ON label.advice_version FOR EACH ROW EXECUTE FUNCTION label.refuse_given_advice();
CREATE TRIGGER advice_version_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.advice_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.announcement (
  candidature_id uuid NOT NULL,
  draft jsonb NOT NULL,
  published jsonb,
  published_at timestamptz,
  personal_supporters integer,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK ((published IS NULL) = (published_at IS NULL)),
  CHECK (personal_supporters >= 0)
);

CREATE TABLE label.answer (
  candidature_id uuid NOT NULL,
  question text NOT NULL,
  text text NOT NULL DEFAULT '',
  blank_reason text,
  readiness text NOT NULL,
  version integer NOT NULL,
  edited_by uuid NOT NULL,
  edited_at timestamptz NOT NULL,
  syntax smallint,
  CONSTRAINT answer_once PRIMARY KEY (candidature_id, question),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (blank_reason <> ''),
  CHECK (readiness IN ('in_progress', 'ready')),
  CHECK (syntax = 2),
  CHECK (version > 0),
  CONSTRAINT blank_or_written CHECK (blank_reason IS NULL OR text = '')
);

CREATE TABLE label.answer_revision (
  candidature_id uuid NOT NULL,
  question text NOT NULL,
  version integer NOT NULL,
  text text NOT NULL,
  blank_reason text,
  readiness text NOT NULL,
  edited_by uuid NOT NULL,
  edited_at timestamptz NOT NULL,
  syntax smallint,
  CONSTRAINT answer_revision_once PRIMARY KEY (candidature_id, question, version),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (syntax = 2),
  CHECK (version > 0)
);
CREATE TRIGGER answer_revision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.answer_revision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.appeal (
  id uuid NOT NULL,
  decision_id uuid NOT NULL,
  standing text NOT NULL,
  text text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (decision_id) REFERENCES label.decision_act(decision_id),
  CHECK (standing IN ('in_time', 'out_of_time')),
  CHECK (length(btrim(text)) >= 1 AND length(btrim(text)) <= 20000)
);
CREATE INDEX appeal_decision ON label.appeal (decision_id);
CREATE UNIQUE INDEX appeal_once ON label.appeal (decision_id) WHERE standing = 'in_time';
CREATE TRIGGER appeal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.appeal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.appeal_answer (
  appeal_id uuid NOT NULL,
  answer text NOT NULL,
  reasons text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT appeal_answered_once PRIMARY KEY (appeal_id),
  FOREIGN KEY (appeal_id) REFERENCES label.appeal(id),
  CHECK (answer IN ('upheld', 'dismissed')),
  CHECK (length(btrim(reasons)) >= 1 AND length(btrim(reasons)) <= 20000)
);
CREATE TRIGGER appeal_answer_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.appeal_answer FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.approval_chain (
  id uuid NOT NULL,
  call text,
  version integer NOT NULL,
  steps jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT approval_chain_version UNIQUE NULLS NOT DISTINCT (call, version),
  CHECK (call ~ '^[a-z0-9-]+$'),
  CHECK (version > 0)
);
CREATE TRIGGER approval_chain_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.approval_chain FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.assignment (
  id uuid NOT NULL,
  session_id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  expert_id uuid NOT NULL,
  why_fr text NOT NULL,
  why_en text NOT NULL,
  seed integer,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (session_id) REFERENCES label.session(id),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL)),
  CHECK (ended_why IN ('conflict', 'removed', 'declined'))
);
CREATE INDEX assignment_candidature ON label.assignment (candidature_id);
CREATE INDEX assignment_expert ON label.assignment (expert_id);
CREATE UNIQUE INDEX assignment_once ON label.assignment (session_id, candidature_id, expert_id) WHERE ended_at IS NULL;

CREATE TABLE label.assignment_end (
  assignment_id uuid NOT NULL,
  reason text NOT NULL,
  PRIMARY KEY (assignment_id),
  FOREIGN KEY (assignment_id) REFERENCES label.assignment(id),
  CHECK (length(btrim(reason)) >= 1 AND length(btrim(reason)) <= 2000)
);

CREATE TABLE label.audit (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  before jsonb,
  after jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL)),
  CHECK (ended_why IN ('confirmed', 'not_confirmed'))
);
CREATE UNIQUE INDEX audit_open_once ON label.audit (candidature_id) WHERE ended_at IS NULL;

CREATE TABLE label.audit_finding (
  id uuid NOT NULL,
  audit_id uuid NOT NULL,
  commitment_id uuid NOT NULL,
  said text NOT NULL,
  delivery_id uuid,
  url text,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (audit_id) REFERENCES label.audit(id),
  FOREIGN KEY (delivery_id) REFERENCES label.delivery(id),
  CHECK (btrim(said) <> ''),
  CHECK (url ~ '^https?://'),
  CONSTRAINT finding_one_evidence CHECK (num_nonnulls(delivery_id, url) <= 1)
);
CREATE INDEX audit_finding_audit ON label.audit_finding (audit_id, at);
CREATE TRIGGER audit_finding_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.audit_finding FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.audit_measure (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  audit_id uuid NOT NULL,
  indicator text NOT NULL,
  figure jsonb,
  reason text,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (audit_id) REFERENCES label.audit(id),
  CHECK (btrim(reason) <> '')
);
CREATE INDEX audit_measure_audit ON label.audit_measure (audit_id, seq);
CREATE TRIGGER audit_measure_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.audit_measure FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.candidature (
  id uuid NOT NULL,
  slug text NOT NULL,
  edition_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  carrier text NOT NULL,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  about_fr text NOT NULL,
  about_en text NOT NULL,
  standing text NOT NULL,
  state text NOT NULL,
  version integer NOT NULL DEFAULT 0,
  added_at timestamptz NOT NULL,
  since timestamptz,
  clock_from timestamptz,
  sought text NOT NULL GENERATED ALWAYS AS (translate(lower((((title_fr || ' ') || title_en) || ' ') || carrier), 'àâäáçéèêëíîïìñóôöòúùûüÿ’', 'aaaaceeeeiiiinoooouuuuy''')),
  known_from text NOT NULL DEFAULT 'opening',
  variant text,
  city text,
  country text,
  gets_reminder boolean NOT NULL DEFAULT true,
  PRIMARY KEY (id),
  CONSTRAINT candidature_slug UNIQUE (slug),
  FOREIGN KEY (edition_id) REFERENCES label.edition(id),
  CONSTRAINT candidature_abroad_whole CHECK ((city IS NULL) = (country IS NULL)),
  CHECK (length(btrim(city)) >= 1 AND length(btrim(city)) <= 150),
  CHECK (country ~ '^[A-Z]{2}$'),
  CHECK (known_from IN ('opening', 'deposit', 'never')),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('historical', 'rehearsal', 'real')),
  CHECK (variant ~ '^[a-z0-9-]{1,60}$')
);
CREATE INDEX candidature_organisation ON label.candidature (organisation_id);
CREATE INDEX candidature_summary_waits ON label.candidature (id) WHERE state = 'summary_received';

CREATE TABLE label.candidature_identity (
  candidature_id uuid NOT NULL,
  version integer NOT NULL,
  sirens text[] NOT NULL,
  territories text[] NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid,
  mandate_id uuid,
  CONSTRAINT candidature_identity_version PRIMARY KEY (candidature_id, version),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (version > 0)
);
CREATE TRIGGER candidature_identity_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.candidature_identity FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.candidature_territory (
  candidature_id uuid NOT NULL,
  kind text NOT NULL,
  code text NOT NULL,
  CONSTRAINT candidature_territory_once PRIMARY KEY (candidature_id, code),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (code ~ '^[0-9AB]{2,9}$'),
  CHECK (kind IN ('commune', 'epci', 'department'))
);
CREATE TRIGGER candidature_territory_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.candidature_territory FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.candidature_transition (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  number integer NOT NULL,
  from_state text,
  event text NOT NULL,
  to_state text NOT NULL,
  actor text NOT NULL,
  at timestamptz,
  known_date text,
  date_fr text,
  date_en text,
  basis_fr text NOT NULL,
  basis_en text NOT NULL,
  mark text,
  sources jsonb NOT NULL DEFAULT '[]'::jsonb,
  details jsonb NOT NULL DEFAULT '{}'::jsonb,
  person_id uuid,
  mandate_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT transition_number UNIQUE (candidature_id, number),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (actor IN ('carrier', 'mission', 'committee', 'state', 'clock')),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CHECK (number > 0)
);
CREATE TRIGGER transition_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.candidature_transition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.confidentiality_promise (
  expert_id uuid NOT NULL,
  text_version integer NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT confidentiality_promised_once PRIMARY KEY (expert_id, text_version),
  CHECK (text_version > 0)
);
CREATE TRIGGER confidentiality_promise_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.confidentiality_promise FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.conflict (
  id uuid NOT NULL,
  expert_id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  origin text NOT NULL,
  ground text NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid,
  mandate_id uuid,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (ground IN ('organisation', 'territory', 'past_mandate', 'letter', 'funder', 'other')),
  CHECK (origin IN ('declared_by_expert', 'declared_by_candidate', 'computed', 'imposed')),
  CHECK (length(btrim(reason)) >= 1 AND length(btrim(reason)) <= 2000)
);
CREATE INDEX conflict_candidature ON label.conflict (candidature_id);
CREATE INDEX conflict_expert ON label.conflict (expert_id, candidature_id);
CREATE TRIGGER conflict_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.conflict FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.conflict_declaration (
  id uuid NOT NULL,
  expert_id uuid,
  candidature_id uuid,
  named text NOT NULL,
  siren text,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK ((expert_id IS NULL) <> (candidature_id IS NULL)),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL)),
  CHECK (length(btrim(named)) >= 1 AND length(btrim(named)) <= 200),
  CHECK (length(btrim(reason)) >= 1 AND length(btrim(reason)) <= 2000),
  CHECK (siren ~ '^[0-9]{9}$')
);
CREATE UNIQUE INDEX conflict_declared_once ON label.conflict_declaration (COALESCE(expert_id, candidature_id), lower(named)) WHERE ended_at IS NULL;

CREATE TABLE label.conflict_end (
  conflict_id uuid NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid,
  mandate_id uuid,
  CONSTRAINT conflict_ended_once PRIMARY KEY (conflict_id),
  FOREIGN KEY (conflict_id) REFERENCES label.conflict(id),
  CHECK (length(btrim(reason)) >= 1 AND length(btrim(reason)) <= 2000)
);
CREATE TRIGGER conflict_end_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.conflict_end FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.contact (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  contact_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);
CREATE UNIQUE INDEX contact_one_at_a_time ON label.contact (candidature_id) WHERE ended_at IS NULL;

CREATE TABLE label.council_note (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  council text NOT NULL,
  project text NOT NULL,
  pledges jsonb NOT NULL,
  council_id uuid,
  sent jsonb,
  sent_at timestamptz,
  settled_at timestamptz,
  owners jsonb,
  written jsonb,
  PRIMARY KEY (id),
  CONSTRAINT council_note_once UNIQUE (candidature_id, council),
  CONSTRAINT council_note_sent_once UNIQUE (candidature_id, council_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK ((council_id IS NULL) = (sent IS NULL) AND (sent IS NULL) = (sent_at IS NULL)),
  CHECK (council <> '')
);

CREATE TABLE label.council_request (
  candidature_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT council_request_once PRIMARY KEY (candidature_id, organisation_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);
CREATE TRIGGER council_request_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.council_request FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.counted_figure (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);
CREATE INDEX counted_figure_candidature ON label.counted_figure (candidature_id);
CREATE TRIGGER counted_figure_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.counted_figure FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.deadline (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  kind text NOT NULL,
  due date NOT NULL,
  act text,
  at timestamptz NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL)),
  CHECK (ended_why IN ('answered', 'acted', 'moot')),
  CHECK (kind IN ('trial_end', 'period_end', 'renewal_end', 'reply_end'))
);
CREATE INDEX deadline_due ON label.deadline (due) WHERE ended_at IS NULL;
CREATE UNIQUE INDEX deadline_open_once ON label.deadline (candidature_id, kind) WHERE ended_at IS NULL;

CREATE TABLE label.deadline_reminder (
  deadline_id uuid NOT NULL,
  remind_on date NOT NULL,
  who text[] NOT NULL,
  sent_at timestamptz,
  CONSTRAINT deadline_reminder_once PRIMARY KEY (deadline_id, remind_on),
  FOREIGN KEY (deadline_id) REFERENCES label.deadline(id)
);
CREATE INDEX deadline_reminder_due ON label.deadline_reminder (remind_on) WHERE sent_at IS NULL;

CREATE TABLE label.decision (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  number integer NOT NULL,
  steps jsonb NOT NULL,
  state text NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (number > 0),
  CHECK (state IN ('writing', 'in_approval', 'taken', 'dropped'))
);
CREATE UNIQUE INDEX decision_number ON label.decision (candidature_id, number) WHERE state <> 'dropped';
CREATE UNIQUE INDEX decision_one_open ON label.decision (candidature_id) WHERE state IN ('writing', 'in_approval');

CREATE TABLE label.decision_act (
  decision_id uuid NOT NULL,
  version integer NOT NULL,
  until text,
  capacity_fr text NOT NULL,
  capacity_en text NOT NULL,
  appeal_until date NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  number integer,
  CONSTRAINT decision_taken_once PRIMARY KEY (decision_id),
  CONSTRAINT decision_act_number UNIQUE (number),
  FOREIGN KEY (decision_id) REFERENCES label.decision(id),
  FOREIGN KEY (decision_id, version) REFERENCES label.decision_text(decision_id, version),
  CHECK (number > 0)
);
CREATE TRIGGER decision_act_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.decision_act FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.decision_signature (
  decision_id uuid NOT NULL,
  version integer NOT NULL,
  rank integer NOT NULL,
  answer text NOT NULL,
  comment text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT decision_signature_once PRIMARY KEY (decision_id, version, rank),
  CONSTRAINT decision_signature_mandate UNIQUE (decision_id, version, mandate_id),
  FOREIGN KEY (decision_id, version) REFERENCES label.decision_text(decision_id, version),
  CHECK (answer IN ('approved', 'requires_modification')),
  CHECK (rank > 0)
);
CREATE TRIGGER decision_signature_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.decision_signature FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.decision_text (
  decision_id uuid NOT NULL,
  version integer NOT NULL,
  outcome text,
  considerations text NOT NULL,
  reasons jsonb NOT NULL,
  recommendations jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  until date,
  letter jsonb,
  label jsonb,
  CONSTRAINT decision_text_version PRIMARY KEY (decision_id, version),
  FOREIGN KEY (decision_id) REFERENCES label.decision(id),
  CHECK (version > 0)
);
CREATE TRIGGER decision_text_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.decision_text FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.declared_conflict (
  conflict_id uuid NOT NULL,
  declaration_id uuid NOT NULL,
  PRIMARY KEY (conflict_id),
  FOREIGN KEY (conflict_id) REFERENCES label.conflict(id),
  FOREIGN KEY (declaration_id) REFERENCES label.conflict_declaration(id)
);
CREATE INDEX declared_conflict_declaration ON label.declared_conflict (declaration_id);

CREATE TABLE label.delivery (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  commitment_id uuid NOT NULL,
  outcome text NOT NULL,
  happened text NOT NULL,
  said text NOT NULL,
  piece_id uuid,
  url text,
  seen_on date,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CONSTRAINT delivery_address_is_dated CHECK ((url IS NULL) = (seen_on IS NULL)),
  CHECK (happened ~ '^[0-9]{4}(-[0-9]{2}(-[0-9]{2})?)?$'),
  CONSTRAINT delivery_is_shown CHECK ((outcome IN ('not_kept', 'void')) OR num_nonnulls(piece_id, url) = 1),
  CHECK (outcome IN ('kept', 'partly_kept', 'not_kept', 'void')),
  CHECK (btrim(said) <> ''),
  CHECK (url ~ '^https?://')
);
CREATE INDEX delivery_candidature ON label.delivery (candidature_id, at);
CREATE TRIGGER delivery_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.delivery FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.deposit (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  number integer NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  content jsonb NOT NULL,
  sha256 text NOT NULL,
  pieces jsonb NOT NULL,
  document_version smallint,
  look jsonb,
  time_zone text,
  PRIMARY KEY (id),
  CONSTRAINT deposit_number UNIQUE (candidature_id, number),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (number > 0),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER deposit_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.deposit FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.dossier_asset (
  candidature_id uuid NOT NULL,
  kind text NOT NULL,
  id text NOT NULL,
  content jsonb NOT NULL,
  CONSTRAINT dossier_asset_once PRIMARY KEY (candidature_id, kind, id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (kind IN ('image', 'block', 'cover', 'branding'))
);

CREATE TABLE label.dossier_import (
  id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  state text NOT NULL,
  call_slug text NOT NULL,
  home_id uuid NOT NULL,
  territory_id uuid NOT NULL,
  site_url text NOT NULL,
  public_key text NOT NULL,
  is_confirmed boolean NOT NULL,
  exported_at timestamptz NOT NULL,
  candidature_id uuid,
  report jsonb,
  applied_at timestamptz,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (num_nonnulls(candidature_id, report, applied_at) =
CASE state
    WHEN 'applied' THEN 3
    ELSE 0
END),
  CHECK (state IN ('uploaded', 'applied'))
);
CREATE INDEX dossier_import_organisation ON label.dossier_import (organisation_id);

CREATE TABLE label.edition (
  id uuid NOT NULL,
  slug text NOT NULL,
  version integer NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  kind text NOT NULL,
  opens text,
  closes text,
  numerus_clausus integer,
  content jsonb NOT NULL,
  added_at timestamptz NOT NULL,
  organisation_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT edition_version UNIQUE (slug, version),
  CHECK (kind IN ('permanent', 'dated')),
  CHECK (numerus_clausus > 0),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (version > 0),
  CONSTRAINT permanent_never_closes CHECK (kind = 'dated' OR closes IS NULL)
);
CREATE TRIGGER edition_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.edition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.edition_draft (
  id uuid NOT NULL,
  slug text NOT NULL,
  from_edition_id uuid,
  version integer NOT NULL,
  started_at timestamptz NOT NULL,
  started_by uuid NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (from_edition_id) REFERENCES label.edition(id),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL)),
  CHECK (ended_why IN ('published', 'abandoned')),
  CHECK (slug ~ '^[a-z0-9-]{1,60}$'),
  CHECK (version > 0)
);
CREATE UNIQUE INDEX edition_draft_open ON label.edition_draft (slug) WHERE ended_at IS NULL;

CREATE TABLE label.edition_draft_text (
  draft_id uuid NOT NULL,
  version integer NOT NULL,
  file jsonb NOT NULL,
  edited_at timestamptz NOT NULL,
  edited_by uuid NOT NULL,
  CONSTRAINT edition_draft_text_once PRIMARY KEY (draft_id, version),
  FOREIGN KEY (draft_id) REFERENCES label.edition_draft(id),
  CHECK (version > 0)
);
CREATE TRIGGER edition_draft_text_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.edition_draft_text FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.expert_profile (
  id uuid NOT NULL,
  expert_id uuid NOT NULL,
  version integer NOT NULL,
  organisation text NOT NULL,
  siren text,
  territories text[] NOT NULL DEFAULT '{}'::text[],
  expertises text[] NOT NULL DEFAULT '{}'::text[],
  ties jsonb NOT NULL DEFAULT '[]'::jsonb,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT expert_profile_version UNIQUE (expert_id, version),
  CHECK (siren ~ '^[0-9]{9}$'),
  CHECK (version > 0)
);
CREATE TRIGGER expert_profile_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.expert_profile FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.external_call (
  candidature_id uuid NOT NULL,
  organiser text NOT NULL,
  filed_on text,
  deposit integer,
  reference text NOT NULL DEFAULT '',
  decision text,
  decided_on text,
  label_from text,
  label_until text,
  note text NOT NULL DEFAULT '',
  office_slug text,
  office_record jsonb,
  shared_commitments jsonb,
  office_url text,
  call_slug text,
  call_version integer,
  call_id uuid,
  renews uuid,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id, deposit) REFERENCES label.deposit(candidature_id, number),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (renews) REFERENCES label.candidature(id),
  CHECK ((filed_on IS NULL) = (deposit IS NULL)),
  CHECK ((decision IS NULL) = (decided_on IS NULL)),
  CHECK (decision IN ('awarded', 'refused', 'withdrawn'))
);

CREATE TABLE label.figure_choice (
  candidature_id uuid NOT NULL,
  indicator text NOT NULL,
  figure_id uuid,
  blank_reason text,
  version integer NOT NULL,
  edited_by uuid NOT NULL,
  edited_at timestamptz NOT NULL,
  CONSTRAINT figure_choice_once PRIMARY KEY (candidature_id, indicator),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (blank_reason <> ''),
  CHECK (version > 0),
  CONSTRAINT figure_or_reason CHECK (num_nonnulls(figure_id, blank_reason) = 1)
);

CREATE TABLE label.governance (
  candidature_id uuid NOT NULL,
  version integer NOT NULL,
  content jsonb NOT NULL,
  edited_by uuid NOT NULL,
  edited_at timestamptz NOT NULL,
  CONSTRAINT governance_version PRIMARY KEY (candidature_id, version),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (version > 0)
);
CREATE TRIGGER governance_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.governance FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.jury_answer (
  invitation_id uuid NOT NULL,
  answer text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT jury_answered_once PRIMARY KEY (invitation_id),
  FOREIGN KEY (invitation_id) REFERENCES label.jury_invitation(id),
  CHECK (answer IN ('accepted', 'declined'))
);
CREATE TRIGGER jury_answer_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.jury_answer FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.jury_invitation (
  id uuid NOT NULL,
  session_id uuid NOT NULL,
  expert_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (session_id) REFERENCES label.session(id),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL))
);
CREATE INDEX jury_invitation_expert ON label.jury_invitation (expert_id);
CREATE UNIQUE INDEX jury_invitation_once ON label.jury_invitation (session_id, expert_id) WHERE ended_at IS NULL;

CREATE TABLE label.letter (
  id uuid NOT NULL,
  invitation_id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  version integer NOT NULL,
  structure_name text NOT NULL,
  structure_key text NOT NULL,
  capacity text NOT NULL,
  body text NOT NULL,
  promise_kind text,
  promise_wording text,
  promise_amount_cents bigint,
  promise_due text,
  publication text NOT NULL,
  lang text NOT NULL,
  sha256 text NOT NULL,
  signed_at timestamptz NOT NULL,
  origin jsonb,
  file_sha256 text,
  added_by uuid,
  PRIMARY KEY (id),
  CONSTRAINT letter_version_once UNIQUE (invitation_id, version),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (invitation_id) REFERENCES label.letter_invitation(id),
  CHECK ((promise_kind IS NULL) = (promise_wording IS NULL)),
  CHECK (promise_kind IS NOT NULL OR promise_amount_cents IS NULL AND promise_due IS NULL),
  CHECK (file_sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (lang IN ('fr', 'en')),
  CHECK (promise_amount_cents >= 0),
  CHECK (promise_kind IN ('cash', 'in_kind', 'result')),
  CHECK (publication IN ('published', 'withheld')),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (structure_key <> ''),
  CHECK (version > 0)
);
CREATE INDEX letter_candidature ON label.letter (candidature_id);
CREATE INDEX letter_structure_key ON label.letter (structure_key);
CREATE TRIGGER letter_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.letter FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.letter_invitation (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  structure_name text NOT NULL,
  actor_slug text,
  recipient_email text,
  lang text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  signatory_lists boolean,
  team_lists boolean,
  to_contact boolean NOT NULL DEFAULT false,
  signatory_hides boolean NOT NULL DEFAULT false,
  declined_at timestamptz,
  declined_by text,
  announced_day date,
  funding_line jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (actor_slug ~ '^[a-z0-9-]{1,120}$'),
  CHECK ((declined_at IS NULL) = (declined_by IS NULL)),
  CHECK (declined_by IN ('recipient', 'team')),
  CHECK (lang IN ('fr', 'en')),
  CHECK (recipient_email = lower(recipient_email)),
  CHECK (length(btrim(structure_name)) >= 1 AND length(btrim(structure_name)) <= 200)
);
CREATE INDEX letter_invitation_candidature ON label.letter_invitation (candidature_id, at);

CREATE TABLE label.letter_link (
  token_hash text NOT NULL,
  invitation_id uuid NOT NULL,
  at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (invitation_id) REFERENCES label.letter_invitation(id),
  CHECK (expires_at > at),
  CHECK (token_hash ~ '^[0-9a-f]{64}$')
);
CREATE INDEX letter_link_invitation ON label.letter_link (invitation_id);
CREATE TRIGGER letter_link_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.letter_link FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.letter_model (
  candidature_id uuid NOT NULL,
  content jsonb NOT NULL,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);

CREATE TABLE label.letter_offer (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  state text NOT NULL,
  email text NOT NULL,
  content jsonb NOT NULL,
  pdf bytea,
  token_hash text,
  at timestamptz NOT NULL,
  confirmed_at timestamptz,
  supporter_hash text,
  PRIMARY KEY (id),
  UNIQUE (token_hash),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (email = lower(email)),
  CHECK (state IN ('unconfirmed', 'waiting', 'accepted', 'declined', 'counted'))
);
CREATE INDEX letter_offer_candidature ON label.letter_offer (candidature_id, at);
CREATE UNIQUE INDEX letter_offer_supporter_once ON label.letter_offer (candidature_id, supporter_hash) WHERE state = 'counted';

CREATE TABLE label.letter_opening (
  invitation_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT letter_opened_once PRIMARY KEY (invitation_id),
  FOREIGN KEY (invitation_id) REFERENCES label.letter_invitation(id)
);
CREATE TRIGGER letter_opening_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.letter_opening FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.letter_pair (
  first_id uuid NOT NULL,
  second_id uuid NOT NULL,
  is_same boolean NOT NULL,
  PRIMARY KEY (first_id, second_id),
  FOREIGN KEY (first_id) REFERENCES label.letter_invitation(id),
  FOREIGN KEY (second_id) REFERENCES label.letter_invitation(id),
  CHECK (first_id < second_id)
);
CREATE INDEX letter_pair_second ON label.letter_pair (second_id);

CREATE TABLE label.letter_revocation (
  invitation_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT letter_revoked_once PRIMARY KEY (invitation_id),
  FOREIGN KEY (invitation_id) REFERENCES label.letter_invitation(id)
);
CREATE TRIGGER letter_revocation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.letter_revocation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.letter_signatory (
  letter_id uuid NOT NULL,
  name text,
  email text,
  erased_at timestamptz,
  file_deleted_at timestamptz,
  PRIMARY KEY (letter_id),
  FOREIGN KEY (letter_id) REFERENCES label.letter(id),
  CHECK (email = lower(email))
);

CREATE TABLE label.letter_structure (
  invitation_id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  structure_key text NOT NULL,
  PRIMARY KEY (invitation_id, structure_key),
  CONSTRAINT letter_one_per_structure UNIQUE (candidature_id, structure_key),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (invitation_id) REFERENCES label.letter_invitation(id)
);

CREATE TABLE label.local_team (
  candidature_id uuid NOT NULL,
  leader_name text,
  leader_title text,
  leader_since evidence.partial_date,
  building_slug text,
  source jsonb,
  posts jsonb NOT NULL DEFAULT '[]'::jsonb,
  holders jsonb NOT NULL DEFAULT '[]'::jsonb,
  former_portraits jsonb NOT NULL DEFAULT '[]'::jsonb,
  place jsonb,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);

CREATE TABLE label.meeting (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  held_on date NOT NULL,
  present text NOT NULL,
  said text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (btrim(present) <> ''),
  CHECK (btrim(said) <> '')
);
CREATE INDEX meeting_candidature ON label.meeting (candidature_id, held_on);
CREATE TRIGGER meeting_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.meeting FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.notice (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  kind text NOT NULL,
  audit_id uuid,
  version integer NOT NULL,
  said text NOT NULL,
  reply_by date NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (audit_id) REFERENCES label.audit(id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK ((kind = 'audit_report') = (audit_id IS NOT NULL)),
  CHECK (kind IN ('audit_report', 'non_renewal')),
  CHECK (btrim(said) <> ''),
  CHECK (version > 0)
);
CREATE UNIQUE INDEX notice_version ON label.notice (candidature_id, kind, COALESCE(audit_id, candidature_id), version);
CREATE TRIGGER notice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.notice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.notice_reply (
  notice_id uuid NOT NULL,
  said text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT notice_replied_once PRIMARY KEY (notice_id),
  FOREIGN KEY (notice_id) REFERENCES label.notice(id),
  CHECK (btrim(said) <> '')
);
CREATE TRIGGER notice_reply_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.notice_reply FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.office_note (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  said text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (length(btrim(said)) >= 1 AND length(btrim(said)) <= 5000)
);
CREATE INDEX office_note_candidature ON label.office_note (candidature_id, at);
CREATE TRIGGER office_note_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.office_note FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.outside_advice (
  candidature_id uuid NOT NULL,
  step integer NOT NULL,
  held_on date NOT NULL,
  outcome text NOT NULL,
  synthesis text NOT NULL,
  minutes text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT outside_advice_once PRIMARY KEY (candidature_id, step),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (outcome IN ('favourable', 'favourable_with_reservations', 'back_to_co_construction', 'unfavourable'))
);
CREATE TRIGGER outside_advice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.outside_advice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.pair_choice (
  id uuid NOT NULL,
  session_id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  expert_id uuid NOT NULL,
  choice text NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (session_id) REFERENCES label.session(id),
  CHECK (choice IN ('taken', 'barred')),
  CHECK (length(btrim(reason)) >= 1 AND length(btrim(reason)) <= 2000)
);
CREATE UNIQUE INDEX pair_choice_once ON label.pair_choice (session_id, candidature_id, expert_id) WHERE ended_at IS NULL;

CREATE TABLE label.past_import (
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

CREATE TABLE label.piece_blank (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  slot text NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (length(btrim(reason)) >= 3 AND length(btrim(reason)) <= 2000)
);
CREATE INDEX piece_blank_candidature ON label.piece_blank (candidature_id, slot, at);
CREATE TRIGGER piece_blank_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.piece_blank FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.place (
  candidature_id uuid NOT NULL,
  department text NOT NULL,
  mark text NOT NULL,
  CONSTRAINT place_once PRIMARY KEY (candidature_id, department),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (department ~ '^[0-9][0-9AB][0-9]?$'),
  CHECK (mark IN ('S', 'P', 'I', '?'))
);

CREATE TABLE label.plan (
  candidature_id uuid NOT NULL,
  ambition text NOT NULL DEFAULT '',
  first_year integer,
  last_year integer,
  priorities jsonb NOT NULL DEFAULT '[]'::jsonb,
  details jsonb NOT NULL DEFAULT '{}'::jsonb,
  is_progress_public boolean NOT NULL DEFAULT false,
  reminded jsonb NOT NULL DEFAULT '[]'::jsonb,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CONSTRAINT plan_years CHECK ((first_year IS NULL) = (last_year IS NULL) AND first_year <= last_year)
);

CREATE TABLE label.plan_action (
  candidature_id uuid NOT NULL,
  id uuid NOT NULL,
  "position" integer NOT NULL,
  title text NOT NULL,
  description text NOT NULL,
  priority text,
  lead text,
  starts evidence.partial_date,
  ends evidence.partial_date,
  cost jsonb NOT NULL,
  is_running_costs boolean NOT NULL,
  finding jsonb,
  removed_at timestamptz,
  PRIMARY KEY (candidature_id, id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (btrim(title) <> '')
);

CREATE TABLE label.plan_import (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  file_name text NOT NULL,
  changes jsonb NOT NULL,
  is_undone boolean NOT NULL DEFAULT false,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);
CREATE INDEX plan_import_candidature ON label.plan_import (candidature_id, at);

CREATE TABLE label.plan_news (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  kind text NOT NULL,
  subject_id uuid,
  status text NOT NULL,
  day date NOT NULL,
  state text,
  expected_end evidence.partial_date,
  year integer,
  cents bigint,
  results jsonb NOT NULL DEFAULT '{}'::jsonb,
  award_id uuid,
  text text NOT NULL DEFAULT '',
  at timestamptz NOT NULL,
  recipient_email text,
  token_hash text,
  expires_at timestamptz,
  PRIMARY KEY (id),
  CONSTRAINT plan_news_token UNIQUE (token_hash),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CONSTRAINT plan_news_amount_has_year CHECK (cents IS NULL OR year IS NOT NULL),
  CHECK (cents >= 0),
  CHECK (kind IN ('action', 'targets', 'funding', 'change')),
  CHECK (recipient_email = lower(recipient_email)),
  CHECK (state IN ('upcoming', 'underWay', 'late', 'done', 'dropped')),
  CHECK (status IN ('asked', 'waiting', 'accepted', 'withdrawn'))
);
CREATE INDEX plan_news_candidature ON label.plan_news (candidature_id, day);
CREATE UNIQUE INDEX plan_request_once ON label.plan_news (candidature_id, subject_id) WHERE (status IN ('asked', 'waiting')) AND token_hash IS NOT NULL;

CREATE TABLE label.question_comment (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  candidature_id uuid NOT NULL,
  question text NOT NULL,
  said text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  corrected_at timestamptz,
  resolved_at timestamptz,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (said <> '')
);
CREATE INDEX question_comment_candidature ON label.question_comment (candidature_id, question);

CREATE TABLE label.question_owner (
  candidature_id uuid NOT NULL,
  question text NOT NULL,
  person_id uuid NOT NULL,
  CONSTRAINT question_owner_once PRIMARY KEY (candidature_id, question),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);

CREATE TABLE label.questionnaire_draft (
  candidature_id uuid NOT NULL,
  content jsonb NOT NULL,
  edited_by uuid NOT NULL,
  edited_at timestamptz NOT NULL,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);

CREATE TABLE label.reading_end (
  link_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT reading_ended_once PRIMARY KEY (link_id),
  FOREIGN KEY (link_id) REFERENCES label.reading_link(id)
);

CREATE TABLE label.reading_link (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  token_hash text NOT NULL,
  reader text,
  at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT reading_link_token UNIQUE (token_hash),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (expires_at > at),
  CHECK (length(btrim(reader)) >= 1 AND length(btrim(reader)) <= 200),
  CHECK (token_hash ~ '^[0-9a-f]{64}$')
);
CREATE INDEX reading_link_candidature ON label.reading_link (candidature_id, at);

CREATE TABLE label.reading_opening (
  link_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT reading_opened_once PRIMARY KEY (link_id),
  FOREIGN KEY (link_id) REFERENCES label.reading_link(id)
);

CREATE TABLE label.reading_recipient (
  link_id uuid NOT NULL,
  message_id uuid NOT NULL,
  reader text,
  PRIMARY KEY (link_id),
  FOREIGN KEY (link_id) REFERENCES label.reading_link(id),
  CHECK (length(btrim(reader)) >= 1 AND length(btrim(reader)) <= 200)
);

CREATE TABLE label.renewal (
  candidature_id uuid NOT NULL,
  renews uuid NOT NULL,
  edition_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  round integer NOT NULL DEFAULT 0,
  PRIMARY KEY (candidature_id),
  CONSTRAINT renewal_once UNIQUE (renews, edition_id, round),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (edition_id) REFERENCES label.edition(id),
  FOREIGN KEY (renews) REFERENCES label.candidature(id),
  CHECK (round >= 0)
);
CREATE TRIGGER renewal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.renewal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.reply (
  notice_id uuid NOT NULL,
  text text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT reply_once PRIMARY KEY (notice_id),
  FOREIGN KEY (notice_id) REFERENCES label.reply_notice(id),
  CHECK (length(btrim(text)) >= 1 AND length(btrim(text)) <= 20000)
);
CREATE TRIGGER reply_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.reply FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.reply_notice (
  id uuid NOT NULL,
  decision_id uuid NOT NULL,
  version integer NOT NULL,
  days integer NOT NULL,
  last_day date NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT reply_notice_once UNIQUE (decision_id, version),
  FOREIGN KEY (decision_id, version) REFERENCES label.decision_text(decision_id, version),
  CHECK (days > 0)
);
CREATE TRIGGER reply_notice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.reply_notice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.request (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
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
  CONSTRAINT request_number UNIQUE (candidature_id, number),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (length(btrim(about)) >= 1 AND length(btrim(about)) <= 500),
  CHECK (item IS NULL OR about IS NULL),
  CHECK ((state = 'resolved') = (resolution IS NOT NULL) AND (resolution IS NULL) = (resolved_at IS NULL)),
  CHECK (clock IN ('continue', 'reset')),
  CHECK (number > 0),
  CHECK (reason IN ('question', 'incorrect', 'incomplete', 'outdated', 'missing', 'recommendation')),
  CHECK (resolution IN ('modification', 'explanation', 'withdrawn')),
  CHECK (state IN ('asked', 'promised', 'answered', 'resolved'))
);
CREATE INDEX request_open ON label.request (candidature_id) WHERE state <> 'resolved';

CREATE TABLE label.request_turn (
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
  CONSTRAINT request_turn_number UNIQUE (request_id, number),
  FOREIGN KEY (request_id) REFERENCES label.request(id),
  CHECK ((kind IN ('corrected', 'filed')) = (version IS NOT NULL)),
  CHECK (kind IN ('asked', 'explained', 'promised', 'corrected', 'filed', 'resolved')),
  CHECK (number > 0),
  CHECK (length(said) <= 5000),
  CHECK (version > 0)
);
CREATE TRIGGER request_turn_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.request_turn FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.review (
  assignment_id uuid NOT NULL,
  criterion text NOT NULL,
  version integer NOT NULL,
  score smallint,
  reason text NOT NULL DEFAULT '',
  edited_at timestamptz NOT NULL,
  stance text NOT NULL DEFAULT 'score',
  CONSTRAINT review_once PRIMARY KEY (assignment_id, criterion),
  FOREIGN KEY (assignment_id) REFERENCES label.assignment(id),
  CONSTRAINT review_no_score_without_stance CHECK (stance = 'score' OR score IS NULL),
  CHECK (score >= 0 AND score <= 100),
  CHECK (stance IN ('score', 'none')),
  CHECK (version > 0)
);

CREATE TABLE label.review_reminder (
  id uuid NOT NULL,
  session_id uuid NOT NULL,
  expert_id uuid NOT NULL,
  on_day date NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT review_reminder_once_a_day UNIQUE (session_id, expert_id, on_day),
  FOREIGN KEY (session_id) REFERENCES label.session(id)
);
CREATE TRIGGER review_reminder_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.review_reminder FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.review_revision (
  assignment_id uuid NOT NULL,
  criterion text NOT NULL,
  version integer NOT NULL,
  score smallint,
  reason text NOT NULL,
  edited_at timestamptz NOT NULL,
  stance text NOT NULL DEFAULT 'score',
  CONSTRAINT review_revision_once PRIMARY KEY (assignment_id, criterion, version),
  FOREIGN KEY (assignment_id) REFERENCES label.assignment(id),
  CHECK (stance IN ('score', 'none')),
  CHECK (version > 0)
);
CREATE TRIGGER review_revision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.review_revision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.review_step (
  id uuid NOT NULL,
  assignment_id uuid NOT NULL,
  step text NOT NULL,
  said text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (assignment_id) REFERENCES label.assignment(id),
  CHECK (step IN ('given', 'reopened'))
);
CREATE INDEX review_step_assignment ON label.review_step (assignment_id, at);
CREATE TRIGGER review_step_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.review_step FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.session (
  id uuid NOT NULL,
  slug text NOT NULL,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  edition_id uuid NOT NULL,
  standing text NOT NULL,
  sits_on date,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT session_slug UNIQUE (slug),
  FOREIGN KEY (edition_id) REFERENCES label.edition(id),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('rehearsal', 'real'))
);

CREATE TABLE label.session_candidature (
  id uuid NOT NULL,
  session_id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  ended_at timestamptz,
  ended_why text,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  FOREIGN KEY (session_id) REFERENCES label.session(id),
  CHECK ((ended_at IS NULL) = (ended_why IS NULL)),
  CHECK (ended_why IN ('removed', 'advised'))
);
CREATE UNIQUE INDEX session_candidature_once ON label.session_candidature (candidature_id) WHERE ended_at IS NULL;
CREATE INDEX session_candidature_session ON label.session_candidature (session_id);

CREATE TABLE label.session_need (
  session_candidature_id uuid NOT NULL,
  expertises text[] NOT NULL,
  PRIMARY KEY (session_candidature_id),
  FOREIGN KEY (session_candidature_id) REFERENCES label.session_candidature(id)
);

CREATE TABLE label.site_visit (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  number integer NOT NULL,
  state text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT site_visit_number UNIQUE (candidature_id, number),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (number > 0),
  CHECK (state IN ('planned', 'sent', 'closed', 'cancelled'))
);

CREATE TABLE label.site_visit_names (
  visit_id uuid NOT NULL,
  names text NOT NULL,
  PRIMARY KEY (visit_id),
  FOREIGN KEY (visit_id) REFERENCES label.site_visit(id),
  CHECK (length(btrim(names)) >= 1 AND length(btrim(names)) <= 2000)
);

CREATE TABLE label.site_visit_notes (
  visit_id uuid NOT NULL,
  version integer NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT site_visit_notes_version PRIMARY KEY (visit_id, version),
  FOREIGN KEY (visit_id) REFERENCES label.site_visit(id),
  CHECK (version > 0)
);
CREATE TRIGGER site_visit_notes_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.site_visit_notes FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.site_visit_photo (
  piece_id uuid NOT NULL,
  visit_id uuid NOT NULL,
  taken_on date NOT NULL,
  caption_fr text,
  caption_en text,
  PRIMARY KEY (piece_id),
  FOREIGN KEY (visit_id) REFERENCES label.site_visit(id),
  CHECK (length(btrim(caption_en)) >= 1 AND length(btrim(caption_en)) <= 300),
  CHECK (length(btrim(caption_fr)) >= 1 AND length(btrim(caption_fr)) <= 300),
  CHECK (caption_fr IS NOT NULL OR caption_en IS NOT NULL)
);
CREATE INDEX site_visit_photo_visit ON label.site_visit_photo (visit_id);
CREATE TRIGGER site_visit_photo_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.site_visit_photo FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.site_visit_plan (
  visit_id uuid NOT NULL,
  version integer NOT NULL,
  starts_at timestamptz NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT site_visit_plan_version PRIMARY KEY (visit_id, version),
  FOREIGN KEY (visit_id) REFERENCES label.site_visit(id),
  CHECK (version > 0)
);
CREATE TRIGGER site_visit_plan_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.site_visit_plan FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.site_visit_reply (
  visit_id uuid NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT site_visit_replied_once PRIMARY KEY (visit_id),
  FOREIGN KEY (visit_id) REFERENCES label.site_visit(id)
);
CREATE TRIGGER site_visit_reply_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.site_visit_reply FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.site_visit_report (
  visit_id uuid NOT NULL,
  stage text NOT NULL,
  content jsonb NOT NULL,
  sha256 text NOT NULL,
  reply_until date,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT site_visit_report_once PRIMARY KEY (visit_id, stage),
  FOREIGN KEY (visit_id) REFERENCES label.site_visit(id),
  CHECK ((stage = 'draft') = (reply_until IS NOT NULL)),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (stage IN ('draft', 'final'))
);
CREATE TRIGGER site_visit_report_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.site_visit_report FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.summary (
  candidature_id uuid NOT NULL,
  content jsonb NOT NULL,
  sha256 text NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT summary_once PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER summary_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.summary FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.talk (
  candidature_id uuid NOT NULL,
  slides jsonb NOT NULL,
  PRIMARY KEY (candidature_id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id)
);

CREATE TABLE label.territory_link (
  territory_id uuid NOT NULL,
  other_id uuid NOT NULL,
  kind text NOT NULL,
  since text,
  label_slug text,
  PRIMARY KEY (territory_id, other_id, kind),
  FOREIGN KEY (other_id) REFERENCES people.organisation(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (territory_id <> other_id),
  CHECK ((kind = 'successor') = (since IS NOT NULL)),
  CHECK (kind IN ('same', 'successor', 'unrelated')),
  CHECK (since ~ '^\d{4}-\d{2}-\d{2}$')
);
CREATE UNIQUE INDEX territory_merged_once ON label.territory_link (territory_id) WHERE kind = 'same';

CREATE TABLE label.territory_name (
  name_key text NOT NULL,
  territory_id uuid NOT NULL,
  name text NOT NULL,
  shown_since text,
  label_slug text,
  PRIMARY KEY (name_key),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (shown_since ~ '^\d{4}-\d{2}-\d{2}$')
);

CREATE TABLE label.waiver (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  item text NOT NULL,
  granted_by_fr text NOT NULL,
  granted_by_en text NOT NULL,
  known_date text,
  date_fr text,
  date_en text,
  reason_fr text NOT NULL,
  reason_en text NOT NULL,
  mark text,
  sources jsonb NOT NULL DEFAULT '[]'::jsonb,
  added_at timestamptz NOT NULL,
  basis text,
  PRIMARY KEY (id),
  CONSTRAINT waiver_once UNIQUE (candidature_id, item),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (length(btrim(basis)) >= 1 AND length(btrim(basis)) <= 500),
  CHECK (mark IN ('S', 'P', 'I', '?'))
);
CREATE TRIGGER waiver_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.waiver FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.what_if (
  id uuid NOT NULL,
  session_id uuid NOT NULL,
  name text NOT NULL,
  asked jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (session_id) REFERENCES label.session(id),
  CHECK (length(btrim(name)) >= 1 AND length(btrim(name)) <= 200)
);
CREATE INDEX what_if_session ON label.what_if (session_id, at);
CREATE TRIGGER what_if_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON label.what_if FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE label.word_import (
  id uuid NOT NULL,
  candidature_id uuid NOT NULL,
  state text NOT NULL,
  file_name text NOT NULL,
  content jsonb NOT NULL,
  places jsonb NOT NULL,
  changes jsonb NOT NULL,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (candidature_id) REFERENCES label.candidature(id),
  CHECK (state IN ('draft', 'applied', 'undone'))
);
CREATE INDEX word_import_candidature ON label.word_import (candidature_id, at);

CREATE VIEW label.corrected_transition AS
 SELECT original.id,
    original.candidature_id,
    original.number,
    step.from_state,
    step.event,
    step.to_state,
    step.actor,
    step.at,
    step.known_date,
    step.date_fr,
    step.date_en,
    step.basis_fr,
    step.basis_en,
    step.mark,
    step.sources,
    step.details,
    step.person_id,
    step.mandate_id
   FROM label.candidature_transition original
     LEFT JOIN evidence.latest_correction correction ON correction.kind = 'label/step'::text AND correction.record_id = ((original.candidature_id::text || '/'::text) || original.number::text)
     CROSS JOIN LATERAL jsonb_populate_record(original.*, COALESCE(correction.content, '{}'::jsonb)) step(id, candidature_id, number, from_state, event, to_state, actor, at, known_date, date_fr, date_en, basis_fr, basis_en, mark, sources, details, person_id, mandate_id)
  WHERE correction.action IS DISTINCT FROM 'withdrawn'::text;

CREATE VIEW label.standing_territory AS
 SELECT opened.candidature_id,
    opened.kind,
    opened.code
   FROM label.candidature_territory opened
  WHERE NOT (EXISTS ( SELECT
           FROM evidence.latest_correction latest
          WHERE latest.kind = 'label/candidature'::text AND latest.record_id = opened.candidature_id::text AND (latest.content -> 'corrected_territories'::text) IS NOT NULL))
UNION ALL
 SELECT candidature.id AS candidature_id,
    place.kind,
    place.code
   FROM label.candidature
     JOIN evidence.latest_correction latest ON latest.kind = 'label/candidature'::text AND latest.record_id = candidature.id::text
     CROSS JOIN LATERAL jsonb_to_recordset(latest.content -> 'corrected_territories'::text) place(kind text, code text);

CREATE OR REPLACE FUNCTION label.refuse_given_advice()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from label.advice where session_candidature_id = new.session_candidature_id) then
    raise exception 'ADVICE_FINAL';
  end if;
  return new;
end $function$;
