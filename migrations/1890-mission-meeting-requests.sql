-- Who is mailed when a visitor asks for a meeting. Null, as for every stored mission: the territory's settings decide.
alter table outreach.mission_plan add column requests_to text check (requests_to in ('company', 'team'));
-- The text, `name` or `intro`, whose English the team confirmed when it saved this version.
alter table outreach.mission_plan add column checked_english text;
select journal.seal_table('outreach.mission_plan#3', 'append-only', 'seq', 'requests_to, checked_english');
select journal.seal_existing();
