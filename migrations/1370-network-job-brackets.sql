-- By year, the headcounts that a territory knows only as a bracket. Null where it has none.
alter table network.company add column job_brackets jsonb;
