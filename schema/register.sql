-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE register.access_request (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  name text NOT NULL,
  email text NOT NULL,
  origin text NOT NULL,
  state text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  CHECK (email = lower(email)),
  CHECK (origin IN ('claim', 'survey')),
  CHECK (state IN ('waiting', 'accepted', 'refused'))
);
CREATE UNIQUE INDEX access_requested_once ON register.access_request (actor_id, email) WHERE state = 'waiting';

CREATE TABLE register.actor (
  id uuid NOT NULL,
  slug text NOT NULL,
  name text NOT NULL,
  other_names text[] NOT NULL DEFAULT '{}'::text[],
  kind text NOT NULL,
  siren text,
  siren_source_id uuid,
  commune text,
  commune_code text,
  layer text,
  domains text[] NOT NULL DEFAULT '{}'::text[],
  active_from text,
  active_until text,
  website text,
  summary_fr text,
  summary_en text,
  source_id uuid NOT NULL,
  mark text NOT NULL,
  state text NOT NULL DEFAULT 'listed',
  sort_name text NOT NULL GENERATED ALWAYS AS (register.plain(name)),
  search_names text NOT NULL GENERATED ALWAYS AS (register.plain((name || ' | ') || register.joined(other_names))),
  withdrawn_at timestamptz,
  search_text text NOT NULL GENERATED ALWAYS AS (register.plain((((((((((name || ' | ') || register.joined(other_names)) || ' | ') || COALESCE(siren, '')) || ' | ') || COALESCE(commune, '')) || ' | ') || COALESCE(summary_fr, '')) || ' | ') || COALESCE(summary_en, ''))),
  rank integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  changed_in xid8 NOT NULL DEFAULT pg_current_xact_id(),
  merged_into uuid,
  survivor_id uuid,
  subdomains text[] NOT NULL DEFAULT '{}'::text[],
  territory_id uuid NOT NULL DEFAULT register.main_territory(),
  archive_reason text,
  visibility text NOT NULL DEFAULT 'public',
  public_since timestamptz,
  city text,
  country text,
  translated_hash text,
  PRIMARY KEY (id),
  CONSTRAINT actor_slug UNIQUE (slug),
  FOREIGN KEY (merged_into) REFERENCES register.actor(id),
  FOREIGN KEY (survivor_id) REFERENCES register.actor(id),
  CHECK (active_from ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (active_until ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CONSTRAINT actor_archived CHECK (archive_reason IS NULL OR state = 'withdrawn' AND length(archive_reason) <= 500),
  CHECK (commune_code ~ '^([0-9]{5}|2[AB][0-9]{3})$'),
  CONSTRAINT actor_commune_whole CHECK ((commune IS NULL) = (commune_code IS NULL)),
  CHECK (country ~ '^[A-Z]{2}$'),
  CHECK (kind IN ('startup', 'sme', 'large_company', 'academic', 'cluster', 'accelerator', 'investor', 'place', 'public_body', 'association')),
  CHECK (layer IN ('hardware', 'software', 'domain', 'transversal')),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CONSTRAINT actor_merged CHECK ((state = 'merged') = (merged_into IS NOT NULL) AND (merged_into IS NULL) = (survivor_id IS NULL) AND COALESCE(merged_into <> id, true) AND COALESCE(survivor_id <> id, true)),
  CHECK (siren ~ '^[0-9]{9}$'),
  CONSTRAINT actor_siren_sourced CHECK ((siren IS NULL) = (siren_source_id IS NULL)),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CONSTRAINT actor_slug_not_a_page CHECK (slug <> ALL (ARRAY['carte', 'paysage', 'graphe', 'chronologie', 'suggestions'])),
  CONSTRAINT actor_slug_not_doubles CHECK (slug <> 'doublons'),
  CONSTRAINT actor_slug_not_of_figures CHECK (slug <> ALL (ARRAY['tableau', 'comparaison', 'chiffres', 'indicateurs'])),
  CHECK (state IN ('listed', 'withdrawn', 'merged')),
  CONSTRAINT actor_visibility CHECK (visibility IN ('public', 'team')),
  CHECK (website ~ '^https?://'),
  CONSTRAINT actor_withdrawn CHECK ((state = 'withdrawn') = (withdrawn_at IS NOT NULL)),
  FOREIGN KEY (siren_source_id) REFERENCES register.source(id) /* checked by statement */,
  FOREIGN KEY (source_id) REFERENCES register.source(id) /* checked by statement */,
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id) /* checked by statement */
);
CREATE INDEX actor_abroad ON register.actor (territory_id) WHERE city IS NOT NULL OR country IS NOT NULL;
CREATE INDEX actor_archived_list ON register.actor (withdrawn_at DESC, slug) WHERE archive_reason IS NOT NULL;
CREATE INDEX actor_changed ON register.actor (changed_in);
CREATE INDEX actor_merged_id ON register.actor (id) WHERE survivor_id IS NOT NULL;
CREATE INDEX actor_merged_into ON register.actor (merged_into) WHERE merged_into IS NOT NULL;
CREATE UNIQUE INDEX actor_rank ON register.actor (rank);
CREATE INDEX actor_siren_bearers ON register.actor (siren);
CREATE INDEX actor_sort_name ON register.actor (territory_id, sort_name COLLATE "C", rank);
CREATE INDEX actor_survivor ON register.actor (survivor_id) WHERE survivor_id IS NOT NULL;
CREATE INDEX actor_team_only ON register.actor (id) WHERE visibility = 'team';
CREATE INDEX actor_with_subdomains ON register.actor (territory_id) WHERE subdomains <> '{}'::text[];
CREATE TRIGGER actor_change_noted BEFORE UPDATE ON register.actor FOR EACH ROW EXECUTE FUNCTION register.note_actor_change();
CREATE TRIGGER actor_state_noted AFTER UPDATE OF state, survivor_id ON register.actor FOR EACH ROW WHEN (old.state <> new.state OR old.survivor_id IS DISTINCT FROM new.survivor_id) EXECUTE FUNCTION register.note_linked();
CREATE TRIGGER actor_translation BEFORE UPDATE OF summary_fr, summary_en ON register.actor FOR EACH ROW WHEN (old.summary_en IS NOT NULL AND (old.summary_fr IS DISTINCT FROM new.summary_fr OR old.summary_en IS DISTINCT FROM new.summary_en)) EXECUTE FUNCTION register.note_outdated_translation();
CREATE TRIGGER company_renamed AFTER UPDATE OF name ON register.actor FOR EACH ROW WHEN (old.name IS DISTINCT FROM new.name) EXECUTE FUNCTION register.rename_company();
CREATE TRIGGER survivor_not_withdrawn BEFORE UPDATE OF state ON register.actor FOR EACH ROW WHEN (new.state = 'withdrawn' AND new.archive_reason IS NULL) EXECUTE FUNCTION register.refuse_survivor_withdrawal();

CREATE TABLE register.actor_change (
  change_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  cells jsonb NOT NULL,
  PRIMARY KEY (change_id, actor_id),
  FOREIGN KEY (change_id) REFERENCES register.change(id) ON DELETE CASCADE
);
CREATE INDEX actor_change_actor ON register.actor_change (actor_id);

CREATE TABLE register.actor_confirmation (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  confirmed_on date NOT NULL,
  looked_at text NOT NULL,
  url text,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CHECK (length(looked_at) >= 1 AND length(looked_at) <= 500),
  CHECK (url ~ '^https?://')
);
CREATE INDEX actor_confirmation_actor ON register.actor_confirmation (actor_id);
CREATE TRIGGER actor_confirmation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.actor_confirmation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.actor_confirmation_undone (
  confirmation_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT actor_confirmation_undone_once PRIMARY KEY (confirmation_id),
  FOREIGN KEY (confirmation_id) REFERENCES register.actor_confirmation(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id)
);
CREATE TRIGGER actor_confirmation_undone_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.actor_confirmation_undone FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.actor_figure (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  indicator_id uuid NOT NULL,
  measure text NOT NULL,
  kind text NOT NULL,
  period text COLLATE "C" NOT NULL,
  number numeric,
  amount_cents bigint,
  words text,
  unknown_reason text,
  note text,
  source_id uuid NOT NULL,
  mark text NOT NULL,
  read_on date NOT NULL,
  replaces uuid,
  import_id uuid,
  line integer,
  mandate_id uuid,
  entered_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT figure_same_thing UNIQUE (id, actor_id, indicator_id, period),
  CONSTRAINT figure_replaces_same FOREIGN KEY (replaces, actor_id, indicator_id, period) REFERENCES register.actor_figure(id, actor_id, indicator_id, period),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CHECK (length(TRIM(BOTH FROM note)) >= 1 AND length(TRIM(BOTH FROM note)) <= 500),
  CHECK (abs(number) < '1000000000000000'::numeric AND scale(number) <= 6),
  CHECK (period ~ '^[12][0-9]{3}(-[0-9]{2}(-[0-9]{2})?)?$'),
  CHECK (unknown_reason IN ('not_published', 'confidential', 'not_yet', 'counted_elsewhere', 'not_applicable')),
  CHECK (length(TRIM(BOTH FROM words)) >= 1 AND length(TRIM(BOTH FROM words)) <= 200),
  CONSTRAINT figure_in_its_measure CHECK ((number IS NULL OR measure = 'number') AND (amount_cents IS NULL OR measure = 'money')),
  CONSTRAINT figure_of_line CHECK ((import_id IS NULL) = (line IS NULL)),
  CONSTRAINT figure_of_period CHECK (kind = 'on_date' OR length(period) = 4),
  CONSTRAINT figure_says_one_thing CHECK (num_nonnulls(number, amount_cents, words, unknown_reason) = 1),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id) /* checked by statement */,
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (source_id) REFERENCES register.source(id) /* checked by statement */,
  FOREIGN KEY (indicator_id, measure, kind) REFERENCES register.indicator(id, measure, kind) /* checked by statement */
);
CREATE INDEX actor_figure_actor ON register.actor_figure (actor_id);
CREATE INDEX actor_figure_import ON register.actor_figure (import_id);
CREATE INDEX actor_figure_indicator ON register.actor_figure (indicator_id, period);
CREATE INDEX actor_figure_replaces ON register.actor_figure (replaces) WHERE replaces IS NOT NULL;
CREATE TRIGGER actor_figure_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.actor_figure FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER figure_replaced_once AFTER INSERT ON register.actor_figure FOR EACH ROW WHEN (new.replaces IS NOT NULL) EXECUTE FUNCTION register.check_figure_replaced_once();

