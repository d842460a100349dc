-- How the last files of each kind were read, to suggest it for the next one. No row of a file is kept, and nothing is published from it.
create table totem.import_choice (
  import_id  uuid primary key,
  rank       bigint not null generated always as identity,
  target     text not null,
  -- The id of the territory, assembly or envelope that the file went into.
  owner      text not null,
  choices    jsonb not null
);
create index import_choice_owner on totem.import_choice (target, owner, rank);
