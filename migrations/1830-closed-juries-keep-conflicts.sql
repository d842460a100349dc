-- A jury's conflicts are computed at each reading. One that an earlier release closed keeps that release's comparison of names,
-- so that its ranking does not change. Closing or reopening a jury clears the flag.
alter table jury.panel add column compares_spelling boolean not null default true;
alter table jury.panel alter column compares_spelling set default false;

select journal.seal_table('jury.panel#2', 'mutable', 'id', 'compares_spelling');
select journal.seal_existing();
