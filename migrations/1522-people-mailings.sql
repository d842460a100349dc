-- The messages of one mailing are stopped together.
alter table people.outbox_message add column mailing_id uuid;

-- Null for a text that was saved before mail took Markdown: it is converted when read.
alter table funding.letter_template add column is_markdown boolean;
alter table register.campaign add column is_markdown boolean;
select journal.seal_table('funding.letter_template#3', 'mutable', 'id', 'is_markdown');
select journal.seal_table('register.campaign#4', 'mutable', 'id', 'is_markdown');
select journal.seal_existing();
