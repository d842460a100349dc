-- The areas that an administrator switched off. Null until the form that asks for them has been sent.
alter table site.settings add column areas_off jsonb;

select journal.seal_table('site.settings#2', 'mutable', 'single', 'areas_off');
select journal.seal_existing();
