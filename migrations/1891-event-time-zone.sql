-- An IANA name. Null: the site's zone.
alter table events.event add column time_zone text;
select journal.seal_table('events.event#5', 'mutable', 'id', 'time_zone');
select journal.seal_existing();
