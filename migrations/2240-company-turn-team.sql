-- The holder of the mission's award, if it added this company. Null if the mission's announcer or the programme did.
alter table outreach.company_turn add column team_id uuid references people.organisation (id);
