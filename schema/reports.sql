-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE reports.draft (
  territory_id uuid NOT NULL,
  year integer NOT NULL,
  settings jsonb NOT NULL,
  CONSTRAINT draft_once_a_year PRIMARY KEY (territory_id, year),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE reports.edition (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  rank integer NOT NULL,
  year integer NOT NULL,
  number integer NOT NULL,
  settings jsonb NOT NULL,
  content jsonb NOT NULL,
  reason text NOT NULL,
  pdf_fr_sha256 text,
  pdf_en_sha256 text,
  published_at timestamptz NOT NULL,
  docx_fr_sha256 text,
  docx_en_sha256 text,
  PRIMARY KEY (id),
  CONSTRAINT edition_number_once UNIQUE (territory_id, year, number),
  CONSTRAINT edition_rank_once UNIQUE (territory_id, rank),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON reports.edition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE reports.withdrawal (
  edition_id uuid NOT NULL,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (edition_id),
  FOREIGN KEY (edition_id) REFERENCES reports.edition(id)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON reports.withdrawal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
