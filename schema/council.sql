-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE council.act_publication (
  deliberation_id uuid NOT NULL,
  published_at timestamptz NOT NULL,
  author text NOT NULL,
  capacity text NOT NULL,
  CONSTRAINT act_published_once PRIMARY KEY (deliberation_id),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CHECK (author <> ''),
  CHECK (capacity <> '')
);
CREATE TRIGGER act_publication_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.act_publication FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.act_transmission (
  deliberation_id uuid NOT NULL,
  rank integer NOT NULL,
  sent_on date,
  received_on date,
  receipt text,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT act_transmission_once PRIMARY KEY (deliberation_id, rank),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CONSTRAINT act_received_once_sent CHECK (sent_on IS NOT NULL OR received_on IS NULL),
  CHECK (received_on >= sent_on),
  CHECK ((received_on IS NULL) = (receipt IS NULL)),
  CHECK (rank > 0),
  CHECK (length(receipt) <= 80)
);
CREATE TRIGGER act_transmission_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.act_transmission FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.actes_message (
  deliberation_id uuid NOT NULL,
  object text,
  annexes jsonb,
  PRIMARY KEY (deliberation_id),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CHECK (object <> '')
);

CREATE TABLE council.actes_setting (
  assembly_id uuid NOT NULL,
  department text,
  classification_date date,
  PRIMARY KEY (assembly_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id)
);

