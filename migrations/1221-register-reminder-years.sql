-- The year whose dues a reminder was about. An earlier reminder has none, and counts for the year in which it was sent.
alter table register.sent_mail add column dues_year integer;

select journal.seal_table('register.sent_mail#2', 'mutable', 'id', 'dues_year');
select journal.seal_existing();
