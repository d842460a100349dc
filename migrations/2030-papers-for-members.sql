-- The versions of an item's text that the clerk made public before the vote. Earlier texts have no row, and stay private.
create table council.shared_text (
  item_id uuid not null,
  version integer not null,
  with_notice boolean not null,
  at timestamptz not null,
  primary key (item_id, version),
  foreign key (item_id, version) references council.item_text (item_id, version)
);
create trigger shared_text_only_added before delete or update or truncate on council.shared_text
  for each statement execute function journal.refuse_change();

-- The slides that a team sent for an item, with the note and the articles that they came with.
create table council.item_slides (
  item_id uuid primary key,
  subject text not null,
  deck jsonb not null,
  note text not null,
  articles text not null,
  is_public boolean not null
);

-- For a meeting held here, a position belongs to one of the assembly's groups.
alter table council.group_position add column group_id uuid references council.political_group (id);
create unique index group_position_once on council.group_position (deliberation_id, group_id) where replaces is null;

select journal.seal_table('council.shared_text', 'append-only', 'item_id, version', 'with_notice, at');
select journal.seal_table('council.item_slides', 'mutable', 'item_id', 'subject, deck, note, articles, is_public');
select journal.seal_table('council.group_position#2', 'append-only', 'id', 'group_id');
select journal.seal_existing();
