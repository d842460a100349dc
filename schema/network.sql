-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE network.award_territory (
  award_id uuid NOT NULL,
  label_slug text,
  basis text NOT NULL,
  holder text NOT NULL,
  PRIMARY KEY (award_id),
  FOREIGN KEY (award_id) REFERENCES funding.application(id),
  CHECK (basis IN ('applicant', 'siren', 'commune', 'office')),
  CHECK (label_slug IS NOT NULL OR basis = 'office')
);

CREATE TABLE network.baseline (
  label_slug text NOT NULL,
  directory_id uuid NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (label_slug, directory_id)
);
CREATE TRIGGER baseline_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON network.baseline FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE network.company (
  member_id uuid NOT NULL,
  slug text NOT NULL,
  name text NOT NULL,
  is_company boolean NOT NULL,
  siren text,
  commune text,
  sectors jsonb NOT NULL,
  closed_in integer,
  jobs jsonb NOT NULL,
  raised jsonb NOT NULL,
  champion jsonb,
  searched text NOT NULL,
  hash text NOT NULL,
  job_brackets jsonb,
  details jsonb,
  summary jsonb,
  PRIMARY KEY (member_id, slug),
  FOREIGN KEY (member_id) REFERENCES network.member(id)
);
CREATE INDEX company_champion ON network.company (member_id) WHERE champion IS NOT NULL;
CREATE INDEX company_listing_id ON network.company (network.listing_id(member_id, slug)) WHERE is_company;
CREATE INDEX company_siren ON network.company (siren COLLATE "C") WHERE is_company AND siren IS NOT NULL;
CREATE INDEX company_siren_id ON network.company ((md5(siren)::uuid)) WHERE is_company;
CREATE INDEX organisation_siren ON network.company (siren COLLATE "C") WHERE NOT is_company AND siren IS NOT NULL;

CREATE TABLE network.logo (
  hash text NOT NULL,
  member_id uuid NOT NULL,
  png bytea NOT NULL,
  PRIMARY KEY (hash, member_id),
  FOREIGN KEY (member_id) REFERENCES network.member(id)
);

CREATE TABLE network.member (
  id uuid NOT NULL,
  kind text NOT NULL,
  state text NOT NULL,
  name text NOT NULL,
  name_key text NOT NULL,
  url text,
  territory_id uuid,
  label_slug text,
  public_key text,
  remote_id uuid,
  content jsonb,
  added_at timestamptz NOT NULL,
  read_at timestamptz,
  tried_at timestamptz,
  version text,
  failure text,
  offered_key text,
  needs_label boolean,
  PRIMARY KEY (id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (kind IN ('instance', 'hosted', 'spreadsheet', 'example')),
  CHECK (state IN ('asked', 'active', 'removed'))
);
CREATE UNIQUE INDEX member_applicant ON network.member (territory_id) WHERE state = 'active' AND kind = 'instance';
CREATE UNIQUE INDEX member_label ON network.member (label_slug) WHERE state = 'active' AND kind <> 'spreadsheet';
CREATE UNIQUE INDEX member_name ON network.member (name_key) WHERE state = 'active';
CREATE UNIQUE INDEX member_remote ON network.member (remote_id) WHERE state = 'active';
CREATE UNIQUE INDEX member_request ON network.member (territory_id) WHERE state = 'asked';
CREATE UNIQUE INDEX member_url ON network.member (url) WHERE state = 'active';

CREATE TABLE network.office (
  territory_id uuid NOT NULL,
  url text NOT NULL,
  public_key text NOT NULL,
  content jsonb NOT NULL,
  read_at timestamptz NOT NULL,
  tried_at timestamptz NOT NULL,
  version text,
  failure text,
  offered_key text,
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE network.year (
  owner_id uuid NOT NULL,
  year integer NOT NULL,
  version integer NOT NULL,
  directory_id uuid NOT NULL,
  cause text NOT NULL,
  reason text,
  subject jsonb,
  content jsonb,
  at timestamptz NOT NULL,
  PRIMARY KEY (owner_id, year, version, directory_id),
  CHECK (cause IN ('new_year', 'deadline', 'office', 'removal')),
  CHECK ((subject IS NULL) = (content IS NULL)),
  CHECK (btrim(reason) <> '')
);
CREATE TRIGGER year_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON network.year FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE OR REPLACE FUNCTION network.listing_id(member_id uuid, slug text)
 RETURNS uuid
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
RETURN (md5(((member_id)::text || slug)))::uuid;
