-- What later files said of a registration without changing it: a list of {changeId, state, attended}.
-- When its last change is undone, the first of them takes that change's place.
alter table events.registration add column repeats jsonb;

select journal.seal_table('events.registration#2340', 'mutable', 'id', 'repeats');
select journal.seal_existing();
