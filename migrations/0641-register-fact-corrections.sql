-- The id of a corrected fact leads to the fact that replaced it.
create index company_fact_correction on register.company_fact (replaces) where replaces is not null;
