-- A public funder's accountant pays on a certificate: its envelope needs no account.
alter table funding.envelope alter column iban drop not null;

-- The last row counts; without one, the envelope pays by transfer. An `iban` replaces the envelope's own.
create table funding.payment_method (
  seq          bigint generated always as identity primary key,
  envelope_id  uuid not null references funding.envelope (id),
  method       text not null check (method in ('transfer', 'certificate')),
  iban         text,
  at           timestamptz not null
);

-- The highest version counts. `content` holds the signatory, figures and documents of that day, so that the PDF does not change.
create table funding.certificate (
  order_id  uuid not null references funding.approval (order_id),
  version   integer not null check (version > 0),
  content   jsonb not null,
  on_day    date not null,
  at        timestamptz not null,
  primary key (order_id, version)
);

-- The funder's « mandat de paiement » for a certificate. The highest version counts: a correction or a rejection is one more row.
create table funding.payment_mandate (
  order_id     uuid not null references funding.approval (order_id),
  version      integer not null check (version > 0),
  number       text check (number <> ''),
  issued_on    date,
  rejected_on  date,
  reason       text,
  at           timestamptz not null,
  primary key (order_id, version),
  -- A certificate may be rejected before it has a mandate.
  check ((number is null) = (issued_on is null) and (rejected_on is null) = (reason is null) and num_nonnulls(number, reason) > 0)
);

-- An order goes to the bank or to the accountant, never to both: it would be paid twice.
create function funding.check_sent_once() returns trigger language plpgsql as $$
begin
  perform from funding.envelope where id = (select envelope_id from funding.entry where id = new.order_id) for no key update;
  if tg_table_name = 'certificate' and exists (select from funding.sending where order_id = new.order_id)
    or tg_table_name = 'sending' and exists (select from funding.certificate where order_id = new.order_id)
    then raise exception 'ALREADY_SENT'; end if;
  return new;
end $$;
create trigger sent_once before insert on funding.certificate for each row execute function funding.check_sent_once();
create trigger sent_once before insert on funding.sending for each row execute function funding.check_sent_once();

do $$
declare name text;
begin
  foreach name in array array['payment_method', 'certificate', 'payment_mandate'] loop
    execute format('create trigger only_added before update or delete or truncate on funding.%I
      for each statement execute function journal.refuse_change()', name);
  end loop;
end $$;

select journal.seal_table('funding.payment_method', 'append-only', 'seq', 'envelope_id, method, iban, at');
select journal.seal_table('funding.certificate', 'append-only', 'order_id, version', 'content, on_day, at');
select journal.seal_table('funding.payment_mandate', 'append-only', 'order_id, version', 'number, issued_on, rejected_on, reason, at');
select journal.seal_existing();
