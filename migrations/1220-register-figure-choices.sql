-- For a company: whether it wants its accounts, headcounts and funding public or confidential, by group. It also holds for later figures.
alter table people.organisation add column figure_choices jsonb;

select journal.seal_table('people.organisation#2', 'mutable', 'id', 'figure_choices');
select journal.seal_existing();
