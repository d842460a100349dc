-- What the manager chose to give in a call, when it is less than its budget or its places.
create table jury.allocation (
  subject  text primary key,
  -- Cents or places, earlier decisions included.
  total    bigint not null check (total >= 0)
);

select journal.seal_table('jury.allocation', 'mutable', 'subject', 'total');
select journal.seal_existing();
