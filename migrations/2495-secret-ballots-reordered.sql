-- A secret ballot is written in the same transaction as its voter, so their system columns and the order of their rows
-- match. When the vote ends, its ballots are written again together, with new keys and in the order of those keys.
drop trigger secret_ballot_only_added on council.secret_ballot;

-- Past ballots keep their random keys, which are sealed. `truncate` also removes the file that held them.
create temporary table stored_ballot as select id, vote_id, choice, candidacy_id from council.secret_ballot;
truncate council.secret_ballot;
insert into council.secret_ballot (id, vote_id, choice, candidacy_id) select * from stored_ballot order by id;
drop table stored_ballot;

create trigger secret_ballot_only_added before delete or update or truncate on council.secret_ballot
  for each statement when (pg_trigger_depth() = 0) execute function journal.refuse_change();

create function council.reorder_secret_ballots() returns trigger language plpgsql as $$
begin
  with taken as (delete from council.secret_ballot where vote_id = new.id returning choice, candidacy_id)
  insert into council.secret_ballot (id, vote_id, choice, candidacy_id)
  select gen_random_uuid(), new.id, choice, candidacy_id from taken order by 1;
  return null;
end $$;

-- The ballots are sealed afterwards, with the count.
create trigger secret_vote_ended after update of state on council.vote
  for each row when (new.mode = 'secret' and old.state = 'open' and new.state <> 'open')
  execute function council.reorder_secret_ballots();
