-- A submitted dossier, its receipt and an opinion are drawn again at each download and must keep their bytes. Each records the
-- version of the documents' text under which it was issued. Null is the first.
alter table label.deposit add column document_version smallint;
alter table label.advice add column document_version smallint;

select journal.seal_table('label.deposit#2', 'append-only', 'id', 'document_version');
select journal.seal_table('label.advice#2', 'append-only', 'id', 'document_version');
select journal.seal_existing();
