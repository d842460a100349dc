-- The main territory's workspace opens on its application, with a short menu. Existing sites keep their menu.
alter table site.settings add column opens_on_application boolean not null default false;

select journal.seal_table('site.settings#3', 'mutable', 'single', 'opens_on_application');
select journal.seal_existing();
