-- A draft is reminded once for each last day, so a deadline that moves gets its own reminder.
-- An earlier reminder counts for the deadline that is in force now; '-infinity' if there is none.
alter table intake.draft_reminder add column closes_on date not null default '-infinity';

update intake.draft_reminder as reminder set closes_on = place.closes_on
from outreach.call as place where reminder.call = 'outreach/call/' || place.id;

update intake.draft_reminder as reminder
set closes_on = coalesce(
  (select closes_on from funding.call_version where call_id = fund.id order by version desc limit 1),
  fund.closes_on,
  '-infinity')
from funding.call as fund where reminder.call = 'funding/call/' || fund.id;

with edition as (
  select id, slug, version, case length(closes)
      when 4 then (closes || '-12-31')::date
      when 7 then ((closes || '-01')::date + interval '1 month - 1 day')::date
      else closes::date end as last_day
  from label.edition)
update intake.draft_reminder as reminder
set closes_on = coalesce(
  (select max(deadline.due) from label.renewal join label.deadline on deadline.candidature_id = renewal.renews
    where renewal.candidature_id = candidature.id and deadline.kind = 'renewal_end' and deadline.ended_at is null),
  greatest(
    own.last_day,
    (select last_day from edition where slug = own.slug order by version desc limit 1),
    (select until from intake.late_filing
      where call = 'label/call/' || own.slug and organisation_id = candidature.organisation_id order by seq desc limit 1)),
  '-infinity')
from label.candidature join edition as own on own.id = candidature.edition_id
where reminder.call = 'label/draft/' || candidature.id;

alter table intake.draft_reminder
  alter column closes_on drop default,
  drop constraint draft_reminded_once,
  add constraint draft_reminded_once primary key (call, organisation_id, closes_on);

-- In a grant call, only the extensions that are given from now on get a reminder.
alter table intake.late_filing add column gets_reminder boolean not null default false;
alter table intake.late_filing alter column gets_reminder set default true;
