-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE intake.company_application (
  application_id uuid NOT NULL,
  actor_id uuid NOT NULL,
  asked_of_colleague uuid[] NOT NULL DEFAULT '{}'::uuid[],
  asked_of_organiser uuid[] NOT NULL DEFAULT '{}'::uuid[],
  PRIMARY KEY (application_id),
  FOREIGN KEY (actor_id) REFERENCES register.actor(id)
);
CREATE INDEX company_application_asked ON intake.company_application (application_id) WHERE asked_of_organiser <> '{}'::uuid[];

CREATE TABLE intake.draft_reminder (
  call text NOT NULL,
  organisation_id uuid NOT NULL,
  closes_on date NOT NULL,
  CONSTRAINT draft_reminded_once PRIMARY KEY (call, organisation_id, closes_on)
);

CREATE TABLE intake.late_filing (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  call text NOT NULL,
  organisation_id uuid NOT NULL,
  until date,
  reason text NOT NULL,
  at timestamptz NOT NULL,
  gets_reminder boolean NOT NULL DEFAULT true,
  PRIMARY KEY (seq),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);
CREATE INDEX late_filing_call ON intake.late_filing (call, organisation_id);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON intake.late_filing FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE intake.note (
  id uuid NOT NULL,
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  application_id uuid NOT NULL,
  said text,
  completeness text,
  at timestamptz NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  PRIMARY KEY (id),
  CHECK ((said IS NULL) <> (completeness IS NULL)),
  CHECK (completeness IN ('complete', 'incomplete', 'unchecked')),
  CHECK (length(btrim(said)) >= 1 AND length(btrim(said)) <= 5000)
);
CREATE INDEX note_application ON intake.note (application_id, seq);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON intake.note FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE intake.request (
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
  CHECK ((state = 'resolved') = (resolution IS NOT NULL) AND (resolution IS NULL) = (resolved_at IS NULL)),
  CHECK (clock IN ('continue', 'reset')),
  CHECK (number > 0),
  CHECK (reason IN ('question', 'incorrect', 'incomplete', 'outdated', 'missing', 'recommendation', 'message')),
  CHECK (resolution IN ('modification', 'explanation', 'withdrawn')),
  CHECK (state IN ('asked', 'promised', 'answered', 'resolved'))
);

CREATE TABLE intake.request_turn (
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
  FOREIGN KEY (request_id) REFERENCES intake.request(id),
  CHECK (kind IN ('asked', 'explained', 'promised', 'corrected', 'filed', 'resolved')),
  CHECK (number > 0),
  CHECK (length(said) <= 5000)
);
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON intake.request_turn FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE intake.sign_up (
  id uuid NOT NULL,
  token_hash text,
  email text,
  name text,
  organisation text NOT NULL,
  siret text,
  organisation_id uuid,
  needs_approval boolean NOT NULL,
  expires_at timestamptz NOT NULL,
  call text NOT NULL,
  confirmed_at timestamptz,
  site text,
  country text,
  registration text,
  PRIMARY KEY (id),
  UNIQUE (token_hash),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CONSTRAINT sign_up_invitation_has_no_siret CHECK (siret IS NULL OR organisation_id IS NULL),
  CONSTRAINT sign_up_pending_or_confirmed CHECK (
CASE
    WHEN confirmed_at IS NULL THEN num_nulls(token_hash, email, name) = 0
    ELSE num_nonnulls(token_hash, email, name) = 0 AND organisation_id IS NOT NULL
END),
  CHECK (siret ~ '^[0-9]{14}$')
);

CREATE OR REPLACE FUNCTION intake.given_identities(organisation_ids uuid[])
 RETURNS TABLE(organisation_id uuid, name text, siret text, is_filed boolean, at timestamp with time zone)
 LANGUAGE sql
 STABLE
AS $function$
  select organisation_id, name, substring(replace(siret, ' ', '') from '^[0-9]{14}$'), is_filed, at from (
    select organisation_id, fields ->> 'beneficiary' as name, fields ->> 'siret' as siret, false as is_filed, at
    from funding.draft where organisation_id = any(organisation_ids)
    union all
    select a.organisation_id, coalesce(v.content ->> 'beneficiary', a.beneficiary),
      case when v.content -> 'siret' is null then a.siret else v.content ->> 'siret' end, true, coalesce(v.at, a.at)
    from funding.application as a left join lateral (
      select content, at from funding.application_version where application_id = a.id order by version desc limit 1) as v on true
    where a.organisation_id = any(organisation_ids)
    union all
    select organisation_id, name, siret, state <> 'draft', changed_at
    from outreach.application where organisation_id = any(organisation_ids)) as given
$function$;

CREATE OR REPLACE FUNCTION intake.given_registrations(organisation_ids uuid[])
 RETURNS TABLE(organisation_id uuid, name text, country text, registration text, is_filed boolean, at timestamp with time zone)
 LANGUAGE sql
 STABLE
AS $function$
  select * from (
    select organisation_id, fields ->> 'beneficiary' as name, fields ->> 'country' as country,
      fields ->> 'registration' as registration, false as is_filed, at
    from funding.draft where organisation_id = any(organisation_ids)
    union all
    select a.organisation_id, coalesce(v.content ->> 'beneficiary', a.beneficiary), coalesce(v.content ->> 'country', a.country),
      coalesce(v.content ->> 'registration', a.registration), true, coalesce(v.at, a.at)
    from funding.application as a left join lateral (
      select content, at from funding.application_version where application_id = a.id order by version desc limit 1) as v on true
    where a.organisation_id = any(organisation_ids)
    union all
    select organisation_id, name, coalesce(country, draft ->> 'country'), coalesce(registration, draft ->> 'registration'),
      state <> 'draft', changed_at
    from outreach.application where organisation_id = any(organisation_ids)) as given
  where country not in ('', 'FR') and registration <> ''
$function$;
