-- The number of an association in the Répertoire national des associations, which identifies one that has no SIRET.
alter table funding.in_kind add column beneficiary_rna text check (beneficiary_rna ~ '^W[0-9]{9}$');

select journal.seal_table('funding.in_kind#2', 'append-only', 'id', 'beneficiary_rna');
select journal.seal_existing();
