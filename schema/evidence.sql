-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE DOMAIN evidence.mark AS text CHECK (VALUE = ANY (ARRAY['S'::text, 'P'::text, 'I'::text, '?'::text]));

CREATE DOMAIN evidence.partial_date AS text CHECK (VALUE ~ '^[0-9]{4}(-[0-9]{2}(-[0-9]{2})?)?$'::text);

CREATE TABLE evidence.commitment (
  id uuid NOT NULL,
  key text,
  subject text NOT NULL,
  rank integer NOT NULL,
  wording_fr text NOT NULL,
  wording_en text,
  owner text NOT NULL,
  kind text NOT NULL,
  amount_cents bigint,
  amount_reason_fr text,
  amount_reason_en text,
  due evidence.partial_date,
  due_mark evidence.mark,
  due_words_fr text,
  due_words_en text,
  as_of evidence.partial_date,
  source_id uuid,
  mark evidence.mark NOT NULL,
  note_fr text,
  note_en text,
  added_at timestamptz NOT NULL,
  added_by text NOT NULL,
  target jsonb,
  imported_as_proposed boolean,
  PRIMARY KEY (id),
  UNIQUE (key),
  FOREIGN KEY (source_id) REFERENCES evidence.source(id),
  CHECK (amount_cents >= 0),
  CHECK ((amount_reason_fr IS NULL) = (amount_reason_en IS NULL)),
  CHECK ((due_words_fr IS NULL) = (due_words_en IS NULL)),
  CHECK ((note_fr IS NULL) = (note_en IS NULL)),
  CHECK (kind IN ('cash', 'in_kind', 'result', 'trajectory')),
  CONSTRAINT commitment_money_has_money CHECK ((kind IN ('cash', 'in_kind')) OR amount_cents IS NULL)
);
CREATE INDEX commitment_subject ON evidence.commitment (subject, rank);
CREATE TRIGGER commitment_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.commitment FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.commitment_event (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  commitment_id uuid NOT NULL,
  at evidence.partial_date,
  kind text NOT NULL,
  amount_cents bigint,
  due evidence.partial_date,
  words_fr text NOT NULL,
  words_en text,
  source_id uuid,
  mark evidence.mark NOT NULL,
  added_at timestamptz NOT NULL,
  added_by text NOT NULL,
  resolution_id uuid,
  PRIMARY KEY (id),
  FOREIGN KEY (commitment_id) REFERENCES evidence.commitment(id),
  FOREIGN KEY (source_id) REFERENCES evidence.source(id),
  CHECK (amount_cents >= 0),
  CONSTRAINT commitment_event_dated CHECK (kind = 'note' OR at IS NOT NULL),
  CONSTRAINT commitment_event_fits_kind CHECK ((kind = 'amount_set') = (amount_cents IS NOT NULL) AND (kind = 'due_changed') = (due IS NOT NULL)),
  CHECK (kind IN ('amount_set', 'due_changed', 'fulfilled', 'note'))
);
CREATE INDEX commitment_event_commitment ON evidence.commitment_event (commitment_id, seq);
CREATE TRIGGER commitment_event_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.commitment_event FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.commitment_publication (
  commitment_id uuid NOT NULL,
  published_at timestamptz NOT NULL,
  published_by text NOT NULL,
  PRIMARY KEY (commitment_id),
  FOREIGN KEY (commitment_id) REFERENCES evidence.commitment(id)
);
CREATE TRIGGER commitment_publication_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.commitment_publication FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.commitment_report (
  subject text NOT NULL,
  member_id uuid NOT NULL,
  content jsonb NOT NULL,
  read_on date NOT NULL,
  PRIMARY KEY (subject)
);

CREATE TABLE evidence.commitment_resolution (
  commitment_id uuid NOT NULL,
  resolution_id uuid,
  terms jsonb,
  PRIMARY KEY (commitment_id),
  FOREIGN KEY (commitment_id) REFERENCES evidence.commitment(id)
);

