-- The hour at which a call closes on its last day, in the instance's time zone. Null closes it at the end of that day.
alter table outreach.call add column closes_at text check (closes_at ~ '^([01][0-9]|2[0-3]):[0-5][0-9]$');

select journal.seal_table('outreach.call#3', 'mutable', 'id', 'closes_at');
select journal.seal_existing();
