-- An application or a draft, of any kind, that was made from a company's account: its other managers know that it exists.
-- Earlier ones get no row, so an upgrade shows nobody anything new.
create table intake.company_application (
  application_id     uuid primary key,
  actor_id           uuid not null references register.actor,
  -- The mandates of the managers who wait for access.
  asked_of_colleague uuid[] not null default '{}',
  asked_of_organiser uuid[] not null default '{}'
);
create index company_application_asked on intake.company_application (application_id) where asked_of_organiser <> '{}';
