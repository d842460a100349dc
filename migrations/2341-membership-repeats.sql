-- The later files that gave this membership too: by the id of each import, the ids of the recorded payments that it repeated.
-- When an earlier change is undone, the last of them takes over what it repeated.
alter table register.membership add column repeats jsonb;

select journal.seal_table('register.membership#2341', 'mutable', 'id', 'repeats');
select journal.seal_existing();
