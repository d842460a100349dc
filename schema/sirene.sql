-- Generated from migrations/ by `npm run schema`. Do not edit or run it.
-- The generated functions and triggers of seals and of keys checked by statement are left out.

CREATE TABLE sirene.api_answer (
  question text NOT NULL,
  answer jsonb NOT NULL,
  fetched_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (question),
  CHECK (expires_at > fetched_at),
  CHECK (question ~ '^[0-9a-f]{64}$')
);

CREATE TABLE sirene.edition (
  id uuid NOT NULL,
  kind text NOT NULL,
  title text NOT NULL,
  published_on date NOT NULL,
  filename text NOT NULL,
  sha256 text NOT NULL,
  persons_reason text,
  state text NOT NULL,
  rows_read bigint NOT NULL DEFAULT 0,
  rows_written bigint NOT NULL DEFAULT 0,
  rows_refused bigint NOT NULL DEFAULT 0,
  rows_aside jsonb NOT NULL DEFAULT '{}'::jsonb,
  started_at timestamptz NOT NULL,
  ended_at timestamptz,
  selection text NOT NULL DEFAULT '',
  generation integer NOT NULL DEFAULT 0,
  PRIMARY KEY (id),
  CONSTRAINT edition_once UNIQUE (kind, sha256, selection, generation),
  CHECK ((state = 'reading') = (ended_at IS NULL)),
  CHECK (kind IN ('legal_units', 'establishments')),
  CHECK (rows_read >= 0),
  CHECK (rows_refused >= 0),
  CHECK (rows_written >= 0),
  CHECK (sha256 ~ '^[0-9a-f]{64}$'),
  CHECK (state IN ('reading', 'read', 'abandoned'))
);
CREATE TRIGGER edition_stays BEFORE DELETE OR TRUNCATE ON sirene.edition FOR EACH STATEMENT EXECUTE FUNCTION journal.refuse_change();

CREATE TABLE sirene.establishment (
  siret text NOT NULL,
  siren text NOT NULL GENERATED ALWAYS AS ("left"(siret, 9)),
  role text,
  state text,
  trade_name text,
  signs text[] NOT NULL,
  address text,
  postcode text,
  commune text,
  commune_code text,
  naf text,
  naf_nomenclature text,
  naf_2025 text,
  created_on date,
  closed_on date,
  diffusion text,
  edition_id uuid NOT NULL,
  words text NOT NULL,
  PRIMARY KEY (siret),
  CHECK (length(commune_code) = 5),
  CHECK (diffusion IN ('full', 'partial')),
  CHECK (naf_nomenclature IN ('NAP', 'NAF1993', 'NAFRev1', 'NAFRev2', 'NAF2025')),
  CONSTRAINT establishment_naf_versioned CHECK (naf IS NOT NULL OR naf_nomenclature IS NULL),
  CHECK (role IN ('head', 'secondary')),
  CHECK (length(siret) = 14),
  CHECK (state IN ('active', 'closed'))
);
CREATE INDEX establishment_siren ON sirene.establishment (siren);

CREATE TABLE sirene.findable_crossing (
  state text NOT NULL,
  department text NOT NULL,
  activity text NOT NULL,
  category text NOT NULL,
  units integer NOT NULL,
  CONSTRAINT findable_crossing_once PRIMARY KEY (state, department, activity, category)
);

CREATE TABLE sirene.findable_made (
  one boolean NOT NULL DEFAULT true,
  editions text NOT NULL,
  PRIMARY KEY (one),
  CHECK (one)
);

CREATE TABLE sirene.findable_unit (
  siren text NOT NULL,
  rank integer NOT NULL,
  state text NOT NULL,
  department text NOT NULL,
  activity text NOT NULL,
  category text NOT NULL,
  words tsvector NOT NULL
);
CREATE INDEX findable_unit_of_state ON sirene.findable_unit (state, rank);
CREATE INDEX findable_unit_words_0 ON sirene.findable_unit USING gin (words) WITH (fastupdate=off) WHERE rank >= 0 AND rank < 40000;
CREATE INDEX findable_unit_words_1 ON sirene.findable_unit USING gin (words) WITH (fastupdate=off) WHERE rank >= 40000 AND rank < 320000;
CREATE INDEX findable_unit_words_2 ON sirene.findable_unit USING gin (words) WITH (fastupdate=off) WHERE rank >= 320000 AND rank < 2560000;
CREATE INDEX findable_unit_words_3 ON sirene.findable_unit USING gin (words) WITH (fastupdate=off) WHERE rank >= 2560000 AND rank < 1000000000;

