-- The deadline that the request's last mail gave, so that the team is told when it moves earlier.
alter table label.letter_invitation add column announced_day date;

select journal.seal_table('label.letter_invitation#5', 'mutable', 'id', 'announced_day');
select journal.seal_existing();
