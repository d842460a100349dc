-- The French introduction changed after the English one was written or checked.
alter table outreach.press_introduction add column is_english_outdated boolean;
select journal.seal_table('outreach.press_introduction#2', 'mutable', 'territory_id', 'is_english_outdated');
select journal.seal_existing();