CREATE TABLE sirene.legal_unit (
  siren text NOT NULL,
  legal_name text,
  acronym text,
  usual_names text[] NOT NULL,
  legal_form text,
  naf text,
  naf_nomenclature text,
  naf_2025 text,
  size_band text,
  created_on date,
  state text,
  ceased_on date,
  diffusion text,
  head_nic text,
  edition_id uuid NOT NULL,
  words text NOT NULL,
  PRIMARY KEY (siren),
  CHECK (diffusion IN ('full', 'partial')),
  CHECK (length(head_nic) = 5),
  CHECK (length(legal_form) = 4 OR legal_form ~ '^([02-9]|[2-9][0-9])$'),
  CHECK (naf_nomenclature IN ('NAP', 'NAF1993', 'NAFRev1', 'NAFRev2', 'NAF2025')),
  CONSTRAINT legal_unit_naf_versioned CHECK (naf IS NOT NULL OR naf_nomenclature IS NULL),
  CHECK (length(siren) = 9),
  CHECK (state IN ('active', 'ceased'))
);
CREATE INDEX legal_unit_persons ON sirene.legal_unit (siren) WHERE legal_form = '1000';

CREATE OR REPLACE FUNCTION sirene.findable_tiers()
 RETURNS TABLE(tier integer, from_rank integer, until_rank integer)
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select * from (values (0, 0, 40000), (1, 40000, 320000), (2, 320000, 2560000), (3, 2560000, 1000000000)) as each(n, a, b)
$function$;

CREATE OR REPLACE FUNCTION sirene.first_of_state(p_state text, p_department text, p_activity text, p_category text, most integer)
 RETURNS TABLE(siren text, rank integer, state text, department text, activity text, category text)
 LANGUAGE sql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET enable_sort TO 'off'
AS $function$
  select one.siren, one.rank, one.state, one.department, one.activity, one.category from sirene.findable_unit as one
  where one.state = p_state and (p_department is null or one.department = p_department)
    and (p_activity is null or one.activity = p_activity) and (p_category is null or one.category = p_category)
  order by one.rank limit most
$function$;

CREATE OR REPLACE FUNCTION sirene.found_by_facets(asked tsquery, p_state text, p_department text, p_activity text, p_category text, most integer)
 RETURNS TABLE(siren text, rank integer, state text, department text, activity text, category text)
 LANGUAGE plpgsql
 STABLE
 SET synchronize_seqscans TO 'off'
 SET max_parallel_workers_per_gather TO '0'
AS $function$
declare
  everybody bigint := (select coalesce(sum(c.units), 0) from sirene.findable_crossing as c);
  answers bigint := (select coalesce(sum(c.units), 0) from sirene.findable_crossing as c
    where (p_state is null or c.state = p_state) and (p_department is null or c.department = p_department)
      and (p_activity is null or c.activity = p_activity) and (p_category is null or c.category = p_category));
begin
  if 10 * answers * answers <= most * everybody then
    return query select * from sirene.found_units(asked, most);
  elsif p_state is not null then
    return query select * from sirene.first_of_state(p_state, p_department, p_activity, p_category, most);
  else
    return query select one.siren, one.rank, one.state, one.department, one.activity, one.category
      from sirene.findable_unit as one
      where (p_department is null or one.department = p_department)
        and (p_activity is null or one.activity = p_activity) and (p_category is null or one.category = p_category)
      limit most;
  end if;
end
$function$;

CREATE OR REPLACE FUNCTION sirene.found_units(asked tsquery, most integer)
 RETURNS TABLE(siren text, rank integer, state text, department text, activity text, category text)
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
AS $function$
declare
  one record;
  found bigint := 0;
  here bigint;
