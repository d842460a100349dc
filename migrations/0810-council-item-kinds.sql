-- An item's kind is chosen on the agenda and can change until the item is voted. One item can fill several posts.
alter table council.item drop constraint item_kind_check;
alter table council.item add constraint item_kind_check check (kind in
  ('deliberation', 'accounts', 'nomination', 'initial_budget', 'election_president', 'election_bureau',
   'election_delegates', 'designation_L2121_33', 'information', 'other_business'));

-- In a draft, the initial budget is a deliberation with that `nature`.
alter table council.draft_item
  add column kind text not null default 'deliberation' check (kind in
    ('deliberation', 'accounts', 'nomination', 'election_president', 'election_bureau',
     'election_delegates', 'designation_L2121_33', 'information', 'other_business')),
  add column post text check (length(post) between 1 and 200),
  add column posts integer not null default 1 check (posts between 1 and 99);

alter table council.nomination add column posts integer not null default 1 check (posts between 1 and 99);

drop trigger item_kind_before_opening on council.item;
drop function council.item_kind_before_opening();
create function council.item_kind_before_vote() returns trigger language plpgsql as $$
begin
  if old.kind <> new.kind and (old.state not in ('scheduled', 'under_discussion')
    or exists (select from council.vote where item_id = old.id and state <> 'annulled'))
  then
    raise exception 'item_kind_before_vote';
  end if;
  return new;
end $$;
create trigger item_kind_before_vote before update of kind on council.item
  for each row execute function council.item_kind_before_vote();

select journal.seal_table('council.draft_item#3', 'mutable', 'id', 'kind, post, posts');
select journal.seal_table('council.nomination#2', 'append-only', 'item_id, rank', 'posts');
select journal.seal_existing();
