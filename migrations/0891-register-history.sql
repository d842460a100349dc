-- Each change's cells by organisation. One change may hold cells of the whole register, and a history reads one organisation's.
create table register.actor_change (
  change_id  uuid not null references register.change (id) on delete cascade,
  actor_id   uuid not null,
  cells      jsonb not null,
  primary key (change_id, actor_id)
);
create index actor_change_actor on register.actor_change (actor_id);

insert into register.actor_change (change_id, actor_id, cells)
  select id, (cell ->> 'actorId')::uuid, jsonb_agg(cell) from register.change, jsonb_array_elements(cells) as cell group by 1, 2;

-- A registration is an organisation's if it has a contact's address or the organisation's name.
create index registration_address on events.registration (email);
create index registration_organisation on events.registration (register.plain(organisation));

create index introduction_actor on register.introduction (actor_id);
