-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE jury.allocation (
  subject text NOT NULL,
  total bigint NOT NULL,
  PRIMARY KEY (subject),
  CHECK (total >= 0)
);

CREATE TABLE jury.assignment (
  id uuid NOT NULL,
  juror_id uuid NOT NULL,
  application_id uuid NOT NULL,
  by_hand boolean NOT NULL,
  given_at timestamptz,
  ended_at timestamptz,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT assignment_once UNIQUE (juror_id, application_id),
  FOREIGN KEY (juror_id) REFERENCES jury.juror(id)
);

CREATE TABLE jury.conflict (
  id uuid NOT NULL,
  juror_id uuid NOT NULL,
  application_id uuid NOT NULL,
  origin text NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT conflict_once UNIQUE (juror_id, application_id),
  FOREIGN KEY (juror_id) REFERENCES jury.juror(id),
  CHECK (origin IN ('declared', 'imposed')),
  CHECK (length(btrim(reason)) >= 1 AND length(btrim(reason)) <= 2000)
);

CREATE TABLE jury.juror (
  id uuid NOT NULL,
  panel_id uuid NOT NULL,
  name text,
  email text,
  organisation text,
  siren text,
  promised_at timestamptz,
  reminded_on date,
  removed_at timestamptz,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT juror_once UNIQUE (panel_id, email),
  FOREIGN KEY (panel_id) REFERENCES jury.panel(id),
  CHECK (siren ~ '^[0-9]{9}$')
);
CREATE INDEX juror_email ON jury.juror (email);

CREATE TABLE jury.link (
  token_hash text NOT NULL,
  juror_id uuid NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (juror_id) REFERENCES jury.juror(id)
);
CREATE INDEX link_juror ON jury.link (juror_id);

CREATE TABLE jury.meeting (
  subject text NOT NULL,
  version integer NOT NULL,
  held_on date NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  CONSTRAINT meeting_version PRIMARY KEY (subject, version),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON jury.meeting FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE jury.panel (
  id uuid NOT NULL,
  subject text NOT NULL,
  grid jsonb NOT NULL,
  readers integer,
  due_on date,
  closed_at timestamptz,
  at timestamptz NOT NULL,
  compares_spelling boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CONSTRAINT panel_once UNIQUE (subject),
  CHECK (readers > 0)
);

CREATE TABLE jury.review (
  assignment_id uuid NOT NULL,
  criterion text NOT NULL,
  version integer NOT NULL,
  stance text NOT NULL,
  score smallint,
  reason text NOT NULL,
  edited_at timestamptz NOT NULL,
  CONSTRAINT review_once PRIMARY KEY (assignment_id, criterion),
  FOREIGN KEY (assignment_id) REFERENCES jury.assignment(id),
  CHECK (stance = 'score' OR score IS NULL),
  CHECK (score >= 0 AND score <= 100),
  CHECK (stance IN ('score', 'none')),
  CHECK (version > 0)
);

CREATE TABLE jury.review_revision (
  assignment_id uuid NOT NULL,
  criterion text NOT NULL,
  version integer NOT NULL,
  stance text NOT NULL,
  score smallint,
  reason text NOT NULL,
  edited_at timestamptz NOT NULL,
  CONSTRAINT review_revision_once PRIMARY KEY (assignment_id, criterion, version),
  FOREIGN KEY (assignment_id) REFERENCES jury.assignment(id),
  CHECK (stance IN ('score', 'none')),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON jury.review_revision FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE jury.shortlist (
  id uuid NOT NULL,
  subject text NOT NULL,
  application_id uuid NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT shortlist_once UNIQUE (subject, application_id)
);

CREATE TABLE jury.waiting (
  id uuid NOT NULL,
  subject text NOT NULL,
  application_id uuid NOT NULL,
  "position" integer NOT NULL,
  cents bigint,
  remainder bigint,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT waiting_once UNIQUE (subject, application_id),
  CHECK (cents > 0),
  CHECK ("position" > 0)
);
