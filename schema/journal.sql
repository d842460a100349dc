-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE journal.entry (
  seq bigint NOT NULL,
  at timestamptz NOT NULL,
  author_kind text NOT NULL,
  author_id text NOT NULL,
  mandate_id uuid,
  event text NOT NULL,
  subject text NOT NULL,
  data jsonb NOT NULL DEFAULT '{}'::jsonb,
  previous text NOT NULL,
  hash text NOT NULL,
  batch uuid,
  PRIMARY KEY (seq),
  UNIQUE (hash),
  CHECK (author_kind IN ('person', 'link', 'system')),
  CHECK (event ~ '^[a-z_-]+\.[a-z_]+$'),
  CHECK (seq > 0)
);
CREATE INDEX entry_made_private ON journal.entry (subject) WHERE event = 'subject.made_private';
CREATE INDEX entry_subject ON journal.entry (subject, seq);
CREATE TRIGGER entry_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON journal.entry FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE journal.head (
  only_row boolean NOT NULL DEFAULT true,
  seq bigint NOT NULL,
  hash text NOT NULL,
  PRIMARY KEY (only_row),
  CHECK (only_row)
);

CREATE TABLE journal.once (
  key text NOT NULL,
  at timestamptz NOT NULL,
  form text,
  PRIMARY KEY (key),
  CHECK (length(key) >= 8 AND length(key) <= 200)
);

CREATE TABLE journal.seal (
  batch uuid NOT NULL,
  name text NOT NULL,
  lines text NOT NULL
);
CREATE INDEX seal_batch ON journal.seal (batch);
CREATE INDEX seal_name ON journal.seal (name);
CREATE TRIGGER seal_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON journal.seal FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE journal.task_run (
  name text NOT NULL,
  claimed_by uuid,
  claimed_until timestamptz,
  succeeded_at timestamptz,
  failed_at timestamptz,
  error text,
  PRIMARY KEY (name)
);

CREATE OR REPLACE FUNCTION journal.append(p_at timestamp with time zone, p_author_kind text, p_author_id text, p_mandate_id uuid, p_event text, p_subject text, p_data jsonb, p_payload text)
 RETURNS bigint
 LANGUAGE plpgsql
AS $function$
declare
  v_seq bigint;
  v_previous text;
  v_hash text;
begin
  select seq + 1, hash into v_seq, v_previous from journal.head for update;
  v_hash := encode(sha256(convert_to(v_previous || E'\n' || v_seq || E'\n' || p_payload, 'UTF8')), 'hex');
  insert into journal.entry (seq, at, author_kind, author_id, mandate_id, event, subject, data, previous, hash)
  values (v_seq, p_at, p_author_kind, p_author_id, p_mandate_id, p_event, p_subject, p_data, v_previous, v_hash);
  update journal.head set seq = v_seq, hash = v_hash;
  return v_seq;
end $function$;

CREATE OR REPLACE FUNCTION journal.append_many(p_entries jsonb)
 RETURNS bigint
 LANGUAGE plpgsql
AS $function$
declare
  v_seq bigint;
  v_previous text;
  v_payload text;
  v_before text[] := '{}';
  v_hashes text[] := '{}';
  v_first bigint;
begin
  select seq, hash into v_first, v_previous from journal.head for update;
  v_seq := v_first;
  for v_payload in
    select value ->> 'payload' from jsonb_array_elements(p_entries) with ordinality order by ordinality
  loop
    v_seq := v_seq + 1;
    v_before := v_before || v_previous;
    v_previous := encode(sha256(convert_to(v_previous || E'\n' || v_seq || E'\n' || v_payload, 'UTF8')), 'hex');
    v_hashes := v_hashes || v_previous;
  end loop;
  insert into journal.entry (seq, at, author_kind, author_id, mandate_id, event, subject, data, previous, hash, batch)
  select v_first + rank, (value ->> 'at')::timestamptz, value ->> 'authorKind', value ->> 'authorId',
    (value ->> 'mandateId')::uuid, value ->> 'event', value ->> 'subject', value -> 'data', previous, hash, (value ->> 'batch')::uuid
  from rows from (jsonb_array_elements(p_entries), unnest(v_before), unnest(v_hashes)) with ordinality as given (value, previous, hash, rank);
  update journal.head set seq = v_seq, hash = v_previous;
  return v_seq;
end $function$;

CREATE OR REPLACE FUNCTION journal.append_sealed(p_entries jsonb, p_carrier jsonb, p_index integer)
 RETURNS void
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
declare
  v_batch uuid := nullif(current_setting('totem.transaction', true), '');
  v_hash text;
  v_ignored text;
