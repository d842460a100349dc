-- The commune that a member represents on a council of communes. Minutes print it beside the name.
create table council.member_commune (
  assembly_id  uuid not null references council.assembly (id),
  person_id    uuid not null references people.person (id),
  commune      text not null check (commune <> ''),
  primary key (assembly_id, person_id)
);

select journal.seal_table('council.member_commune', 'mutable', 'assembly_id, person_id', 'commune');
select journal.seal_existing();
