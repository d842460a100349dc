-- A company's people hold their roles in an organisation that has the actor's id. It is made at the first invitation.
alter table people.organisation
  drop constraint organisation_kind_check,
  add constraint organisation_kind_check check (kind in (
    'territory', 'council', 'ministry', 'programme_office', 'operator', 'fund_manager', 'agency', 'jury', 'applicant', 'audit', 'instance',
    'other', 'company'));

create function register.rename_company() returns trigger language plpgsql as $$
begin
  update people.organisation set name = new.name where id = new.id and kind = 'company';
  return null;
end $$;
create trigger company_renamed after update of name on register.actor
  for each row when (old.name is distinct from new.name) execute function register.rename_company();

-- Gets the mail about dues.
alter table register.contact add column billing boolean not null default false;

-- Which company an applicant organisation is. A row stays on the profile that it was made for: reads follow merges.
create table register.applicant_link (
  organisation_id  uuid not null references people.organisation (id),
  actor_id         uuid not null references register.actor (id),
  state            text not null check (state in ('proposed', 'confirmed', 'refused')),
  at               timestamptz not null,
  primary key (organisation_id, actor_id)
);
create unique index applicant_linked_once on register.applicant_link (organisation_id) where state = 'confirmed';
create index applicant_link_actor on register.applicant_link (actor_id);

-- Somebody who holds a claim or a survey link asks to see the company's pages.
create table register.access_request (
  id        uuid primary key,
  actor_id  uuid not null references register.actor (id),
  name      text not null,
  email     text not null check (email = lower(email)),
  origin    text not null check (origin in ('claim', 'survey')),
  state     text not null check (state in ('waiting', 'accepted', 'refused')),
  at        timestamptz not null
);
create unique index access_requested_once on register.access_request (actor_id, email) where state = 'waiting';

-- A contact's new address replaces the old one wherever the company's mail is sent from, whichever page or import changed it.
create function register.follow_contact_address() returns trigger language plpgsql as $$
declare
  profiles uuid[] := array(select id from register.actor
    where id = register.survivor(new.actor_id) or survivor_id = register.survivor(new.actor_id));
begin
  update register.membership set email = new.email, name = case when name = old.name then new.name else name end
  where actor_id = any(profiles) and email = old.email;
  update outreach.application set contact_email = new.email where actor_id = any(profiles) and contact_email = old.email;
  return null;
end $$;
create trigger contact_address_followed after update of email on register.contact
  for each row when (old.email <> new.email) execute function register.follow_contact_address();

-- An account's new address becomes that of its contact, in the companies where it has a role.
create function register.follow_account_address() returns trigger language plpgsql as $$
begin
  update register.contact as c set email = new.email
  where email = old.email and deleted_at is null
    and register.survivor(actor_id) in (
      select register.survivor(coalesce(l.actor_id, m.organisation_id)) from people.mandate as m
      left join register.applicant_link as l on l.organisation_id = m.organisation_id and l.state = 'confirmed'
      where m.person_id = new.id)
    and not exists (select from register.contact where actor_id = c.actor_id and email = new.email and deleted_at is null);
  return null;
end $$;
create trigger account_address_followed after update of email on people.person
  for each row when (old.email <> new.email) execute function register.follow_account_address();

-- A session that lasts 30 days. Only a company's people have one.
alter table people.session add column extended boolean not null default false;

select journal.seal_table('register.applicant_link', 'mutable', 'at', 'organisation_id, actor_id, state');
select journal.seal_existing();
