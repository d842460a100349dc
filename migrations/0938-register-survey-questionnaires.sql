-- A survey's own questions. Where it is null they are the rows of `questions`; otherwise those rows only name the columns to fill.
alter table register.campaign add column questionnaire jsonb;

select journal.seal_table('register.campaign#2', 'mutable', 'id', 'questionnaire');
select journal.seal_existing();
