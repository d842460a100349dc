-- The choice was made when the figure was entered, so nobody saw it before. Earlier rows have null, and only their date to tell.
alter table register.figure_visibility add column at_entry boolean;
alter table register.figure_visibility alter column at_entry set default false;

select journal.seal_table('register.figure_visibility#2', 'append-only', 'id', 'at_entry');
select journal.seal_existing();
