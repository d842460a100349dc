-- A survey's title and message, for the companies that read English.
alter table register.campaign add column title_en text, add column message_en text;

select journal.seal_table('register.campaign#3', 'mutable', 'id', 'title_en, message_en');
select journal.seal_existing();
