-- What each imported file said about a person, so that undoing it removes only that. A row without an import is what was known
-- before the first file, or what the person or the team entered afterwards. Somebody whom no file gave has no row.
-- It is not sealed, so that an erasure leaves nothing of it.
create table register.subscriber_statement (
  subscriber_id uuid not null references register.subscriber (id) on delete cascade,
  -- A person's statements apply in this order.
  rank          integer not null,
  import_id     uuid,
  said          jsonb not null,
  primary key (subscriber_id, rank),
  constraint subscriber_statement_once unique (import_id, subscriber_id)
);

-- Release 0.9 noted which values each import had filled. The other values were entered directly.
-- `imported` stays as that release left it, and is no longer read or written.
with person as (
  select id, imported, tags, consented_on, jsonb_build_object('name', name, 'firstName', first_name,
      'organisation', organisation, 'lang', lang, 'consent', case when consent_source is not null then
        jsonb_build_object('source', consent_source, 'text', consent_text, 'on',
          case when not jsonb_path_exists(imported, '$.*.filled ? (@ == "consentDay")') then consented_on end) end) as details
  from register.subscriber where jsonb_typeof(imported) = 'object' and imported <> '{}'),
entered as (
  select id, jsonb_path_exists(imported, '$.*.isNew ? (@ == true)') as is_new,
    (select jsonb_object_agg(key, case when not jsonb_path_query_array(imported, '$.*.filled[*]') ? key then value end)
      from jsonb_each(details)) as details,
    array(select tag from unnest(tags) as tag where not jsonb_path_query_array(imported, '$.*.tags[*]') ? tag) as tags
  from person)
insert into register.subscriber_statement (subscriber_id, rank, import_id, said)
select id, 0, null, case when is_new then '{}' else details end || jsonb_build_object('tags', tags)
from entered where not is_new or cardinality(tags) > 0
union all
select id, row_number() over (partition by id order by part.key), part.key::uuid,
  (select jsonb_object_agg(key, case when part.value -> 'filled' ? key then value end) from jsonb_each(details))
    || jsonb_build_object('tags', part.value -> 'tags',
      'consentDay', case when part.value -> 'filled' ? 'consentDay' then consented_on end)
from person, jsonb_each(imported) as part;
