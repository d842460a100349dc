-- An investment committee counts only the public ballots that its members cast themselves.
alter table council.assembly add column personal_votes boolean not null default false;
update council.assembly set personal_votes = true
  where organisation_id in (select organisation_id from funding.committee);
