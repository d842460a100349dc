-- What a merge of missions gives says so, and can then be given back. All are null for the merges of release 0.9.

-- The mission whose merge, or whose restoration, wrote this version.
alter table outreach.mission_plan add column merged_mission text references outreach.mission (slug);
alter table outreach.delegate_turn add column is_copy boolean;
alter table outreach.company_turn add column is_copy boolean;
alter table outreach.mission_result add column copy_of bigint;

-- The mission that it belonged to before any merge.
alter table outreach.call add column first_mission text references outreach.mission (slug);
alter table register.introduction add column first_mission text;

select journal.seal_table('outreach.mission_plan#2321', 'append-only', 'seq', 'merged_mission');
select journal.seal_table('outreach.delegate_turn#2321', 'append-only', 'mission, actor, turn', 'is_copy');
select journal.seal_table('outreach.company_turn#2321', 'append-only', 'mission, turn', 'siren, is_copy');
select journal.seal_table('outreach.mission_result#2321', 'append-only', 'seq', 'copy_of');
select journal.seal_table('outreach.call#2321', 'mutable', 'id', 'first_mission');
select journal.seal_existing();
