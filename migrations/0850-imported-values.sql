-- What the last imported file said of a row, so that the same file does not overwrite what was typed since. Null if no file did.
alter table register.membership add column imported jsonb;
alter table events.registration add column imported jsonb;

select journal.seal_table('register.membership#2', 'mutable', 'id', 'imported');
select journal.seal_table('events.registration#2', 'mutable', 'id', 'imported');
select journal.seal_existing();
