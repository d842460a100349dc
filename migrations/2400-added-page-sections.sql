-- A page that a team added is made of sections too. Its versions are stored under the id of its post.
alter table site.page_version
  drop constraint page_version_page_check,
  add check (page in ('home', 'territory', 'programme', 'legal', 'privacy') or page ~ '^[0-9a-f-]{36}$');
