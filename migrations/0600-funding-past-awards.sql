-- Awards made before this instance, imported from a spreadsheet.

create table funding.past_import (
  id           uuid primary key,
  state        text not null check (state in ('draft', 'applied', 'undone', 'abandoned')),
  file_name    text not null,
  file_sha256  text not null,
  -- The file in base 64, kept only while the import is a draft.
  file         text check ((file is not null) = (state = 'draft')),
  -- Its envelope.
  source       jsonb not null,
  choices      jsonb,
  -- The ids of the awards that it added.
  added        jsonb not null default '[]',
  at           timestamptz not null
);

create table funding.imported_award (
  application_id  uuid primary key references funding.decision (application_id),
  import_id       uuid not null references funding.past_import (id),
  -- The hash of what makes two rows the same award.
  key             text not null,
  -- 1, and one more each time that it is imported again after an undo.
  version         integer not null check (version > 0),
  paid_cents      bigint not null check (paid_cents >= 0),
  constraint award_imported_once unique (key, version)
);
create trigger only_added before update or delete or truncate on funding.imported_award
  for each statement execute function journal.refuse_change();

-- A payment made before the import has no report, order or bank reference here.
alter table funding.move disable trigger not_by_hand;
insert into funding.move values ('past_payment', 'committed', 'outstanding', 'own'), ('past_payment', 'credits', 'spent', 'own');
alter table funding.move enable trigger not_by_hand;

alter table funding.entry
  drop constraint entry_shape,
  add constraint entry_shape check (case
    when kind in ('authorisation', 'appropriation') then num_nonnulls(counterpart_id, award_id, tranche_id) = 0
    when kind in ('authorisation_transfer', 'appropriation_transfer') then counterpart_id is not null and num_nonnulls(award_id, tranche_id) = 0
    when kind in ('commitment', 'decommitment', 'validation', 'order', 'void', 'payment', 'past_payment')
      then counterpart_id is null and num_nonnulls(award_id, tranche_id) = 2
    when kind in ('repayment', 'interest', 'disposal', 'proceeds', 'write_off') then award_id is not null and num_nonnulls(counterpart_id, tranche_id) = 0
    else false end);

-- So it is limited to one entry, of the amount that the imported file states.
create unique index entry_past_payment_once on funding.entry (award_id) where kind = 'past_payment' and reverses is null;
create function funding.check_past_payment() returns trigger language plpgsql as $$
begin
  if not exists (select from funding.imported_award where application_id = new.award_id and paid_cents = new.cents)
    then raise exception 'FOUR_EYES'; end if;
  return new;
end $$;
create trigger past_payment_imported before insert on funding.entry
  for each row when (new.kind = 'past_payment') execute function funding.check_past_payment();

select journal.seal_table('funding.past_import', 'mutable', 'id', 'state, file_name, file_sha256, source, choices, added, at');
select journal.seal_table('funding.imported_award', 'append-only', 'application_id', 'import_id, key, version, paid_cents');
select journal.seal_existing();