CREATE TABLE evidence.correction (
  kind text NOT NULL,
  record_id text NOT NULL,
  number integer NOT NULL,
  action text NOT NULL,
  content jsonb NOT NULL,
  former jsonb NOT NULL,
  reason text NOT NULL,
  title jsonb NOT NULL,
  listed_on text NOT NULL,
  form_path text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT correction_number PRIMARY KEY (kind, record_id, number),
  CHECK (action IN ('corrected', 'withdrawn', 'restored')),
  CHECK (number > 0),
  CHECK (reason <> '')
);
CREATE INDEX correction_listed_on ON evidence.correction (listed_on);
CREATE INDEX correction_withdrawn ON evidence.correction (kind, record_id) WHERE action = 'withdrawn';
CREATE TRIGGER competition_call AFTER INSERT ON evidence.correction FOR EACH ROW WHEN (new.kind = 'outreach/competition') EXECUTE FUNCTION outreach.check_competition_call();
CREATE TRIGGER funnel_narrows AFTER INSERT ON evidence.correction FOR EACH ROW WHEN (new.kind = 'outreach/stage_count') EXECUTE FUNCTION outreach.check_funnel();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.correction FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.event (
  id uuid NOT NULL,
  key text NOT NULL,
  topic text NOT NULL,
  rank integer NOT NULL,
  at evidence.partial_date,
  not_before evidence.partial_date,
  not_after evidence.partial_date,
  date_words_fr text,
  date_words_en text,
  date_mark evidence.mark,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  text_fr text,
  text_en text,
  mark evidence.mark NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (key),
  CHECK ((date_words_fr IS NULL) = (date_words_en IS NULL)),
  CHECK ((text_fr IS NULL) = (text_en IS NULL)),
  CHECK (at IS NULL OR not_before IS NULL AND not_after IS NULL)
);
CREATE INDEX event_topic ON evidence.event (topic, rank);
CREATE TRIGGER event_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.event FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.event_source (
  event_id uuid NOT NULL,
  rank integer NOT NULL,
  source_id uuid NOT NULL,
  PRIMARY KEY (event_id, rank),
  FOREIGN KEY (event_id) REFERENCES evidence.event(id),
  FOREIGN KEY (source_id) REFERENCES evidence.source(id)
);

CREATE TABLE evidence.event_withdrawal (
  event_id uuid NOT NULL,
  withdrawn_at timestamptz NOT NULL,
  withdrawn_by text NOT NULL,
  CONSTRAINT event_withdrawn_once PRIMARY KEY (event_id),
  FOREIGN KEY (event_id) REFERENCES evidence.event(id)
);
CREATE TRIGGER event_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.event_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.figure (
  id uuid NOT NULL,
  indicator_id uuid NOT NULL,
  rank integer NOT NULL,
  perimeter_fr text NOT NULL,
  perimeter_en text NOT NULL,
  value numeric,
  "precision" text NOT NULL,
  unit_fr text,
  unit_en text,
  value_text_fr text,
  value_text_en text,
  unknown_reason_fr text,
  unknown_reason_en text,
  as_of evidence.partial_date,
  source_id uuid,
  mark evidence.mark NOT NULL,
  standing text NOT NULL,
  note_fr text,
  note_en text,
  replaces uuid,
  added_at timestamptz NOT NULL,
  added_by text NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT figure_replaced_once UNIQUE (replaces),
  FOREIGN KEY (indicator_id) REFERENCES evidence.indicator(id),
  FOREIGN KEY (replaces) REFERENCES evidence.figure(id),
  FOREIGN KEY (source_id) REFERENCES evidence.source(id),
  CHECK ((unit_fr IS NULL) = (unit_en IS NULL)),
  CHECK ((value_text_fr IS NULL) = (value_text_en IS NULL)),
  CHECK ((unknown_reason_fr IS NULL) = (unknown_reason_en IS NULL)),
  CHECK ((note_fr IS NULL) = (note_en IS NULL)),
  CHECK ("precision" IN ('exact', 'about', 'more_than')),
  CONSTRAINT figure_says_one_thing CHECK (num_nonnulls(value, value_text_fr, unknown_reason_fr) = 1),
  CHECK (standing IN ('equal', 'most_sources', 'minority')),
  CONSTRAINT figure_unsourced_is_marked CHECK (source_id IS NOT NULL OR mark::text = '?')
);
CREATE INDEX figure_indicator ON evidence.figure (indicator_id, rank);
CREATE TRIGGER figure_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.figure FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.figure_withdrawal (
  figure_id uuid NOT NULL,
  reason text NOT NULL,
  withdrawn_at timestamptz NOT NULL,
  withdrawn_by text NOT NULL,
  CONSTRAINT figure_withdrawn_once PRIMARY KEY (figure_id),
  FOREIGN KEY (figure_id) REFERENCES evidence.figure(id)
);
CREATE TRIGGER figure_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.figure_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.indicator (
  id uuid NOT NULL,
  slug text NOT NULL,
  rank integer NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  definition_fr text NOT NULL,
  definition_en text NOT NULL,
  unit_fr text NOT NULL,
  unit_en text NOT NULL,
  reading text NOT NULL,
  note_fr text,
  note_en text,
  owner_id uuid,
  PRIMARY KEY (id),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id),
  CHECK ((note_fr IS NULL) = (note_en IS NULL)),
  CHECK (reading IN ('rivals', 'series')),
  CHECK (slug ~ '^[a-z0-9-]+$')
);
CREATE UNIQUE INDEX indicator_slug ON evidence.indicator (owner_id, slug);
CREATE UNIQUE INDEX indicator_unowned_slug ON evidence.indicator (slug) WHERE owner_id IS NULL;

