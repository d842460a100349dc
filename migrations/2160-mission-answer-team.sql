-- The organisation that ran the mission when the answer was given. Null if the programme ran it alone.
alter table outreach.mission_answer add column team_id uuid references people.organisation (id);
update outreach.mission_answer as given set team_id = mission.owner_id
  from outreach.mission where mission.slug = given.mission and given.answer is not null;