CREATE TABLE register.actor_site (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  siret text,
  label text,
  commune text,
  commune_code text,
  role text,
  from_date text,
  until_date text,
  source_id uuid NOT NULL,
  mark text NOT NULL,
  turn integer NOT NULL,
  import_id uuid,
  line integer,
  mandate_id uuid NOT NULL,
  entered_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT site_once UNIQUE NULLS NOT DISTINCT (actor_id, siret, commune_code, label, from_date, turn),
  CHECK (commune_code ~ '^([0-9]{5}|2[AB][0-9]{3})$'),
  CHECK (from_date ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (length(label) >= 1 AND length(label) <= 200),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CHECK (role IN ('head', 'secondary')),
  CHECK (siret ~ '^[0-9]{14}$'),
  CHECK (turn >= 1),
  CHECK (until_date ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CONSTRAINT site_commune_whole CHECK ((commune IS NULL) = (commune_code IS NULL)),
  CONSTRAINT site_of_line CHECK ((import_id IS NULL) = (line IS NULL)),
  CONSTRAINT site_somewhere CHECK (siret IS NOT NULL OR commune_code IS NOT NULL),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id) /* checked by statement */,
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (source_id) REFERENCES register.source(id) /* checked by statement */
);
CREATE INDEX actor_site_import ON register.actor_site (import_id);
CREATE TRIGGER actor_site_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.actor_site FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.actor_site_withdrawal (
  site_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  import_id uuid,
  CONSTRAINT site_withdrawn_once PRIMARY KEY (site_id),
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (site_id) REFERENCES register.actor_site(id) /* checked by statement */
);
CREATE TRIGGER actor_site_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.actor_site_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.applicant_link (
  organisation_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  state text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (organisation_id, actor_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (state IN ('proposed', 'confirmed', 'refused'))
);
CREATE INDEX applicant_link_actor ON register.applicant_link (actor_id);
CREATE UNIQUE INDEX applicant_linked_once ON register.applicant_link (organisation_id) WHERE state = 'confirmed';

CREATE TABLE register.benchmark (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  import_id uuid,
  replaces uuid[] NOT NULL,
  source jsonb NOT NULL,
  is_public boolean NOT NULL,
  counts jsonb,
  amounts jsonb NOT NULL DEFAULT '[]'::jsonb,
  PRIMARY KEY (id),
  CONSTRAINT benchmark_of_import UNIQUE (import_id),
  FOREIGN KEY (import_id) REFERENCES register.import(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.campaign (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  year integer NOT NULL,
  title text NOT NULL,
  message text NOT NULL,
  closes_on date NOT NULL,
  questions jsonb NOT NULL,
  questionnaire jsonb,
  title_en text,
  message_en text,
  is_markdown boolean,
  PRIMARY KEY (id),
  CONSTRAINT campaign_once_a_year UNIQUE (territory_id, year),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.change (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  territory_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  cells jsonb NOT NULL,
  counts jsonb NOT NULL,
  undone_at timestamptz,
  undone_by uuid,
  skipped jsonb NOT NULL DEFAULT '[]'::jsonb,
  part_of uuid,
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (part_of) REFERENCES register.change(id) ON DELETE CASCADE,
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  FOREIGN KEY (undone_by) REFERENCES people.mandate(id),
  CONSTRAINT change_undone CHECK ((undone_at IS NULL) = (undone_by IS NULL))
);
CREATE INDEX change_latest ON register.change (territory_id, rank);
CREATE INDEX change_part ON register.change (part_of) WHERE part_of IS NOT NULL;
CREATE INDEX change_record ON register.change (((cells -> 0) ->> 'recordId')) WHERE ((cells -> 0) ->> 'key') IN ('contactAdded', 'contactEdited', 'noteAdded', 'noteEdited');

CREATE TABLE register.claim (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  proof text NOT NULL,
  lang text NOT NULL,
  at timestamptz NOT NULL,
  token_hash text NOT NULL,
  expires_at timestamptz NOT NULL,
  reopens uuid,
  PRIMARY KEY (id),
  CONSTRAINT claim_reopened_once UNIQUE (reopens),
  CONSTRAINT claim_token UNIQUE (token_hash),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (reopens) REFERENCES register.claim(id),
  CHECK (lang IN ('fr', 'en')),
  CHECK (proof IN ('own_domain', 'none', 'account')),
  CHECK (token_hash ~ '^[0-9a-f]{64}$')
);
CREATE INDEX claim_actor ON register.claim (actor_id, at);
CREATE TRIGGER claim_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.claim FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.claim_confirmation (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  claim_id uuid NOT NULL,
  confirmed boolean,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (claim_id) REFERENCES register.claim(id)
);
CREATE INDEX claim_confirmation_claim ON register.claim_confirmation (claim_id, seq);
CREATE TRIGGER claim_confirmation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.claim_confirmation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.claim_contact (
  claim_id uuid NOT NULL,
  email text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (claim_id),
  FOREIGN KEY (claim_id) REFERENCES register.claim(id)
);
CREATE INDEX claim_contact_email ON register.claim_contact (email, at);

CREATE TABLE register.claim_message (
  message_id uuid NOT NULL,
  claim_id uuid NOT NULL,
  PRIMARY KEY (message_id),
  FOREIGN KEY (claim_id) REFERENCES register.claim(id)
);

CREATE TABLE register.company_fact (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  type text NOT NULL,
  date text COLLATE "C" NOT NULL,
  until text COLLATE "C",
  kind text,
  cents bigint,
  currency text,
  euro_cents bigint,
  number integer,
  country text,
  city text,
  separate boolean NOT NULL,
  confidential boolean NOT NULL,
  note text,
  source_id uuid NOT NULL,
  mark text NOT NULL,
  read_on date NOT NULL,
  replaces uuid,
  import_id uuid,
  mandate_id uuid,
  entered_at timestamptz NOT NULL,
  beyond_total bigint,
  PRIMARY KEY (id),
  CONSTRAINT company_fact_replaced_once UNIQUE (replaces),
  FOREIGN KEY (replaces) REFERENCES register.company_fact(id),
  CONSTRAINT company_fact_amount CHECK (cents IS NOT NULL OR (type <> ALL (ARRAY['turnover', 'net_turnover', 'valuation']))),
  CHECK (beyond_total >= 0),
  CHECK (cents >= 0),
  CHECK (length(city) >= 1 AND length(city) <= 120),
  CONSTRAINT company_fact_country CHECK ((country IS NOT NULL) = (type = 'office')),
  CHECK (country ~ '^[A-Z]{2}$'),
  CONSTRAINT company_fact_currency CHECK ((cents IS NULL) = (currency IS NULL) AND (currency IS DISTINCT FROM 'EUR' OR NOT euro_cents IS DISTINCT FROM cents) AND (cents IS NOT NULL OR euro_cents IS NULL)),
  CHECK (currency ~ '^[A-Z]{3}$'),
  CHECK (date ~ '^[12][0-9]{3}(-[0-9]{2}(-[0-9]{2})?)?$'),
  CHECK (euro_cents >= 0),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CHECK (length(note) >= 1 AND length(note) <= 500),
  CONSTRAINT company_fact_number CHECK ((number IS NOT NULL) = (type IN ('headcount', 'held_share', 'listed', 'head_office_in_france'))),
  CHECK (number >= 0),
  CHECK (type IN ('round', 'grant', 'debt', 'exit', 'turnover', 'net_turnover', 'headcount', 'valuation', 'held_share', 'listed', 'head_office_in_france', 'office')),
  CHECK (until ~ '^[12][0-9]{3}(-[0-9]{2}(-[0-9]{2})?)?$'),
  CONSTRAINT company_fact_year CHECK (length(date) = 4 OR (type <> ALL (ARRAY['turnover', 'net_turnover', 'headcount']))),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id) /* checked by statement */,
  FOREIGN KEY (import_id) REFERENCES register.company_fact_import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (source_id) REFERENCES register.source(id) /* checked by statement */
);
CREATE INDEX company_fact_actor ON register.company_fact (actor_id);
CREATE INDEX company_fact_correction ON register.company_fact (replaces) WHERE replaces IS NOT NULL;
CREATE INDEX company_fact_of_import ON register.company_fact (import_id) WHERE import_id IS NOT NULL;
CREATE TRIGGER company_fact_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.company_fact FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.company_fact_answer (
  request_id uuid NOT NULL,
  answer text NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT company_fact_answered_once PRIMARY KEY (request_id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (request_id) REFERENCES register.company_fact_request(id),
  CHECK (answer IN ('accepted', 'refused')),
  CHECK (length(reason) <= 2000 AND (answer = 'accepted' OR reason <> ''))
);
CREATE TRIGGER company_fact_answer_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.company_fact_answer FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.company_fact_import (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  file_name text NOT NULL,
  content jsonb NOT NULL,
  source jsonb NOT NULL,
  confidential boolean NOT NULL,
  state text NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (state IN ('draft', 'applied', 'undone'))
);
CREATE INDEX company_fact_import_territory ON register.company_fact_import (territory_id, at);

CREATE TABLE register.company_fact_import_part (
  import_id uuid NOT NULL,
  list text NOT NULL,
  "position" integer NOT NULL,
  items jsonb NOT NULL,
  PRIMARY KEY (import_id, list, "position"),
  FOREIGN KEY (import_id) REFERENCES register.company_fact_import(id) ON DELETE CASCADE,
  CHECK (list IN ('rows', 'faults', 'left_out'))
);

CREATE TABLE register.company_fact_party (
  fact_id uuid NOT NULL,
  "position" integer NOT NULL,
  name text NOT NULL,
  actor_id uuid,
  PRIMARY KEY (fact_id, "position"),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (fact_id) REFERENCES register.company_fact(id),
  CHECK (length(name) >= 1 AND length(name) <= 200)
);
CREATE INDEX company_fact_party_actor ON register.company_fact_party (actor_id) WHERE actor_id IS NOT NULL;
CREATE TRIGGER company_fact_party_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.company_fact_party FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.company_fact_request (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  claim_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  disputes uuid,
  proposed jsonb,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  reopens uuid,
  PRIMARY KEY (id),
  CONSTRAINT company_fact_request_reopened_once UNIQUE (reopens),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (claim_id) REFERENCES register.claim(id),
  FOREIGN KEY (disputes) REFERENCES register.company_fact(id),
  FOREIGN KEY (reopens) REFERENCES register.company_fact_request(id),
  CONSTRAINT company_fact_request_content CHECK (num_nonnulls(disputes, proposed) > 0),
  CHECK (length(reason) <= 2000)
);
CREATE INDEX company_fact_request_actor ON register.company_fact_request (actor_id);
CREATE INDEX company_fact_request_claim ON register.company_fact_request (claim_id);
CREATE INDEX company_fact_request_disputes ON register.company_fact_request (disputes) WHERE disputes IS NOT NULL;
CREATE TRIGGER company_fact_request_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.company_fact_request FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.company_fact_withdrawal (
  fact_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid,
  import_id uuid,
  CONSTRAINT company_fact_withdrawn_once PRIMARY KEY (fact_id),
  FOREIGN KEY (import_id) REFERENCES register.company_fact_import(id),
  FOREIGN KEY (fact_id) REFERENCES register.company_fact(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */
);
CREATE INDEX company_fact_withdrawal_import ON register.company_fact_withdrawal (import_id) WHERE import_id IS NOT NULL;
CREATE TRIGGER company_fact_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.company_fact_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.company_settings (
  territory_id uuid NOT NULL,
  content jsonb NOT NULL,
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.contact (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  name text,
  job_title text,
  email text,
  phone text,
  main boolean NOT NULL,
  deletion_id uuid,
  deleted_at timestamptz,
  edited boolean NOT NULL DEFAULT false,
  billing boolean NOT NULL DEFAULT false,
  founder_name text,
  first_name text,
  first_merge bigint,
  corrected_hashes text[],
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  CONSTRAINT contact_deletion_dated CHECK ((deletion_id IS NULL) = (deleted_at IS NULL)),
  CHECK (email = lower(email)),
  CONSTRAINT contact_named CHECK (name IS NOT NULL OR email IS NOT NULL OR phone IS NOT NULL)
);
CREATE UNIQUE INDEX contact_address_once ON register.contact (actor_id, email) WHERE deleted_at IS NULL;
CREATE INDEX contact_email ON register.contact (email);
CREATE UNIQUE INDEX contact_one_main ON register.contact (actor_id) WHERE main AND deleted_at IS NULL;
CREATE TRIGGER address_changes_forgotten AFTER DELETE ON register.contact REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION people.forget_address_changes();
CREATE TRIGGER contact_added_noted AFTER INSERT ON register.contact REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION register.note_contacts();
CREATE TRIGGER contact_address_followed AFTER UPDATE OF email ON register.contact FOR EACH ROW WHEN (old.email <> new.email) EXECUTE FUNCTION register.follow_contact_address();
CREATE TRIGGER contact_changes_forgotten AFTER DELETE ON register.contact FOR EACH ROW EXECUTE FUNCTION register.forget_record_changes();
CREATE TRIGGER contact_deleted_noted AFTER DELETE ON register.contact REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION register.note_contacts();
CREATE TRIGGER contact_edited_noted AFTER UPDATE ON register.contact REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION register.note_contacts();
CREATE TRIGGER contact_name_followed AFTER UPDATE OF name ON register.contact FOR EACH ROW WHEN (old.email = new.email AND old.name IS NOT NULL AND old.name IS DISTINCT FROM new.name) EXECUTE FUNCTION register.follow_contact_name();

CREATE TABLE register.contact_undo (
  import_id uuid NOT NULL,
  contact_id uuid NOT NULL,
  earlier jsonb,
  PRIMARY KEY (import_id, contact_id),
  FOREIGN KEY (contact_id) REFERENCES register.contact(id) ON DELETE CASCADE,
  FOREIGN KEY (import_id) REFERENCES register.import(id)
);
CREATE INDEX contact_undo_contact ON register.contact_undo (contact_id);

CREATE TABLE register.contour (
  set_id uuid NOT NULL,
  commune_code text NOT NULL,
  lon double precision NOT NULL,
  lat double precision NOT NULL,
  shape jsonb,
  CONSTRAINT contour_commune_once PRIMARY KEY (set_id, commune_code),
  FOREIGN KEY (set_id) REFERENCES register.contour_set(id),
  CHECK (commune_code ~ '^([0-9]{5}|2[AB][0-9]{3})$'),
  CHECK (lat >= '-90'::integer::double precision AND lat <= 90::double precision),
  CHECK (lon >= '-180'::integer::double precision AND lon <= 180::double precision)
);
CREATE INDEX contour_commune ON register.contour (commune_code);
CREATE TRIGGER contour_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.contour FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.contour_set (
  id uuid NOT NULL,
  source text NOT NULL,
  licence text,
  published text,
  imported_at timestamptz NOT NULL,
  sha256 text NOT NULL,
  territory_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT contour_set_once UNIQUE NULLS NOT DISTINCT (territory_id, sha256),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (length(licence) >= 1 AND length(licence) <= 100),
  CHECK (published ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (length(source) >= 1 AND length(source) <= 300)
);
CREATE TRIGGER contour_set_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.contour_set FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.correction (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  claim_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  kind text NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT correction_once UNIQUE (claim_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (claim_id) REFERENCES register.claim(id),
  CHECK (kind IN ('corrects', 'confirms', 'withdraws')),
  CHECK (length(reason) <= 2000)
);
CREATE INDEX correction_actor ON register.correction (actor_id);
CREATE INDEX correction_of_actor ON register.correction (actor_id);
CREATE TRIGGER correction_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.correction FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.correction_answer (
  id uuid NOT NULL,
  correction_id uuid NOT NULL,
  field text NOT NULL,
  answer text NOT NULL,
  reason text NOT NULL,
  value_id uuid,
  confirmation_id uuid,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  item integer NOT NULL DEFAULT 1,
  PRIMARY KEY (id),
  CONSTRAINT correction_answered_once UNIQUE (correction_id, field, item),
  FOREIGN KEY (confirmation_id) REFERENCES register.actor_confirmation(id),
  FOREIGN KEY (correction_id) REFERENCES register.correction(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (value_id) REFERENCES register.field_value(id),
  CHECK (answer IN ('accepted', 'refused')),
  CHECK (item >= 1),
  CHECK (length(reason) <= 2000),
  CONSTRAINT correction_refused_why CHECK (answer = 'accepted' OR reason <> '')
);
CREATE TRIGGER correction_answer_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.correction_answer FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.correction_field (
  correction_id uuid NOT NULL,
  field text NOT NULL,
  before jsonb,
  after jsonb NOT NULL,
  item integer NOT NULL DEFAULT 1,
  CONSTRAINT correction_field_once PRIMARY KEY (correction_id, field, item),
  FOREIGN KEY (correction_id) REFERENCES register.correction(id),
  CHECK (item >= 1)
);
CREATE TRIGGER correction_field_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.correction_field FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.correction_undone (
  correction_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT correction_undone_once PRIMARY KEY (correction_id),
  FOREIGN KEY (correction_id) REFERENCES register.correction(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id)
);
CREATE TRIGGER correction_undone_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.correction_undone FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.description (
  territory_id uuid NOT NULL,
  lead_fr text NOT NULL,
  lead_en text NOT NULL,
  notes_fr text NOT NULL,
  notes_en text NOT NULL,
  beside text,
  heading_fr text NOT NULL DEFAULT '',
  heading_en text NOT NULL DEFAULT '',
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (beside ~ '^[a-z0-9-]+$')
);

CREATE TABLE register.discovery (
  territory_id uuid NOT NULL,
  enabled boolean NOT NULL,
  criteria jsonb NOT NULL,
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.discovery_step (
  territory_id uuid NOT NULL,
  step text NOT NULL,
  progress jsonb,
  next_at timestamptz NOT NULL,
  lease text,
  failure text,
  failures integer NOT NULL DEFAULT 0,
  finished_at timestamptz,
  PRIMARY KEY (territory_id, step),
  FOREIGN KEY (territory_id) REFERENCES register.discovery(territory_id),
  CHECK (step IN ('companies', 'ratios', 'bodacc', 'units'))
);

CREATE TABLE register.download (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);
CREATE TRIGGER download_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.download FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.dues_payment (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  membership_id uuid NOT NULL,
  cents bigint,
  paid_on date,
  method text,
  reference text,
  is_balance boolean NOT NULL,
  is_removed boolean NOT NULL DEFAULT false,
  imported jsonb,
  total_cents bigint,
  change_id uuid,
  earlier jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (membership_id) REFERENCES register.membership(id) ON DELETE CASCADE,
  CONSTRAINT dues_balance_not_negative CHECK (cents >= 0 OR NOT is_balance),
  CONSTRAINT dues_payment_amount CHECK (cents IS NOT NULL OR is_balance)
);
CREATE INDEX dues_payment_of_change ON register.dues_payment (change_id);
CREATE INDEX dues_payment_of_membership ON register.dues_payment (membership_id);

CREATE TABLE register.dues_receipt (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  number integer NOT NULL,
  membership_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  year integer NOT NULL,
  cents bigint NOT NULL,
  document text NOT NULL,
  at timestamptz NOT NULL,
  payment jsonb,
  replaces jsonb NOT NULL DEFAULT '[]'::jsonb,
  also_for uuid[] NOT NULL DEFAULT '{}'::uuid[],
  PRIMARY KEY (id),
  CONSTRAINT receipt_number_once UNIQUE (territory_id, number),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (cents >= 0),
  CHECK (number > 0)
);
CREATE INDEX dues_receipt_of_membership ON register.dues_receipt (membership_id);
CREATE TRIGGER dues_receipt_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.dues_receipt FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.earlier_year_total (
  fact_id uuid NOT NULL,
  PRIMARY KEY (fact_id),
  FOREIGN KEY (fact_id) REFERENCES register.company_fact(id)
);
CREATE TRIGGER earlier_year_total_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.earlier_year_total FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.field_value (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  field text NOT NULL,
  content jsonb NOT NULL,
  source_id uuid NOT NULL,
  mark text NOT NULL,
  read_on date NOT NULL,
  import_id uuid,
  line integer,
  mandate_id uuid,
  entered_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT field_value_denies CHECK (jsonb_typeof(content) <> 'object' OR NOT jsonb_exists(content, 'not') OR
CASE field
    WHEN 'name' THEN false
    WHEN 'kind' THEN false
    WHEN 'other_names' THEN jsonb_typeof(content -> 'not') = 'string'
    WHEN 'domains' THEN jsonb_typeof(content -> 'not') = 'string'
    WHEN 'inclusion' THEN false
    ELSE jsonb_typeof(content -> 'not') = 'null'
END),
  CHECK (field IN ('name', 'other_names', 'kind', 'siren', 'commune', 'layer', 'domains', 'active_from', 'active_until', 'website', 'summary_fr', 'summary_en', 'inclusion', 'position', 'city', 'country')),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CONSTRAINT field_value_of_line CHECK ((import_id IS NULL) = (line IS NULL)),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id) /* checked by statement */,
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (source_id) REFERENCES register.source(id) /* checked by statement */
);
CREATE INDEX field_value_actor ON register.field_value (actor_id);
CREATE INDEX field_value_import ON register.field_value (import_id);
CREATE INDEX field_value_inclusion ON register.field_value (actor_id) WHERE field = 'inclusion';
CREATE INDEX field_value_position ON register.field_value (actor_id) WHERE field = 'position';
CREATE INDEX field_value_without_column ON register.field_value (actor_id) WHERE field IN ('position', 'inclusion');
CREATE TRIGGER field_value_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.field_value FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.figure_choice (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  actor_id uuid NOT NULL,
  side text NOT NULL,
  subject text NOT NULL,
  value_id uuid GENERATED ALWAYS AS (
CASE
    WHEN subject ~ '^[0-9a-f-]{36}$' THEN subject::uuid
    ELSE NULL::uuid
END),
  confidential boolean NOT NULL DEFAULT true,
  import_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT figure_choice_once UNIQUE (actor_id, side, subject),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  CHECK (side IN ('team', 'company'))
);
CREATE INDEX figure_choice_value ON register.figure_choice (value_id) WHERE value_id IS NOT NULL;

CREATE TABLE register.figure_visibility (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  figure_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  confidential boolean NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid,
  at_entry boolean DEFAULT false,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (figure_id) REFERENCES register.actor_figure(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id)
);
CREATE INDEX figure_visibility_figure ON register.figure_visibility (figure_id, rank);
CREATE TRIGGER figure_visibility_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.figure_visibility FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.figure_withdrawal (
  figure_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  import_id uuid,
  CONSTRAINT figure_withdrawn_once PRIMARY KEY (figure_id),
  FOREIGN KEY (figure_id) REFERENCES register.actor_figure(id) /* checked by statement */,
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */
);
CREATE TRIGGER figure_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.figure_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.finding (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  key text NOT NULL,
  content jsonb,
  read_on date NOT NULL,
  seen_at timestamptz,
  state text NOT NULL,
  undo jsonb,
  missing boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CONSTRAINT finding_once UNIQUE (territory_id, key),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (state IN ('waiting', 'accepted', 'dismissed'))
);

CREATE TABLE register.follow_up_mail (
  person_id uuid NOT NULL,
  is_off boolean NOT NULL DEFAULT false,
  sent_on date,
  PRIMARY KEY (person_id),
  FOREIGN KEY (person_id) REFERENCES people.person(id)
);

CREATE TABLE register.followed_search (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  email text NOT NULL,
  lang text NOT NULL,
  search text NOT NULL,
  at timestamptz NOT NULL,
  checked_at timestamptz,
  expires_at timestamptz NOT NULL,
  token_hash text NOT NULL,
  message_ids uuid[] NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT followed_search_link UNIQUE (token_hash),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (lang IN ('fr', 'en'))
);
CREATE INDEX followed_search_checked_at ON register.followed_search (checked_at);
CREATE UNIQUE INDEX followed_search_once ON register.followed_search (territory_id, email, md5(search)) WHERE checked_at IS NOT NULL;

CREATE TABLE register.geocoding (
  actor_id uuid NOT NULL,
  asked text NOT NULL,
  matched text NOT NULL,
  longitude double precision NOT NULL,
  latitude double precision NOT NULL,
  found_at timestamptz NOT NULL,
  PRIMARY KEY (actor_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  CHECK (length(asked) >= 1 AND length(asked) <= 300),
  CHECK (latitude >= '-90'::integer::double precision AND latitude <= 90::double precision),
  CHECK (longitude >= '-180'::integer::double precision AND longitude <= 180::double precision),
  CHECK (length(matched) >= 1 AND length(matched) <= 300)
);

CREATE TABLE register.hidden_item (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  kind text NOT NULL,
  side text NOT NULL,
  subject text,
  exposed_by text,
  texts jsonb,
  hidden_at timestamptz,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  CHECK (exposed_by IN ('company', 'team', 'late_answer', 'merge', 'import')),
  CHECK (kind IN ('figure', 'need', 'text')),
  CHECK (side IN ('team', 'company'))
);
CREATE INDEX hidden_item_actor ON register.hidden_item (actor_id);
CREATE INDEX hidden_item_exposed ON register.hidden_item (actor_id) WHERE exposed_by IS NOT NULL;

CREATE TABLE register.import (
  id uuid NOT NULL,
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  organisation_id uuid NOT NULL,
  state text NOT NULL,
  file_name text NOT NULL,
  file_sha256 text NOT NULL,
  file_bytes bigint NOT NULL,
  file_kind text NOT NULL,
  seen jsonb NOT NULL,
  source_title text NOT NULL,
  source_publisher text NOT NULL,
  source_url text,
  source_published text,
  read_on date NOT NULL,
  licence text,
  mark text NOT NULL,
  sheet text,
  header_line integer,
  columns jsonb,
  default_kind text,
  counts jsonb,
  difference text,
  source_id uuid,
  started_at timestamptz NOT NULL,
  started_by uuid NOT NULL,
  applied_at timestamptz,
  applied_by uuid,
  undone_at timestamptz,
  undone_by uuid,
  default_inclusion text,
  membership_count integer,
  PRIMARY KEY (id),
  CONSTRAINT import_number UNIQUE (number),
  FOREIGN KEY (applied_by) REFERENCES people.mandate(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  FOREIGN KEY (source_id) REFERENCES register.source(id),
  FOREIGN KEY (started_by) REFERENCES people.mandate(id),
  FOREIGN KEY (undone_by) REFERENCES people.mandate(id),
  CONSTRAINT import_applied CHECK ((applied_at IS NOT NULL) = (state IN ('applied', 'undone')) AND (applied_at IS NULL) = (applied_by IS NULL) AND (applied_at IS NULL OR counts IS NOT NULL AND source_id IS NOT NULL)),
  CHECK (difference ~ '^[0-9a-f]{64}$'),
  CHECK (file_bytes > 0),
  CONSTRAINT import_file_kind_known CHECK (file_kind IN ('csv', 'xlsx', 'ods', 'zip')),
  CHECK (file_sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (header_line > 0 OR header_line = '-1'::integer),
  CONSTRAINT import_judged CHECK ((sheet IS NULL) = (counts IS NULL) AND (sheet IS NULL) = (columns IS NULL) AND (sheet IS NULL) = (header_line IS NULL) AND (sheet IS NULL) = (difference IS NULL)),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CHECK (source_published ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (source_url ~ '^https?://'),
  CHECK (state IN ('draft', 'applied', 'undone', 'abandoned')),
  CONSTRAINT import_undone CHECK ((undone_at IS NOT NULL) = (state = 'undone') AND (undone_at IS NULL) = (undone_by IS NULL))
);
CREATE INDEX import_of_file ON register.import (file_sha256);
CREATE TRIGGER import_actors_exist BEFORE UPDATE OF state ON register.import FOR EACH ROW WHEN (new.state = 'applied') EXECUTE FUNCTION register.refuse_missing_actors();
CREATE TRIGGER import_kept BEFORE DELETE OR UPDATE ON register.import FOR EACH ROW EXECUTE FUNCTION register.refuse_import_change();

CREATE TABLE register.import_choice (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  import_id uuid NOT NULL,
  territory_id uuid NOT NULL,
  choices jsonb NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (import_id) REFERENCES register.import(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);
CREATE INDEX import_choice_import ON register.import_choice (import_id, rank);
CREATE INDEX import_choice_territory ON register.import_choice (territory_id, rank);
CREATE TRIGGER import_choice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.import_choice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.import_count (
  import_id uuid NOT NULL,
  subject text NOT NULL,
  code text NOT NULL,
  count integer NOT NULL,
  first_line integer NOT NULL,
  PRIMARY KEY (import_id, subject, code),
  FOREIGN KEY (import_id) REFERENCES register.import(id),
  CHECK (subject IN ('remark', 'change'))
);

CREATE TABLE register.import_file (
  id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  name text NOT NULL,
  sha256 text NOT NULL,
  bytes bigint NOT NULL,
  kind text NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (bytes > 0),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CONSTRAINT import_file_type_known CHECK (kind IN ('csv', 'xlsx', 'ods', 'zip'))
);
CREATE TRIGGER import_file_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.import_file FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.import_file_deletion (
  file_id uuid NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (file_id),
  FOREIGN KEY (file_id) REFERENCES register.import_file(id)
);
CREATE TRIGGER import_file_deletion_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.import_file_deletion FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.import_mapping (
  id uuid NOT NULL,
  source_words text NOT NULL,
  columns jsonb NOT NULL,
  default_kind text,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  default_inclusion text,
  territory_id uuid NOT NULL DEFAULT register.main_territory(),
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);
CREATE INDEX import_mapping_source ON register.import_mapping (source_words, at);
CREATE TRIGGER import_mapping_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.import_mapping FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.import_row (
  import_id uuid NOT NULL,
  line integer NOT NULL,
  cells jsonb NOT NULL,
  outcome text NOT NULL,
  remarks jsonb NOT NULL,
  changes jsonb NOT NULL,
  actor_id uuid,
  links jsonb NOT NULL DEFAULT '[]'::jsonb,
  source jsonb,
  site jsonb,
  CONSTRAINT import_row_line PRIMARY KEY (import_id, line),
  CHECK (line > 0),
  CHECK (outcome IN ('created', 'updated', 'unchanged', 'refused', 'alert')),
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */
);
CREATE INDEX import_row_actor ON register.import_row (actor_id);
CREATE INDEX import_row_outcome ON register.import_row (import_id, outcome, line);
CREATE TRIGGER import_row_kept BEFORE DELETE OR UPDATE ON register.import_row FOR EACH ROW EXECUTE FUNCTION register.refuse_import_row_change();
CREATE TRIGGER import_row_not_emptied BEFORE TRUNCATE ON register.import_row FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.inbox_decision (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  territory_id uuid NOT NULL,
  batch text NOT NULL,
  origin text NOT NULL,
  verdict text NOT NULL,
  reason text NOT NULL,
  keys text[] NOT NULL,
  names text[] NOT NULL,
  subject jsonb NOT NULL,
  receipt jsonb NOT NULL,
  amendment_id uuid,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  undone_at timestamptz,
  undone_by uuid,
  undo_batch text,
  kept jsonb NOT NULL DEFAULT '[]'::jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  FOREIGN KEY (undone_by) REFERENCES people.mandate(id),
  CHECK (length(reason) <= 2000),
  CONSTRAINT inbox_decision_undone CHECK ((undone_at IS NULL) = (undone_by IS NULL)),
  CHECK (verdict IN ('accepted', 'amended', 'refused'))
);
CREATE INDEX inbox_decision_batch ON register.inbox_decision (batch);
CREATE INDEX inbox_decision_latest ON register.inbox_decision (territory_id, rank);
CREATE INDEX inbox_decision_undo_batch ON register.inbox_decision (undo_batch);

CREATE TABLE register.indicator (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  code text NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  definition_fr text NOT NULL,
  definition_en text NOT NULL,
  counted_fr text NOT NULL,
  counted_en text NOT NULL,
  unit_fr text NOT NULL,
  unit_en text NOT NULL,
  measure text NOT NULL,
  currency text,
  kind text NOT NULL,
  beside text,
  source_id uuid NOT NULL,
  entered_at timestamptz NOT NULL,
  mandate_id uuid,
  territory_id uuid NOT NULL DEFAULT register.main_territory(),
  copy_of uuid,
  topic text NOT NULL DEFAULT 'other',
  PRIMARY KEY (id),
  CONSTRAINT indicator_code UNIQUE (territory_id, code),
  CONSTRAINT indicator_copied_once UNIQUE (copy_of, territory_id),
  CONSTRAINT indicator_shape UNIQUE (id, measure, kind),
  FOREIGN KEY (copy_of) REFERENCES register.indicator(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (source_id) REFERENCES register.source(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (beside ~ '^[a-z0-9-]+$'),
  CHECK (code ~ '^[a-z0-9]+(-[a-z0-9]+)*$' AND length(code) <= 60 AND (code <> ALL (ARRAY['nouveau', 'organisations', 'actives', 'creations']))),
  CHECK (currency = 'EUR'),
  CONSTRAINT indicator_defined_en CHECK (length(TRIM(BOTH FROM definition_en)) >= 1 AND length(TRIM(BOTH FROM definition_en)) <= 1000),
  CONSTRAINT indicator_defined_fr CHECK (length(TRIM(BOTH FROM definition_fr)) >= 1 AND length(TRIM(BOTH FROM definition_fr)) <= 1000),
  CONSTRAINT indicator_in_euros CHECK ((measure = 'money') = (currency IS NOT NULL)),
  CHECK (kind IN ('end_of_year', 'over_year', 'academic_year', 'on_date')),
  CHECK (measure IN ('number', 'money')),
  CHECK (length(TRIM(BOTH FROM name_en)) >= 1 AND length(TRIM(BOTH FROM name_en)) <= 120),
  CHECK (length(TRIM(BOTH FROM name_fr)) >= 1 AND length(TRIM(BOTH FROM name_fr)) <= 120),
  CONSTRAINT indicator_perimeter_en CHECK (length(TRIM(BOTH FROM counted_en)) >= 1 AND length(TRIM(BOTH FROM counted_en)) <= 500),
  CONSTRAINT indicator_perimeter_fr CHECK (length(TRIM(BOTH FROM counted_fr)) >= 1 AND length(TRIM(BOTH FROM counted_fr)) <= 500),
  CONSTRAINT indicator_topic CHECK (topic = 'other' OR measure = 'number' AND (topic IN ('headcount', 'staff')) OR measure = 'money' AND (topic IN ('turnover', 'funding'))),
  CHECK (length(TRIM(BOTH FROM unit_en)) >= 1 AND length(TRIM(BOTH FROM unit_en)) <= 40),
  CHECK (length(TRIM(BOTH FROM unit_fr)) >= 1 AND length(TRIM(BOTH FROM unit_fr)) <= 40)
);
CREATE TRIGGER indicator_only_added BEFORE DELETE OR UPDATE OF id, rank, code, name_fr, name_en, definition_fr, definition_en, counted_fr, counted_en, unit_fr, unit_en, measure, currency, kind, beside, source_id, entered_at, mandate_id, territory_id, copy_of OR TRUNCATE ON register.indicator FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.indicator_withdrawal (
  indicator_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT indicator_withdrawn_once PRIMARY KEY (indicator_id),
  FOREIGN KEY (indicator_id) REFERENCES register.indicator(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id)
);
CREATE TRIGGER indicator_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.indicator_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.introduction (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  name text,
  email text,
  organisation text,
  message text,
  lang text NOT NULL,
  at timestamptz NOT NULL,
  state text NOT NULL,
  decision text,
  decided_at timestamptz,
  request_id uuid,
  is_from_team boolean NOT NULL DEFAULT false,
  confirmed_at timestamptz,
  held text,
  answer text,
  answered_at timestamptz,
  contact_email text,
  asked_at timestamptz,
  visitor_outcome text,
  company_outcome text,
  team_outcome text,
  mission text,
  reminded_at timestamptz,
  closed_at timestamptz,
  first_mission text,
  PRIMARY KEY (id),
  CONSTRAINT introduction_company_once UNIQUE (request_id, actor_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (answer IN ('accepted', 'declined')),
  CONSTRAINT introduction_answered CHECK ((answer IS NULL) = (answered_at IS NULL) AND (answer IS NULL OR state = 'forwarded')),
  CHECK (company_outcome IN ('nothing', 'meeting', 'contract', 'investment')),
  CHECK (contact_email = lower(contact_email)),
  CONSTRAINT introduction_decided CHECK (state = 'withdrawn' OR (state IN ('unconfirmed', 'waiting')) = (decided_at IS NULL)),
  CHECK (email = lower(email)),
  CHECK (held IN ('approval', 'no_contact', 'company_limit', 'repeated', 'undelivered')),
  CHECK (lang IN ('fr', 'en')),
  CHECK (state IN ('unconfirmed', 'waiting', 'forwarded', 'declined', 'withdrawn')),
  CHECK (team_outcome IN ('nothing', 'meeting', 'contract', 'investment')),
  CHECK (visitor_outcome IN ('nothing', 'meeting', 'contract', 'investment'))
);
CREATE INDEX introduction_actor ON register.introduction (actor_id);
CREATE INDEX introduction_territory ON register.introduction (territory_id, at);
CREATE INDEX introduction_to_ask ON register.introduction (answered_at) WHERE answer = 'accepted' AND asked_at IS NULL;
CREATE INDEX introduction_unanswered ON register.introduction (decided_at) WHERE state = 'forwarded' AND answer IS NULL AND closed_at IS NULL;

CREATE TABLE register.introduction_link (
  token_hash text NOT NULL,
  introduction_id uuid NOT NULL,
  side text NOT NULL,
  email text NOT NULL,
  message_id uuid NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (introduction_id) REFERENCES register.introduction(id) ON DELETE CASCADE,
  CHECK (email = lower(email)),
  CHECK (side IN ('visitor', 'company'))
);
CREATE INDEX introduction_link_of ON register.introduction_link (introduction_id);

CREATE TABLE register.introduction_refusal (
  actor_id uuid NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (actor_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id)
);

CREATE TABLE register.kept_finding (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  key text NOT NULL,
  "position" integer NOT NULL,
  last_read jsonb NOT NULL,
  rewording jsonb,
  is_published boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CONSTRAINT kept_finding_once UNIQUE (territory_id, key),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.layer_tag (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  tag text NOT NULL,
  layer text,
  PRIMARY KEY (id),
  CONSTRAINT layer_tag_once UNIQUE (territory_id, tag),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (layer IN ('hardware', 'software', 'domain', 'transversal')),
  CHECK (length(tag) >= 1 AND length(tag) <= 100)
);

CREATE TABLE register.link_proposal (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  question text NOT NULL,
  name text NOT NULL,
  unlinks uuid,
  sent_from text NOT NULL,
  state text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (unlinks) REFERENCES register.actor(id),
  CHECK (question IN ('origins', 'laboratories', 'incubators', 'partners')),
  CHECK (sent_from IN ('page', 'survey')),
  CHECK (state IN ('waiting', 'accepted', 'refused', 'cancelled'))
);
CREATE INDEX link_proposal_actor ON register.link_proposal (actor_id);
CREATE UNIQUE INDEX link_proposal_waits_once ON register.link_proposal (actor_id, question, name) WHERE state = 'waiting';

CREATE TABLE register.logo (
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  sha256 text,
  icon text,
  at timestamptz NOT NULL,
  PRIMARY KEY (rank),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CONSTRAINT logo_whole CHECK ((sha256 IS NULL) = (icon IS NULL))
);
CREATE INDEX logo_actor ON register.logo (actor_id, rank);
CREATE INDEX logo_file ON register.logo (sha256);
CREATE TRIGGER logo_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.logo FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.logo_answer (
  claim_id uuid NOT NULL,
  answer text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT logo_answered_once PRIMARY KEY (claim_id),
  FOREIGN KEY (claim_id) REFERENCES register.logo_proposal(claim_id),
  CHECK (answer IN ('accepted', 'refused'))
);
CREATE TRIGGER logo_answer_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.logo_answer FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.logo_batch (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  state text NOT NULL,
  files jsonb NOT NULL,
  changes jsonb NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (state IN ('draft', 'applied', 'undone'))
);

CREATE TABLE register.logo_proposal (
  claim_id uuid NOT NULL,
  sha256 text NOT NULL,
  icon text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT logo_proposed_once PRIMARY KEY (claim_id),
  FOREIGN KEY (claim_id) REFERENCES register.claim(id),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER logo_proposal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.logo_proposal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.map_setting (
  territory_id uuid NOT NULL,
  online boolean NOT NULL,
  city text,
  country text,
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CONSTRAINT map_setting_city_has_country CHECK (city IS NULL OR country IS NOT NULL),
  CHECK (country ~ '^[A-Z]{2}$')
);

CREATE TABLE register.match_deferral (
  id uuid NOT NULL,
  question_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (question_id) REFERENCES register.match_question(id)
);
CREATE INDEX match_deferral_question ON register.match_deferral (question_id);
CREATE TRIGGER match_deferral_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.match_deferral FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.match_lease (
  actor_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  taken_at timestamptz NOT NULL,
  until timestamptz NOT NULL,
  CONSTRAINT match_lease_one PRIMARY KEY (actor_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CONSTRAINT match_lease_time CHECK (until > taken_at)
);

CREATE TABLE register.match_question (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  nth integer NOT NULL,
  outcome text NOT NULL,
  method text NOT NULL,
  candidates jsonb NOT NULL,
  facts text NOT NULL,
  reference text NOT NULL,
  edition_title text NOT NULL,
  edition_day date NOT NULL,
  asked_at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT match_question_nth UNIQUE (actor_id, nth),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CHECK (facts ~ '^[0-9a-f]{64}$'),
  CHECK (method IN ('identifier', 'name')),
  CONSTRAINT match_question_none CHECK ((outcome = 'none') = (candidates = '[]'::jsonb)),
  CHECK (nth > 0),
  CHECK (outcome IN ('match', 'review', 'none')),
  CHECK (reference ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER match_question_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.match_question FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.membership (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  year integer NOT NULL,
  holder uuid NOT NULL,
  actor_id uuid,
  organisation text,
  name text,
  email text,
  category text,
  dues_cents bigint,
  paid boolean NOT NULL,
  deleted_at timestamptz,
  change_id uuid,
  earlier jsonb,
  imported jsonb,
  announced text NOT NULL DEFAULT 'nothing',
  paid_on date,
  payment_method text,
  payment_reference text,
  reminded_on date[],
  part_paid_cents bigint,
  repeats jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CONSTRAINT membership_announced CHECK (announced IN ('nothing', 'member', 'paid', 'changed')),
  CHECK (dues_cents >= 0),
  CHECK (email = lower(email)),
  CHECK (part_paid_cents > 0),
  CHECK (year >= 1990 AND year <= 2199)
);
CREATE INDEX membership_actor ON register.membership (actor_id);
CREATE INDEX membership_email ON register.membership (email);
CREATE INDEX membership_holder ON register.membership (holder);
CREATE UNIQUE INDEX membership_once ON register.membership (territory_id, year, holder) WHERE deleted_at IS NULL;
CREATE INDEX membership_unlinked ON register.membership (territory_id) WHERE actor_id IS NULL AND organisation IS NOT NULL AND deleted_at IS NULL;
CREATE TRIGGER address_changes_forgotten AFTER DELETE ON register.membership REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION people.forget_address_changes();

CREATE TABLE register.membership_display (
  territory_id uuid NOT NULL,
  year integer NOT NULL,
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.merge (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  absorbed_id uuid NOT NULL,
  survivor_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  kind text,
  PRIMARY KEY (id),
  FOREIGN KEY (absorbed_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (survivor_id) REFERENCES register.actor(id),
  CHECK (kind IN ('duplicate', 'same_company', 'purchase')),
  CONSTRAINT merge_of_two CHECK (absorbed_id <> survivor_id)
);
CREATE INDEX merge_absorbed ON register.merge (absorbed_id);
CREATE INDEX merge_survivor ON register.merge (survivor_id);
CREATE TRIGGER merge_applied AFTER INSERT ON register.merge FOR EACH ROW EXECUTE FUNCTION register.apply_merge();
CREATE TRIGGER merge_marks_contacts AFTER INSERT ON register.merge FOR EACH ROW EXECUTE FUNCTION register.mark_merged_contacts();
CREATE TRIGGER merge_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.merge FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.merge_access (
  merge_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  state text NOT NULL,
  PRIMARY KEY (merge_id, mandate_id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (merge_id) REFERENCES register.merge(id),
  CHECK (state IN ('ended', 'to_review', 'suspended'))
);

CREATE TABLE register.merge_undo (
  merge_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT merge_undone_once PRIMARY KEY (merge_id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (merge_id) REFERENCES register.merge(id)
);
CREATE TRIGGER merge_undo_applied AFTER INSERT ON register.merge_undo FOR EACH ROW EXECUTE FUNCTION register.apply_merge_undo();
CREATE TRIGGER merge_undo_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.merge_undo FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.monthly_mail (
  territory_id uuid NOT NULL,
  person_id uuid NOT NULL,
  checked_on date NOT NULL,
  told text[] NOT NULL,
  PRIMARY KEY (person_id, territory_id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.moved_link (
  relation_id uuid NOT NULL,
  from_id uuid NOT NULL,
  to_id uuid NOT NULL,
  said_by uuid,
  PRIMARY KEY (relation_id),
  FOREIGN KEY (from_id) REFERENCES register.actor(id),
  FOREIGN KEY (relation_id) REFERENCES register.relation(id) ON DELETE CASCADE,
  FOREIGN KEY (said_by) REFERENCES register.relation(id) ON DELETE CASCADE,
  FOREIGN KEY (to_id) REFERENCES register.actor(id)
);
CREATE INDEX moved_link_from ON register.moved_link (from_id);
CREATE INDEX moved_link_to ON register.moved_link (to_id);

CREATE TABLE register.need (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  kind text NOT NULL,
  public boolean NOT NULL,
  ends_on date,
  note text,
  countries text[] NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid,
  asked_for date,
  public_since timestamptz,
  PRIMARY KEY (id),
  CONSTRAINT need_once UNIQUE (actor_id, kind),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CHECK (kind IN ('investors', 'customers', 'hiring', 'partners')),
  CHECK (length(note) >= 1 AND length(note) <= 200)
);
CREATE INDEX need_ends_on ON register.need (ends_on);

CREATE TABLE register.need_link (
  token_hash text NOT NULL,
  contact_id uuid NOT NULL,
  email text NOT NULL,
  kinds text[] NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (contact_id) REFERENCES register.contact(id) ON DELETE CASCADE
);
CREATE INDEX need_link_contact ON register.need_link (contact_id);

CREATE TABLE register.note (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  noted_on date NOT NULL,
  body text NOT NULL,
  contact_id uuid,
  mandate_id uuid NOT NULL,
  deletion_id uuid,
  deleted_at timestamptz,
  due_on date,
  owner_id uuid,
  done_on date,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (contact_id) REFERENCES register.contact(id) ON DELETE CASCADE,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (owner_id) REFERENCES people.person(id),
  CONSTRAINT note_deletion_dated CHECK ((deletion_id IS NULL) = (deleted_at IS NULL)),
  CONSTRAINT note_follow_up_dated CHECK (due_on IS NOT NULL OR owner_id IS NULL AND done_on IS NULL)
);
CREATE INDEX note_actor ON register.note (actor_id);
CREATE INDEX note_contact ON register.note (contact_id);
CREATE INDEX note_open ON register.note (actor_id) WHERE due_on IS NOT NULL AND done_on IS NULL;
CREATE TRIGGER note_added_noted AFTER INSERT ON register.note REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION register.note_contacts();
CREATE TRIGGER note_batches_forgotten AFTER DELETE ON register.note REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION register.forget_note_changes();
CREATE TRIGGER note_changes_forgotten AFTER DELETE ON register.note FOR EACH ROW EXECUTE FUNCTION register.forget_record_changes();
CREATE TRIGGER note_deleted_noted AFTER DELETE ON register.note REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION register.note_contacts();
CREATE TRIGGER note_edited_noted AFTER UPDATE ON register.note REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION register.note_contacts();

CREATE TABLE register.own_column (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  key text NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  name_key text NOT NULL,
  type text NOT NULL,
  choices jsonb NOT NULL,
  public boolean NOT NULL,
  "position" integer NOT NULL,
  removed_at timestamptz,
  same_in_english text,
  hidden boolean NOT NULL DEFAULT false,
  imported boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (territory_id, key),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (key ~ '^col_[0-9]+$'),
  CHECK (length(name_en) >= 1 AND length(name_en) <= 100),
  CHECK (length(name_fr) >= 1 AND length(name_fr) <= 100),
  CHECK (type IN ('text', 'number', 'date', 'boolean', 'choice', 'choices', 'link', 'email', 'phone'))
);
CREATE UNIQUE INDEX own_column_name ON register.own_column (territory_id, name_key) WHERE removed_at IS NULL;

CREATE TABLE register.own_kind (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  code text NOT NULL,
  kind text NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  name_key text NOT NULL,
  removed_at timestamptz,
  same_in_english text,
  PRIMARY KEY (id),
  CONSTRAINT own_kind_code UNIQUE (territory_id, code),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (length(name_en) >= 1 AND length(name_en) <= 100),
  CHECK (length(name_fr) >= 1 AND length(name_fr) <= 100)
);
CREATE UNIQUE INDEX own_kind_name ON register.own_kind (territory_id, name_key) WHERE removed_at IS NULL;

CREATE TABLE register.own_value (
  actor_id uuid NOT NULL,
  field text NOT NULL,
  value jsonb,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (actor_id, field),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */
);
CREATE INDEX own_value_by_column ON register.own_value (field, actor_id);

CREATE TABLE register.page_view (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  territory_id uuid NOT NULL,
  month text NOT NULL,
  path text,
  actor_id uuid,
  lang text NOT NULL,
  kind text NOT NULL,
  count integer NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT page_view_once UNIQUE NULLS NOT DISTINCT (territory_id, month, path, actor_id, lang, kind),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id) ON DELETE CASCADE,
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK ((path IS NULL) <> (actor_id IS NULL)),
  CHECK (count > 0),
  CHECK (kind IN ('view', 'booklet', 'in_booklet')),
  CHECK (lang IN ('fr', 'en')),
  CHECK (month ~ '^\d{4}-\d{2}$')
);
CREATE INDEX page_view_actor ON register.page_view (actor_id);

CREATE TABLE register.pair_decision (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  low_id uuid NOT NULL,
  high_id uuid NOT NULL,
  verdict text NOT NULL,
  print text NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (high_id) REFERENCES register.actor(id),
  FOREIGN KEY (low_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CHECK (print ~ '^[0-9a-f]{64}$'),
  CHECK (verdict IN ('apart', 'later', 'open')),
  CONSTRAINT pair_in_order CHECK (low_id < high_id)
);
CREATE INDEX pair_decision_pair ON register.pair_decision (low_id, high_id, rank);
CREATE TRIGGER pair_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.pair_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.perimeter (
  territory_id uuid NOT NULL,
  codes text[] NOT NULL,
  set_at timestamptz NOT NULL,
  peers text[],
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE register.publication (
  id uuid NOT NULL,
  number integer NOT NULL,
  published_at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  actors integer NOT NULL,
  relations integer NOT NULL,
  print text NOT NULL,
  territory_id uuid NOT NULL DEFAULT register.main_territory(),
  PRIMARY KEY (id),
  CONSTRAINT publication_number UNIQUE (territory_id, number),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (actors >= 0),
  CHECK (number >= 1),
  CHECK (print ~ '^[0-9a-f]{64}$'),
  CHECK (relations >= 0)
);
CREATE TRIGGER publication_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.publication FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.reference_decision (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  siren text NOT NULL,
  kind text NOT NULL,
  said text NOT NULL,
  turn integer NOT NULL,
  answer text NOT NULL,
  edition_title text NOT NULL,
  edition_day date NOT NULL,
  value_id uuid,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT reference_decision_turn UNIQUE (actor_id, siren, kind, turn),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (value_id) REFERENCES register.field_value(id),
  CHECK (answer IN ('accepted', 'refused', 'later')),
  CHECK (kind IN ('ceased', 'masked', 'reopened', 'moved', 'renamed', 'activity', 'recoded')),
  CHECK (siren ~ '^\d{9}$'),
  CHECK (turn >= 0)
);
CREATE INDEX reference_decision_recent ON register.reference_decision (rank);
CREATE TRIGGER reference_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.reference_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.reference_decision_undone (
  decision_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  CONSTRAINT reference_decision_undone_once PRIMARY KEY (decision_id),
  FOREIGN KEY (decision_id) REFERENCES register.reference_decision(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id)
);
CREATE TRIGGER reference_decision_undone_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.reference_decision_undone FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.reference_decision_withdrawal (
  decision_id uuid NOT NULL,
  value_id uuid NOT NULL,
  CONSTRAINT reference_decision_withdrawal_once PRIMARY KEY (decision_id, value_id),
  FOREIGN KEY (decision_id) REFERENCES register.reference_decision(id),
  FOREIGN KEY (value_id) REFERENCES register.value_withdrawal(value_id)
);
CREATE TRIGGER reference_decision_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.reference_decision_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.relation (
  id uuid NOT NULL,
  from_id uuid NOT NULL,
  to_id uuid NOT NULL,
  type text NOT NULL,
  from_date text,
  until_date text,
  source_id uuid NOT NULL,
  mark text NOT NULL,
  turn integer NOT NULL DEFAULT 1,
  import_id uuid,
  line integer,
  mandate_id uuid,
  entered_at timestamptz,
  PRIMARY KEY (id),
  CONSTRAINT relation_once UNIQUE NULLS NOT DISTINCT (from_id, to_id, type, from_date, turn),
  CHECK (from_date ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CONSTRAINT relation_of_line CHECK ((import_id IS NULL) = (line IS NULL)),
  CONSTRAINT relation_of_two CHECK (from_id <> to_id),
  CHECK (turn >= 1),
  CHECK (type IN ('member_of', 'spun_off_from', 'partner_of', 'located_in', 'became', 'supervised_by', 'funded_by', 'incubated_by', 'subsidiary_of', 'accelerated_by')),
  CHECK (until_date ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  FOREIGN KEY (from_id) REFERENCES register.actor(id) /* checked by statement */,
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (source_id) REFERENCES register.source(id) /* checked by statement */,
  FOREIGN KEY (to_id) REFERENCES register.actor(id) /* checked by statement */
);
CREATE INDEX relation_import ON register.relation (import_id);
CREATE INDEX relation_to ON register.relation (to_id);
CREATE TRIGGER relation_moved AFTER INSERT OR DELETE OR UPDATE ON register.relation FOR EACH STATEMENT EXECUTE FUNCTION register.move_new_links();
CREATE TRIGGER relation_noted AFTER INSERT ON register.relation REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION register.note_links();
CREATE TRIGGER relation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.relation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.relation_withdrawal (
  relation_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  import_id uuid,
  CONSTRAINT relation_withdrawn_once PRIMARY KEY (relation_id),
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (relation_id) REFERENCES register.relation(id) /* checked by statement */
);
CREATE TRIGGER relation_withdrawal_moved AFTER INSERT ON register.relation_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION register.move_new_links();
CREATE TRIGGER relation_withdrawal_noted AFTER INSERT ON register.relation_withdrawal REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION register.note_link_withdrawals();
CREATE TRIGGER relation_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.relation_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.saved_view (
  id uuid NOT NULL,
  slug text NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  picture text NOT NULL,
  query text NOT NULL,
  saved_at timestamptz NOT NULL,
  author_id uuid NOT NULL,
  territory_id uuid NOT NULL DEFAULT register.main_territory(),
  list_path text,
  first_saved_at timestamptz,
  PRIMARY KEY (id),
  CONSTRAINT saved_view_slug UNIQUE (territory_id, slug),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (length(list_path) <= 200),
  CHECK (length(name_en) >= 1 AND length(name_en) <= 100),
  CHECK (length(name_fr) >= 1 AND length(name_fr) <= 100),
  CHECK (picture IN ('list', 'map', 'landscape', 'graph', 'timeline', 'dashboard', 'table')),
  CHECK (length(query) <= 2000),
  CHECK (slug ~ '^[a-z0-9]+(-[a-z0-9]+)*$' AND slug <> 'nouvelle')
);
CREATE TRIGGER saved_view_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.saved_view FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.saved_view_withdrawal (
  view_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT saved_view_withdrawn_once PRIMARY KEY (view_id),
  FOREIGN KEY (view_id) REFERENCES register.saved_view(id)
);
CREATE TRIGGER saved_view_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.saved_view_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.sent_mail (
  id uuid NOT NULL,
  actor_id uuid NOT NULL,
  message_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid,
  list text NOT NULL,
  view_id uuid,
  is_reminder boolean NOT NULL,
  dues_year integer,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (message_id) REFERENCES people.outbox_message(id),
  FOREIGN KEY (view_id) REFERENCES register.saved_view(id)
);
CREATE INDEX sent_mail_actor ON register.sent_mail (actor_id, at);
CREATE INDEX sent_mail_message ON register.sent_mail (message_id);

CREATE TABLE register.source (
  id uuid NOT NULL,
  slug text NOT NULL,
  title text NOT NULL,
  publisher text NOT NULL,
  url text,
  published text,
  consulted_on date NOT NULL,
  licence text,
  origin text,
  is_survey boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CONSTRAINT source_slug UNIQUE (slug),
  CHECK (origin IN ('declaration', 'request', 'inference')),
  CHECK (published ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (url ~ '^https?://')
);

CREATE TABLE register.standing_unit_decision (
  decision_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  siren text,
  question_id uuid,
  PRIMARY KEY (decision_id),
  CONSTRAINT answered_once UNIQUE (question_id),
  CONSTRAINT linked_once UNIQUE (actor_id, siren),
  FOREIGN KEY (decision_id) REFERENCES register.unit_decision(id)
);
CREATE INDEX standing_unit_decision_siren ON register.standing_unit_decision (siren);

CREATE TABLE register.subdomain (
  id uuid NOT NULL,
  domain text NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  definition_fr text,
  definition_en text,
  key text NOT NULL,
  turn integer NOT NULL,
  added_at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  territory_id uuid NOT NULL DEFAULT register.main_territory(),
  PRIMARY KEY (id),
  CONSTRAINT subdomain_once UNIQUE (territory_id, key, turn),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (length(definition_en) >= 1 AND length(definition_en) <= 500),
  CHECK (length(definition_fr) >= 1 AND length(definition_fr) <= 500),
  CHECK (domain ~ '^[a-z_]+$'),
  CHECK (length(key) >= 1 AND length(key) <= 100),
  CHECK (length(name_en) >= 1 AND length(name_en) <= 100),
  CHECK (length(name_fr) >= 1 AND length(name_fr) <= 100),
  CHECK (turn >= 1)
);
CREATE TRIGGER subdomain_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.subdomain FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.subdomain_name (
  subdomain_id uuid NOT NULL,
  name_fr text NOT NULL,
  name_en text NOT NULL,
  same_in_english text,
  PRIMARY KEY (subdomain_id),
  FOREIGN KEY (subdomain_id) REFERENCES register.subdomain(id),
  CHECK (length(name_en) >= 1 AND length(name_en) <= 100),
  CHECK (length(name_fr) >= 1 AND length(name_fr) <= 100)
);

CREATE TABLE register.subdomain_withdrawal (
  subdomain_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  moved_to text,
  value_ids uuid[],
  CONSTRAINT subdomain_withdrawn_once PRIMARY KEY (subdomain_id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (subdomain_id) REFERENCES register.subdomain(id)
);
CREATE TRIGGER subdomain_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.subdomain_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.submission (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  profile jsonb NOT NULL,
  name text NOT NULL,
  email text NOT NULL,
  lang text NOT NULL,
  at timestamptz NOT NULL,
  state text NOT NULL,
  actor_id uuid,
  decided_at timestamptz,
  undo jsonb,
  membership jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (email = lower(email)),
  CHECK (lang IN ('fr', 'en')),
  CHECK (state IN ('waiting', 'accepted', 'refused'))
);
CREATE INDEX submission_territory ON register.submission (territory_id, at);

CREATE TABLE register.subscriber (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  state text NOT NULL,
  email text NOT NULL,
  name text,
  first_name text,
  organisation text,
  tags text[] NOT NULL DEFAULT '{}'::text[],
  lang text,
  consent_source text,
  consent_text text,
  consented_on date,
  created_at timestamptz NOT NULL,
  active_at timestamptz NOT NULL,
  replaces uuid,
  imported jsonb,
  token_hash text,
  expires_at timestamptz,
  PRIMARY KEY (id),
  CONSTRAINT subscriber_link UNIQUE (token_hash),
  FOREIGN KEY (replaces) REFERENCES register.subscriber(id) ON DELETE CASCADE,
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (consent_source IN ('form', 'event', 'support', 'import', 'team')),
  CONSTRAINT subscriber_consent_sourced CHECK (consent_source IS NOT NULL OR num_nonnulls(consent_text, consented_on) = 0),
  CHECK (email = lower(email)),
  CHECK (lang IN ('fr', 'en')),
  CHECK (state IN ('requested', 'listed'))
);
CREATE UNIQUE INDEX subscriber_address_once ON register.subscriber (territory_id, email) WHERE state = 'listed';
CREATE INDEX subscriber_email ON register.subscriber (email);
CREATE INDEX subscriber_replaces ON register.subscriber (replaces) WHERE replaces IS NOT NULL;
CREATE TRIGGER address_changes_forgotten AFTER DELETE ON register.subscriber REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION people.forget_address_changes();

CREATE TABLE register.subscriber_statement (
  subscriber_id uuid NOT NULL,
  rank integer NOT NULL,
  import_id uuid,
  said jsonb NOT NULL,
  PRIMARY KEY (subscriber_id, rank),
  CONSTRAINT subscriber_statement_once UNIQUE (import_id, subscriber_id),
  FOREIGN KEY (subscriber_id) REFERENCES register.subscriber(id) ON DELETE CASCADE
);

CREATE TABLE register.survey_answer (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  invitation_id uuid NOT NULL,
  name text,
  email text,
  answers jsonb NOT NULL,
  confidential jsonb NOT NULL,
  logo jsonb,
  at timestamptz NOT NULL,
  state text NOT NULL,
  decision_id uuid,
  original jsonb,
  corrected_at timestamptz,
  corrected_by uuid,
  last_ranks jsonb,
  published_groups text[],
  PRIMARY KEY (id),
  FOREIGN KEY (corrected_by) REFERENCES people.mandate(id),
  FOREIGN KEY (decision_id) REFERENCES register.survey_decision(id),
  CONSTRAINT survey_answer_invitation FOREIGN KEY (invitation_id) REFERENCES register.survey_invitation(id),
  CONSTRAINT survey_answer_correction CHECK (num_nulls(original, corrected_at, corrected_by) IN (0, 3)),
  CHECK (email = lower(email)),
  CHECK (state IN ('waiting', 'accepted', 'refused', 'replaced'))
);
CREATE INDEX survey_answer_of_invitation ON register.survey_answer (invitation_id);

CREATE TABLE register.survey_decision (
  id uuid NOT NULL,
  campaign_id uuid NOT NULL,
  verdict text NOT NULL,
  undo jsonb NOT NULL,
  at timestamptz NOT NULL,
  undone_at timestamptz,
  PRIMARY KEY (id),
  FOREIGN KEY (campaign_id) REFERENCES register.campaign(id),
  CHECK (verdict IN ('accepted', 'refused'))
);

CREATE TABLE register.survey_invitation (
  id uuid NOT NULL,
  campaign_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  contact_id uuid,
  message_id uuid,
  sent_at timestamptz,
  revoked_at timestamptz,
  mailed boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CONSTRAINT survey_invited_once UNIQUE (campaign_id, contact_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (campaign_id) REFERENCES register.campaign(id) ON DELETE CASCADE,
  FOREIGN KEY (contact_id) REFERENCES register.contact(id) ON DELETE SET NULL,
  FOREIGN KEY (message_id) REFERENCES people.outbox_message(id) ON DELETE SET NULL
);
CREATE INDEX survey_invitation_actor ON register.survey_invitation (actor_id);
CREATE INDEX survey_invitation_contact ON register.survey_invitation (contact_id);

CREATE TABLE register.survey_link (
  token_hash text NOT NULL,
  invitation_id uuid NOT NULL,
  contact_id uuid,
  decision_id uuid,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (contact_id) REFERENCES register.contact(id) ON DELETE CASCADE,
  FOREIGN KEY (decision_id) REFERENCES register.survey_decision(id),
  FOREIGN KEY (invitation_id) REFERENCES register.survey_invitation(id) ON DELETE CASCADE
);
CREATE INDEX survey_link_contact ON register.survey_link (contact_id);
CREATE INDEX survey_link_invitation ON register.survey_link (invitation_id);

CREATE TABLE register.unit_decision (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  question_id uuid,
  answer text NOT NULL,
  siren text,
  method text NOT NULL,
  score numeric(4,3),
  reasons jsonb NOT NULL,
  edition_title text,
  edition_day date,
  from_date text,
  until_date text,
  value_id uuid,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (question_id) REFERENCES register.match_question(id),
  FOREIGN KEY (value_id) REFERENCES register.field_value(id),
  CHECK (answer IN ('linked', 'none_of_these', 'not_a_unit')),
  CONSTRAINT unit_decision_asked CHECK (answer = 'linked' OR question_id IS NOT NULL),
  CONSTRAINT unit_decision_dates CHECK (until_date IS NULL OR from_date IS NULL OR "left"(until_date, 4) >= "left"(from_date, 4)),
  CHECK (from_date ~ '^\d{4}(-\d{2}(-\d{2})?)?$'),
  CHECK (method IN ('identifier', 'rule', 'candidate', 'typed', 'online', 'answer')),
  CONSTRAINT unit_decision_of_unit CHECK ((answer = 'linked') = (siren IS NOT NULL) AND (answer = 'linked') = (value_id IS NOT NULL) AND (answer = 'linked') = (edition_day IS NOT NULL) AND (answer = 'linked') = (method <> 'answer')),
  CHECK (score >= 0::numeric AND score <= 1::numeric),
  CHECK (siren ~ '^[0-9]{9}$'),
  CHECK (until_date ~ '^\d{4}(-\d{2}(-\d{2})?)?$')
);
CREATE INDEX unit_decision_actor ON register.unit_decision (actor_id);
CREATE INDEX unit_decision_question ON register.unit_decision (question_id);
CREATE INDEX unit_decision_siren ON register.unit_decision (siren);
CREATE TRIGGER unit_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.unit_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER unit_decision_stands AFTER INSERT ON register.unit_decision FOR EACH ROW EXECUTE FUNCTION register.decision_stands();

CREATE TABLE register.unit_decision_end (
  decision_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  import_id uuid,
  CONSTRAINT unit_decision_ended_once PRIMARY KEY (decision_id),
  FOREIGN KEY (decision_id) REFERENCES register.unit_decision(id),
  FOREIGN KEY (import_id) REFERENCES register.import(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id)
);
CREATE TRIGGER unit_decision_end_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.unit_decision_end FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER unit_decision_ends AFTER INSERT ON register.unit_decision_end FOR EACH ROW EXECUTE FUNCTION register.decision_ends();

CREATE TABLE register.unit_reading (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  siren text NOT NULL,
  aspect text NOT NULL,
  content text NOT NULL,
  nomenclature text,
  edition_title text NOT NULL,
  edition_day date NOT NULL,
  decision_id uuid,
  at timestamptz NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (decision_id) REFERENCES register.reference_decision(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CHECK (aspect IN ('legal_name', 'activity', 'diffusion')),
  CONSTRAINT unit_reading_nomenclature CHECK ((aspect = 'activity') = (nomenclature IS NOT NULL)),
  CHECK (nomenclature IN ('NAP', 'NAF1993', 'NAFRev1', 'NAFRev2', 'NAF2025')),
  CHECK (siren ~ '^\d{9}$')
);
CREATE INDEX unit_reading_activity ON register.unit_reading (nomenclature, content) WHERE aspect = 'activity';
CREATE INDEX unit_reading_actor ON register.unit_reading (actor_id);
CREATE UNIQUE INDEX unit_reading_first_once ON register.unit_reading (actor_id, siren, aspect) WHERE decision_id IS NULL;
CREATE TRIGGER unit_reading_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.unit_reading FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.value_choice (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  actor_id uuid NOT NULL,
  field text NOT NULL,
  value_id uuid,
  at timestamptz NOT NULL,
  mandate_id uuid,
  PRIMARY KEY (id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (value_id) REFERENCES register.field_value(id)
);
CREATE INDEX value_choice_actor ON register.value_choice (actor_id);
CREATE TRIGGER value_choice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.value_choice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE register.value_withdrawal (
  value_id uuid NOT NULL,
  at timestamptz NOT NULL,
  mandate_id uuid,
  import_id uuid,
  CONSTRAINT value_withdrawn_once PRIMARY KEY (value_id),
  FOREIGN KEY (import_id) REFERENCES register.import(id) /* checked by statement */,
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id) /* checked by statement */,
  FOREIGN KEY (value_id) REFERENCES register.field_value(id) /* checked by statement */
);
CREATE TRIGGER value_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON register.value_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE VIEW register.actor_inclusion AS
 SELECT v.actor_id,
    split_part(v.content #>> '{}'::text[], ': '::text, 1) AS reason,
    NULLIF(substr(v.content #>> '{}'::text[], length(split_part(v.content #>> '{}'::text[], ': '::text, 1)) + 3), ''::text) AS detail,
    v.source_id,
    v.mark,
    'stated'::text AS known_by
   FROM register.standing_value v
  WHERE v.field = 'inclusion'::text
UNION ALL
 SELECT l.from_id AS actor_id,
        CASE l.type
            WHEN 'member_of'::text THEN 'member_of'::text
            ELSE 'located_at'::text
        END AS reason,
    l.name AS detail,
    l.source_id,
    l.mark,
    'link'::text AS known_by
   FROM ( SELECT r.from_id,
            r.type,
            r.source_id,
            r.mark,
            ( SELECT o.name
                   FROM register.actor o
                  WHERE o.id = r.to_id AND o.state = 'listed'::text AND o.visibility = 'public'::text) AS name
           FROM register.standing_relation r
          WHERE r.type = ANY (ARRAY['member_of'::text, 'located_in'::text])) l
  WHERE l.name IS NOT NULL;

CREATE VIEW register.actor_left AS
 SELECT c.actor_id,
    a.at
   FROM register.correction c
     JOIN register.correction_answer a ON a.correction_id = c.id AND a.answer = 'accepted'::text
  WHERE c.kind = 'withdraws'::text AND NOT (EXISTS ( SELECT
           FROM register.correction_undone u
          WHERE u.correction_id = c.id));

CREATE VIEW register.actor_matching AS
 SELECT a.id AS actor_id,
    q.id AS question_id,
    q.nth,
    q.outcome,
    q.method,
    q.candidates,
    q.facts,
    q.reference,
    q.asked_at,
    q.edition_title,
    q.edition_day,
    d.id AS decision_id,
    d.answer,
    COALESCE(l.links, 0) AS links,
        CASE
            WHEN l.links > 0 THEN
            CASE
                WHEN l.by_team > 0 THEN 'linked_by_team'::text
                ELSE 'linked_by_rule'::text
            END
            WHEN d.answer IS NOT NULL THEN d.answer
            WHEN q.id IS NULL THEN 'not_asked'::text
            WHEN q.outcome = 'none'::text THEN 'no_unit'::text
            ELSE 'to_review'::text
        END AS state
   FROM register.actor a
     LEFT JOIN LATERAL ( SELECT one.id,
            one.actor_id,
            one.nth,
            one.outcome,
            one.method,
            one.candidates,
            one.facts,
            one.reference,
            one.edition_title,
            one.edition_day,
            one.asked_at,
            one.mandate_id
           FROM register.match_question one
          WHERE one.actor_id = a.id
          ORDER BY one.nth DESC
         LIMIT 1) q ON true
     LEFT JOIN register.standing_unit_decision s ON s.question_id = q.id
     LEFT JOIN register.unit_decision d ON d.id = s.decision_id
     LEFT JOIN ( SELECT unit_link.actor_id,
            count(*)::integer AS links,
            count(*) FILTER (WHERE unit_link.method = ANY (ARRAY['candidate'::text, 'typed'::text, 'online'::text]))::integer AS by_team
           FROM register.unit_link
          GROUP BY unit_link.actor_id) l ON l.actor_id = a.id
  WHERE a.state = 'listed'::text;

CREATE VIEW register.actor_position AS
 SELECT actor_id,
    split_part(content #>> '{}'::text[], ', '::text, 1)::double precision AS latitude,
    split_part(content #>> '{}'::text[], ', '::text, 2)::double precision AS longitude
   FROM ( SELECT DISTINCT ON (v.actor_id) v.actor_id,
            v.content
           FROM register.standing_value v
             LEFT JOIN register.standing_choice c ON c.actor_id = v.actor_id AND c.field = 'position'::text AND c.value_id = v.id
          WHERE v.field = 'position'::text
          ORDER BY v.actor_id, (c.value_id IS NULL), (POSITION((v.mark) IN ('SPI?'::text))), v.read_on DESC, v.rank) shown
  WHERE jsonb_typeof(content) = 'string'::text;

CREATE VIEW register.entered_relation AS
 SELECT id,
    from_id,
    to_id,
    type,
    from_date,
    until_date,
    source_id,
    mark,
    turn,
    import_id,
    line,
    mandate_id,
    entered_at
   FROM register.relation r
  WHERE NOT (EXISTS ( SELECT
           FROM register.relation_withdrawal w
          WHERE w.relation_id = r.id));

CREATE VIEW register.former_name AS
 SELECT DISTINCT v.actor_id,
    v.content #>> '{}'::text[] AS name
   FROM register.field_value v
     JOIN register.actor a ON a.id = v.actor_id
  WHERE v.field = 'name'::text AND v.content <> to_jsonb(a.name) AND register.plain(v.content #>> '{}'::text[]) <> register.plain(a.name) AND NOT (EXISTS ( SELECT
           FROM register.value_withdrawal w
          WHERE w.value_id = v.id)) AND NOT (EXISTS ( SELECT
           FROM register.field_value denial
          WHERE denial.actor_id = v.actor_id AND denial.field = 'other_names'::text AND (denial.content -> 'not'::text) = v.content AND denial.entered_at > v.entered_at AND NOT (EXISTS ( SELECT
                   FROM register.value_withdrawal w
                  WHERE w.value_id = denial.id))));

CREATE VIEW register.kept_import_file AS
 SELECT id,
    organisation_id,
    name,
    sha256,
    bytes,
    kind,
    at,
    mandate_id
   FROM register.import_file
  WHERE NOT (EXISTS ( SELECT
           FROM register.import_file_deletion
          WHERE import_file_deletion.file_id = import_file.id));

CREATE VIEW register.moved_relation AS
 SELECT id,
    from_id,
    to_id,
    type,
    from_date,
    until_date,
    mark
   FROM ( SELECT r.id,
            COALESCE(f.survivor_id, r.from_id) AS from_id,
            COALESCE(t.survivor_id, r.to_id) AS to_id,
            r.type,
            r.from_date,
            r.until_date,
            r.mark
           FROM ( SELECT one.id
                   FROM register.actor a
                     JOIN register.entered_relation one ON one.from_id = a.id
                  WHERE a.survivor_id IS NOT NULL
                UNION
                 SELECT one.id
                   FROM register.actor a
                     JOIN register.entered_relation one ON one.to_id = a.id
                  WHERE a.survivor_id IS NOT NULL) touched
             JOIN register.entered_relation r ON r.id = touched.id
             JOIN register.actor f ON f.id = r.from_id
             JOIN register.actor t ON t.id = r.to_id) m
  WHERE from_id <> to_id;

CREATE VIEW register.own_figure AS
 SELECT f.id,
    f.rank,
    COALESCE(a.survivor_id, f.actor_id) AS actor_id,
    COALESCE(own.id, f.indicator_id) AS indicator_id,
    f.measure,
    f.kind,
    f.period,
    f.number,
    f.amount_cents,
    f.words,
    f.unknown_reason,
    f.note,
    f.source_id,
    f.mark,
    f.read_on,
    f.replaces,
    f.import_id,
    f.line,
    f.mandate_id,
    f.entered_at
   FROM register.actor_figure f
     JOIN register.actor a ON a.id = f.actor_id
     LEFT JOIN register.indicator own ON own.copy_of = f.indicator_id AND own.territory_id = a.territory_id;

CREATE VIEW register.public_member AS
 SELECT DISTINCT COALESCE(a.survivor_id, a.id) AS actor_id,
    m.year
   FROM register.membership m
     JOIN register.membership_display USING (territory_id, year)
     JOIN register.actor a ON a.id = m.actor_id
  WHERE m.deleted_at IS NULL;

CREATE VIEW register.relation_witness AS
 SELECT DISTINCT m.said_by AS relation_id,
    r.source_id,
    r.mark
   FROM register.moved_link m
     JOIN register.relation r ON r.id = m.relation_id
     JOIN register.relation s ON s.id = m.said_by
  WHERE r.source_id <> s.source_id;

CREATE VIEW register.standing_choice AS
 SELECT DISTINCT ON (actor_id, field) actor_id,
    field,
    value_id,
    at,
    mandate_id
   FROM register.value_choice c
  ORDER BY actor_id, field, rank DESC;

CREATE VIEW register.standing_company_fact AS
 SELECT id,
    rank,
    actor_id,
    type,
    date,
    until,
    kind,
    cents,
    currency,
    euro_cents,
    number,
    country,
    city,
    separate,
    confidential,
    note,
    source_id,
    mark,
    read_on,
    replaces,
    import_id,
    mandate_id,
    entered_at,
    beyond_total
   FROM register.company_fact f
  WHERE NOT (EXISTS ( SELECT
           FROM register.company_fact_withdrawal w
          WHERE w.fact_id = f.id));

CREATE VIEW register.standing_confirmation AS
 SELECT c.id,
    COALESCE(a.survivor_id, c.actor_id) AS actor_id,
    c.confirmed_on,
    c.looked_at,
    c.url,
    c.at,
    c.mandate_id
   FROM register.actor_confirmation c
     JOIN register.actor a ON a.id = c.actor_id
  WHERE NOT (EXISTS ( SELECT
           FROM register.actor_confirmation_undone u
          WHERE u.confirmation_id = c.id));

CREATE VIEW register.standing_decision AS
 SELECT id,
    rank,
    actor_id,
    siren,
    kind,
    said,
    turn,
    answer,
    edition_title,
    edition_day,
    value_id,
    at,
    mandate_id
   FROM register.reference_decision d
  WHERE NOT (EXISTS ( SELECT
           FROM register.reference_decision_undone u
          WHERE u.decision_id = d.id));

CREATE VIEW register.standing_figure AS
 SELECT id,
    rank,
    actor_id,
    indicator_id,
    measure,
    kind,
    period,
    number,
    amount_cents,
    words,
    unknown_reason,
    note,
    source_id,
    mark,
    read_on,
    replaces,
    import_id,
    line,
    mandate_id,
    entered_at
   FROM register.own_figure f
  WHERE NOT (EXISTS ( SELECT
           FROM register.figure_withdrawal w
          WHERE w.figure_id = f.id)) AND NOT (EXISTS ( SELECT
           FROM register.actor_figure c
          WHERE c.replaces = f.id AND NOT (EXISTS ( SELECT
                   FROM register.figure_withdrawal w
                  WHERE w.figure_id = c.id))));

CREATE VIEW register.standing_merge AS
 SELECT m.id,
    m.absorbed_id,
    m.survivor_id,
    COALESCE(m.kind,
        CASE
            WHEN ( SELECT bool_and(v.content <> to_jsonb(a.siren)) AS bool_and
               FROM register.field_value v
              WHERE v.actor_id = m.survivor_id AND v.field = 'siren'::text AND jsonb_typeof(v.content) = 'string'::text AND v.entered_at <= m.at AND NOT (EXISTS ( SELECT
                       FROM register.value_withdrawal w
                      WHERE w.value_id = v.id AND w.at <= m.at))) AND NOT (EXISTS ( SELECT
               FROM register.standing_choice c
                 JOIN register.field_value v ON v.id = c.value_id
              WHERE c.actor_id = m.survivor_id AND c.field = 'siren'::text AND v.content = to_jsonb(a.siren))) THEN 'purchase'::text
            ELSE 'duplicate'::text
        END) AS kind
   FROM register.merge m
     JOIN register.actor a ON a.id = m.absorbed_id
  WHERE NOT (EXISTS ( SELECT
           FROM register.merge_undo u
          WHERE u.merge_id = m.id));

CREATE VIEW register.standing_need AS
 SELECT id,
    actor_id,
    kind,
    public,
    ends_on,
    note,
    countries,
    at,
    asked_for
   FROM ( SELECT DISTINCT ON (stored.actor_id, stored.kind) stored.id,
            stored.actor_id,
            stored.kind,
            stored.public,
            stored.ends_on,
            stored.note,
            stored.countries,
            stored.at,
            stored.asked_for,
            stored.is_own,
            stored.holds_at
           FROM ( SELECT n.id,
                    n.actor_id,
                    n.kind,
                    n.public,
                    n.ends_on,
                    n.note,
                    n.countries,
                    n.at,
                    n.asked_for,
                    true AS is_own,
                    GREATEST(n.at, ((n.ends_on + 1)::timestamp without time zone AT TIME ZONE 'UTC'::text)) AS holds_at
                   FROM register.need n
                  WHERE NOT (EXISTS ( SELECT
                           FROM register.actor a
                          WHERE a.id = n.actor_id AND a.survivor_id IS NOT NULL))
                UNION ALL
                 SELECT n.id,
                    a.survivor_id,
                    n.kind,
                    n.public,
                    n.ends_on,
                    n.note,
                    n.countries,
                    n.at,
                    n.asked_for,
                    false,
                    m.at
                   FROM register.actor a
                     JOIN register.need n ON n.actor_id = a.id
                     JOIN LATERAL ( SELECT merge.at,
                            merge.kind
                           FROM register.merge
                          WHERE merge.absorbed_id = a.id
                          ORDER BY merge.rank DESC
                         LIMIT 1) m ON m.kind IS DISTINCT FROM 'purchase'::text
                  WHERE a.survivor_id IS NOT NULL) stored
          ORDER BY stored.actor_id, stored.kind, stored.holds_at DESC, stored.is_own DESC, stored.at DESC, stored.id) shown
  WHERE ends_on IS NOT NULL;

CREATE VIEW register.standing_own_value AS
 SELECT actor_id,
    field,
    value
   FROM ( SELECT DISTINCT ON (stored.actor_id, stored.field) stored.actor_id,
            stored.field,
            stored.value
           FROM ( SELECT v.actor_id,
                    v.field,
                    v.value,
                    v.at,
                    v.actor_id AS bearer_id
                   FROM register.own_value v
                  WHERE NOT (EXISTS ( SELECT
                           FROM register.actor a
                          WHERE a.id = v.actor_id AND a.survivor_id IS NOT NULL))
                UNION ALL
                 SELECT a.survivor_id,
                    v.field,
                    v.value,
                    v.at,
                    v.actor_id
                   FROM register.actor a
                     JOIN register.own_value v ON v.actor_id = a.id
                  WHERE a.survivor_id IS NOT NULL) stored
          ORDER BY stored.actor_id, stored.field, (stored.bearer_id <> stored.actor_id), stored.at DESC, stored.bearer_id) shown
  WHERE value IS NOT NULL;

CREATE VIEW register.standing_pair_decision AS
 SELECT DISTINCT ON (low_id, high_id) low_id,
    high_id,
    verdict,
    print,
    at,
    mandate_id
   FROM register.pair_decision d
  ORDER BY low_id, high_id, rank DESC;

CREATE VIEW register.standing_reading AS
 SELECT id,
    rank,
    actor_id,
    siren,
    aspect,
    content,
    nomenclature,
    edition_title,
    edition_day,
    decision_id,
    at,
    mandate_id
   FROM register.unit_reading r
  WHERE NOT (EXISTS ( SELECT
           FROM register.reference_decision_undone u
          WHERE u.decision_id = r.decision_id));

CREATE VIEW register.standing_relation AS
 SELECT r.id,
    r.from_id,
    r.to_id,
    r.type,
    r.from_date,
    r.until_date,
    r.source_id,
    r.mark,
    r.turn,
    r.import_id,
    r.line,
    r.mandate_id,
    r.entered_at
   FROM register.entered_relation r
  WHERE NOT (EXISTS ( SELECT
           FROM register.actor a
          WHERE a.id = r.from_id AND a.survivor_id IS NOT NULL)) AND NOT (EXISTS ( SELECT
           FROM register.actor a
          WHERE a.id = r.to_id AND a.survivor_id IS NOT NULL))
UNION ALL
 SELECT r.id,
    m.from_id,
    m.to_id,
    r.type,
    r.from_date,
    r.until_date,
    r.source_id,
    r.mark,
    r.turn,
    r.import_id,
    r.line,
    r.mandate_id,
    r.entered_at
   FROM register.moved_link m
     JOIN register.entered_relation r ON r.id = m.relation_id
  WHERE m.said_by IS NULL;

CREATE VIEW register.standing_site AS
 SELECT s.id,
    COALESCE(a.survivor_id, s.actor_id) AS actor_id,
    s.siret,
    s.label,
    s.commune,
    s.commune_code,
    s.role,
    s.from_date,
    s.until_date,
    s.source_id,
    s.mark,
    s.turn,
    s.import_id,
    s.line,
    s.mandate_id,
    s.entered_at
   FROM register.actor_site s
     JOIN register.actor a ON a.id = s.actor_id
  WHERE NOT (EXISTS ( SELECT
           FROM register.actor_site_withdrawal w
          WHERE w.site_id = s.id));

CREATE VIEW register.standing_subdomain AS
 SELECT id,
    domain,
    name_fr,
    name_en,
    definition_fr,
    definition_en,
    key,
    turn,
    added_at,
    mandate_id,
    territory_id
   FROM register.subdomain s
  WHERE NOT (EXISTS ( SELECT
           FROM register.subdomain_withdrawal w
          WHERE w.subdomain_id = s.id));

CREATE VIEW register.standing_value AS
 SELECT v.id,
    v.rank,
    v.actor_id,
    v.field,
    v.content,
    v.source_id,
    v.mark,
    v.read_on,
    v.import_id,
    v.line,
    v.mandate_id,
    v.entered_at,
    v.actor_id AS bearer_id,
    NULL::text AS merged_from
   FROM register.field_value v
  WHERE NOT (EXISTS ( SELECT
           FROM register.value_withdrawal w
          WHERE w.value_id = v.id)) AND NOT (EXISTS ( SELECT
           FROM register.actor a
          WHERE a.id = v.actor_id AND a.survivor_id IS NOT NULL))
UNION ALL
 SELECT v.id,
    v.rank,
    a.survivor_id AS actor_id,
        CASE v.field
            WHEN 'name'::text THEN 'other_names'::text
            ELSE v.field
        END AS field,
    v.content,
    v.source_id,
    v.mark,
    v.read_on,
    v.import_id,
    v.line,
    v.mandate_id,
    v.entered_at,
    v.actor_id AS bearer_id,
        CASE
            WHEN register.follow_merges(a.id, ARRAY['duplicate'::text]) = a.survivor_id THEN 'duplicate'::text
            ELSE 'other_siren'::text
        END AS merged_from
   FROM register.actor a
     JOIN register.field_value v ON v.actor_id = a.id
  WHERE a.survivor_id IS NOT NULL AND NOT (EXISTS ( SELECT
           FROM register.value_withdrawal w
          WHERE w.value_id = v.id)) AND ((v.field <> ALL (ARRAY['active_until'::text, 'position'::text])) OR register.follow_merges(a.id, ARRAY['duplicate'::text]) = a.survivor_id);

CREATE VIEW register.unit_link AS
 SELECT id,
    rank,
    actor_id,
    question_id,
    answer,
    siren,
    method,
    score,
    reasons,
    edition_title,
    edition_day,
    from_date,
    until_date,
    value_id,
    at,
    mandate_id
   FROM ( SELECT DISTINCT ON ((COALESCE(a.survivor_id, d.actor_id)), d.siren) d.id,
            d.rank,
            COALESCE(a.survivor_id, d.actor_id) AS actor_id,
            d.question_id,
            d.answer,
            d.siren,
            d.method,
            d.score,
            d.reasons,
            d.edition_title,
            d.edition_day,
            d.from_date,
            d.until_date,
            d.value_id,
            d.at,
            d.mandate_id
           FROM register.unit_decision d
             JOIN register.standing_unit_decision s ON s.decision_id = d.id
             JOIN register.actor a ON a.id = d.actor_id
          WHERE d.answer = 'linked'::text
          ORDER BY (COALESCE(a.survivor_id, d.actor_id)), d.siren, d.rank) one;

CREATE VIEW register.waiting_fact_request AS
 SELECT id,
    rank,
    claim_id,
    actor_id,
    disputes,
    proposed,
    reason,
    at
   FROM register.company_fact_request r
  WHERE NOT (EXISTS ( SELECT
           FROM register.company_fact_answer a
          WHERE a.request_id = r.id));

CREATE OR REPLACE FUNCTION register.abandon_import(p_id uuid)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
  update register.import set state = 'abandoned', seen = jsonb_set(seen, '{sheets}', '[]') where id = p_id and state = 'draft';
  if not found then return; end if;
  delete from register.import_row where import_id = p_id;
  delete from register.company_fact_import where id = p_id and state = 'draft';
end $function$;

CREATE OR REPLACE FUNCTION register.apply_merge()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform 1 from register.actor where id in (new.absorbed_id, new.survivor_id) order by id for no key update;
  if (select count(*) from register.actor where id in (new.absorbed_id, new.survivor_id) and state = 'listed') <> 2 then
    raise exception 'MERGE_OF_LISTED';
  end if;
  update register.actor set state = 'merged', merged_into = new.survivor_id, survivor_id = new.survivor_id where id = new.absorbed_id;
  update register.actor set survivor_id = new.survivor_id where survivor_id = new.absorbed_id;
  perform register.move_links();
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.apply_merge_undo()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  v_merge register.merge;
begin
  select * into v_merge from register.merge where id = new.merge_id;
  perform 1 from register.actor where id = v_merge.absorbed_id for no key update;
  if not exists (select from register.actor where id = v_merge.absorbed_id and merged_into = v_merge.survivor_id) then
    raise exception 'MERGE_NOT_STANDING';
  end if;
  update register.actor set state = 'listed', merged_into = null, survivor_id = null where id = v_merge.absorbed_id;
  -- Those it had taken in before are read as it again.
  with recursive below as (
    select id from register.actor where merged_into = v_merge.absorbed_id
    union all select a.id from register.actor as a join below on a.merged_into = below.id
  )
  update register.actor set survivor_id = v_merge.absorbed_id where id in (select id from below);
  perform register.move_links();
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.check_figure_replaced_once()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform from register.actor_figure where id = new.replaces for no key update;
  if exists (
    select from register.actor_figure as other where other.replaces = new.replaces and other.id <> new.id
      and not exists (select from register.figure_withdrawal where figure_id = other.id)
  ) then
    raise unique_violation using constraint = 'figure_replaced_once', message = 'the figure has a correction already';
  end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.decision_ends()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  delete from register.standing_unit_decision where decision_id = new.decision_id;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.decision_stands()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  insert into register.standing_unit_decision (decision_id, actor_id, siren, question_id)
  values (new.id, new.actor_id, new.siren, new.question_id);
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.discard_import_file(p_team uuid, p_sha256 text, p_at timestamp with time zone)
 RETURNS void
 LANGUAGE sql
AS $function$
  insert into register.import_file_deletion (file_id, at)
  select id, p_at from register.kept_import_file where organisation_id = p_team and sha256 = p_sha256 and (
    select coalesce(bool_and(state <> 'draft') and bool_or(seen -> 'sheets' = '[]'), true) from register.import
    where organisation_id = p_team and file_sha256 = p_sha256 and state <> 'abandoned')
  on conflict do nothing
$function$;

CREATE OR REPLACE FUNCTION register.follow_account_address()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  update register.contact as c set email = new.email
  where email = old.email and deleted_at is null
    and register.survivor(actor_id) in (
      select register.survivor(coalesce(l.actor_id, m.organisation_id)) from people.mandate as m
      left join register.applicant_link as l on l.organisation_id = m.organisation_id and l.state = 'confirmed'
      where m.person_id = new.id)
    and not exists (select from register.contact where actor_id = c.actor_id and email = new.email and deleted_at is null);
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.follow_contact_address()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  profiles uuid[] := array(select id from register.actor
    where id = register.survivor(new.actor_id) or survivor_id = register.survivor(new.actor_id));
begin
  update register.membership set email = new.email, name = case when name = old.name then new.name else name end
  where actor_id = any(profiles) and email = old.email;
  update outreach.application set contact_email = new.email where actor_id = any(profiles) and contact_email = old.email;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.follow_contact_name()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  update register.membership set name = new.name
  where email = old.email and name = old.name and register.survivor(actor_id) = register.survivor(new.actor_id);
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.follow_merges(p_actor uuid, p_kinds text[])
 RETURNS uuid
 LANGUAGE plpgsql
 STABLE PARALLEL SAFE
AS $function$
declare
  v_next uuid;
begin
  while exists (select from register.actor where id = p_actor and merged_into is not null) loop
    select survivor_id into v_next from register.standing_merge where absorbed_id = p_actor and kind = any(p_kinds);
    exit when not found;
    p_actor := v_next;
  end loop;
  return p_actor;
end $function$;

CREATE OR REPLACE FUNCTION register.forget_note_changes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  delete from register.change where id in (
    select own.change_id from removed join register.actor_change as own on own.actor_id = removed.actor_id,
      jsonb_array_elements(own.cells) as cell
    where cell ->> 'recordId' = removed.id::text and cell ->> 'key' in ('noteAdded', 'noteEdited'));
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.forget_record_changes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  delete from register.change
  where cells -> 0 ->> 'key' in ('contactAdded', 'contactEdited', 'noteAdded', 'noteEdited')
    and cells -> 0 ->> 'recordId' = old.id::text;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.holder(p_actor uuid)
 RETURNS uuid
 LANGUAGE sql
 STABLE PARALLEL SAFE
RETURN register.follow_merges(p_actor, ARRAY['duplicate'::text, 'same_company'::text]);

CREATE OR REPLACE FUNCTION register.joined(p_words text[])
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE STRICT
AS $function$
begin
  return array_to_string(p_words, ' | ');
end $function$;

CREATE OR REPLACE FUNCTION register.main_territory()
 RETURNS uuid
 LANGUAGE sql
 STABLE PARALLEL SAFE
RETURN (SELECT main_organisation.organisation_id FROM people.main_organisation WHERE (main_organisation.kind = 'territory'::text));

CREATE OR REPLACE FUNCTION register.mark_merged_contacts()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  update register.contact set first_merge = new.rank where first_merge is null and deleted_at is null and actor_id = any(array(
    select id from register.actor where id in (new.absorbed_id, new.survivor_id) or survivor_id in (new.absorbed_id, new.survivor_id)));
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.move_links()
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
  perform pg_advisory_xact_lock(hashtext('register.moved_link'));
  delete from register.moved_link;
  insert into register.moved_link (relation_id, from_id, to_id, said_by)
  select m.id, m.from_id, m.to_id, coalesce(own.id, nullif(m.best, m.id))
  from (
    select r.*, first_value(r.id) over (
      partition by case r.type when 'partner_of' then least(r.from_id, r.to_id) else r.from_id end,
        case r.type when 'partner_of' then greatest(r.from_id, r.to_id) else r.to_id end, r.type, r.from_date
      order by array_position(array['S', 'P', 'I', '?'], r.mark), r.until_date nulls last, r.id) as best
    from register.moved_relation as r
  ) as m
  left join lateral (
    select r.id from register.entered_relation as r
    where r.type = m.type and r.from_date is not distinct from m.from_date
      and (r.from_id = m.from_id and r.to_id = m.to_id or m.type = 'partner_of' and r.from_id = m.to_id and r.to_id = m.from_id)
    order by r.id limit 1
  ) as own on true;
end $function$;

CREATE OR REPLACE FUNCTION register.move_new_links()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from register.actor where survivor_id is not null) then perform register.move_links(); end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.note_actor_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  new.changed_in := pg_current_xact_id();
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.note_actors(p_actors uuid[])
 RETURNS void
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
begin
  if cardinality(p_actors) = 0 then return; end if;
  update register.actor set changed_in = pg_current_xact_id()
  where id = any (array(select coalesce(survivor_id, id) from register.actor where id = any (p_actors)))
    and changed_in <> pg_current_xact_id();
end $function$;

CREATE OR REPLACE FUNCTION register.note_contacts()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform register.note_actors(array(select actor_id from changed));
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.note_link_withdrawals()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform register.note_actors(array(select r.from_id from added as w join register.relation as r on r.id = w.relation_id
    where r.type in ('member_of', 'located_in')));
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.note_linked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform register.note_actors(array(
    select r.from_id from register.relation as r where r.to_id = new.id and r.type in ('member_of', 'located_in')
    union all select one from unnest(array[old.survivor_id, new.survivor_id]) as one where one is not null));
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.note_links()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform register.note_actors(array(select from_id from added where type in ('member_of', 'located_in')));
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.note_outdated_translation()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  new.translated_hash := case when new.summary_en = old.summary_en
    then nullif(coalesce(old.translated_hash, md5(old.summary_fr)), md5(new.summary_fr)) end;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.plain(p_text text)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE STRICT
AS $function$
declare
  v_text text collate "default" := p_text;
begin
  if octet_length(v_text) = length(v_text) then return lower(v_text); end if;
  v_text := regexp_replace(normalize(v_text, NFKD), E'[\\u0300-\\u036f]+', '', 'g');
  if octet_length(v_text) = length(v_text) then return lower(v_text); end if;
  v_text := replace(replace(replace(replace(replace(v_text, '’', ''''), '‘', ''''), '‐', '-'), '–', '-'), 'Œ', 'œ');
  return replace(replace(replace(lower(v_text), 'œ', 'oe'), 'æ', 'ae'), 'ß', 'ss');
end $function$;

CREATE OR REPLACE FUNCTION register.refuse_import_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if tg_op = 'DELETE' then raise exception 'ROWS_ARE_ONLY_ADDED'; end if;
  if not (old.state = 'draft' and new.state in ('draft', 'applied', 'abandoned') or old.state = 'applied' and new.state = 'undone') then
    raise exception 'IMPORT_STATE';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.refuse_import_row_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if (select state from register.import where id = old.import_id) in ('applied', 'undone') then
    raise exception 'ROWS_ARE_ONLY_ADDED';
  end if;
  return case tg_op when 'DELETE' then old else new end;
end $function$;

CREATE OR REPLACE FUNCTION register.refuse_missing_actors()
 RETURNS trigger
 LANGUAGE plpgsql
 SET jit TO 'off'
AS $function$
begin
  if exists (select from register.import_row as r where r.import_id = new.id and r.actor_id is not null
      and (select true from register.actor as a where a.id = r.actor_id) is null) then
    raise foreign_key_violation using constraint = 'import_row_actor_id_fkey', message = 'IMPORT_ROW_WITHOUT_ACTOR';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.refuse_survivor_withdrawal()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from register.actor where merged_into = new.id) then raise exception 'SURVIVOR_WITHDRAWN'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION register.rename_company()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  update people.organisation set name = new.name where id = new.id and kind = 'company';
  return null;
end $function$;

CREATE OR REPLACE FUNCTION register.survivor(p_actor uuid)
 RETURNS uuid
 LANGUAGE sql
 STABLE PARALLEL SAFE
RETURN (SELECT COALESCE(actor.survivor_id, actor.id) AS "coalesce" FROM register.actor WHERE (actor.id = survivor.p_actor));

CREATE OR REPLACE FUNCTION register.texts(p_list jsonb)
 RETURNS text[]
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE STRICT
RETURN ARRAY(SELECT jsonb_array_elements_text(p_list) AS jsonb_array_elements_text);
