-- An organisation's letterhead. Each change adds a row, so that a document is drawn again with the one of its own date.
create table people.letterhead (
  seq              bigint generated always as identity primary key,
  organisation_id  uuid not null references people.organisation (id),
  -- A blank title stands for the organisation's name. The logo is a stored PNG.
  content          jsonb not null,
  at               timestamptz not null
);
create index letterhead_organisation on people.letterhead (organisation_id, seq);
create trigger letterhead_only_added before update or delete or truncate on people.letterhead
  for each statement execute function journal.refuse_change();

-- What an organisation was called before each renaming, for the same reason.
create table people.former_title (
  seq              bigint generated always as identity primary key,
  organisation_id  uuid not null references people.organisation (id),
  title            text not null,
  ended_at         timestamptz not null
);
create trigger former_title_only_added before update or delete or truncate on people.former_title
  for each statement execute function journal.refuse_change();

-- Documents dated up to this moment were issued without a letterhead, and keep their bytes. A new instance has no row.
create table people.letterhead_start (at timestamptz primary key);
insert into people.letterhead_start select max(at) from journal.entry having count(*) > 0;

select journal.seal_table('people.letterhead', 'append-only', 'seq', 'organisation_id, content, at');
select journal.seal_table('people.former_title', 'append-only', 'seq', 'organisation_id, title, ended_at');
select journal.seal_table('people.letterhead_start', 'mutable', 'at', '');
select journal.seal_existing();
