-- The plan's funding line that a request for a letter names, as it stood when it was asked.
alter table label.letter_invitation add column funding_line jsonb;

select journal.seal_table('label.letter_invitation#6', 'mutable', 'id', 'funding_line');
select journal.seal_existing();
