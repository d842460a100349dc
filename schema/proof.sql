-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE proof.credential (
  holder text NOT NULL,
  number integer NOT NULL,
  kind text NOT NULL,
  source text NOT NULL,
  step integer NOT NULL,
  origin text NOT NULL,
  key_id text NOT NULL,
  status_list integer NOT NULL,
  status_index integer NOT NULL,
  document text NOT NULL,
  sha256 text NOT NULL,
  CONSTRAINT credential_number PRIMARY KEY (holder, number),
  CONSTRAINT credential_once UNIQUE (holder, step, origin, key_id),
  UNIQUE (sha256),
  CONSTRAINT credential_slot UNIQUE (status_list, status_index),
  CHECK (kind IN ('label', 'cohort')),
  CHECK (number >= 1),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (status_index >= 0 AND status_index <= 131071),
  CHECK (status_list >= 1)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON proof.credential FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();
