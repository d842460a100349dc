-- The number that each deliberation bears. It can be corrected until publication, which council.deliberation_number, being
-- append-only, does not allow: that table keeps the numbers given before, and gets no new row.
create table council.register_number (
  deliberation_id  uuid primary key references council.deliberation (id),
  assembly_id      uuid not null references council.assembly (id),
  series           text not null check (series in ('rehearsal', 'real')),
  number           text not null check (length(number) between 1 and 60),
  acts_number      text not null check (acts_number ~ '^[a-zA-Z0-9_]{1,15}$'),
  source           jsonb,
  origin           text not null check (origin in ('typed', 'automatic')),
  at               timestamptz not null,
  constraint register_number_once unique (assembly_id, series, acts_number)
);
insert into council.register_number
  select deliberation_id, assembly_id, series, number, acts_number, source, 'typed', at from council.deliberation_number;

create table council.numbering (
  assembly_id  uuid primary key references council.assembly (id),
  pattern      text not null
);

-- The text of an item's deliberation; the last version counts. The item is a draft's or a rehearsal's, hence no foreign key.
create table council.item_text (
  item_id   uuid not null,
  version   integer not null check (version > 0),
  report    text not null,
  visas     text not null,
  recitals  text not null,
  articles  text not null,
  at        timestamptz not null,
  primary key (item_id, version)
);
create trigger item_text_only_added before update or delete or truncate on council.item_text
  for each statement execute function journal.refuse_change();

select journal.seal_table('council.register_number', 'mutable', 'deliberation_id', 'assembly_id, series, number, acts_number, source, origin, at');
select journal.seal_table('council.numbering', 'mutable', 'assembly_id', 'pattern');
select journal.seal_table('council.item_text', 'append-only', 'item_id, version', 'report, visas, recitals, articles, at');
select journal.seal_existing();
