-- A source may be an internal document.
alter table register.source alter column url drop not null;
alter table register.import alter column source_url drop not null;

-- An archived actor was withdrawn by its own team, which may restore it. Profiles merged into it leave and come back with it.
alter table register.actor add column archive_reason text
  constraint actor_archived check (archive_reason is null or state = 'withdrawn' and length(archive_reason) <= 500);
comment on column register.actor.archive_reason is 'Null unless archived; empty when no reason was given';
create or replace trigger survivor_not_withdrawn before update of state on register.actor
  for each row when (new.state = 'withdrawn' and new.archive_reason is null) execute function register.refuse_survivor_withdrawal();

-- What a territory says about its register, on the list and in the exports. An empty text means the default one.
create table register.description (
  territory_id uuid primary key references people.organisation (id),
  lead_fr      text not null,
  lead_en      text not null,
  -- One note a line.
  notes_fr     text not null,
  notes_en     text not null,
  -- The slug of the territory's indicator (evidence) that the dashboard shows beside the number of actors.
  beside       text check (beside ~ '^[a-z0-9-]+$')
);
