-- The grid that a call's jury starts from: a ready one, or that of the call that was copied. As jury.panel.grid.
alter table funding.call add column starting_grid jsonb;
alter table outreach.call add column starting_grid jsonb;

select journal.seal_table('funding.call#1170', 'append-only', 'id', 'starting_grid');
select journal.seal_table('outreach.call#1170', 'mutable', 'id', 'starting_grid');
select journal.seal_existing();
