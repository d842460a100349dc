-- An all-day event ends at the midnight after its last day.
alter table events.event add column all_day boolean not null default false;

select journal.seal_table('events.event#2', 'mutable', 'id', 'all_day');
select journal.seal_existing();
