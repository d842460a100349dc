-- What a published extract says, in both languages, as JSON: its page is drawn from this, so it agrees with the file.
-- `corrections` is the number of corrections of the deliberation that it includes.
create table council.extract_content (
  deliberation_id  uuid not null references council.deliberation (id),
  corrections      integer not null check (corrections >= 0),
  content          text not null,
  primary key (deliberation_id, corrections)
);
create trigger extract_content_only_added before update or delete or truncate on council.extract_content
  for each statement execute function journal.refuse_change();

-- The site's address when the version was settled. Its PDF prints it, and must not change if the site moves.
alter table council.minutes_version add column site_url text;

select journal.seal_table('council.extract_content', 'append-only', 'deliberation_id, corrections', 'content');
select journal.seal_table('council.minutes_version#2', 'append-only', 'sitting_id, version', 'site_url');
select journal.seal_existing();
