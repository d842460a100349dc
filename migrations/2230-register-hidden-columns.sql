-- The team's table leaves a hidden column out until it is asked for. Existing columns stay in view.
alter table register.own_column add column hidden boolean not null default false;

select journal.seal_table('register.own_column#3', 'mutable', 'id', 'hidden');
select journal.seal_existing();
