-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE site.identity (
  territory_id uuid,
  content jsonb NOT NULL,
  CONSTRAINT identity_once UNIQUE NULLS NOT DISTINCT (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE site.legal_setting (
  name text NOT NULL,
  content jsonb,
  created_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (name),
  CHECK (name IN ('contacts', 'statement', 'audit', 'processing'))
);

CREATE TABLE site.page_address (
  post_id uuid NOT NULL,
  address text NOT NULL,
  territory_id uuid,
  PRIMARY KEY (post_id, address),
  CONSTRAINT page_address_once UNIQUE NULLS NOT DISTINCT (address, territory_id),
  FOREIGN KEY (post_id) REFERENCES site.post(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (address ~ '^[a-z0-9-]{1,80}$')
);

CREATE TABLE site.page_image (
  id uuid NOT NULL,
  territory_id uuid,
  page text NOT NULL,
  sha256 text NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT page_image_once UNIQUE NULLS NOT DISTINCT (sha256, territory_id, page),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE TRIGGER page_image_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON site.page_image FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE site.page_version (
  territory_id uuid,
  page text NOT NULL,
  number integer NOT NULL,
  at timestamptz NOT NULL,
  content jsonb NOT NULL,
  draft boolean NOT NULL DEFAULT false,
  CONSTRAINT page_version_once UNIQUE NULLS NOT DISTINCT (territory_id, page, number),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (number > 0),
  CHECK ((page IN ('home', 'territory', 'programme', 'legal', 'privacy')) OR page ~ '^[0-9a-f-]{36}$')
);
CREATE TRIGGER page_version_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON site.page_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE site.post (
  id uuid NOT NULL,
  slug text NOT NULL,
  happened_on text,
  published_at timestamptz NOT NULL,
  author_id uuid,
  source jsonb,
  territory_id uuid,
  kind text NOT NULL DEFAULT 'news',
  address text,
  placement text,
  sort_order integer,
  label_call text,
  documents jsonb,
  publish_at timestamptz,
  deleted_at timestamptz,
  former_slugs text[] NOT NULL DEFAULT '{}'::text[],
  PRIMARY KEY (id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (kind IN ('news', 'page', 'deleted_page')),
  CONSTRAINT post_page_placed CHECK (num_nonnulls(address, placement, sort_order) =
CASE kind
    WHEN 'page' THEN 3
    ELSE 0
END),
  CHECK (placement IN ('menu', 'footer', 'none')),
  CHECK (slug ~ '^[a-z0-9-]+$')
);
CREATE UNIQUE INDEX post_slug_once ON site.post (slug, territory_id) NULLS NOT DISTINCT WHERE deleted_at IS NULL;

CREATE TABLE site.post_draft (
  post_id uuid NOT NULL,
  PRIMARY KEY (post_id),
  FOREIGN KEY (post_id) REFERENCES site.post_withdrawal(post_id) ON DELETE CASCADE
);

CREATE TABLE site.post_image (
  id uuid NOT NULL,
  post_id uuid,
  sha256 text NOT NULL,
  width integer NOT NULL,
  height integer NOT NULL,
  alt_fr text,
  alt_en text,
  credit text,
  added_at timestamptz NOT NULL,
  territory_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT post_image_once UNIQUE (post_id, sha256),
  FOREIGN KEY (post_id) REFERENCES site.post(id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (length(alt_en) >= 1 AND length(alt_en) <= 300),
  CHECK (length(alt_fr) >= 1 AND length(alt_fr) <= 300),
  CHECK (length(credit) >= 1 AND length(credit) <= 200),
  CONSTRAINT post_image_described CHECK (num_nulls(post_id, alt_fr, alt_en) IN (0, 3)),
  CHECK (height > 0),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (width > 0)
);

CREATE TABLE site.post_version (
  post_id uuid NOT NULL,
  number integer NOT NULL,
  at timestamptz NOT NULL,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  body_fr text NOT NULL,
  body_en text NOT NULL,
  syntax integer NOT NULL DEFAULT 1,
  CONSTRAINT post_version_once PRIMARY KEY (post_id, number),
  FOREIGN KEY (post_id) REFERENCES site.post(id),
  CHECK (number > 0),
  CHECK (syntax IN (1, 2)),
  CHECK (length(title_en) >= 1 AND length(title_en) <= 200),
  CHECK (length(title_fr) >= 1 AND length(title_fr) <= 200)
);
CREATE INDEX post_version_words ON site.post_version USING gin (site.post_words((title_fr || ' ') || title_en, (body_fr || ' ') || COALESCE(NULLIF(body_en, body_fr), ''))) WITH (fastupdate=off);
CREATE TRIGGER post_version_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON site.post_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE site.post_withdrawal (
  post_id uuid NOT NULL,
  at timestamptz NOT NULL,
  reason text NOT NULL,
  PRIMARY KEY (post_id),
  FOREIGN KEY (post_id) REFERENCES site.post(id)
);

CREATE TABLE site.set_up_link (
  single boolean NOT NULL DEFAULT true,
  token_hash text NOT NULL,
  created_at timestamptz NOT NULL,
  used_at timestamptz,
  PRIMARY KEY (single),
  CHECK (single)
);

CREATE TABLE site.settings (
  single boolean NOT NULL DEFAULT true,
  time_zone text NOT NULL,
  runs jsonb NOT NULL,
  areas_off jsonb,
  opens_on_application boolean NOT NULL DEFAULT false,
  PRIMARY KEY (single),
  CHECK (single)
);

CREATE OR REPLACE FUNCTION site.post_words(title text, body text)
 RETURNS tsvector
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE COST 100000
AS $function$
  with words as (
    select distinct mark, left(word, 40) as word
    from (select '!', register.plain(title) union all
        select '', register.plain(title || ' ' || regexp_replace(body, '\(image:[\w-]*\)', '', 'g'))) as texts (mark, plain),
      lateral (select regexp_split_to_table(plain, '[\x01-\x2f\x3a-\x60\x7b-\xbf\u02bc\u2000-\u2bff]+') union all
        select regexp_replace(run[1], '\W', '', 'g')
        from regexp_matches(plain, '\d+(?:[\s.,/-]\d+)+|\m(?:\w\.){2,}\w?\M', 'g') as run) as parts (word)
    where word <> ''),
  lexemes as (
    select start, mark || case start when 1 then '=' else '' end || substr(word, start) as lexeme
    from words, generate_series(1, greatest(1, length(word) - 3)) as start)
  select array_to_tsvector(array(select lexeme from (
    select lexeme, sum(octet_length(lexeme)) over (order by start rows unbounded preceding) as size from lexemes) as sized
    where size < 900000))
$function$;
