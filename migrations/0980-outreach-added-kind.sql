-- The kind under which winners that are not in the directory are added to it, as chosen when they were published. Null adds nobody.
alter table outreach.call add column added_kind text;

select journal.seal_table('outreach.call#2', 'mutable', 'id', 'added_kind');
select journal.seal_existing();
