-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE events.event (
  id uuid NOT NULL,
  territory_id uuid NOT NULL,
  state text NOT NULL,
  title text NOT NULL,
  description text NOT NULL,
  starts_at timestamptz NOT NULL,
  ends_at timestamptz,
  venue text NOT NULL,
  place text NOT NULL,
  takes_registrations boolean NOT NULL,
  capacity integer,
  revision integer NOT NULL,
  updated_at timestamptz NOT NULL,
  all_day boolean NOT NULL DEFAULT false,
  price text,
  members_only boolean NOT NULL DEFAULT false,
  sends_reminder boolean NOT NULL DEFAULT false,
  reminded_for date,
  picture_sha256 text,
  picture jsonb,
  time_zone text,
  registration_url text,
  slug text NOT NULL,
  former_slugs text[] NOT NULL DEFAULT '{}'::text[],
  title_en text,
  description_en text,
  PRIMARY KEY (id),
  CONSTRAINT event_slug_once UNIQUE (territory_id, slug),
  FOREIGN KEY (territory_id) REFERENCES people.organisation(id),
  CHECK (capacity > 0),
  CHECK (ends_at > starts_at),
  CONSTRAINT event_picture_whole CHECK ((picture IS NULL) = (picture_sha256 IS NULL)),
  CHECK (state IN ('draft', 'published', 'cancelled')),
  CHECK (venue IN ('own', 'elsewhere', 'online'))
);
CREATE INDEX event_territory ON events.event (territory_id, starts_at);

CREATE TABLE events.invitation (
  id uuid NOT NULL,
  token_hash text NOT NULL,
  event_id uuid NOT NULL,
  message_id uuid NOT NULL,
  email text NOT NULL,
  name text,
  organisation text,
  at timestamptz NOT NULL,
  lang text,
  PRIMARY KEY (id),
  UNIQUE (token_hash),
  FOREIGN KEY (event_id) REFERENCES events.event(id) ON DELETE CASCADE,
  FOREIGN KEY (message_id) REFERENCES people.outbox_message(id),
  CHECK (email = lower(email)),
  CHECK (lang IN ('fr', 'en'))
);
CREATE INDEX invitation_event ON events.invitation (event_id, email);

CREATE TABLE events.link (
  token_hash text NOT NULL,
  registration_id uuid NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (registration_id) REFERENCES events.registration(id) ON DELETE CASCADE
);
CREATE INDEX link_registration ON events.link (registration_id);

CREATE TABLE events.questionnaire (
  event_id uuid NOT NULL,
  version integer NOT NULL,
  questionnaire jsonb NOT NULL,
  PRIMARY KEY (event_id, version),
  FOREIGN KEY (event_id) REFERENCES events.event(id) ON DELETE CASCADE,
  CHECK (version > 0)
);

CREATE TABLE events.registration (
  id uuid NOT NULL,
  event_id uuid NOT NULL,
  rank integer NOT NULL,
  state text NOT NULL,
  seat integer,
  attended boolean NOT NULL,
  name text,
  email text,
  organisation text,
  lang text NOT NULL,
  created_at timestamptz NOT NULL,
  change_id uuid,
  earlier jsonb,
  imported jsonb,
  answers jsonb,
  answers_version integer,
  revision integer NOT NULL DEFAULT 0,
  repeats jsonb,
  PRIMARY KEY (id),
  CONSTRAINT registration_seat_once UNIQUE (event_id, seat),
  FOREIGN KEY (event_id) REFERENCES events.event(id) ON DELETE CASCADE,
  CHECK (email = lower(email)),
  CHECK (lang IN ('fr', 'en')),
  CHECK (seat > 0),
  CONSTRAINT registration_seated CHECK ((state = 'registered') = (seat IS NOT NULL)),
  CHECK (state IN ('registered', 'waiting', 'cancelled', 'removed'))
);
CREATE INDEX registration_address ON events.registration (email);
CREATE UNIQUE INDEX registration_address_once ON events.registration (event_id, email) WHERE state IN ('registered', 'waiting');
CREATE INDEX registration_organisation ON events.registration (register.plain(organisation));
CREATE TRIGGER address_changes_forgotten AFTER DELETE ON events.registration REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION people.forget_address_changes();
