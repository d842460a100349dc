-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE totem.backup (
  name text NOT NULL,
  place text NOT NULL,
  state text NOT NULL,
  started_at timestamptz NOT NULL,
  ended_at timestamptz,
  report jsonb,
  failure text,
  error text,
  PRIMARY KEY (name),
  CHECK (state IN ('running', 'checked', 'failed', 'found'))
);

CREATE TABLE totem.backup_settings (
  is_only boolean NOT NULL DEFAULT true,
  series text NOT NULL DEFAULT "left"(gen_random_uuid()::text, 8),
  state text NOT NULL,
  changed_at timestamptz NOT NULL,
  bucket jsonb,
  public_key text,
  is_requested boolean NOT NULL DEFAULT false,
  sends_alerts boolean NOT NULL,
  alerted jsonb NOT NULL DEFAULT '{}'::jsonb,
  outside_place text,
  PRIMARY KEY (is_only),
  CHECK (is_only),
  CHECK (state IN ('on', 'off', 'restored'))
);

CREATE TABLE totem.file_store (
  only_row boolean NOT NULL DEFAULT true,
  marker text NOT NULL,
  place text NOT NULL,
  PRIMARY KEY (only_row),
  CHECK (marker ~ '^[0-9a-f]{64}$'),
  CHECK (only_row)
);

CREATE TABLE totem.form_edit (
  form text NOT NULL,
  number integer NOT NULL,
  once text NOT NULL,
  PRIMARY KEY (form, number)
);

CREATE TABLE totem.import_choice (
  import_id uuid NOT NULL,
  rank bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  target text NOT NULL,
  owner text NOT NULL,
  choices jsonb NOT NULL,
  PRIMARY KEY (import_id)
);
CREATE INDEX import_choice_owner ON totem.import_choice (target, owner, rank);

CREATE TABLE totem.instance (
  only_row boolean NOT NULL DEFAULT true,
  content text NOT NULL,
  created_at timestamptz NOT NULL,
  PRIMARY KEY (only_row),
  CHECK (content IN ('example', 'own')),
  CHECK (only_row)
);

CREATE TABLE totem.migration (
  name text NOT NULL,
  sha256 text NOT NULL,
  applied_at timestamptz NOT NULL,
  PRIMARY KEY (name)
);

CREATE TABLE totem.plain_text (
  record text NOT NULL,
  part text NOT NULL,
  syntax text NOT NULL,
  PRIMARY KEY (record, part),
  CHECK (syntax IN ('plain', 'links', 'links_and_lists'))
);
CREATE TRIGGER plain_text_only_added BEFORE DELETE OR UPDATE OR TRUNCATE ON totem.plain_text FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE totem.site_state (
  is_only boolean NOT NULL DEFAULT true,
  mode text NOT NULL DEFAULT 'live',
  address text,
  since timestamptz,
  backup_at timestamptz,
  obligations_at timestamptz,
  needs_review boolean NOT NULL DEFAULT false,
  recorded_numbers jsonb NOT NULL DEFAULT '{}'::jsonb,
  typed_numbers jsonb NOT NULL DEFAULT '{}'::jsonb,
  held_since timestamptz,
  PRIMARY KEY (is_only),
  CHECK (is_only),
  CHECK (mode IN ('live', 'unconfirmed', 'held', 'copy'))
);

CREATE OR REPLACE FUNCTION totem.check_keys_by_statement(p_table text, VARIADIC p_keys text[])
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog'
AS $function$
declare
  v_function text := format('totem.%I()', 'keys ' || p_table);
  v_name text;
  v_key record;
  v_missing text;
  v_on_insert text := '';
  v_on_update text := '';
  v_columns text[] := '{}';
  v_arguments text;