CREATE TABLE council.amendment (
  item_id uuid NOT NULL,
  parent_id uuid NOT NULL,
  number integer NOT NULL,
  author_seat_id uuid,
  author_group_id uuid,
  text text NOT NULL,
  received_at timestamptz NOT NULL,
  PRIMARY KEY (item_id),
  CONSTRAINT amendment_number UNIQUE (parent_id, number),
  FOREIGN KEY (author_group_id) REFERENCES council.political_group(id),
  FOREIGN KEY (author_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (parent_id) REFERENCES council.item(id),
  CONSTRAINT amendment_author CHECK (num_nonnulls(author_seat_id, author_group_id) = 1),
  CHECK (number > 0),
  CHECK (length(text) >= 1 AND length(text) <= 20000)
);
CREATE TRIGGER amendment_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.amendment FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.assembly (
  id uuid NOT NULL,
  slug text NOT NULL,
  organisation_id uuid NOT NULL,
  name text NOT NULL,
  siret text,
  seats integer NOT NULL,
  profile text NOT NULL DEFAULT 'common',
  source jsonb NOT NULL,
  siret_source jsonb,
  open_to text NOT NULL DEFAULT 'everybody',
  personal_votes boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (slug),
  CHECK (open_to IN ('everybody', 'members')),
  CHECK (profile IN ('common', 'community', 'commune', 'commune_under_3500', 'alsace_moselle', 'association')),
  CHECK (seats > 0),
  CHECK (siret ~ '^[0-9]{14}$'),
  CONSTRAINT assembly_siret_sourced CHECK ((siret IS NULL) = (siret_source IS NULL)),
  CHECK (slug ~ '^[a-z0-9-]+$')
);
CREATE UNIQUE INDEX assembly_of_organisation_once ON council.assembly (organisation_id);

CREATE TABLE council.attendance_reply (
  sending_id uuid NOT NULL,
  number integer NOT NULL,
  answer text NOT NULL,
  holder_seat_id uuid,
  through text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT reply_once PRIMARY KEY (sending_id, number),
  FOREIGN KEY (holder_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sending_id) REFERENCES council.convocation_sending(id),
  CHECK (answer IN ('present', 'late', 'absent', 'represented')),
  CHECK ((answer = 'represented') = (holder_seat_id IS NOT NULL)),
  CHECK (number > 0),
  CHECK (through IN ('link', 'account'))
);
CREATE TRIGGER attendance_reply_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.attendance_reply FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.ballot (
  vote_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  attempt integer NOT NULL,
  choice text NOT NULL,
  cast_at timestamptz NOT NULL,
  origin text NOT NULL DEFAULT 'member',
  cast_by_seat_id uuid,
  candidacy_id uuid,
  CONSTRAINT ballot_once PRIMARY KEY (vote_id, seat_id, attempt),
  CONSTRAINT ballot_candidate_standing FOREIGN KEY (vote_id, candidacy_id) REFERENCES council.vote_candidate(vote_id, candidacy_id),
  FOREIGN KEY (cast_by_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id),
  CHECK (attempt > 0),
  CONSTRAINT ballot_candidate_named CHECK ((choice = 'candidate') = (candidacy_id IS NOT NULL)),
  CHECK (choice IN ('for', 'against', 'abstain', 'candidate')),
  CHECK (origin IN ('member', 'simulated', 'clerk'))
);
CREATE TRIGGER ballot_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.ballot FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.ballot_request (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  wanted text NOT NULL,
  at timestamptz NOT NULL,
  number integer NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT ballot_request_once UNIQUE (item_id, seat_id, number),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CHECK (number > 0),
  CHECK (wanted IN ('public', 'secret', 'none'))
);
CREATE TRIGGER ballot_request_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.ballot_request FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.cancellation_handover (
  sending_id uuid NOT NULL,
  handed_on date NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT cancellation_handover_once PRIMARY KEY (sending_id),
  FOREIGN KEY (sending_id) REFERENCES council.cancellation_notice(sending_id)
);
CREATE TRIGGER cancellation_handover_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.cancellation_handover FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.cancellation_notice (
  sending_id uuid NOT NULL,
  channel text NOT NULL,
  message_id uuid,
  at timestamptz NOT NULL,
  CONSTRAINT cancellation_notice_once PRIMARY KEY (sending_id),
  FOREIGN KEY (sending_id) REFERENCES council.convocation_sending(id),
  CHECK (channel IN ('email', 'by_hand')),
  CHECK ((channel = 'email') = (message_id IS NOT NULL))
);
CREATE TRIGGER cancellation_notice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.cancellation_notice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.candidacy (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  rank integer NOT NULL,
  name text NOT NULL,
  seat_id uuid,
  noted_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT candidacy_rank UNIQUE (item_id, rank),
  CONSTRAINT candidacy_seat_once UNIQUE (item_id, seat_id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CHECK (length(name) >= 1 AND length(name) <= 120),
  CHECK (rank > 0)
);
CREATE UNIQUE INDEX candidacy_name_once ON council.candidacy (item_id, lower(name));
CREATE TRIGGER candidacy_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.candidacy FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.candidacy_step (
  candidacy_id uuid NOT NULL,
  number integer NOT NULL,
  kind text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT candidacy_step_once PRIMARY KEY (candidacy_id, number),
  FOREIGN KEY (candidacy_id) REFERENCES council.candidacy(id),
  CHECK (kind IN ('withdrawn', 'restored')),
  CHECK (number > 0)
);
CREATE TRIGGER candidacy_step_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.candidacy_step FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.candidate_birth (
  candidacy_id uuid NOT NULL,
  number integer NOT NULL,
  born date NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT candidate_birth_once PRIMARY KEY (candidacy_id, number),
  FOREIGN KEY (candidacy_id) REFERENCES council.candidacy(id),
  CHECK (number > 0)
);
CREATE TRIGGER candidate_birth_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.candidate_birth FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.candidate_count (
  vote_id uuid NOT NULL,
  candidacy_id uuid NOT NULL,
  votes integer NOT NULL,
  CONSTRAINT candidate_count_once PRIMARY KEY (vote_id, candidacy_id),
  FOREIGN KEY (vote_id, candidacy_id) REFERENCES council.vote_candidate(vote_id, candidacy_id),
  CHECK (votes >= 0)
);
CREATE TRIGGER candidate_count_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.candidate_count FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.closed_session (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  number integer NOT NULL,
  requested_by text NOT NULL,
  present integer NOT NULL,
  represented integer NOT NULL,
  votes_for integer NOT NULL,
  votes_against integer NOT NULL,
  abstentions integer NOT NULL,
  required integer NOT NULL,
  result text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT closed_session_once UNIQUE (sitting_id, number),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (abstentions >= 0),
  CONSTRAINT closed_session_counts CHECK ((votes_for + votes_against + abstentions) <= (present + represented)),
  CHECK (number > 0),
  CHECK (present >= 0),
  CHECK (represented >= 0),
  CHECK (requested_by IN ('president', 'members')),
  CHECK (result IN ('granted', 'refused')),
  CHECK (votes_against >= 0),
  CHECK (votes_for >= 0)
);
CREATE TRIGGER closed_session_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.closed_session FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.closed_session_end (
  closed_session_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT closed_session_end_once PRIMARY KEY (closed_session_id),
  FOREIGN KEY (closed_session_id) REFERENCES council.closed_session(id)
);
CREATE TRIGGER closed_session_end_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.closed_session_end FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.closed_session_requester (
  closed_session_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  PRIMARY KEY (closed_session_id, seat_id),
  FOREIGN KEY (closed_session_id) REFERENCES council.closed_session(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id)
);
CREATE TRIGGER closed_session_requester_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.closed_session_requester FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.communes_sending (
  sitting_id uuid NOT NULL,
  what text NOT NULL,
  rank integer NOT NULL,
  sent_on date NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT communes_sending_once PRIMARY KEY (sitting_id, what, rank),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (rank > 0),
  CHECK (what IN ('examined_list', 'minutes'))
);
CREATE TRIGGER communes_sending_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.communes_sending FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convened_item (
  item_id uuid NOT NULL,
  note text,
  note_version integer,
  PRIMARY KEY (item_id),
  FOREIGN KEY (item_id) REFERENCES council.item(id)
);
CREATE TRIGGER convened_item_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convened_item FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convened_piece (
  item_id uuid NOT NULL,
  rank integer NOT NULL,
  piece_id uuid NOT NULL,
  filename text NOT NULL,
  bytes bigint NOT NULL,
  sha256 text NOT NULL,
  PRIMARY KEY (item_id, rank),
  UNIQUE (item_id, piece_id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (rank > 0),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER convened_piece_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convened_piece FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convocation (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  number integer NOT NULL,
  profile text NOT NULL,
  notice text NOT NULL,
  urgency_reason text,
  venue text NOT NULL,
  place text NOT NULL,
  follows uuid,
  planned_at timestamptz NOT NULL,
  sent_at timestamptz NOT NULL,
  sent_on date NOT NULL,
  sitting_on date NOT NULL,
  clear_days integer NOT NULL,
  required_days integer NOT NULL,
  article text NOT NULL,
  agenda text NOT NULL,
  agenda_sha256 text NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT convocation_number UNIQUE (assembly_id, number),
  CONSTRAINT convocation_once UNIQUE (sitting_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (follows) REFERENCES council.sitting(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CONSTRAINT convocation_clear_days CHECK ((sitting_on - sent_on - 1) = clear_days AND clear_days >= required_days),
  CHECK (clear_days >= 0),
  CONSTRAINT convocation_fingerprint CHECK (agenda_sha256 = encode(sha256(convert_to(agenda, 'UTF8'::name)), 'hex')),
  CHECK (notice IN ('first', 'urgent', 'second')),
  CHECK (number > 0),
  CHECK (profile IN ('common', 'community', 'commune', 'commune_under_3500', 'alsace_moselle', 'association')),
  CHECK (required_days >= 0),
  CONSTRAINT convocation_second CHECK ((notice = 'second') = (follows IS NOT NULL)),
  CONSTRAINT convocation_urgency CHECK ((notice = 'urgent') = (urgency_reason IS NOT NULL)),
  CHECK (length(urgency_reason) >= 1 AND length(urgency_reason) <= 2000),
  CHECK (venue IN ('hall', 'video'))
);
CREATE TRIGGER convocation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convocation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convocation_copy (
  id uuid NOT NULL,
  convocation_id uuid NOT NULL,
  sent_on date NOT NULL,
  messages integer NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (convocation_id) REFERENCES council.convocation(id),
  CHECK (messages >= 0)
);
CREATE INDEX convocation_copy_convocation ON council.convocation_copy (convocation_id);
CREATE TRIGGER convocation_copy_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convocation_copy FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convocation_handover (
  sending_id uuid NOT NULL,
  handed_on date NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT handover_once PRIMARY KEY (sending_id),
  FOREIGN KEY (sending_id) REFERENCES council.convocation_sending(id)
);
CREATE TRIGGER convocation_handover_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convocation_handover FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convocation_reading (
  sending_id uuid NOT NULL,
  through text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT reading_once PRIMARY KEY (sending_id),
  FOREIGN KEY (sending_id) REFERENCES council.convocation_sending(id),
  CHECK (through IN ('link', 'account'))
);
CREATE TRIGGER convocation_reading_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convocation_reading FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.convocation_sending (
  id uuid NOT NULL,
  convocation_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  person_id uuid NOT NULL,
  channel text NOT NULL,
  message_id uuid,
  link_hash text,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT sending_link UNIQUE (link_hash),
  CONSTRAINT sending_once UNIQUE (convocation_id, seat_id, at),
  FOREIGN KEY (convocation_id) REFERENCES council.convocation(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CHECK (channel IN ('email', 'by_hand')),
  CHECK ((channel = 'email') = (message_id IS NOT NULL)),
  CHECK ((channel = 'email') = (link_hash IS NOT NULL))
);
CREATE TRIGGER convocation_sending_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.convocation_sending FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.correction (
  sitting_id uuid NOT NULL,
  number integer NOT NULL,
  kind text NOT NULL,
  reason text NOT NULL,
  body jsonb NOT NULL,
  former_number text,
  at timestamptz NOT NULL,
  PRIMARY KEY (sitting_id, number),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (kind IN ('count', 'attendance', 'text')),
  CHECK (number > 0),
  CHECK (reason <> '')
);
CREATE TRIGGER correction_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.correction FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.correction_transmission (
  sitting_id uuid NOT NULL,
  number integer NOT NULL,
  rank integer NOT NULL,
  sent_on date NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (sitting_id, number, rank),
  FOREIGN KEY (sitting_id, number) REFERENCES council.correction(sitting_id, number),
  CHECK (rank > 0)
);
CREATE TRIGGER correction_transmission_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.correction_transmission FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.deliberation (
  id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  slug text NOT NULL,
  standing text NOT NULL,
  subject text,
  sitting_id uuid,
  item_id uuid,
  vote_id uuid,
  recorded_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT deliberation_once_per_vote UNIQUE (vote_id),
  CONSTRAINT deliberation_slug UNIQUE (slug),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id),
  CONSTRAINT deliberation_historical CHECK ((standing = 'historical') = (item_id IS NULL)),
  CONSTRAINT deliberation_of_sitting CHECK (num_nonnulls(sitting_id, item_id) IN (0, 2)),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('historical', 'rehearsal', 'real')),
  CONSTRAINT deliberation_vote_of_item CHECK (vote_id IS NULL OR item_id IS NOT NULL)
);
CREATE UNIQUE INDEX deliberation_once_without_vote ON council.deliberation (item_id) WHERE vote_id IS NULL AND item_id IS NOT NULL;
CREATE INDEX deliberation_subject ON council.deliberation (subject);
CREATE TRIGGER deliberation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.deliberation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.deliberation_matter (
  deliberation_id uuid NOT NULL,
  rank integer NOT NULL,
  code text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT deliberation_matter_once PRIMARY KEY (deliberation_id, rank),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CHECK (code ~ '^[1-9]\.[0-9]{1,2}$'),
  CHECK (rank > 0)
);
CREATE TRIGGER deliberation_matter_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.deliberation_matter FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.deliberation_number (
  deliberation_id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  series text NOT NULL,
  number text NOT NULL,
  acts_number text NOT NULL,
  source jsonb,
  at timestamptz NOT NULL,
  CONSTRAINT deliberation_numbered_once PRIMARY KEY (deliberation_id),
  CONSTRAINT deliberation_number_once UNIQUE (assembly_id, series, acts_number),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CHECK (acts_number ~ '^[a-zA-Z0-9_]{1,15}$'),
  CHECK (length(number) >= 1 AND length(number) <= 60),
  CHECK (series IN ('rehearsal', 'real'))
);
CREATE TRIGGER deliberation_number_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.deliberation_number FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.deliberation_version (
  deliberation_id uuid NOT NULL,
  version integer NOT NULL,
  at timestamptz NOT NULL,
  reason text,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  object text NOT NULL,
  rapporteur text,
  capacity_fr text,
  capacity_en text,
  decided_on date,
  not_before date,
  not_after date,
  date_mark text NOT NULL,
  mode text,
  outcome text NOT NULL,
  wording_fr text NOT NULL,
  wording_en text NOT NULL,
  presentation_min integer,
  total_min integer,
  minutes_precision text NOT NULL,
  in_office integer,
  in_office_mark text NOT NULL,
  present integer,
  present_mark text NOT NULL,
  represented integer,
  represented_mark text NOT NULL,
  votes_for integer,
  votes_for_mark text NOT NULL,
  votes_against integer,
  votes_against_mark text NOT NULL,
  abstentions integer,
  abstentions_mark text NOT NULL,
  note_fr text,
  note_en text,
  sources jsonb NOT NULL,
  blank_votes integer,
  null_votes integer,
  not_taking_part integer,
  CONSTRAINT deliberation_version_once PRIMARY KEY (deliberation_id, version),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CONSTRAINT deliberation_counts_marked CHECK ((in_office IS NULL) = (in_office_mark = '?') AND (present IS NULL) = (present_mark = '?') AND (represented IS NULL) = (represented_mark = '?') AND (votes_for IS NULL) = (votes_for_mark = '?') AND (votes_against IS NULL) = (votes_against_mark = '?') AND (abstentions IS NULL) = (abstentions_mark = '?')),
  CONSTRAINT deliberation_noted_mode CHECK (mode IS DISTINCT FROM 'noted' OR outcome = 'noted'),
  CHECK (abstentions >= 0),
  CHECK (abstentions_mark IN ('S', 'P', 'I', '?')),
  CHECK (blank_votes >= 0),
  CHECK (not_after > not_before),
  CHECK (total_min >= presentation_min),
  CHECK (present >= 0 AND present <= in_office),
  CHECK ((reason IS NULL) = (version = 1)),
  CHECK ((capacity_fr IS NULL) = (capacity_en IS NULL)),
  CHECK ((note_fr IS NULL) = (note_en IS NULL)),
  CHECK (decided_on IS NULL OR num_nonnulls(not_before, not_after) = 0),
  CHECK (date_mark IN ('S', 'P', 'I', '?')),
  CHECK (in_office > 0),
  CHECK (in_office_mark IN ('S', 'P', 'I', '?')),
  CHECK (minutes_precision IN ('exact', 'about')),
  CHECK (mode IN ('ordinary', 'public', 'secret', 'noted', 'no_ballot')),
  CHECK (not_taking_part >= 0),
  CHECK (null_votes >= 0),
  CHECK (outcome IN ('adopted', 'rejected', 'not_adopted', 'noted', 'appointed')),
  CHECK (present_mark IN ('S', 'P', 'I', '?')),
  CHECK (presentation_min >= 0),
  CHECK (represented >= 0),
  CHECK (represented_mark IN ('S', 'P', 'I', '?')),
  CHECK (version > 0),
  CHECK (votes_against >= 0),
  CHECK (votes_against_mark IN ('S', 'P', 'I', '?')),
  CHECK (votes_for >= 0),
  CHECK (votes_for_mark IN ('S', 'P', 'I', '?')),
  CONSTRAINT deliberation_without_vote_uncounted CHECK (outcome <> 'noted' AND mode IS DISTINCT FROM 'no_ballot' OR num_nonnulls(votes_for, votes_against, abstentions, blank_votes, null_votes, not_taking_part) = 0)
);
CREATE TRIGGER deliberation_version_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.deliberation_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.described_group (
  id uuid NOT NULL,
  description_id uuid NOT NULL,
  rank integer NOT NULL,
  name text NOT NULL,
  leaning text,
  seats integer,
  mapped_to uuid,
  mapping_mark text,
  PRIMARY KEY (id),
  UNIQUE (description_id, rank),
  FOREIGN KEY (description_id) REFERENCES council.group_description(id),
  FOREIGN KEY (mapped_to) REFERENCES council.described_group(id),
  CHECK (mapping_mark IN ('S', 'P', 'I', '?')),
  CHECK (seats >= 0)
);
CREATE TRIGGER described_group_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.described_group FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.draft_item (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  rank integer,
  title_fr text NOT NULL,
  title_en text,
  object text NOT NULL,
  rapporteur text,
  subject text,
  matter_code text,
  carried_from uuid,
  nature text,
  budget_sent_on date,
  kind text NOT NULL DEFAULT 'deliberation',
  post text,
  posts integer NOT NULL DEFAULT 1,
  PRIMARY KEY (id),
  CONSTRAINT draft_item_rank UNIQUE (sitting_id, rank) DEFERRABLE,
  FOREIGN KEY (carried_from) REFERENCES council.item(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (kind IN ('deliberation', 'accounts', 'nomination', 'election_president', 'election_bureau', 'election_delegates', 'designation_L2121_33', 'information', 'other_business')),
  CHECK (matter_code ~ '^[1-9]\.[0-9]{1,2}$'),
  CHECK (nature IN ('initial_budget', 'classified_installation')),
  CHECK (length(object) >= 1 AND length(object) <= 2000),
  CHECK (length(post) >= 1 AND length(post) <= 200),
  CHECK (posts >= 1 AND posts <= 99),
  CHECK (rank > 0),
  CHECK (length(rapporteur) >= 1 AND length(rapporteur) <= 200),
  CHECK (subject ~ '^[a-z]+/[a-z-]+/[0-9a-f-]{36}$'),
  CHECK (length(title_en) >= 1 AND length(title_en) <= 300),
  CHECK (length(title_fr) >= 1 AND length(title_fr) <= 300)
);
CREATE UNIQUE INDEX draft_item_carried_once ON council.draft_item (carried_from) WHERE rank IS NOT NULL;
CREATE TRIGGER draft_item_carried BEFORE UPDATE ON council.draft_item FOR EACH ROW EXECUTE FUNCTION council.refuse_carried_change();
CREATE TRIGGER draft_item_frozen BEFORE INSERT OR DELETE OR UPDATE ON council.draft_item FOR EACH ROW EXECUTE FUNCTION council.refuse_convened_draft();

CREATE TABLE council.draft_removal (
  item_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT draft_item_removed_once PRIMARY KEY (item_id),
  FOREIGN KEY (item_id) REFERENCES council.draft_item(id)
);
CREATE TRIGGER draft_removal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.draft_removal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.extract_content (
  deliberation_id uuid NOT NULL,
  corrections integer NOT NULL,
  content text NOT NULL,
  PRIMARY KEY (deliberation_id, corrections),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CHECK (corrections >= 0)
);
CREATE TRIGGER extract_content_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.extract_content FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.group_description (
  id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  key text NOT NULL,
  as_of text,
  note_fr text NOT NULL,
  note_en text NOT NULL,
  source jsonb NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (assembly_id, key),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id)
);
CREATE TRIGGER group_description_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.group_description FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.group_position (
  id uuid NOT NULL,
  deliberation_id uuid NOT NULL,
  rank integer NOT NULL,
  group_name text NOT NULL,
  described_group_id uuid,
  "position" text NOT NULL,
  objection text,
  mark text NOT NULL,
  source jsonb NOT NULL,
  replaces uuid,
  at timestamptz NOT NULL,
  group_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT group_position_replaced_once UNIQUE (replaces),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  FOREIGN KEY (described_group_id) REFERENCES council.described_group(id),
  FOREIGN KEY (group_id) REFERENCES council.political_group(id),
  FOREIGN KEY (replaces) REFERENCES council.group_position(id),
  CHECK (mark IN ('S', 'P', 'I', '?')),
  CHECK (objection = 'public_money'),
  CHECK ("position" IN ('for', 'against', 'reservations', 'not_mentioned'))
);
CREATE INDEX group_position_deliberation ON council.group_position (deliberation_id, rank);
CREATE UNIQUE INDEX group_position_once ON council.group_position (deliberation_id, group_id) WHERE replaces IS NULL;
CREATE TRIGGER group_position_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.group_position FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.group_time (
  item_id uuid NOT NULL,
  group_id uuid NOT NULL,
  number integer NOT NULL,
  quota_s integer,
  at timestamptz NOT NULL,
  CONSTRAINT group_time_once PRIMARY KEY (item_id, group_id, number),
  FOREIGN KEY (group_id) REFERENCES council.political_group(id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (number > 0),
  CHECK (quota_s >= 0)
);
CREATE TRIGGER group_time_not_when_cancelled BEFORE INSERT ON council.group_time FOR EACH ROW EXECUTE FUNCTION council.refuse_item_when_cancelled();
CREATE TRIGGER group_time_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.group_time FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.intervention (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  rank integer NOT NULL,
  kind text NOT NULL,
  group_id uuid,
  speaker text NOT NULL,
  quota_s integer,
  seat_id uuid,
  turn integer,
  asked_by text NOT NULL DEFAULT 'desk',
  PRIMARY KEY (id),
  CONSTRAINT intervention_rank UNIQUE (item_id, rank),
  CONSTRAINT intervention_turn_once UNIQUE (item_id, seat_id, turn),
  FOREIGN KEY (group_id) REFERENCES council.political_group(id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CHECK (asked_by IN ('desk', 'member')),
  CHECK (kind IN ('presentation', 'group', 'point_of_order')),
  CHECK (quota_s > 0),
  CHECK (turn > 0)
);
CREATE TRIGGER intervention_not_when_cancelled BEFORE INSERT ON council.intervention FOR EACH ROW EXECUTE FUNCTION council.refuse_item_when_cancelled();

CREATE TABLE council.intervention_event (
  id uuid NOT NULL,
  intervention_id uuid NOT NULL,
  kind text NOT NULL,
  at timestamptz NOT NULL,
  number integer NOT NULL,
  because_of uuid,
  PRIMARY KEY (id),
  CONSTRAINT intervention_event_once UNIQUE (intervention_id, number),
  FOREIGN KEY (because_of) REFERENCES council.intervention(id),
  FOREIGN KEY (intervention_id) REFERENCES council.intervention(id),
  CHECK (kind IN ('started', 'paused', 'resumed', 'ended', 'withdrawn')),
  CHECK (number > 0)
);
CREATE TRIGGER intervention_event_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.intervention_event FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.item (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  rank integer NOT NULL,
  title_fr text NOT NULL,
  title_en text,
  object text NOT NULL,
  subject text,
  rapporteur text,
  chair_seat_id uuid,
  matter_code text,
  matter_name text,
  state text NOT NULL,
  kind text NOT NULL DEFAULT 'deliberation',
  carried_from uuid,
  amends_item_id uuid,
  budget_sent_on date,
  PRIMARY KEY (id),
  CONSTRAINT item_carried_once UNIQUE (carried_from),
  UNIQUE (sitting_id, rank),
  FOREIGN KEY (amends_item_id) REFERENCES council.item(id),
  FOREIGN KEY (carried_from) REFERENCES council.item(id),
  FOREIGN KEY (chair_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CONSTRAINT amendment_states CHECK (amends_item_id IS NULL OR (state IN ('scheduled', 'voting', 'voted', 'withdrawn'))),
  CHECK (kind IN ('deliberation', 'accounts', 'nomination', 'initial_budget', 'election_president', 'election_bureau', 'election_delegates', 'designation_L2121_33', 'information', 'other_business')),
  CONSTRAINT item_not_its_own_amendment CHECK (amends_item_id <> id),
  CHECK (state IN ('scheduled', 'under_discussion', 'voting', 'voted', 'noted', 'appointed', 'withdrawn', 'postponed'))
);
CREATE UNIQUE INDEX amendment_current_once ON council.item (sitting_id) WHERE state = 'voting' AND amends_item_id IS NOT NULL;
CREATE UNIQUE INDEX item_current_once ON council.item (sitting_id) WHERE (state IN ('under_discussion', 'voting')) AND amends_item_id IS NULL;
CREATE TRIGGER amendment_within_discussion AFTER INSERT OR UPDATE OF state ON council.item FOR EACH ROW EXECUTE FUNCTION council.refuse_amendment_outside_discussion();
CREATE TRIGGER item_frozen BEFORE INSERT OR DELETE OR UPDATE ON council.item FOR EACH ROW EXECUTE FUNCTION council.refuse_convened_item();
CREATE TRIGGER item_kind_before_vote BEFORE UPDATE OF kind ON council.item FOR EACH ROW EXECUTE FUNCTION council.item_kind_before_vote();
CREATE TRIGGER item_not_when_cancelled BEFORE INSERT OR UPDATE ON council.item FOR EACH ROW EXECUTE FUNCTION council.refuse_when_cancelled();

CREATE TABLE council.item_chair (
  item_id uuid NOT NULL,
  rank integer NOT NULL,
  seat_id uuid NOT NULL,
  cause text NOT NULL,
  at timestamptz NOT NULL,
  reason text,
  CONSTRAINT item_chair_once PRIMARY KEY (item_id, rank),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CHECK (cause IN ('elected_for_accounts', 'replaces_president')),
  CHECK (rank > 0)
);
CREATE TRIGGER item_chair_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.item_chair FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.item_note (
  item_id uuid NOT NULL,
  version integer NOT NULL,
  text text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT item_note_version PRIMARY KEY (item_id, version),
  FOREIGN KEY (item_id) REFERENCES council.draft_item(id),
  CHECK (length(text) >= 1 AND length(text) <= 50000),
  CHECK (version > 0)
);
CREATE TRIGGER item_note_frozen BEFORE INSERT ON council.item_note FOR EACH ROW EXECUTE FUNCTION council.refuse_convened_note();
CREATE TRIGGER item_note_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.item_note FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.item_record (
  item_id uuid NOT NULL,
  version integer NOT NULL,
  report text NOT NULL,
  summary text NOT NULL,
  edited_by uuid NOT NULL,
  edited_at timestamptz NOT NULL,
  CONSTRAINT item_record_once PRIMARY KEY (item_id, version),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (length(report) <= 2000),
  CHECK (length(summary) <= 100000),
  CHECK (version > 0)
);
CREATE TRIGGER item_record_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.item_record FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.item_slides (
  item_id uuid NOT NULL,
  subject text NOT NULL,
  deck jsonb NOT NULL,
  note text NOT NULL,
  articles text NOT NULL,
  is_public boolean NOT NULL,
  PRIMARY KEY (item_id)
);

CREATE TABLE council.item_text (
  item_id uuid NOT NULL,
  version integer NOT NULL,
  report text NOT NULL,
  visas text NOT NULL,
  recitals text NOT NULL,
  articles text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (item_id, version),
  CHECK (version > 0)
);
CREATE TRIGGER item_text_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.item_text FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.item_transition (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  from_state text,
  event text NOT NULL,
  to_state text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (item_id) REFERENCES council.item(id)
);
CREATE TRIGGER item_transition_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.item_transition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.known_interest (
  item_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT known_interest_once PRIMARY KEY (item_id, seat_id),
  FOREIGN KEY (item_id) REFERENCES council.draft_item(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id)
);
CREATE TRIGGER known_interest_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.known_interest FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.member_commune (
  assembly_id uuid NOT NULL,
  person_id uuid NOT NULL,
  commune text NOT NULL,
  PRIMARY KEY (assembly_id, person_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (commune <> '')
);

CREATE TABLE council.member_precedence (
  assembly_id uuid NOT NULL,
  person_id uuid NOT NULL,
  vice_president_rank integer,
  born date,
  PRIMARY KEY (assembly_id, person_id),
  CONSTRAINT vice_president_rank_once UNIQUE (assembly_id, vice_president_rank),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (vice_president_rank > 0)
);

CREATE TABLE council.minutes_adoption (
  sitting_id uuid NOT NULL,
  version integer NOT NULL,
  adopting_sitting_id uuid NOT NULL,
  corrections text,
  votes_for integer,
  votes_against integer,
  abstentions integer,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT minutes_adopted_once PRIMARY KEY (sitting_id),
  FOREIGN KEY (adopting_sitting_id) REFERENCES council.sitting(id),
  FOREIGN KEY (sitting_id, version) REFERENCES council.minutes_version(sitting_id, version),
  CONSTRAINT minutes_adopted_by_majority CHECK (votes_for > votes_against OR votes_for IS NULL),
  CONSTRAINT minutes_adopted_later CHECK (adopting_sitting_id <> sitting_id),
  CHECK (abstentions >= 0),
  CHECK (num_nonnulls(votes_for, votes_against, abstentions) IN (0, 3)),
  CHECK (corrections <> ''),
  CHECK (votes_against >= 0),
  CHECK (votes_for >= 0)
);
CREATE TRIGGER minutes_adoption_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.minutes_adoption FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.minutes_signature (
  sitting_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  capacity text NOT NULL,
  signed_on date NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT minutes_signed_once PRIMARY KEY (sitting_id, seat_id, capacity),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sitting_id) REFERENCES council.minutes_adoption(sitting_id),
  CHECK (capacity IN ('president', 'secretary'))
);
CREATE TRIGGER minutes_signature_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.minutes_signature FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.minutes_submission (
  item_id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  version integer NOT NULL,
  sha256 text NOT NULL,
  CONSTRAINT minutes_submitted_once PRIMARY KEY (item_id, version),
  FOREIGN KEY (item_id) REFERENCES council.draft_item(id),
  FOREIGN KEY (sitting_id, version) REFERENCES council.minutes_version(sitting_id, version)
);
CREATE TRIGGER minutes_submission_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.minutes_submission FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.minutes_version (
  sitting_id uuid NOT NULL,
  version integer NOT NULL,
  content text NOT NULL,
  sha256 text NOT NULL,
  frozen_by uuid NOT NULL,
  frozen_at timestamptz NOT NULL,
  site_url text,
  CONSTRAINT minutes_version_once PRIMARY KEY (sitting_id, version),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (version > 0)
);
CREATE TRIGGER minutes_version_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.minutes_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.nomination (
  item_id uuid NOT NULL,
  rank integer NOT NULL,
  post text,
  at timestamptz NOT NULL,
  posts integer NOT NULL DEFAULT 1,
  CONSTRAINT nomination_once PRIMARY KEY (item_id, rank),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (length(post) >= 1 AND length(post) <= 200),
  CHECK (posts >= 1 AND posts <= 99),
  CHECK (rank > 0)
);
CREATE TRIGGER nomination_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.nomination FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.nomination_effect (
  item_id uuid NOT NULL,
  candidacy_id uuid NOT NULL,
  at timestamptz NOT NULL,
  prose_fr text NOT NULL,
  prose_en text NOT NULL,
  CONSTRAINT nomination_effect_once PRIMARY KEY (item_id),
  FOREIGN KEY (candidacy_id) REFERENCES council.candidacy(id),
  FOREIGN KEY (item_id) REFERENCES council.item(id)
);
CREATE TRIGGER nomination_effect_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.nomination_effect FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.numbering (
  assembly_id uuid NOT NULL,
  pattern text NOT NULL,
  PRIMARY KEY (assembly_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id)
);

CREATE TABLE council.ordinary_count (
  vote_id uuid NOT NULL,
  rank integer NOT NULL,
  against integer NOT NULL,
  abstain integer NOT NULL,
  not_taking_part integer NOT NULL,
  chair_choice text,
  at timestamptz NOT NULL,
  named jsonb,
  CONSTRAINT ordinary_count_once PRIMARY KEY (vote_id, rank),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id),
  CHECK (abstain >= 0),
  CHECK (against >= 0),
  CHECK (chair_choice IN ('for', 'against', 'abstain')),
  CHECK (not_taking_part >= 0),
  CHECK (rank > 0)
);
CREATE TRIGGER ordinary_count_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.ordinary_count FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.outside_vote (
  id uuid NOT NULL,
  version integer NOT NULL,
  subject text NOT NULL,
  state text NOT NULL,
  content jsonb NOT NULL,
  piece_id uuid,
  at timestamptz NOT NULL,
  PRIMARY KEY (id, version),
  FOREIGN KEY (piece_id) REFERENCES evidence.piece(id),
  CHECK (state IN ('in_force', 'withdrawn')),
  CHECK (version > 0)
);
CREATE INDEX outside_vote_subject ON council.outside_vote (subject);
CREATE TRIGGER outside_vote_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.outside_vote FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.political_group (
  id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  rank integer NOT NULL,
  name text NOT NULL,
  standing text NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT group_of_assembly UNIQUE (id, assembly_id),
  UNIQUE (assembly_id, rank),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  CHECK (standing IN ('fictitious', 'real'))
);
CREATE UNIQUE INDEX group_name_once ON council.political_group (assembly_id, lower(name));

CREATE TABLE council.presence_attempt (
  id uuid NOT NULL,
  code_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  attempt integer NOT NULL,
  result text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (code_id) REFERENCES council.presence_code(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CONSTRAINT presence_attempt_ceiling CHECK (attempt >= 1 AND attempt <= 5),
  CHECK (result IN ('wrong', 'right'))
);
CREATE UNIQUE INDEX presence_attempt_once ON council.presence_attempt (code_id, seat_id, attempt) WHERE result = 'wrong';
CREATE TRIGGER presence_attempt_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.presence_attempt FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.presence_code (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  number integer NOT NULL,
  code text NOT NULL,
  drawn_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT presence_code_once UNIQUE (sitting_id, number),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (code ~ '^[BCDFGHJKMNPRTVWX]{4}$'),
  CHECK (number > 0)
);
CREATE TRIGGER presence_code_not_when_cancelled BEFORE INSERT ON council.presence_code FOR EACH ROW EXECUTE FUNCTION council.refuse_when_cancelled();
CREATE TRIGGER presence_code_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.presence_code FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.presence_event (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  kind text NOT NULL,
  at timestamptz NOT NULL,
  number integer NOT NULL,
  substitute_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT presence_once UNIQUE (sitting_id, seat_id, number),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  FOREIGN KEY (substitute_id) REFERENCES council.substitute(id),
  CHECK (kind IN ('arrived', 'left')),
  CHECK (number > 0),
  CONSTRAINT presence_substitute_arrives CHECK (substitute_id IS NULL OR kind = 'arrived')
);
CREATE TRIGGER presence_not_when_cancelled BEFORE INSERT ON council.presence_event FOR EACH ROW EXECUTE FUNCTION council.refuse_when_cancelled();
CREATE TRIGGER presence_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.presence_event FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
CREATE TRIGGER presence_substitute_of_seat BEFORE INSERT ON council.presence_event FOR EACH ROW WHEN (new.substitute_id IS NOT NULL) EXECUTE FUNCTION council.refuse_foreign_substitute();

CREATE TABLE council.proclamation (
  vote_id uuid NOT NULL,
  at timestamptz NOT NULL,
  in_office integer NOT NULL,
  present integer NOT NULL,
  counted jsonb NOT NULL,
  outcome text NOT NULL,
  reason text NOT NULL,
  prose_fr text NOT NULL,
  prose_en text NOT NULL,
  represented integer NOT NULL DEFAULT 0,
  PRIMARY KEY (vote_id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id),
  CHECK (outcome IN ('adopted', 'rejected', 'not_adopted', 'appointed', 'not_appointed'))
);
CREATE TRIGGER proclamation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.proclamation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.proxy (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  grantor_seat_id uuid NOT NULL,
  holder_seat_id uuid NOT NULL,
  written_on date NOT NULL,
  consecutive integer NOT NULL,
  illness text NOT NULL,
  origin text NOT NULL,
  given_at timestamptz NOT NULL,
  state text NOT NULL DEFAULT 'in_force',
  ended_at timestamptz,
  PRIMARY KEY (id),
  FOREIGN KEY (grantor_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (holder_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK ((state = 'in_force') = (ended_at IS NULL)),
  CHECK (consecutive > 0),
  CHECK (illness IN ('none', 'certified', 'maternity')),
  CONSTRAINT proxy_not_to_oneself CHECK (grantor_seat_id <> holder_seat_id),
  CHECK (origin IN ('secretariat', 'member')),
  CHECK (state IN ('in_force', 'revoked', 'lapsed')),
  CONSTRAINT proxy_three_sittings CHECK (consecutive <= 3 OR illness <> 'none')
);
CREATE UNIQUE INDEX proxy_one_per_grantor ON council.proxy (sitting_id, grantor_seat_id) WHERE state = 'in_force';
CREATE UNIQUE INDEX proxy_one_per_holder ON council.proxy (sitting_id, holder_seat_id) WHERE state = 'in_force';
CREATE TRIGGER proxy_not_when_cancelled BEFORE INSERT OR UPDATE ON council.proxy FOR EACH ROW EXECUTE FUNCTION council.refuse_when_cancelled();
CREATE TRIGGER proxy_only_ends BEFORE DELETE OR UPDATE ON council.proxy FOR EACH ROW EXECUTE FUNCTION council.proxy_only_ends();

CREATE TABLE council.quorum_present (
  snapshot_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  PRIMARY KEY (snapshot_id, seat_id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (snapshot_id) REFERENCES council.quorum_snapshot(id)
);
CREATE TRIGGER quorum_present_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.quorum_present FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.quorum_snapshot (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  at timestamptz NOT NULL,
  in_office integer NOT NULL,
  not_counted integer NOT NULL,
  present integer NOT NULL,
  required integer NOT NULL,
  reached text NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (reached IN ('reached', 'not_reached'))
);
CREATE TRIGGER quorum_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.quorum_snapshot FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.recusal (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  kind text NOT NULL,
  declared_at timestamptz NOT NULL,
  origin text NOT NULL,
  number integer NOT NULL,
  procurement boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CONSTRAINT recusal_once UNIQUE (item_id, seat_id, number),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  CHECK (kind IN ('personal_interest', 'designated_by_law', 'representative', 'several_mandates', 'exempt_body', 'withdrawn')),
  CHECK (number > 0),
  CHECK (origin IN ('secretariat', 'member')),
  CONSTRAINT recusal_procurement CHECK (NOT procurement OR kind = 'designated_by_law')
);
CREATE TRIGGER recusal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.recusal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.register_number (
  deliberation_id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  series text NOT NULL,
  number text NOT NULL,
  acts_number text NOT NULL,
  source jsonb,
  origin text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (deliberation_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (deliberation_id) REFERENCES council.deliberation(id),
  CHECK (acts_number ~ '^[a-zA-Z0-9_]{1,15}$'),
  CHECK (length(number) >= 1 AND length(number) <= 60),
  CHECK (origin IN ('typed', 'automatic')),
  CHECK (series IN ('rehearsal', 'real', 'withdrawn'))
);
CREATE UNIQUE INDEX register_number_once ON council.register_number (assembly_id, series, acts_number) WHERE series <> 'withdrawn';

CREATE TABLE council.rehearsal_plan (
  assembly_id uuid NOT NULL,
  items jsonb NOT NULL,
  PRIMARY KEY (assembly_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id)
);

CREATE TABLE council.renewal (
  assembly_id uuid NOT NULL,
  number integer NOT NULL,
  starts_on date NOT NULL,
  seats integer NOT NULL,
  last_group_rank integer NOT NULL,
  corrects boolean NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (assembly_id, number),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  CHECK (number > 0),
  CHECK (seats > 0)
);
CREATE TRIGGER renewal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.renewal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.seat (
  id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  number integer NOT NULL,
  group_id uuid NOT NULL,
  person_id uuid NOT NULL,
  starts_on date NOT NULL,
  ends_on date,
  begun_by text NOT NULL DEFAULT 'installed',
  ended_by text,
  PRIMARY KEY (id),
  CONSTRAINT seat_held_once EXCLUDE USING gist (assembly_id WITH =, number WITH =, daterange(starts_on, ends_on) WITH &&),
  CONSTRAINT seat_person_once EXCLUDE USING gist (assembly_id WITH =, person_id WITH =, daterange(starts_on, ends_on) WITH &&),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  FOREIGN KEY (group_id) REFERENCES council.political_group(id),
  CONSTRAINT seat_group_of_assembly FOREIGN KEY (group_id, assembly_id) REFERENCES council.political_group(id, assembly_id),
  CHECK (begun_by IN ('installed', 'replaces', 'changes_group')),
  CHECK (ends_on > starts_on OR ends_on = starts_on AND ended_by = 'term_ended'),
  CONSTRAINT seat_end_has_cause CHECK ((ends_on IS NULL) = (ended_by IS NULL)),
  CHECK (ended_by IN ('resigned', 'died', 'term_ended', 'lost_mandate', 'changes_group')),
  CHECK (number > 0)
);
CREATE UNIQUE INDEX seat_assembly_id_number_starts_on_key ON council.seat (assembly_id, number, starts_on) WHERE ends_on IS DISTINCT FROM starts_on;
CREATE INDEX seat_person ON council.seat (person_id);
CREATE TRIGGER seat_has_no_substitute BEFORE INSERT ON council.seat FOR EACH ROW EXECUTE FUNCTION council.refuse_two_voices();
CREATE TRIGGER seat_only_ends BEFORE DELETE OR UPDATE ON council.seat FOR EACH ROW EXECUTE FUNCTION council.refuse_seat_change();
CREATE TRIGGER seat_within_count BEFORE INSERT ON council.seat FOR EACH ROW EXECUTE FUNCTION council.refuse_seat_over_count();

CREATE TABLE council.secrecy_decision (
  item_id uuid NOT NULL,
  number integer NOT NULL,
  voices integer NOT NULL,
  against integer NOT NULL,
  abstain integer NOT NULL,
  reading text NOT NULL,
  outcome text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT secrecy_decision_once PRIMARY KEY (item_id, number),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (abstain >= 0),
  CHECK (against >= 0),
  CHECK ((against + abstain) <= voices),
  CHECK (number > 0),
  CHECK (outcome IN ('set_aside', 'kept')),
  CHECK (reading IN ('no_opposition', 'no_abstention')),
  CHECK (voices > 0)
);
CREATE TRIGGER secrecy_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.secrecy_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.secret_ballot (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  vote_id uuid NOT NULL,
  choice text NOT NULL,
  candidacy_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT secret_ballot_candidate_standing FOREIGN KEY (vote_id, candidacy_id) REFERENCES council.vote_candidate(vote_id, candidacy_id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id),
  CONSTRAINT secret_ballot_candidate_named CHECK ((choice = 'candidate') = (candidacy_id IS NOT NULL)),
  CHECK (choice IN ('for', 'against', 'abstain', 'blank', 'null', 'candidate'))
);
CREATE INDEX secret_ballot_vote ON council.secret_ballot (vote_id);
CREATE TRIGGER secret_ballot_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.secret_ballot FOR EACH STATEMENT WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.secret_voter (
  vote_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  cast_by_seat_id uuid,
  CONSTRAINT secret_voter_once PRIMARY KEY (vote_id, seat_id),
  FOREIGN KEY (cast_by_seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id)
);
CREATE TRIGGER secret_voter_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.secret_voter FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.semester_reading (
  assembly_id uuid NOT NULL,
  number integer NOT NULL,
  reading text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT semester_reading_once PRIMARY KEY (assembly_id, number),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  CHECK (number > 0),
  CHECK (reading IN ('half_year', 'rolling'))
);
CREATE TRIGGER semester_reading_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.semester_reading FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.shared_text (
  item_id uuid NOT NULL,
  version integer NOT NULL,
  with_notice boolean NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (item_id, version),
  FOREIGN KEY (item_id, version) REFERENCES council.item_text(item_id, version)
);
CREATE TRIGGER shared_text_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.shared_text FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.sitting (
  id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  slug text NOT NULL,
  title_fr text NOT NULL,
  title_en text,
  standing text NOT NULL,
  planned_at timestamptz,
  state text NOT NULL,
  version integer NOT NULL DEFAULT 0,
  venue text NOT NULL DEFAULT 'hall',
  PRIMARY KEY (id),
  UNIQUE (slug),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('rehearsal', 'real')),
  CHECK (state IN ('drafted', 'convened', 'opened', 'suspended', 'closed', 'cancelled')),
  CHECK (venue IN ('hall', 'video'))
);
CREATE TRIGGER sitting_frozen BEFORE UPDATE ON council.sitting FOR EACH ROW EXECUTE FUNCTION council.refuse_convened_sitting();
CREATE TRIGGER sitting_stays_cancelled BEFORE UPDATE OF state ON council.sitting FOR EACH ROW EXECUTE FUNCTION council.refuse_uncancelling();

CREATE TABLE council.sitting_broadcast (
  sitting_id uuid NOT NULL,
  kind text NOT NULL,
  number integer NOT NULL,
  address text,
  at timestamptz NOT NULL,
  CONSTRAINT broadcast_once PRIMARY KEY (sitting_id, kind, number),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (address ~ '^https://' AND length(address) <= 500),
  CHECK (kind IN ('live', 'recording')),
  CHECK (number > 0)
);
CREATE TRIGGER sitting_broadcast_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.sitting_broadcast FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.sitting_cancellation (
  sitting_id uuid NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT cancelled_once PRIMARY KEY (sitting_id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (length(reason) >= 1 AND length(reason) <= 2000)
);
CREATE TRIGGER sitting_cancellation_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.sitting_cancellation FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.sitting_excuse (
  sitting_id uuid NOT NULL,
  seat_id uuid NOT NULL,
  excused boolean NOT NULL,
  PRIMARY KEY (sitting_id, seat_id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id)
);

CREATE TABLE council.sitting_plan (
  sitting_id uuid NOT NULL,
  notice text NOT NULL,
  venue text NOT NULL,
  place text NOT NULL,
  urgency_reason text,
  follows uuid,
  drafted_at timestamptz NOT NULL,
  replaces uuid,
  PRIMARY KEY (sitting_id),
  CONSTRAINT sitting_replaced_once UNIQUE (replaces),
  FOREIGN KEY (follows) REFERENCES council.sitting(id),
  FOREIGN KEY (replaces) REFERENCES council.sitting(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK ((notice = 'second') = (follows IS NOT NULL)),
  CHECK (notice IN ('first', 'urgent', 'second')),
  CHECK (length(place) >= 1 AND length(place) <= 300),
  CHECK (length(urgency_reason) >= 1 AND length(urgency_reason) <= 2000),
  CHECK (venue IN ('hall', 'video'))
);
CREATE TRIGGER sitting_plan_frozen BEFORE INSERT OR DELETE OR UPDATE ON council.sitting_plan FOR EACH ROW EXECUTE FUNCTION council.refuse_convened_draft();

CREATE TABLE council.sitting_secretary (
  sitting_id uuid NOT NULL,
  naming integer NOT NULL,
  rank integer NOT NULL,
  seat_id uuid NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT secretary_naming_once PRIMARY KEY (sitting_id, naming, rank),
  CONSTRAINT secretary_named_once UNIQUE (sitting_id, naming, seat_id),
  FOREIGN KEY (seat_id) REFERENCES council.seat(id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (naming > 0),
  CHECK (rank > 0)
);
CREATE TRIGGER sitting_secretary_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.sitting_secretary FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.sitting_transition (
  id uuid NOT NULL,
  sitting_id uuid NOT NULL,
  from_state text,
  event text NOT NULL,
  to_state text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id)
);
CREATE TRIGGER sitting_transition_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.sitting_transition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.speaker_order (
  item_id uuid NOT NULL,
  number integer NOT NULL,
  intervention_ids jsonb NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT speaker_order_once PRIMARY KEY (item_id, number),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CHECK (number > 0)
);
CREATE TRIGGER speaker_order_not_when_cancelled BEFORE INSERT ON council.speaker_order FOR EACH ROW EXECUTE FUNCTION council.refuse_item_when_cancelled();
CREATE TRIGGER speaker_order_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.speaker_order FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.statutes (
  assembly_id uuid NOT NULL,
  quorum text,
  majority text,
  casting_vote text,
  article text NOT NULL,
  PRIMARY KEY (assembly_id),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  CHECK (article <> '' AND length(article) <= 200),
  CHECK (casting_vote IN ('yes', 'no')),
  CHECK (majority IN ('all', 'each_college')),
  CHECK (quorum IN ('none', 'quarter', 'third', 'half', 'more_than_half'))
);
CREATE TRIGGER statutes_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.statutes FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.substitute (
  id uuid NOT NULL,
  assembly_id uuid NOT NULL,
  number integer NOT NULL,
  person_id uuid NOT NULL,
  starts_on date NOT NULL,
  ends_on date,
  ended_by text,
  PRIMARY KEY (id),
  CONSTRAINT substitute_named_once EXCLUDE USING gist (assembly_id WITH =, number WITH =, daterange(starts_on, ends_on) WITH &&),
  CONSTRAINT substitute_person_once EXCLUDE USING gist (assembly_id WITH =, person_id WITH =, daterange(starts_on, ends_on) WITH &&),
  FOREIGN KEY (assembly_id) REFERENCES council.assembly(id),
  CHECK (ends_on > starts_on OR ends_on = starts_on AND ended_by = 'term_ended'),
  CONSTRAINT substitute_end_has_cause CHECK ((ends_on IS NULL) = (ended_by IS NULL)),
  CHECK (ended_by IN ('another_named', 'lost_mandate', 'died', 'term_ended', 'takes_seat')),
  CHECK (number > 0)
);
CREATE TRIGGER substitute_has_no_seat BEFORE INSERT ON council.substitute FOR EACH ROW EXECUTE FUNCTION council.refuse_two_voices();
CREATE TRIGGER substitute_only_ends BEFORE DELETE OR UPDATE ON council.substitute FOR EACH ROW EXECUTE FUNCTION council.refuse_substitute_change();
CREATE TRIGGER substitute_within_count BEFORE INSERT ON council.substitute FOR EACH ROW EXECUTE FUNCTION council.refuse_seat_over_count();

CREATE TABLE council.substitute_notice (
  convocation_id uuid NOT NULL,
  substitute_id uuid NOT NULL,
  channel text NOT NULL,
  message_id uuid,
  at timestamptz NOT NULL,
  CONSTRAINT substitute_notice_once PRIMARY KEY (convocation_id, substitute_id),
  CONSTRAINT substitute_notice_of_copy FOREIGN KEY (convocation_id, substitute_id) REFERENCES council.substitute_sending(convocation_id, substitute_id),
  CHECK (channel IN ('email', 'by_hand')),
  CHECK ((channel = 'email') = (message_id IS NOT NULL))
);
CREATE TRIGGER substitute_notice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.substitute_notice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.substitute_sending (
  convocation_id uuid NOT NULL,
  substitute_id uuid NOT NULL,
  channel text NOT NULL,
  message_id uuid,
  at timestamptz NOT NULL,
  CONSTRAINT substitute_sending_once PRIMARY KEY (convocation_id, substitute_id),
  FOREIGN KEY (convocation_id) REFERENCES council.convocation(id),
  FOREIGN KEY (substitute_id) REFERENCES council.substitute(id),
  CHECK (channel IN ('email', 'by_hand')),
  CHECK ((channel = 'email') = (message_id IS NOT NULL))
);
CREATE TRIGGER substitute_sending_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.substitute_sending FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.urgency_ruling (
  sitting_id uuid NOT NULL,
  outcome text NOT NULL,
  account text NOT NULL,
  present integer NOT NULL,
  in_office integer NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT urgency_ruled_once PRIMARY KEY (sitting_id),
  FOREIGN KEY (sitting_id) REFERENCES council.sitting(id),
  CHECK (length(account) >= 1 AND length(account) <= 2000),
  CHECK (in_office > 0),
  CHECK (outcome IN ('accepted', 'postponed_in_part', 'postponed')),
  CHECK (present >= 0)
);
CREATE TRIGGER urgency_ruling_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.urgency_ruling FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.vote (
  id uuid NOT NULL,
  item_id uuid NOT NULL,
  number integer NOT NULL,
  mode text NOT NULL,
  state text NOT NULL,
  opened_at timestamptz NOT NULL,
  closed_at timestamptz,
  key_name text,
  encrypted_ballots text,
  PRIMARY KEY (id),
  CONSTRAINT vote_number UNIQUE (item_id, number),
  FOREIGN KEY (item_id) REFERENCES council.item(id),
  CONSTRAINT vote_encrypted_while_open CHECK (encrypted_ballots IS NULL OR state = 'open'),
  CHECK ((key_name IS NULL) = (encrypted_ballots IS NULL)),
  CHECK (mode IN ('ordinary', 'public', 'secret')),
  CHECK (number > 0),
  CHECK (state IN ('open', 'closed', 'proclaimed', 'annulled'))
);
CREATE UNIQUE INDEX vote_open_once ON council.vote (item_id) WHERE state = 'open';
CREATE TRIGGER secret_vote_ended AFTER UPDATE OF state ON council.vote FOR EACH ROW WHEN (new.mode = 'secret' AND old.state = 'open' AND new.state <> 'open') EXECUTE FUNCTION council.reorder_secret_ballots();

CREATE TABLE council.vote_candidate (
  vote_id uuid NOT NULL,
  candidacy_id uuid NOT NULL,
  PRIMARY KEY (vote_id, candidacy_id),
  FOREIGN KEY (candidacy_id) REFERENCES council.candidacy(id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id)
);
CREATE TRIGGER vote_candidate_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.vote_candidate FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE council.vote_count (
  vote_id uuid NOT NULL,
  at timestamptz NOT NULL,
  present integer NOT NULL,
  counted jsonb NOT NULL,
  left_seats jsonb NOT NULL,
  silent_seats jsonb NOT NULL,
  chair_choice text,
  represented integer NOT NULL DEFAULT 0,
  represented_seats jsonb NOT NULL DEFAULT '[]'::jsonb,
  recused_seats jsonb NOT NULL DEFAULT '[]'::jsonb,
  PRIMARY KEY (vote_id),
  FOREIGN KEY (vote_id) REFERENCES council.vote(id),
  CHECK (chair_choice IN ('for', 'against', 'abstain'))
);
CREATE TRIGGER vote_count_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON council.vote_count FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE OR REPLACE FUNCTION council.is_moved_by_renewal(assembly uuid, former date, moved date)
 RETURNS boolean
 LANGUAGE sql
AS $function$
  select exists (
    select from council.renewal as later
    join council.renewal as earlier on earlier.assembly_id = later.assembly_id and earlier.number = later.number - 1
    where later.assembly_id = assembly and later.corrects and earlier.starts_on = former and later.starts_on = moved)
$function$;

CREATE OR REPLACE FUNCTION council.item_kind_before_vote()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if old.kind <> new.kind and (old.state not in ('scheduled', 'under_discussion')
    or exists (select from council.vote where item_id = old.id and state <> 'annulled'))
  then
    raise exception 'item_kind_before_vote';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.proxy_only_ends()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if tg_op = 'UPDATE' and old.state = 'in_force' and new.state <> 'in_force'
    and to_jsonb(old) - 'state' - 'ended_at' = to_jsonb(new) - 'state' - 'ended_at' then
    return new;
  end if;
  raise exception 'a proxy only ends, once' using errcode = 'restrict_violation';
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_amendment_outside_discussion()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (
    select 1 from council.item amendment join council.item parent on parent.id = amendment.amends_item_id
    where amendment.sitting_id = new.sitting_id and amendment.state = 'voting' and parent.state <> 'under_discussion'
  ) then
    raise exception 'AMENDMENT_OUTSIDE_DISCUSSION';
  end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_carried_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if old.carried_from is not null
    and (new.title_fr, new.title_en, new.object, new.rapporteur, new.subject, new.matter_code, new.carried_from)
      is distinct from
      (old.title_fr, old.title_en, old.object, old.rapporteur, old.subject, old.matter_code, old.carried_from)
  then
    raise exception 'ITEM_CARRIED';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_convened_draft()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from council.convocation
             where sitting_id = (case tg_op when 'DELETE' then old.sitting_id else new.sitting_id end)) then
    raise exception 'AGENDA_FROZEN';
  end if;
  if tg_op = 'DELETE' then return old; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_convened_item()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (select from council.convocation
                 where sitting_id = (case tg_op when 'INSERT' then new.sitting_id else old.sitting_id end)) then
    if tg_op = 'DELETE' then return old; end if;
    return new;
  end if;
  if tg_op = 'INSERT' and new.amends_item_id is not null then return new; end if;
  if tg_op = 'UPDATE'
    and (new.rapporteur is not distinct from old.rapporteur or old.state in ('scheduled', 'under_discussion'))
    and (new.id, new.sitting_id, new.rank, new.title_fr, new.title_en, new.object, new.subject,
         new.matter_code, new.carried_from, new.amends_item_id)
      is not distinct from
      (old.id, old.sitting_id, old.rank, old.title_fr, old.title_en, old.object, old.subject,
       old.matter_code, old.carried_from, old.amends_item_id)
  then
    return new;
  end if;
  raise exception 'AGENDA_FROZEN';
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_convened_note()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from council.convocation join council.draft_item using (sitting_id)
             where draft_item.id = new.item_id) then
    raise exception 'AGENDA_FROZEN';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_convened_sitting()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if (new.id, new.assembly_id, new.slug, new.title_fr, new.title_en, new.standing, new.planned_at)
      is distinct from
     (old.id, old.assembly_id, old.slug, old.title_fr, old.title_en, old.standing, old.planned_at)
    and exists (select from council.convocation where sitting_id = old.id)
  then
    raise exception 'AGENDA_FROZEN';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_foreign_substitute()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if not exists (select from council.substitute t
                 join council.seat s on s.assembly_id = t.assembly_id and s.number = t.number
                 where t.id = new.substitute_id and s.id = new.seat_id) then
    raise exception 'SUBSTITUTE_OF_ANOTHER_SEAT';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_item_when_cancelled()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from council.item join council.sitting on sitting.id = item.sitting_id
             where item.id = new.item_id and sitting.state = 'cancelled') then
    raise exception 'SITTING_CANCELLED';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_seat_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if tg_op = 'UPDATE' and new.ends_on is not null
    and to_jsonb(old) - 'ends_on' - 'ended_by' = to_jsonb(new) - 'ends_on' - 'ended_by'
    and (old.ends_on is null or (old.ended_by = 'term_ended' and new.ended_by = 'term_ended'
      and council.is_moved_by_renewal(old.assembly_id, old.ends_on, new.ends_on)))
  then
    return new;
  end if;
  raise exception 'SEATS_ONLY_END';
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_seat_over_count()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if new.number > coalesce(
    (select seats from council.renewal where assembly_id = new.assembly_id order by number desc limit 1),
    (select seats from council.assembly where id = new.assembly_id))
  then
    raise exception 'SEAT_OVER_COUNT';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_substitute_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if tg_op = 'UPDATE' and new.ends_on is not null
    and to_jsonb(old) - 'ends_on' - 'ended_by' = to_jsonb(new) - 'ends_on' - 'ended_by'
    and (old.ends_on is null or (old.ended_by = 'term_ended' and new.ended_by = 'term_ended'
      and council.is_moved_by_renewal(old.assembly_id, old.ends_on, new.ends_on)))
  then
    return new;
  end if;
  raise exception 'SUBSTITUTES_ONLY_END';
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_two_voices()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if tg_table_name = 'substitute' then
    if exists (select from council.seat s
               where s.assembly_id = new.assembly_id and s.person_id = new.person_id
                 and daterange(s.starts_on, s.ends_on) && daterange(new.starts_on, new.ends_on)) then
      raise exception 'SUBSTITUTE_HAS_SEAT';
    end if;
  elsif exists (select from council.substitute s
                where s.assembly_id = new.assembly_id and s.person_id = new.person_id
                  and daterange(s.starts_on, s.ends_on) && daterange(new.starts_on, new.ends_on)) then
    raise exception 'MEMBER_SUBSTITUTES';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_uncancelling()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if old.state = 'cancelled' and new.state <> 'cancelled' then raise exception 'SITTING_CANCELLED'; end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.refuse_when_cancelled()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if exists (select from council.sitting where id = new.sitting_id and state = 'cancelled') then
    raise exception 'SITTING_CANCELLED';
  end if;
  return new;
end $function$;

CREATE OR REPLACE FUNCTION council.reorder_secret_ballots()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  with taken as (delete from council.secret_ballot where vote_id = new.id returning choice, candidacy_id)
  insert into council.secret_ballot (id, vote_id, choice, candidacy_id)
  select gen_random_uuid(), new.id, choice, candidacy_id from taken order by 1;
  return null;
end $function$;
