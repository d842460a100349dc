-- `signatory_lists` is also false for a box left empty. `signatory_hides` is an explicit request, which outranks a published text.
alter table label.letter_invitation
  add column signatory_hides boolean not null default false,
  add column declined_at timestamptz,
  add column declined_by text check (declined_by in ('recipient', 'team')),
  add check ((declined_at is null) = (declined_by is null));

update label.letter_invitation set signatory_hides = true
where not signatory_lists and id::text in (
  select data ->> 'invitation' from journal.entry where event = 'letter_listing.changed' and author_kind = 'link');

-- The team's answer when Totem asks whether two letters, or a letter and a request, are one organisation's.
create table label.letter_pair (
  first_id uuid not null references label.letter_invitation,
  second_id uuid not null references label.letter_invitation,
  is_same boolean not null,
  primary key (first_id, second_id),
  check (first_id < second_id)
);
create index letter_pair_second on label.letter_pair (second_id);

select journal.seal_table('label.letter_invitation#4', 'mutable', 'id', 'signatory_hides, declined_at, declined_by');
select journal.seal_table('label.letter_pair', 'mutable', 'first_id, second_id', 'is_same');
select journal.seal_existing();
