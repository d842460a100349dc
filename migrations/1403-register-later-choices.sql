-- The groups of figures for which the company chose "Public" while this answer waited.
alter table register.survey_answer add column published_groups text[];

-- Hashes of the addresses that somebody corrected on this contact, so that an old list does not bring them back.
alter table register.contact add column corrected_hashes text[];
