-- A territory's own columns. The key says nothing of the name, which may be private: addresses and the journal use it.
create table register.own_column (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  key           text not null check (key ~ '^col_[0-9]+$'),
  name_fr       text not null check (length(name_fr) between 1 and 100),
  name_en       text not null check (length(name_en) between 1 and 100),
  -- The French name without case, accents or punctuation.
  name_key      text not null,
  type          text not null check (type in ('text', 'number', 'date', 'boolean', 'choice', 'choices', 'link')),
  -- [{"code", "name", "removed"}]. A removed choice stays, so that its code is never given to another.
  choices       jsonb not null,
  public        boolean not null,
  position      integer not null,
  removed_at    timestamptz,
  constraint own_column_key unique (territory_id, key)
);
create unique index own_column_name on register.own_column (territory_id, name_key) where removed_at is null;

-- A territory's own kinds of actor, each under a shipped kind.
create table register.own_kind (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  code          text not null,
  kind          text not null,
  name_fr       text not null check (length(name_fr) between 1 and 100),
  name_en       text not null check (length(name_en) between 1 and 100),
  name_key      text not null,
  removed_at    timestamptz,
  constraint own_kind_code unique (territory_id, code)
);
create unique index own_kind_name on register.own_kind (territory_id, name_key) where removed_at is null;

-- A subdomain's first name makes its code and is in stored values, so a later name is kept beside it.
create table register.subdomain_name (
  subdomain_id  uuid primary key references register.subdomain (id),
  name_fr       text not null check (length(name_fr) between 1 and 100),
  name_en       text not null check (length(name_en) between 1 and 100)
);

-- The value of an own column (by its key) or the own kind ('kind'). Null hides the value of a profile merged into this one.
create table register.own_value (
  actor_id    uuid not null references register.actor (id),
  field       text not null,
  value       jsonb,
  at          timestamptz not null,
  mandate_id  uuid not null references people.mandate (id),
  primary key (actor_id, field)
);

-- A merge moves no data: the surviving profile shows its own value, otherwise the latest of those merged into it.
create view register.standing_own_value as
  select actor_id, field, value from (
    select distinct on (actor_id, field) actor_id, field, value from (
      select v.actor_id, v.field, v.value, v.at, v.actor_id as bearer_id from register.own_value as v
      where not exists (select from register.actor as a where a.id = v.actor_id and a.survivor_id is not null)
      union all
      select a.survivor_id, v.field, v.value, v.at, v.actor_id
      from register.actor as a join register.own_value as v on v.actor_id = a.id where a.survivor_id is not null
    ) as stored order by actor_id, field, bearer_id <> actor_id, at desc, bearer_id
  ) as shown where value is not null;

select journal.seal_table('register.own_column', 'mutable', 'id', 'territory_id, key, name_fr, name_en, name_key, type, choices, public, position, removed_at');
select journal.seal_table('register.own_kind', 'mutable', 'id', 'territory_id, code, kind, name_fr, name_en, name_key, removed_at');
select journal.seal_table('register.subdomain_name', 'mutable', 'subdomain_id', 'name_fr, name_en');
select journal.seal_table('register.own_value', 'mutable', 'actor_id', 'field, value, at, mandate_id');
select journal.seal_existing();