begin
  for one in select * from sirene.findable_tiers() loop
    return query execute format('select siren, rank, state, department, activity, category from sirene.findable_unit
      where words @@ $1 and rank >= %s and rank < %s limit $2', one.from_rank, one.until_rank) using asked, most - found;
    get diagnostics here = row_count;
    found := found + here;
    exit when found >= most;
  end loop;
end
$function$;

CREATE OR REPLACE FUNCTION sirene.index_tiers()
 RETURNS void
 LANGUAGE plpgsql
 SET maintenance_work_mem TO '128MB'
AS $function$
declare
  one record;
begin
  drop index if exists sirene.findable_unit_words;
  for one in select * from sirene.findable_tiers() loop
    execute format('create index findable_unit_words_%s on sirene.findable_unit using gin (words) with (fastupdate = off)
      where rank >= %s and rank < %s', one.tier, one.from_rank, one.until_rank);
  end loop;
end
$function$;

CREATE OR REPLACE FUNCTION sirene.make_findable()
 RETURNS void
 LANGUAGE plpgsql
 SET work_mem TO '64MB'
 SET maintenance_work_mem TO '128MB'
AS $function$
declare
  here text;
begin
  select coalesce(string_agg(id || state || rows_read || ended_at::text, ' ' order by id), '') into here
  from sirene.edition where ended_at is not null;
  if here = (select editions from sirene.findable_made) then return; end if;
  create table sirene.findable_next (like sirene.findable_unit);
  insert into sirene.findable_next
  with head as (
    select siren,
      max(case when commune_code like '97%' or commune_code like '98%' then left(commune_code, 3)
        else left(commune_code, 2) end) filter (where role = 'head') as department,
      string_agg(words, ' ') filter (where words <> '') as signs,
      string_agg(words, ' ') filter (where words <> '' and diffusion = 'full') as full_signs
    from sirene.establishment group by siren
  ),
  -- A code has one section: found once for each code, not for each of a million units.
  section as (
    select naf, naf_nomenclature, sirene.naf_section(naf, naf_nomenclature) as activity
    from (select distinct naf, naf_nomenclature from sirene.legal_unit where naf is not null) as code
  ),
  faced as (
    select unit.siren, unit.legal_name, unit.words,
      coalesce(unit.state, '?') as state, coalesce(head.department, '?') as department,
      coalesce(section.activity, '?') as activity, coalesce(left(unit.legal_form, 1), '?') as category,
      case when unit.legal_form <> '1000' then head.signs
        when unit.diffusion = 'full' then head.full_signs end as signs
    from sirene.legal_unit as unit
    left join head on head.siren = unit.siren
    left join section on section.naf = unit.naf and section.naf_nomenclature is not distinct from unit.naf_nomenclature
    where unit.diffusion = 'full' or unit.legal_form <> '1000'
  )
  select siren,
    row_number() over (order by (state = 'active') desc, length(legal_name) nulls last,
      legal_name collate "C", siren collate "C")::integer as rank,
    state, department, activity, category,
    concat_ws(' ', words, signs, 's/' || state, 'd/' || department, 'n/' || activity, 'c/' || category)::tsvector
  from faced order by rank;
  analyze sirene.findable_next;
  drop table sirene.findable_unit;
  alter table sirene.findable_next rename to findable_unit;
  perform sirene.index_tiers();
  update sirene.findable_made set editions = here;
end
$function$;

CREATE OR REPLACE FUNCTION sirene.naf_section(code text, nomenclature text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  select case when nomenclature in ('NAFRev2', 'NAF2025') and left(code, 2) >= '01' then (
    select nomenclature || '/' || left(one, 1)
    from unnest(string_to_array(case nomenclature
      when 'NAFRev2' then 'A01 B05 C10 D35 E36 F41 G45 H49 I55 J58 K64 L68 M69 N77 O84 P85 Q86 R90 S94 T97 U99'
      else 'A01 B05 C10 D35 E36 F41 G46 H49 I55 J58 K61 L64 M68 N69 O77 P84 Q85 R86 S90 T94 U97 V99' end, ' ')) as one
    where substr(one, 2) <= left(code, 2) order by one desc limit 1) end
$function$;

CREATE OR REPLACE FUNCTION sirene.settle_findable()
 RETURNS void
 LANGUAGE plpgsql
AS $function$
declare
  before text := (select editions from sirene.findable_made);
begin
  perform sirene.make_findable();
  if before = (select editions from sirene.findable_made) then return; end if;
  create index findable_unit_of_state on sirene.findable_unit (state, rank);
  delete from sirene.findable_crossing;
  insert into sirene.findable_crossing
  select state, department, activity, category, count(*)::integer from sirene.findable_unit group by state, department, activity, category;
  analyze sirene.legal_unit, sirene.establishment, sirene.findable_crossing;
end
$function$;
