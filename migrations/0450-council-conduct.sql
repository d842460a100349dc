-- A vote by roll call: the clerk enters what each member said aloud.
alter table council.ballot drop constraint ballot_origin_check;
alter table council.ballot add constraint ballot_origin_check check (origin in ('member', 'simulated', 'clerk'));

-- Who did not vote for in a show of hands, by seat id, when the clerk named them.
alter table council.ordinary_count add column named jsonb;
alter table council.item_chair add column reason text;

-- What decides who replaces the president (L2122-17, L5211-9 CGCT). Erased with the person.
create table council.member_precedence (
  assembly_id          uuid not null references council.assembly (id),
  person_id            uuid not null references people.person (id),
  vice_president_rank  integer check (vice_president_rank > 0),
  born                 date,
  primary key (assembly_id, person_id),
  constraint vice_president_rank_once unique (assembly_id, vice_president_rank)
);

select journal.seal_table('council.ordinary_count#2', 'append-only', 'vote_id, rank', 'named');
select journal.seal_table('council.item_chair#2', 'append-only', 'item_id, rank', 'reason');
select journal.seal_existing();
