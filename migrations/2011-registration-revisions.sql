-- Counts the changes of state of a registration, so that each of its calendar files replaces the one before.
alter table events.registration add column revision integer not null default 0;

-- These were given a confirmed entry until now. Unlike an update, this runs no trigger of the table's seals.
alter table events.registration alter column revision type integer using (state <> 'registered')::integer;
