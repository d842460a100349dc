-- Documents issued before somebody was renamed are drawn again with the name that they had.
create table people.former_name (
  person_id  uuid not null references people.person (id),
  name       text not null,
  ended_at   timestamptz not null,
  primary key (person_id, ended_at)
);
