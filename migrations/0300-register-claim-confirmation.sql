-- The team says whether the holder of a claim link speaks for the actor. The latest row counts, and overrides the website's domain.
-- The journal has the authors.
create table register.claim_confirmation (
  seq        bigint generated always as identity primary key,
  claim_id   uuid not null references register.claim (id),
  confirmed  boolean not null,
  at         timestamptz not null
);
create index claim_confirmation_claim on register.claim_confirmation (claim_id, seq);
create trigger claim_confirmation_only_added before update or delete or truncate on register.claim_confirmation
  for each statement execute function journal.refuse_change();

select journal.seal_table('register.claim_confirmation', 'append-only', 'seq', 'claim_id, confirmed, at');
select journal.seal_existing();
