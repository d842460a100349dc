-- A column that an import creates stays out of the forms while it is hidden. Existing columns stay in them.
alter table register.own_column add column imported boolean not null default false;

select journal.seal_table('register.own_column#4', 'mutable', 'id', 'imported');
select journal.seal_existing();