begin
  select encode(sha256(uuid_send(v_batch) || string_agg(hash, '' order by hash)), 'hex') into v_hash
  from (select sha256(convert_to(name || E'\n' || lines, 'UTF8')) as hash from journal.seal where batch = v_batch offset 0) as hashed;
  -- Assignments, which cost less than `perform` while locks are held.
  v_ignored := set_config('totem.transaction', '', true);
  if v_hash is not null then
    p_entries := jsonb_set(p_entries, array[p_index::text],
      replace(p_carrier::text, p_carrier #>> '{data,seals}', v_hash)::jsonb || jsonb_build_object('batch', v_batch));
  end if;
  if p_entries <> '[]' then v_ignored := journal.append_many(p_entries); end if;
end $function$;

CREATE OR REPLACE FUNCTION journal.refuse_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  raise exception 'ROWS_ARE_ONLY_ADDED';
end $function$;

CREATE OR REPLACE FUNCTION journal.seal_existing()
 RETURNS void
 LANGUAGE sql
AS $function$
  select journal.append_sealed('[]', jsonb_build_object(
    'at', at, 'authorKind', 'system', 'authorId', 'upgrade', 'event', 'records.sealed', 'subject', 'journal/seals',
    'data', '{"seals":"PLACEHOLDER"}'::jsonb,
    'payload', format('["%s","system","upgrade",null,"records.sealed","journal/seals",{"seals":"PLACEHOLDER"}]', at)), 0)
  from to_char(coalesce((select applied_at from totem.migration order by name desc limit 1), now()) at time zone 'UTC',
    'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') as at
$function$;

CREATE OR REPLACE FUNCTION journal.seal_line(p_row text, p_key text, p_rest text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select format($f$encode(sha256(convert_to(row(%s)::text, 'UTF8')), 'hex') || replace(concat_ws('/', %s), E'\n', ' ')$f$,
    regexp_replace(concat_ws(', ', p_key, nullif(p_rest, '')), '\w+', p_row || '.\&', 'g'), regexp_replace(p_key, '\w+', p_row || '.\&', 'g'))
$function$;

CREATE OR REPLACE FUNCTION journal.seal_table(p_name text, p_kind text, p_key text, p_rest text)
 RETURNS void
 LANGUAGE plpgsql
 SET "TimeZone" TO 'UTC'
 SET "DateStyle" TO 'ISO'
 SET extra_float_digits TO '3'
 SET check_function_bodies TO 'off'
AS $function$
declare
  v_table text := split_part(p_name, '#', 1);
  v_with text[] := regexp_match(p_kind, '^with (\S+) (using .+)$');
  v_line text := journal.seal_line('r', p_key, p_rest);
  v_function text := format('journal.%I()', 'seal ' || p_name);
begin
  if p_kind not in ('append-only', 'mutable') and v_with is null then raise exception 'unknown kind of seal: %', p_kind; end if;
  -- The first insert has no parameter, so it is planned once. Its lines are sorted where the order of writing is a secret.
  execute format($f$create function %1$s returns trigger language plpgsql
    set timezone = 'UTC' set datestyle = 'ISO' set extra_float_digits = 3 as $body$
    declare v_batch uuid := nullif(current_setting('totem.transaction', true), '');
    begin
      if v_batch is null then return null; end if;
      if tg_op = 'INSERT' then
        insert into journal.seal select current_setting('totem.transaction')::uuid, %2$L, string_agg(line, E'\n' %3$s)
        from (select '+' || %4$s as line from %5$s) as written having count(*) > 0;
      elsif tg_op = 'DELETE' then insert into journal.seal values (v_batch, %2$L, '-' || %6$s);
      else insert into journal.seal select v_batch, %2$L, '-' || was || E'\n+' || becomes
        from (select %6$s as was, %7$s as becomes offset 0) as changed where was <> becomes;
      end if;
      return null;
    end $body$ $f$,
    v_function, p_name, case when v_with is not null then 'order by line collate "C"' end, v_line,
    coalesce(v_table || ' as r join added ' || v_with[2], 'added as r'),
    journal.seal_line('old', p_key, p_rest), journal.seal_line('new', p_key, p_rest));
  execute format('create trigger %I after insert on %s referencing new table as added for each statement execute function %s',
    'seal ' || p_name, coalesce(v_with[1], v_table), v_function);
  if p_kind = 'mutable' then
    execute format('create trigger %I after delete or update of %s on %s for each row execute function %s',
      'reseal ' || p_name, regexp_replace(concat_ws(', ', p_key, nullif(p_rest, '')), '\w+', '"\&"', 'g'), v_table, v_function);
  end if;

  if coalesce(current_setting('totem.transaction', true), '') = '' then
    perform set_config('totem.transaction', gen_random_uuid()::text, true);
  end if;
  execute format($f$insert into journal.seal select current_setting('totem.transaction')::uuid, %L, string_agg(line, E'\n' order by rank)
    from (select line, row_number() over (order by line collate "C") as rank from (select '+' || %s as line from %s as r %s) as found) as ranked
    group by rank / 1000$f$, p_name, v_line, v_table, 'join ' || v_with[1] || ' ' || v_with[2]);
end $function$;
