-- A row stays on the profile where it was entered: reads follow merges, and a separation has nothing to move.
create table register.membership (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  year          integer not null check (year between 1990 and 2199),
  -- The same for one member in every year, so that renewals can still be counted after an erasure.
  holder        uuid not null,
  actor_id      uuid references register.actor (id),
  -- The name of an organisation that is not in the directory.
  organisation  text,
  name          text,
  email         text check (email = lower(email)),
  category      text,
  dues_cents    bigint check (dues_cents >= 0),
  paid          boolean not null,
  deleted_at    timestamptz,
  -- The last import or bulk action, and the values that undo it: null if it added the row.
  change_id     uuid,
  earlier       jsonb
);
create unique index membership_once on register.membership (territory_id, year, holder) where deleted_at is null;
create index membership_actor on register.membership (actor_id);
create index membership_holder on register.membership (holder);

-- The year whose members the public sees. Without a row, it sees none.
create table register.membership_display (
  territory_id  uuid primary key references people.organisation (id),
  year          integer not null
);

create view register.public_member as
  select distinct coalesce(a.survivor_id, a.id) as actor_id, m.year
  from register.membership as m
  join register.membership_display using (territory_id, year)
  join register.actor as a on a.id = m.actor_id
  where m.deleted_at is null;

select journal.seal_table('register.membership', 'mutable', 'id', 'territory_id, year, holder, actor_id, category, dues_cents, paid, deleted_at, change_id, earlier');
select journal.seal_table('register.membership_display', 'mutable', 'territory_id', 'year');
select journal.seal_existing();