CREATE TABLE evidence.piece (
  id uuid NOT NULL,
  subject text NOT NULL,
  slot text NOT NULL,
  filename text NOT NULL,
  media_type text NOT NULL,
  bytes bigint NOT NULL,
  sha256 text NOT NULL,
  added_at timestamptz NOT NULL,
  added_by text NOT NULL,
  PRIMARY KEY (id),
  CHECK (bytes >= 0),
  CHECK (length(filename) >= 1 AND length(filename) <= 255),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE INDEX piece_subject ON evidence.piece (subject, added_at);
CREATE TRIGGER piece_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.piece FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.piece_deletion (
  piece_id uuid NOT NULL,
  deleted_at timestamptz NOT NULL,
  PRIMARY KEY (piece_id),
  FOREIGN KEY (piece_id) REFERENCES evidence.piece(id)
);

CREATE TABLE evidence.piece_withdrawal (
  piece_id uuid NOT NULL,
  withdrawn_at timestamptz NOT NULL,
  withdrawn_by text NOT NULL,
  reason text,
  CONSTRAINT piece_withdrawn_once PRIMARY KEY (piece_id),
  FOREIGN KEY (piece_id) REFERENCES evidence.piece(id)
);
CREATE TRIGGER piece_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON evidence.piece_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE evidence.source (
  id uuid NOT NULL,
  key text NOT NULL,
  publisher text NOT NULL,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  url text,
  published evidence.partial_date,
  note_fr text,
  note_en text,
  owner_id uuid,
  internal boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (key),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id),
  CHECK ((note_fr IS NULL) = (note_en IS NULL)),
  CONSTRAINT source_internal_has_no_url CHECK (NOT internal OR url IS NULL),
  CHECK (key ~ '^[a-z0-9-]+$'),
  CHECK (url ~ '^(https?://|/[a-z])')
);

CREATE VIEW evidence.latest_correction AS
 SELECT kind,
    record_id,
    number,
    action,
    content,
    former,
    reason,
    title,
    listed_on,
    form_path,
    at
   FROM evidence.correction one
  WHERE NOT (EXISTS ( SELECT
           FROM evidence.correction later
          WHERE later.kind = one.kind AND later.record_id = one.record_id AND later.number > one.number));
