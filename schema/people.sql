-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE people.address_change (
  id uuid NOT NULL,
  record_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  state text NOT NULL,
  former_name text,
  former_email text,
  name text,
  email text,
  moves_records boolean NOT NULL,
  former_mailbox_hash text,
  mailbox_hash text,
  own_unsubscription boolean NOT NULL DEFAULT false,
  own_objection boolean NOT NULL DEFAULT false,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (state IN ('partial', 'asked', 'unasked', 'assumed', 'confirmed'))
);
CREATE INDEX address_change_asked ON people.address_change (mailbox_hash) WHERE state = 'asked';
CREATE UNIQUE INDEX address_change_partial_once ON people.address_change (record_id) WHERE state = 'partial';
CREATE INDEX address_change_record ON people.address_change (record_id);

CREATE TABLE people.api_request (
  person_id uuid NOT NULL,
  key_hash text NOT NULL,
  request_hash text NOT NULL,
  created_at timestamptz NOT NULL,
  status integer,
  location text,
  body text,
  PRIMARY KEY (person_id, key_hash),
  FOREIGN KEY (person_id) REFERENCES people.person(id)
);

CREATE TABLE people.api_token (
  id uuid NOT NULL,
  person_id uuid NOT NULL,
  token_hash text NOT NULL,
  name text NOT NULL,
  scope text NOT NULL,
  demo boolean NOT NULL,
  created_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  last_used_at timestamptz,
  limited boolean NOT NULL DEFAULT true,
  PRIMARY KEY (id),
  CONSTRAINT api_token_hash_once UNIQUE (token_hash),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (scope IN ('read', 'write'))
);
CREATE INDEX api_token_person ON people.api_token (person_id);

CREATE TABLE people.api_version (
  list text NOT NULL,
  record_id text NOT NULL,
  version text,
  changed_at timestamptz NOT NULL,
  PRIMARY KEY (list, record_id)
);

CREATE TABLE people.closed_link (
  token_hash text NOT NULL,
  PRIMARY KEY (token_hash)
);

