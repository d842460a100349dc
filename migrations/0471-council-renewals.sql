-- A renewal gives the assembly its number of seats from a day on. `council.assembly.seats` stays the first number.
create table council.renewal (
  assembly_id      uuid not null references council.assembly (id),
  number           integer not null check (number > 0),
  starts_on        date not null,
  seats            integer not null check (seats > 0),
  -- Groups up to this rank existed before it.
  last_group_rank  integer not null,
  -- It corrects the previous renewal, which no longer counts.
  corrects         boolean not null,
  at               timestamptz not null,
  primary key (assembly_id, number)
);
create trigger renewal_only_added before update or delete or truncate on council.renewal
  for each statement execute function journal.refuse_change();

create or replace function council.refuse_seat_over_count() returns trigger language plpgsql as $$
begin
  if new.number > coalesce(
    (select seats from council.renewal where assembly_id = new.assembly_id order by number desc limit 1),
    (select seats from council.assembly where id = new.assembly_id))
  then
    raise exception 'SEAT_OVER_COUNT';
  end if;
  return new;
end $$;

-- A renewal cancels a holding by ending it on its first day. The row stays, since a convocation may refer to it.
alter table council.seat
  drop constraint seat_check,
  add constraint seat_check check (ends_on > starts_on or (ends_on = starts_on and ended_by = 'term_ended')),
  drop constraint seat_assembly_id_number_starts_on_key;
create unique index seat_assembly_id_number_starts_on_key on council.seat (assembly_id, number, starts_on)
  where ends_on is distinct from starts_on;
alter table council.substitute
  drop constraint substitute_check,
  add constraint substitute_check check (ends_on > starts_on or (ends_on = starts_on and ended_by = 'term_ended'));

-- An end is written once, except that a corrected renewal moves the ends of term from its former day to its new one.
create function council.is_moved_by_renewal(assembly uuid, former date, moved date) returns boolean language sql as $$
  select exists (
    select from council.renewal as later
    join council.renewal as earlier on earlier.assembly_id = later.assembly_id and earlier.number = later.number - 1
    where later.assembly_id = assembly and later.corrects and earlier.starts_on = former and later.starts_on = moved)
$$;

create or replace function council.refuse_seat_change() returns trigger language plpgsql as $$
begin
  if tg_op = 'UPDATE' and new.ends_on is not null
    and to_jsonb(old) - 'ends_on' - 'ended_by' = to_jsonb(new) - 'ends_on' - 'ended_by'
    and (old.ends_on is null or (old.ended_by = 'term_ended' and new.ended_by = 'term_ended'
      and council.is_moved_by_renewal(old.assembly_id, old.ends_on, new.ends_on)))
  then
    return new;
  end if;
  raise exception 'SEATS_ONLY_END';
end $$;

create or replace function council.refuse_substitute_change() returns trigger language plpgsql as $$
begin
  if tg_op = 'UPDATE' and new.ends_on is not null
    and to_jsonb(old) - 'ends_on' - 'ended_by' = to_jsonb(new) - 'ends_on' - 'ended_by'
    and (old.ends_on is null or (old.ended_by = 'term_ended' and new.ended_by = 'term_ended'
      and council.is_moved_by_renewal(old.assembly_id, old.ends_on, new.ends_on)))
  then
    return new;
  end if;
  raise exception 'SUBSTITUTES_ONLY_END';
end $$;

select journal.seal_table('council.renewal', 'append-only', 'assembly_id, number', 'starts_on, seats, last_group_rank, corrects, at');
select journal.seal_existing();
