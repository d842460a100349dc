-- Asking for paid money back: a notice, replies, a claim, then the ledger entries that settle it.
create table funding.recovery (
  id              uuid primary key,
  application_id  uuid not null references funding.agreement (application_id),
  number          integer not null check (number > 0),
  cents           funding.cents not null,
  grounds         text not null,
  reply_until     date not null,
  on_day          date not null,
  at              timestamptz not null,
  unique (application_id, number)
);

create table funding.recovery_reply (
  id           uuid primary key,
  seq          bigint generated always as identity,
  recovery_id  uuid not null references funding.recovery (id),
  said         text not null,
  -- Received outside Totem, and typed in by the manager.
  is_copied    boolean not null,
  on_day       date not null,
  at           timestamptz not null
);
create index recovery_reply_recovery on funding.recovery_reply (recovery_id);

-- The decision and its titre de recette. A correction is a further version.
create table funding.recovery_claim (
  recovery_id  uuid not null references funding.recovery (id),
  version      integer not null check (version > 0),
  cents        funding.cents not null,
  reference    text not null,
  grounds      text not null,
  calculation  text not null,
  appeal       text not null,
  capacity     text not null,
  due_on       date not null,
  on_day       date not null,
  at           timestamptz not null,
  primary key (recovery_id, version)
);

create table funding.recovery_abandonment (
  recovery_id  uuid primary key references funding.recovery (id),
  reasons      text not null,
  on_day       date not null,
  at           timestamptz not null
);

-- A receipt or a write-off set against a claim. Once reversed it counts for nothing.
create table funding.recovery_entry (
  entry_id     uuid primary key references funding.entry (id),
  recovery_id  uuid not null references funding.recovery (id)
);
create index recovery_entry_recovery on funding.recovery_entry (recovery_id);

-- The last row counts. Without `published_on`, it withdraws a mistaken one.
create table funding.insolvency (
  seq             bigint generated always as identity primary key,
  application_id  uuid not null references funding.agreement (application_id),
  published_on    date,
  declared_on     date check (declared_on is null or published_on is not null),
  on_day          date not null,
  at              timestamptz not null
);
create index insolvency_application on funding.insolvency (application_id);

create function funding.check_recovery() returns trigger language plpgsql as $$
declare notice funding.recovery; claim funding.recovery_claim; settled bigint;
begin
  select * into notice from funding.recovery where id = new.recovery_id;
  perform from funding.envelope where id = (select envelope_id from funding.decision where application_id = notice.application_id) for no key update;
  select * into claim from funding.recovery_claim where recovery_id = notice.id order by version desc limit 1;
  if claim.on_day <= notice.reply_until and not exists (select from funding.recovery_reply where recovery_id = notice.id)
    then raise exception 'REPLY_AWAITED'; end if;
  if claim.cents > notice.cents then raise exception 'OVER_NOTICE'; end if;
  if exists (
    select from funding.recovery_entry join funding.entry on id = entry_id
    where recovery_id = notice.id
      and (award_id is distinct from notice.application_id or kind not in ('repayment', 'write_off') or reverses is not null)
  ) then raise exception 'NOT_A_RECEIPT'; end if;
  select sum(cents) into settled from funding.recovery_entry join funding.entry on id = entry_id
  where recovery_id = notice.id and not exists (select from funding.entry as other where other.reverses = entry.id);
  if settled > coalesce(claim.cents, 0) or settled > 0 and exists (select from funding.recovery_abandonment where recovery_id = notice.id)
    then raise exception 'OVER_CLAIM'; end if;
  return null;
end $$;

do $$
declare name text;
begin
  foreach name in array array['recovery_claim', 'recovery_abandonment', 'recovery_entry'] loop
    execute format('create trigger recovery_holds after insert on funding.%I for each row execute function funding.check_recovery()', name);
  end loop;
  foreach name in array array['recovery', 'recovery_reply', 'recovery_claim', 'recovery_abandonment', 'recovery_entry', 'insolvency'] loop
    execute format('create trigger only_added before update or delete or truncate on funding.%I
      for each statement execute function journal.refuse_change()', name);
  end loop;
end $$;

select journal.seal_table('funding.recovery', 'append-only', 'id', 'application_id, number, cents, grounds, reply_until, on_day, at');
select journal.seal_table('funding.recovery_reply', 'append-only', 'id', 'seq, recovery_id, said, is_copied, on_day, at');
select journal.seal_table('funding.recovery_claim', 'append-only', 'recovery_id, version', 'cents, reference, grounds, calculation, appeal, capacity, due_on, on_day, at');
select journal.seal_table('funding.recovery_abandonment', 'append-only', 'recovery_id', 'reasons, on_day, at');
select journal.seal_table('funding.recovery_entry', 'append-only', 'entry_id', 'recovery_id');
select journal.seal_table('funding.insolvency', 'append-only', 'seq', 'application_id, published_on, declared_on, on_day, at');
select journal.seal_existing();
