-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE DOMAIN outreach.partial_date AS text CHECK (VALUE ~ '^\d{4}(-\d\d){0,2}$'::text);

CREATE TYPE outreach.stage AS ENUM ('expressions', 'candidates', 'laureates', 'mid_term');

CREATE TABLE outreach.application (
  id uuid NOT NULL,
  call_id uuid NOT NULL,
  organisation_id uuid,
  contact_email text,
  actor_id uuid,
  is_outside boolean NOT NULL DEFAULT false,
  state text NOT NULL,
  number integer,
  name text NOT NULL,
  siret text,
  version integer NOT NULL,
  draft jsonb NOT NULL DEFAULT '{}'::jsonb,
  answers jsonb NOT NULL DEFAULT '{}'::jsonb,
  earlier jsonb NOT NULL DEFAULT '[]'::jsonb,
  reason text NOT NULL DEFAULT '',
  seat text,
  filed_at timestamptz,
  changed_at timestamptz NOT NULL,
  country text,
  registration text,
  PRIMARY KEY (id),
  UNIQUE (call_id, number),
  CONSTRAINT place_application_once UNIQUE (organisation_id, call_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id),
  FOREIGN KEY (call_id) REFERENCES outreach.call(id),
  FOREIGN KEY (call_id, version) REFERENCES outreach.call_version(call_id, version),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK ((state = 'draft') = (number IS NULL) AND (number IS NULL) = (filed_at IS NULL)),
  CHECK (contact_email = lower(contact_email)),
  CHECK (country ~ '^[A-Z]{2}$'),
  CHECK (number > 0),
  CHECK (siret ~ '^\d{14}$'),
  CHECK (state IN ('draft', 'filed', 'chosen', 'refused', 'withdrawn', 'renounced')),
  CONSTRAINT place_application_one_number CHECK ((country IS NULL) = (registration IS NULL) AND (country IS NULL OR siret IS NULL))
);
CREATE INDEX application_actor ON outreach.application (actor_id);

CREATE TABLE outreach.call (
  id uuid NOT NULL,
  slug text NOT NULL,
  owner_id uuid NOT NULL,
  title jsonb NOT NULL,
  text jsonb NOT NULL,
  opens_on date NOT NULL,
  closes_on date NOT NULL,
  places integer NOT NULL,
  prize text NOT NULL,
  mission text,
  state text NOT NULL,
  cancel_reason text,
  results_at timestamptz,
  working_copy jsonb NOT NULL,
  added_kind text,
  closes_at text,
  starting_grid jsonb,
  allows_founders boolean NOT NULL DEFAULT false,
  first_mission text,
  PRIMARY KEY (id),
  CONSTRAINT call_slug UNIQUE (slug),
  FOREIGN KEY (first_mission) REFERENCES outreach.mission(slug),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id),
  CHECK (closes_on >= opens_on),
  CHECK ((prize = 'mission') = (mission IS NOT NULL)),
  CHECK ((state = 'cancelled') = (cancel_reason IS NOT NULL)),
  CHECK (closes_at ~ '^([01][0-9]|2[0-3]):[0-5][0-9]$'),
  CHECK (places > 0),
  CHECK (prize IN ('mission', 'cohort', 'list')),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (state IN ('draft', 'published', 'cancelled'))
);

