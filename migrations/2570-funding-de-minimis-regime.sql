-- The de minimis regulation that the manager states for an application. Null if none was stated.
alter table funding.de_minimis_basis add column regime text check (regime in ('general', 'farming', 'fishing'));

select journal.seal_table('funding.de_minimis_basis#2', 'append-only', 'seq', 'regime');
select journal.seal_existing();
