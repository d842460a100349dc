-- The last part of the number that Totem gives a de minimis aid. A number typed in earlier stays in `de_minimis_declaration`.
alter table funding.application add column serial integer generated always as identity constraint application_serial_once unique;

select journal.seal_table('funding.application#969', 'append-only', 'id', 'serial');
select journal.seal_existing();
