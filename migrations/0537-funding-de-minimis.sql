-- Why a manager counts less de minimis aid than the same legal unit declared in another application. The last row counts.
create table funding.de_minimis_check (
  seq             bigint generated always as identity primary key,
  application_id  uuid not null references funding.application (id),
  -- The highest declaration that the reason explains.
  highest_cents   bigint not null check (highest_cents >= 0),
  counted_cents   bigint not null check (counted_cents >= 0),
  reason          text not null check (reason <> ''),
  on_day          date not null,
  at              timestamptz not null
);
create index de_minimis_check_application on funding.de_minimis_check (application_id);
create trigger only_added before update or delete or truncate on funding.de_minimis_check
  for each statement execute function journal.refuse_change();

-- An award that was declared to the de minimis register, with its amount at that time.
create table funding.de_minimis_declaration (
  application_id  uuid primary key references funding.decision (application_id),
  declared_on     date not null,
  aid_number      text constraint aid_number_once unique check (aid_number <> ''),
  cents           bigint not null check (cents >= 0),
  at              timestamptz not null
);

select journal.seal_table('funding.de_minimis_check', 'append-only', 'seq', 'application_id, highest_cents, counted_cents, reason, on_day, at');
select journal.seal_table('funding.de_minimis_declaration', 'mutable', 'application_id', 'declared_on, aid_number, cents, at');
select journal.seal_existing();