CREATE TABLE outreach.call_version (
  call_id uuid NOT NULL,
  version integer NOT NULL,
  questionnaire jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (call_id, version),
  FOREIGN KEY (call_id) REFERENCES outreach.call(id),
  CHECK (version > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.call_version FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.company_turn (
  mission text NOT NULL,
  siren text NOT NULL,
  turn integer NOT NULL,
  name text NOT NULL,
  team_id uuid,
  is_copy boolean,
  CONSTRAINT company_turn_once PRIMARY KEY (mission, siren, turn),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  FOREIGN KEY (team_id) REFERENCES people.organisation(id),
  CHECK (name <> ''),
  CHECK (siren ~ '^\d{9}$'),
  CHECK (turn > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.company_turn FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.competition (
  slug text NOT NULL,
  name jsonb NOT NULL,
  standing text NOT NULL,
  call_id uuid,
  CONSTRAINT competition_slug PRIMARY KEY (slug),
  FOREIGN KEY (call_id) REFERENCES funding.call(id),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('real', 'rehearsal'))
);
CREATE TRIGGER competition_call AFTER INSERT ON outreach.competition FOR EACH ROW EXECUTE FUNCTION outreach.check_competition_call();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.competition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.delegate_turn (
  mission text NOT NULL,
  actor text NOT NULL,
  turn integer NOT NULL,
  is_copy boolean,
  CONSTRAINT delegate_turn_once PRIMARY KEY (mission, actor, turn),
  FOREIGN KEY (actor) REFERENCES register.actor(slug),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  CHECK (turn > 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.delegate_turn FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.hub_act (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  city text NOT NULL,
  country text NOT NULL,
  status text NOT NULL,
  since outreach.partial_date NOT NULL,
  until outreach.partial_date,
  source jsonb NOT NULL,
  PRIMARY KEY (seq),
  CHECK (until::text >= since::text),
  CHECK (country ~ '^[A-Z]{2}$'),
  CHECK (status IN ('project', 'ended', 'reported'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.hub_act FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.hub_count (
  what jsonb NOT NULL,
  value integer NOT NULL,
  as_of outreach.partial_date NOT NULL,
  source jsonb NOT NULL,
  PRIMARY KEY (as_of, what),
  CHECK (value >= 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.hub_count FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.mission (
  slug text NOT NULL,
  standing text NOT NULL,
  owner_id uuid,
  CONSTRAINT mission_slug PRIMARY KEY (slug),
  FOREIGN KEY (owner_id) REFERENCES people.organisation(id),
  CHECK (slug ~ '^[a-z0-9-]+$'),
  CHECK (standing IN ('real', 'rehearsal'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.mission FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.mission_answer (
  id uuid NOT NULL,
  mission text NOT NULL,
  delegate text NOT NULL,
  token_hash text,
  email text,
  expires_at timestamptz,
  answer jsonb,
  revision integer,
  at timestamptz NOT NULL,
  team_id uuid,
  PRIMARY KEY (id),
  CONSTRAINT mission_answer_revision UNIQUE (mission, revision),
  UNIQUE (token_hash),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  FOREIGN KEY (team_id) REFERENCES people.organisation(id),
  CHECK ((answer IS NULL) = (revision IS NULL))
);

CREATE TABLE outreach.mission_plan (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  mission text NOT NULL,
  name jsonb NOT NULL,
  city text NOT NULL,
  country text NOT NULL,
  starts_on date NOT NULL,
  ends_on date NOT NULL,
  award_id uuid,
  intro jsonb,
  picture jsonb,
  stands jsonb,
  requests_to text,
  checked_english text,
  merged_mission text,
  PRIMARY KEY (seq),
  FOREIGN KEY (award_id) REFERENCES funding.decision(first_of),
  FOREIGN KEY (merged_mission) REFERENCES outreach.mission(slug),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  CHECK (ends_on >= starts_on),
  CHECK (country ~ '^[A-Z]{2}$'),
  CHECK (requests_to IN ('company', 'team'))
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.mission_plan FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.mission_result (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  mission text NOT NULL,
  measure text NOT NULL,
  value bigint NOT NULL,
  as_of date NOT NULL,
  source jsonb NOT NULL,
  answered integer,
  delegates integer,
  copy_of bigint,
  PRIMARY KEY (seq),
  FOREIGN KEY (mission) REFERENCES outreach.mission(slug),
  CHECK (measure IN ('contacts', 'press', 'investment', 'settlements', 'planned', 'spent', 'contracts')),
  CHECK (value >= 0)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.mission_result FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.press_contact (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  name text NOT NULL,
  email text NOT NULL,
  phone text NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (email = lower(email))
);

CREATE TABLE outreach.press_introduction (
  territory_id uuid NOT NULL,
  text_fr text NOT NULL,
  text_en text NOT NULL,
  is_english_outdated boolean,
  PRIMARY KEY (territory_id),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id)
);

CREATE TABLE outreach.request (
  id uuid NOT NULL,
  application_id uuid NOT NULL,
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
  UNIQUE (application_id, number),
  FOREIGN KEY (application_id) REFERENCES outreach.application(id),
  CHECK ((state = 'resolved') = (resolution IS NOT NULL) AND (resolution IS NULL) = (resolved_at IS NULL)),
  CHECK (number > 0),
  CHECK (reason IN ('question', 'incorrect', 'missing')),
  CHECK (resolution IN ('modification', 'explanation', 'withdrawn')),
  CHECK (state IN ('asked', 'answered', 'resolved'))
);

CREATE TABLE outreach.request_turn (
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
  UNIQUE (request_id, number),
  FOREIGN KEY (request_id) REFERENCES outreach.request(id),
  CHECK (kind IN ('asked', 'explained', 'corrected', 'resolved')),
  CHECK (number > 0),
  CHECK (length(said) <= 5000)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.request_turn FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE outreach.stage_count (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  competition text NOT NULL,
  stage outreach.stage NOT NULL,
  unit text NOT NULL,
  value integer NOT NULL,
  as_of outreach.partial_date NOT NULL,
  source jsonb NOT NULL,
  replaces uuid,
  PRIMARY KEY (id),
  CONSTRAINT count_corrected_once UNIQUE (replaces),
  UNIQUE (competition, id),
  FOREIGN KEY (competition) REFERENCES outreach.competition(slug),
  FOREIGN KEY (competition, replaces) REFERENCES outreach.stage_count(competition, id),
  CHECK (unit IN ('expression', 'person', 'project', 'startup')),
  CHECK (value >= 0)
);
CREATE TRIGGER funnel_narrows AFTER INSERT ON outreach.stage_count FOR EACH ROW EXECUTE FUNCTION outreach.check_funnel();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON outreach.stage_count FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE OR REPLACE FUNCTION outreach.check_competition_call()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform pg_advisory_xact_lock(hashtextextended('outreach/competition_call', 0));
  if exists (
    select from (
      select case when content ? 'call_id' then content ->> 'call_id' else call_id::text end as funded_by
      from outreach.competition
      left join evidence.latest_correction on kind = 'outreach/competition' and record_id = slug
      where action is distinct from 'withdrawn') as standing
    where funded_by is not null group by funded_by having count(*) > 1
  ) then
    raise unique_violation using constraint = 'competition_call', message = 'a call funds two competitions';
  end if;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION outreach.check_funnel()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare checked text;
begin
  if tg_table_name = 'correction' then
    select competition into checked from outreach.stage_count where id::text = new.record_id;
  else
    checked := new.competition;
  end if;
  perform pg_advisory_xact_lock(hashtextextended('outreach/' || checked, 0));
  if exists (
    with span as (
      select stage, unit, min(value) as low, max(value) as high from outreach.stage_count as one
      where competition = checked and not exists (select from outreach.stage_count where replaces = one.id)
        and not exists (select from evidence.latest_correction
          where kind = 'outreach/stage_count' and record_id = one.id::text and action = 'withdrawn')
      group by stage, unit)
    select from span as earlier join span as later on later.unit = earlier.unit and later.stage > earlier.stage
    where later.high > earlier.high or later.low > earlier.low
  ) then
    raise check_violation using constraint = 'funnel_narrows', message = 'a stage is larger than one before it';
  end if;
  return null;
end $function$;
