-- A role ended on its first day can be given again that same day, so that a mistake does not lock a person out until tomorrow.
alter table people.mandate drop constraint mandate_same_start;
create unique index mandate_same_start on people.mandate (person_id, organisation_id, role, starts_on)
  where ends_on is null or ends_on > starts_on;
