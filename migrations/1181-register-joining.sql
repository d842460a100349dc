-- The membership that a request from the public form « Devenir adhérent » asks for.
alter table register.submission add column membership jsonb;

-- What the company was last told of its membership. Nothing is sent about what was recorded before this column.
-- Changing the type fills it without an update, which would touch the sealed rows.
alter table register.membership add column announced text;
alter table register.membership alter column announced type text using case when paid then 'paid' else 'member' end;
alter table register.membership
  alter column announced set default 'nothing',
  alter column announced set not null,
  add constraint membership_announced check (announced in ('nothing', 'member', 'paid'));

-- It names no person, and outlives its membership. `document` is the PDF's content as it was issued.
create table register.dues_receipt (
  id             uuid primary key,
  territory_id   uuid not null references people.organisation (id),
  number         integer not null check (number > 0),
  membership_id  uuid not null,
  actor_id       uuid not null references register.actor (id),
  year           integer not null,
  cents          bigint not null check (cents > 0),
  document       text not null,
  at             timestamptz not null,
  constraint receipt_number_once unique (territory_id, number)
);
create index dues_receipt_of_membership on register.dues_receipt (membership_id);
create trigger dues_receipt_only_added before update or delete or truncate on register.dues_receipt
  for each statement execute function journal.refuse_change();

select journal.seal_table('register.dues_receipt', 'append-only', 'id', 'territory_id, number, membership_id, actor_id, year, cents, document, at');
select journal.seal_existing();