CREATE TABLE people.email_change (
  token_hash text NOT NULL,
  person_id uuid NOT NULL,
  email text NOT NULL,
  message_id uuid NOT NULL,
  created_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (message_id) REFERENCES people.outbox_message(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (email = lower(email))
);
CREATE INDEX email_change_person ON people.email_change (person_id, created_at);

CREATE TABLE people.ending_notice (
  key text NOT NULL,
  ends_on date NOT NULL,
  PRIMARY KEY (key)
);

CREATE TABLE people.erased_address (
  id uuid NOT NULL,
  digest text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE people.former_address (
  id uuid NOT NULL,
  former_email text NOT NULL,
  former_mailbox_hash text NOT NULL,
  email text,
  organisation_id uuid,
  at timestamptz NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);
CREATE INDEX former_address_email ON people.former_address (email);
CREATE INDEX former_address_mailbox ON people.former_address (former_mailbox_hash);

CREATE TABLE people.former_name (
  person_id uuid NOT NULL,
  name text NOT NULL,
  ended_at timestamptz NOT NULL,
  PRIMARY KEY (person_id, ended_at),
  FOREIGN KEY (person_id) REFERENCES people.person(id)
);

CREATE TABLE people.former_title (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  organisation_id uuid NOT NULL,
  title text NOT NULL,
  ended_at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);
CREATE TRIGGER former_title_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON people.former_title FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE people.function (
  id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  function text NOT NULL,
  of_organisation_id uuid,
  starts text,
  ends text,
  source jsonb NOT NULL,
  rank integer NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (of_organisation_id) REFERENCES people.organisation(id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (function IN ('steers', 'operates', 'coordinated', 'supports_acceleration', 'promotes_abroad', 'hosts', 'manages_fund', 'carries', 'decides'))
);

CREATE TABLE people.issued_document (
  id uuid NOT NULL,
  kind text NOT NULL,
  record text NOT NULL,
  variant text NOT NULL,
  lang text NOT NULL,
  format text NOT NULL,
  sha256 text,
  bytes integer NOT NULL,
  name_ids uuid[] NOT NULL,
  stored_at timestamptz NOT NULL,
  discarded_at timestamptz,
  PRIMARY KEY (id),
  CHECK (sha256 IS NOT NULL OR discarded_at IS NOT NULL),
  CHECK (format IN ('pdf', 'docx', 'rtf')),
  CHECK (lang IN ('fr', 'en', '')),
  CHECK (sha256 ~ '^[0-9a-f]{64}$')
);
CREATE INDEX issued_document_discarded ON people.issued_document (kind, record) WHERE discarded_at IS NOT NULL;
CREATE UNIQUE INDEX issued_document_once ON people.issued_document (kind, record, variant, lang, format) WHERE discarded_at IS NULL;
CREATE INDEX issued_document_with_names ON people.issued_document (kind) WHERE name_ids <> '{}'::uuid[];

CREATE TABLE people.letterhead (
  seq bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  organisation_id uuid NOT NULL,
  content jsonb NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (seq),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);
CREATE INDEX letterhead_organisation ON people.letterhead (organisation_id, seq);
CREATE TRIGGER letterhead_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON people.letterhead FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE people.letterhead_start (
  at timestamptz NOT NULL,
  PRIMARY KEY (at)
);

CREATE TABLE people.mail_refusal (
  organisation_id uuid NOT NULL,
  address_hash text NOT NULL,
  status text NOT NULL,
  mailbox_hash text NOT NULL,
  since date NOT NULL,
  source text NOT NULL,
  import_id uuid,
  PRIMARY KEY (organisation_id, address_hash, status),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (source IN ('person', 'team', 'import', 'api', 'mail_server')),
  CHECK (status IN ('objected', 'dead'))
);
CREATE INDEX mail_refusal_mailbox ON people.mail_refusal (mailbox_hash);

CREATE TABLE people.mailbox_request (
  mailbox_hash text NOT NULL,
  at timestamptz NOT NULL,
  form text
);
CREATE INDEX mailbox_request_recent ON people.mailbox_request (mailbox_hash, at);

CREATE TABLE people.mailing (
  id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  state text NOT NULL,
  hold text,
  path text NOT NULL,
  query text NOT NULL,
  list_title text,
  lang text NOT NULL,
  subject text NOT NULL,
  content jsonb,
  send_at timestamptz,
  saved_at timestamptz NOT NULL,
  version integer NOT NULL DEFAULT 1,
  shared_texts text[],
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CONSTRAINT mailing_has_time CHECK (state = 'draft' OR send_at IS NOT NULL),
  CHECK (hold IN ('late', 'restored', 'author', 'links', 'recipients', 'erasure')),
  CONSTRAINT mailing_hold_has_reason CHECK ((state = 'held') = (hold IS NOT NULL)),
  CHECK (lang IN ('fr', 'en')),
  CHECK (state IN ('draft', 'scheduled', 'held', 'queued', 'paused'))
);

CREATE TABLE people.main_organisation (
  kind text NOT NULL,
  organisation_id uuid NOT NULL,
  PRIMARY KEY (kind),
  UNIQUE (organisation_id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  CHECK (kind IN ('territory', 'council'))
);

CREATE TABLE people.mandate (
  id uuid NOT NULL,
  person_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  role text NOT NULL,
  starts_on date NOT NULL,
  ends_on date,
  granted_by text NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CONSTRAINT mandate_end_after_start CHECK (ends_on >= starts_on)
);
CREATE UNIQUE INDEX mandate_held_once ON people.mandate (person_id, organisation_id, role) WHERE ends_on IS NULL;
CREATE INDEX mandate_organisation ON people.mandate (organisation_id);
CREATE INDEX mandate_person ON people.mandate (person_id);
CREATE UNIQUE INDEX mandate_same_start ON people.mandate (person_id, organisation_id, role, starts_on) WHERE ends_on IS NULL OR ends_on > starts_on;
CREATE TRIGGER mandate_only_ends BEFORE DELETE OR UPDATE ON people.mandate FOR EACH ROW EXECUTE FUNCTION people.refuse_mandate_change();

CREATE TABLE people.oidc_identity (
  id uuid NOT NULL,
  person_id uuid NOT NULL,
  issuer text NOT NULL,
  subject text NOT NULL,
  created_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT oidc_identity_once UNIQUE (issuer, subject),
  FOREIGN KEY (person_id) REFERENCES people.person(id)
);
CREATE INDEX oidc_identity_person ON people.oidc_identity (person_id);

CREATE TABLE people.organisation (
  id uuid NOT NULL,
  slug text NOT NULL,
  name text NOT NULL,
  kind text NOT NULL,
  figure_choices jsonb,
  published_groups text[],
  PRIMARY KEY (id),
  UNIQUE (slug),
  CHECK (kind IN ('territory', 'council', 'ministry', 'programme_office', 'operator', 'fund_manager', 'agency', 'jury', 'applicant', 'audit', 'instance', 'other', 'company')),
  CHECK (slug ~ '^[a-z0-9-]+$')
);
CREATE TRIGGER first_organisation_is_main AFTER INSERT ON people.organisation FOR EACH ROW WHEN ((new.kind IN ('territory', 'council')) AND new.slug !~ '^comite-[0-9a-f-]{36}$') EXECUTE FUNCTION people.note_main_organisation();

CREATE TABLE people.outbox_message (
  id uuid NOT NULL,
  recipient text NOT NULL,
  subject text NOT NULL,
  body text NOT NULL,
  state text NOT NULL DEFAULT 'waiting',
  created_at timestamptz NOT NULL,
  next_attempt_at timestamptz NOT NULL,
  useful_until timestamptz,
  sent_at timestamptz,
  attempts integer NOT NULL DEFAULT 0,
  last_error text,
  confidential boolean NOT NULL DEFAULT false,
  failure text,
  erased_at timestamptz,
  bulk boolean NOT NULL DEFAULT false,
  mandate_id uuid,
  office_role text,
  organisation_id uuid,
  reply_to text,
  refused_at timestamptz,
  attachment jsonb,
  kept_text text,
  company_id uuid,
  about jsonb,
  format text,
  mailing_id uuid,
  exempt_from_hold timestamptz,
  text_rank integer,
  paused boolean NOT NULL DEFAULT false,
  unsubscribed boolean NOT NULL DEFAULT false,
  priority smallint NOT NULL DEFAULT 1,
  listed_as text[],
  quota jsonb,
  PRIMARY KEY (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  CHECK (failure IN ('permanent', 'temporary', 'configuration', 'quota', 'unconfirmed', 'expired', 'outdated', 'stopped', 'refused', 'stale', 'unlisted', 'mention')),
  CHECK (format IN ('plain', 'markdown')),
  CHECK (state IN ('waiting', 'sending', 'sent', 'given_up')),
  CONSTRAINT outbox_sent_has_moment CHECK ((state = 'sent') = (sent_at IS NOT NULL))
);
CREATE INDEX outbox_about ON people.outbox_message USING gin (about jsonb_path_ops) WHERE about IS NOT NULL;
CREATE INDEX outbox_age ON people.outbox_message (created_at);
CREATE INDEX outbox_failed ON people.outbox_message (created_at) WHERE state <> 'sent' AND erased_at IS NULL AND (state = 'sending' OR last_error IS NOT NULL);
CREATE INDEX outbox_in_doubt ON people.outbox_message (next_attempt_at) WHERE state = 'sending' OR failure = 'unconfirmed';
CREATE INDEX outbox_mailing ON people.outbox_message (mailing_id) WHERE mailing_id IS NOT NULL;
CREATE INDEX outbox_next ON people.outbox_message (priority, useful_until, created_at) WHERE state = 'waiting' AND NOT paused;
CREATE UNIQUE INDEX outbox_once_a_mailing ON people.outbox_message (mailing_id, lower(recipient), text_rank) WHERE text_rank IS NOT NULL AND recipient <> '';
CREATE INDEX outbox_quota ON people.outbox_message (refused_at) WHERE quota IS NOT NULL;
CREATE INDEX outbox_recipient ON people.outbox_message (lower(recipient));
CREATE INDEX outbox_reply_to ON people.outbox_message (lower(reply_to)) WHERE reply_to IS NOT NULL;
CREATE INDEX outbox_sent ON people.outbox_message (sent_at) WHERE sent_at IS NOT NULL;
CREATE INDEX outbox_unsent ON people.outbox_message (created_at) WHERE state <> 'sent' AND erased_at IS NULL;
CREATE INDEX outbox_useful_until ON people.outbox_message (useful_until) WHERE state = 'waiting';
CREATE INDEX outbox_waiting ON people.outbox_message (next_attempt_at) WHERE state = 'waiting' AND NOT paused;
CREATE INDEX outbox_words ON people.outbox_message USING gin (people.words((((((subject || ' ') || body) || ' ') || COALESCE(kept_text, '')) || ' ') || COALESCE(reply_to, ''))) WHERE erased_at IS NULL;

CREATE TABLE people.outbox_webhook (
  id uuid NOT NULL,
  rank bigint NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  endpoint_id uuid NOT NULL,
  resource text,
  type text NOT NULL,
  record_id text NOT NULL,
  identifiers jsonb NOT NULL,
  created_at timestamptz NOT NULL,
  state text NOT NULL,
  attempts integer NOT NULL,
  next_attempt_at timestamptz NOT NULL,
  attempted_at timestamptz,
  status integer,
  failure text,
  PRIMARY KEY (id),
  FOREIGN KEY (endpoint_id) REFERENCES people.webhook_endpoint(id) ON DELETE CASCADE,
  FOREIGN KEY (endpoint_id, resource) REFERENCES people.webhook_subscription(endpoint_id, resource) ON DELETE CASCADE,
  CHECK (state IN ('waiting', 'sending', 'sent', 'given_up'))
);
CREATE INDEX outbox_webhook_due ON people.outbox_webhook (endpoint_id, next_attempt_at, rank) WHERE state IN ('waiting', 'sending');
CREATE INDEX outbox_webhook_log ON people.outbox_webhook (endpoint_id, rank);

CREATE TABLE people.own_site (
  organisation_id uuid NOT NULL,
  url text,
  PRIMARY KEY (organisation_id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id)
);

CREATE TABLE people.passkey (
  id uuid NOT NULL,
  person_id uuid NOT NULL,
  credential_id text NOT NULL,
  public_key text NOT NULL,
  counter bigint NOT NULL,
  name text NOT NULL,
  demo boolean NOT NULL,
  created_at timestamptz NOT NULL,
  last_used_at timestamptz,
  approved_at timestamptz,
  PRIMARY KEY (id),
  CONSTRAINT passkey_credential_once UNIQUE (credential_id),
  FOREIGN KEY (person_id) REFERENCES people.person(id)
);
CREATE INDEX passkey_person ON people.passkey (person_id);

CREATE TABLE people.passkey_challenge (
  challenge_hash text NOT NULL,
  binding text NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (challenge_hash)
);
CREATE INDEX passkey_challenge_expiry ON people.passkey_challenge (expires_at);

CREATE TABLE people.passkey_requirement (
  single boolean NOT NULL DEFAULT true,
  since timestamptz NOT NULL,
  PRIMARY KEY (single),
  CHECK (single)
);

CREATE TABLE people.person (
  id uuid NOT NULL,
  name text,
  email text,
  standing text NOT NULL,
  created_at timestamptz NOT NULL,
  erased_at timestamptz,
  mail_lang text,
  sign_in_lang text,
  invited_mandates uuid[],
  PRIMARY KEY (id),
  UNIQUE (email),
  CHECK (email = lower(email)),
  CHECK (mail_lang IN ('fr', 'en')),
  CHECK (sign_in_lang IN ('fr', 'en')),
  CHECK (standing IN ('public_role', 'fictitious', 'user'))
);
CREATE TRIGGER account_address_followed AFTER UPDATE OF email ON people.person FOR EACH ROW WHEN (old.email <> new.email) EXECUTE FUNCTION register.follow_account_address();

CREATE TABLE people.public_role (
  id uuid NOT NULL,
  person_id uuid NOT NULL,
  organisation_id uuid NOT NULL,
  title_fr text NOT NULL,
  title_en text NOT NULL,
  starts text,
  ends text,
  attested text,
  source jsonb NOT NULL,
  rank integer NOT NULL,
  PRIMARY KEY (id),
  FOREIGN KEY (organisation_id) REFERENCES people.organisation(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id)
);

CREATE TABLE people.retention (
  only_row boolean NOT NULL DEFAULT true,
  mail_days integer,
  withdrawn_file_days integer,
  counted_from timestamptz,
  call_days integer DEFAULT 1825,
  asks_call_days boolean NOT NULL DEFAULT false,
  PRIMARY KEY (only_row),
  CHECK (call_days >= 30 AND call_days <= 3650),
  CHECK (mail_days >= 30 AND mail_days <= 3650),
  CHECK (only_row),
  CHECK (withdrawn_file_days >= 30 AND withdrawn_file_days <= 3650)
);

CREATE TABLE people.session (
  token_hash text NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid,
  created_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  demo boolean NOT NULL DEFAULT false,
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  method text,
  device text,
  passkey_id uuid,
  extended boolean NOT NULL DEFAULT false,
  PRIMARY KEY (token_hash),
  CONSTRAINT session_id_once UNIQUE (id),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (passkey_id) REFERENCES people.passkey(id) ON DELETE CASCADE,
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (method IN ('link', 'administrator_link', 'passkey', 'oidc'))
);
CREATE INDEX session_person ON people.session (person_id);

CREATE TABLE people.sign_in_link (
  token_hash text NOT NULL,
  person_id uuid NOT NULL,
  return_path text NOT NULL,
  created_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  demo boolean NOT NULL DEFAULT false,
  administrator boolean NOT NULL DEFAULT false,
  printed boolean NOT NULL DEFAULT false,
  copied boolean NOT NULL DEFAULT false,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (return_path ~ '^/([^/]|$)')
);
CREATE INDEX sign_in_link_person ON people.sign_in_link (person_id, created_at);

CREATE TABLE people.sign_in_link_use (
  token_hash text NOT NULL,
  used_at timestamptz NOT NULL,
  CONSTRAINT sign_in_link_used_once PRIMARY KEY (token_hash),
  FOREIGN KEY (token_hash) REFERENCES people.sign_in_link(token_hash)
);

CREATE TABLE people.unsubscribe_link (
  token_hash text NOT NULL,
  mailbox_hash text NOT NULL,
  message_id uuid NOT NULL,
  PRIMARY KEY (token_hash),
  FOREIGN KEY (message_id) REFERENCES people.outbox_message(id) ON DELETE CASCADE
);
CREATE INDEX unsubscribe_link_erasure ON people.unsubscribe_link (lower(mailbox_hash));
CREATE INDEX unsubscribe_link_mailbox ON people.unsubscribe_link (mailbox_hash);
CREATE INDEX unsubscribe_link_message ON people.unsubscribe_link (message_id);

CREATE TABLE people.unsubscription (
  mailbox_hash text NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (mailbox_hash)
);

CREATE TABLE people.webhook_endpoint (
  id uuid NOT NULL,
  person_id uuid NOT NULL,
  mandate_id uuid NOT NULL,
  url text NOT NULL,
  state text NOT NULL,
  salt text NOT NULL,
  secret_hash text NOT NULL,
  former_salt text,
  former_until timestamptz,
  not_before timestamptz NOT NULL,
  failing_since timestamptz,
  warned_at timestamptz,
  created_at timestamptz NOT NULL,
  PRIMARY KEY (id),
  CONSTRAINT webhook_url_once UNIQUE (mandate_id, url),
  FOREIGN KEY (mandate_id) REFERENCES people.mandate(id),
  FOREIGN KEY (person_id) REFERENCES people.person(id),
  CHECK (state IN ('active', 'paused', 'gone', 'restored'))
);

CREATE TABLE people.webhook_record (
  endpoint_id uuid NOT NULL,
  resource text NOT NULL,
  record_id text NOT NULL,
  version text NOT NULL,
  PRIMARY KEY (endpoint_id, resource, record_id),
  FOREIGN KEY (endpoint_id, resource) REFERENCES people.webhook_subscription(endpoint_id, resource) ON DELETE CASCADE
);

CREATE TABLE people.webhook_subscription (
  endpoint_id uuid NOT NULL,
  resource text NOT NULL,
  revision text NOT NULL,
  PRIMARY KEY (endpoint_id, resource),
  FOREIGN KEY (endpoint_id) REFERENCES people.webhook_endpoint(id) ON DELETE CASCADE
);

CREATE OR REPLACE FUNCTION people.forget_address_changes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  delete from people.address_change where state <> 'asked' and record_id in (select id from removed);
  return null;
end $function$;

CREATE OR REPLACE FUNCTION people.note_main_organisation()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  insert into people.main_organisation (kind, organisation_id) values (new.kind, new.id) on conflict do nothing;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION people.present_name(p_id uuid, p_name text)
 RETURNS text
 LANGUAGE plpgsql
 STABLE
AS $function$
begin
  return coalesce(
    (select name from register.actor where id = (select register.holder(p_id)) and state = 'listed'),
    (select a.name from register.actor as a
      where a.id = (select register.holder(actor_id) from register.applicant_link where organisation_id = p_id and state = 'confirmed')
        and a.state = 'listed' and a.visibility = 'public'
        and exists (select from register.former_name as former where former.actor_id = a.id and lower(former.name) = lower(p_name))),
    p_name);
end $function$;

CREATE OR REPLACE FUNCTION people.refuse_mandate_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  if tg_op = 'UPDATE'
    and (new.id, new.person_id, new.organisation_id, new.role, new.starts_on, new.granted_by)
      is not distinct from (old.id, old.person_id, old.organisation_id, old.role, old.starts_on, old.granted_by)
    and new.ends_on is not null
  then
    return new;
  end if;
  raise exception 'MANDATES_ONLY_END';
end $function$;

CREATE OR REPLACE FUNCTION people.site_name()
 RETURNS text
 LANGUAGE sql
 STABLE
AS $function$
  select coalesce(
    (select content ->> 'name' from site.identity
      where content ->> 'name' <> 'Totem'
        and (territory_id is null or territory_id in (select organisation_id from people.main_organisation))
      order by (territory_id is null) = exists (select from people.organisation where kind = 'programme_office') desc limit 1),
    (select name from people.organisation
      where id in (select organisation_id from people.main_organisation) or kind = 'programme_office'
      order by array_position(array['programme_office', 'territory'], kind), id limit 1),
    'Totem')
$function$;

CREATE OR REPLACE FUNCTION people.whole_text(stored text, mailing_id uuid)
 RETURNS text
 LANGUAGE sql
 STABLE
AS $function$
  select case when mailing_id is null or strpos(stored, chr(30)) = 0 then stored else (
    select case when count(passage) = count(*) then string_agg(passage, '' order by rank) end from (
      select rank, case rank % 2 when 0 then shared[piece::integer] else piece end as passage
      from (select shared_texts || '{}'::text[] as shared from people.mailing where id = mailing_id offset 0) as mailing,
        string_to_table(stored, chr(30)) with ordinality as pieces (piece, rank)) as passages) end
$function$;

CREATE OR REPLACE FUNCTION people.words(whole text)
 RETURNS text[]
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  select array(select distinct left(word, 30) from regexp_split_to_table(
    regexp_replace(lower(normalize(whole, NFKD) collate "C"), '[\u0300-\u036f]', '', 'g'), '[^a-z0-9]+') as word where word <> '')
$function$;
