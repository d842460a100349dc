-- Earlier releases knew a survey's source by its title, which no longer matched once the survey was renamed.
alter table register.source add column is_survey boolean not null default false;

update register.source set is_survey = true where title in (select title from register.campaign);

select journal.seal_table('register.source#3', 'mutable', 'id', 'is_survey');
select journal.seal_existing();
