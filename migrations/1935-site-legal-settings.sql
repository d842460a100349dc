-- What the legal pages say about the site's operator. A removed setting keeps its dates.
create table site.legal_setting (
  name text primary key check (name in ('contacts', 'statement', 'audit', 'processing')),
  content jsonb,
  created_at timestamptz not null,
  updated_at timestamptz not null
);

-- Proposed legal bases could contradict a privacy notice that the site wrote itself.
insert into site.legal_setting
select 'processing', '{"isPublished": false, "choices": {}}', min(at), max(at)
from site.page_version where page = 'privacy' and not draft having count(*) > 0;

select journal.seal_table('site.legal_setting', 'mutable', 'name', 'content, created_at, updated_at');
select journal.seal_existing();
