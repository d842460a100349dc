-- True if the dossier file that brought this commitment said that it was only proposed to a council.
alter table evidence.commitment add column imported_as_proposed boolean;

select journal.seal_table('evidence.commitment#2320', 'append-only', 'id', 'imported_as_proposed');
select journal.seal_existing();
