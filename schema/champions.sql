-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE champions.assessment (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  owner_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  criterion text NOT NULL,
  answer boolean,
  basis text NOT NULL,
  assessed_at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id)
);
CREATE INDEX assessment_owner ON champions.assessment (owner_id);
CREATE TRIGGER assessment_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.assessment FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.cohort (
  id uuid NOT NULL,
  slug text NOT NULL,
  rule_set_id uuid NOT NULL,
  version integer NOT NULL,
  title jsonb NOT NULL,
  published_at timestamptz NOT NULL,
  selected integer NOT NULL,
  undecided integer NOT NULL,
  examined integer NOT NULL,
  hash text NOT NULL,
  figure_id uuid NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT cohort_slug UNIQUE (slug),
  FOREIGN KEY (figure_id) REFERENCES evidence.figure(id),
  FOREIGN KEY (rule_set_id, version) REFERENCES champions.rule_version(rule_set_id, version),
  CHECK (examined >= (selected + undecided)),
  CHECK (hash ~ '^[0-9a-f]{64}$'),
  CHECK (selected >= 0),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (undecided >= 0)
);
CREATE TRIGGER cohort_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.cohort FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.cohort_company (
  cohort_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  track text NOT NULL,
  PRIMARY KEY (cohort_id, actor_id),
  FOREIGN KEY (cohort_id) REFERENCES champions.cohort(id)
);
CREATE INDEX cohort_company_actor ON champions.cohort_company (actor_id);
CREATE TRIGGER cohort_company_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.cohort_company FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.cohort_hand_decision (
  cohort_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  verdict text NOT NULL,
  reason text NOT NULL,
  PRIMARY KEY (cohort_id, actor_id),
  FOREIGN KEY (cohort_id) REFERENCES champions.cohort(id),
  CHECK (verdict IN ('in', 'out'))
);
CREATE INDEX cohort_hand_decision_actor ON champions.cohort_hand_decision (actor_id);
CREATE TRIGGER cohort_hand_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.cohort_hand_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.cohort_message (
  cohort_id uuid NOT NULL,
  message jsonb NOT NULL,
  PRIMARY KEY (cohort_id),
  FOREIGN KEY (cohort_id) REFERENCES champions.cohort(id)
);

CREATE TABLE champions.cohort_roster (
  cohort_id uuid NOT NULL,
  number integer NOT NULL,
  members jsonb NOT NULL,
  call_path text NOT NULL,
  figure_id uuid NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (cohort_id, number),
  FOREIGN KEY (cohort_id) REFERENCES champions.cohort(id),
  FOREIGN KEY (figure_id) REFERENCES evidence.figure(id),
  CHECK (number >= 0)
);
CREATE TRIGGER cohort_roster_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.cohort_roster FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.cohort_withdrawal (
  cohort_id uuid NOT NULL,
  reason text NOT NULL,
  withdrawn_at timestamptz NOT NULL,
  CONSTRAINT cohort_withdrawn_once PRIMARY KEY (cohort_id),
  FOREIGN KEY (cohort_id) REFERENCES champions.cohort(id)
);
CREATE TRIGGER cohort_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.cohort_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.goal (
  id uuid NOT NULL,
  owner_id uuid NOT NULL,
  content jsonb NOT NULL,
  added_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id)
);
CREATE TRIGGER goal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.goal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.goal_withdrawal (
  goal_id uuid NOT NULL,
  withdrawn_at timestamptz NOT NULL,
  CONSTRAINT goal_withdrawn_once PRIMARY KEY (goal_id),
  FOREIGN KEY (goal_id) REFERENCES champions.goal(id)
);
CREATE TRIGGER goal_withdrawal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.goal_withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.hand_decision (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  rule_set_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  verdict text,
  reason text NOT NULL,
  decided_at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (rule_set_id) REFERENCES champions.rule_set(id),
  CHECK (verdict IS NULL OR reason <> ''),
  CHECK (verdict IN ('in', 'out'))
);
CREATE INDEX hand_decision_actor ON champions.hand_decision (actor_id);
CREATE INDEX hand_decision_rule_set ON champions.hand_decision (rule_set_id);
CREATE TRIGGER hand_decision_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.hand_decision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.rule_set (
  id uuid NOT NULL,
  owner_id uuid NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id)
);
CREATE TRIGGER rule_set_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.rule_set FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.rule_version (
  rule_set_id uuid NOT NULL,
  version integer NOT NULL,
  content jsonb NOT NULL,
  saved_at timestamptz NOT NULL,
  CONSTRAINT rule_version_once PRIMARY KEY (rule_set_id, version),
  FOREIGN KEY (rule_set_id) REFERENCES champions.rule_set(id),
  CHECK (version >= 1)
);
CREATE TRIGGER rule_version_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.rule_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.siren_choice (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  owner_id uuid NOT NULL,
  siren text NOT NULL,
  among uuid[] NOT NULL,
  counted uuid[] NOT NULL,
  chosen_at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id),
  CHECK (cardinality(counted) > 0 AND counted <@ among),
  CHECK (siren ~ '^[0-9]{9}$')
);
CREATE INDEX siren_choice_owner ON champions.siren_choice (owner_id);
CREATE TRIGGER siren_choice_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.siren_choice FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE champions.snapshot (
  cohort_id uuid NOT NULL,
  salt text NOT NULL,
  content text NOT NULL,
  PRIMARY KEY (cohort_id),
  FOREIGN KEY (cohort_id) REFERENCES champions.cohort(id)
);
CREATE TRIGGER snapshot_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON champions.snapshot FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE VIEW champions.network_listing AS
 SELECT md5(c.siren)::uuid AS siren_id,
    network.listing_id(c.member_id, c.slug) AS listing_id,
    m.id AS site_id,
    m.name AS site_name,
    m.url AS site_url,
    m.read_at,
    c.slug,
    c.name,
    c.siren,
    c.commune,
    c.sectors,
    c.closed_in,
    c.jobs,
    c.job_brackets,
    c.raised,
    c.champion,
    c.*::network.company AS company
   FROM network.company c
     JOIN network.member m ON m.id = c.member_id
  WHERE c.is_company AND m.state = 'active'::text AND m.kind = 'instance'::text;

CREATE OR REPLACE FUNCTION champions.company_id(examined uuid)
 RETURNS uuid
 LANGUAGE sql
 STABLE PARALLEL SAFE
RETURN COALESCE((SELECT network_listing.siren_id FROM champions.network_listing WHERE (network_listing.listing_id = company_id.examined) LIMIT 1), register.holder(examined), examined);