begin
  foreach v_name in array p_keys loop
    select confrelid::regclass::text as parent,
      (select string_agg(attname, ', ' order by array_position(conkey, attnum)) from pg_attribute
        where attrelid = conrelid and attnum = any (conkey)) as columns,
      (select string_agg(attname, ', ' order by array_position(confkey, attnum)) from pg_attribute
        where attrelid = confrelid and attnum = any (confkey)) as parent_columns
    into v_key from pg_constraint
    where conrelid = p_table::regclass and conname = v_name and contype = 'f'
      and convalidated and not condeferrable and confmatchtype = 's' and confupdtype = 'a' and confdeltype = 'a';
    if not found then raise exception '% is not a plain foreign key of %', v_name, p_table; end if;
    execute format('alter table %s drop constraint %I', p_table, v_name);

    -- The lock keeps this a look-up by index for each key, whatever the planner knows of the tables.
    v_missing := format('(@key) is not null and not exists (select from %s as p where (%s) = (@key) for key share)',
      v_key.parent, regexp_replace(v_key.parent_columns, '\w+', 'p.\&', 'g'));
    v_on_insert := v_on_insert || format(E'\n when exists (select from (select distinct %s from added offset 0) as c where %s) then %L',
      v_key.columns, replace(v_missing, '@key', regexp_replace(v_key.columns, '\w+', 'c.\&', 'g')), v_name);
    v_on_update := v_on_update || format(E'\n when (%s) is distinct from (%s) and %s then %L',
      regexp_replace(v_key.columns, '\w+', 'old.\&', 'g'), regexp_replace(v_key.columns, '\w+', 'new.\&', 'g'),
      replace(v_missing, '@key', regexp_replace(v_key.columns, '\w+', 'new.\&', 'g')), v_name);
    v_columns := v_columns || array(select one from unnest(string_to_array(v_key.columns, ', ')) as one where one <> all (v_columns));

    v_arguments := format('%L, %L, %L, %L', v_name, p_table, v_key.columns, v_key.parent_columns);
    execute format('create trigger %I after delete or update of %s on %s for each row execute function totem.refuse_orphans(%s)',
      'key ' || v_name, v_key.parent_columns, v_key.parent, v_arguments);
    execute format('create trigger %I after truncate on %s for each statement execute function totem.refuse_orphans(%s)',
      'key truncate ' || v_name, v_key.parent, v_arguments);
  end loop;

  -- Each plan is kept, and may have been made for an empty table or a million rows: hence no scan, and no compilation.
  execute format($f$create function %s returns trigger language plpgsql
    set enable_seqscan = off set jit = off set plan_cache_mode = force_generic_plan as $body$
    declare v_broken text;
    begin
      if tg_op = 'INSERT' then v_broken := case %s end;
      else v_broken := case %s end;
      end if;
      if v_broken is not null then
        raise foreign_key_violation using constraint = v_broken,
          message = format('insert or update on table "%%s" violates foreign key constraint "%%s"', tg_table_name, v_broken);
      end if;
      return null;
    end $body$ $f$, v_function, v_on_insert, v_on_update);
  -- Triggers run in the order of their names: these come before those that use the new rows.
  execute format('create trigger "_keys on insert" after insert on %s referencing new table as added for each statement execute function %s',
    p_table, v_function);
  execute format('create trigger "_keys on update" after update of %s on %s for each row when (%s) execute function %s',
    array_to_string(v_columns, ', '), p_table,
    (select string_agg(format('old.%1$s is distinct from new.%1$s', one), ' or ') from unnest(v_columns) as one), v_function);
end $function$;

CREATE OR REPLACE FUNCTION totem.open_snapshot_rows()
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
declare
  v_rows refcursor := 'snapshot_rows';
begin
  open v_rows no scroll for execute current_setting('totem.snapshot_query');
  return true;
exception when others then
  return false;
end $function$;

CREATE OR REPLACE FUNCTION totem.refuse_orphans()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  v_referring text := format('select from %s as c where (%s)', tg_argv[1], regexp_replace(tg_argv[2], '\w+', 'c.\&', 'g'));
  v_old text := regexp_replace(tg_argv[3], '\w+', '($1).\&', 'g');
  v_is_referred boolean;
begin
  if tg_op = 'TRUNCATE' then
    execute format('select exists (%s is not null)', v_referring) into v_is_referred;
  else
    execute format('select exists (select from %s where (%s) = (%s))', tg_relid::regclass, tg_argv[3], v_old)
      into v_is_referred using old;
    -- The key was written again as it was, or another row has it now.
    if v_is_referred then return null; end if;
    execute format('select exists (%s = (%s))', v_referring, v_old) into v_is_referred using old;
  end if;
  if v_is_referred then
    raise foreign_key_violation using constraint = tg_argv[0], message = format(
      'update or delete on table "%s" violates foreign key constraint "%s" on table "%s"',
      tg_table_name, tg_argv[0], split_part(tg_argv[1], '.', 2));
  end if;
  -- An older snapshot would not show a row that another transaction has added since.
  if current_setting('transaction_isolation') in ('repeatable read', 'serializable') then raise exception 'READ_COMMITTED_ONLY'; end if;
  return null;
end $function$;
