-- A kept weakness is public only if the team publishes it. A kept strength is public whatever this column says.
alter table register.kept_finding add column is_published boolean not null default false;

select journal.seal_table('register.kept_finding#2', 'mutable', 'id', 'is_published');
select journal.seal_existing();
