-- While a secret vote is open, the members' ballots are one encrypted value. Its key is in the file store.
alter table council.vote
  add column key_name text,
  add column encrypted_ballots text,
  add constraint vote_encrypted_with_key check ((key_name is null) = (encrypted_ballots is null)),
  add constraint vote_encrypted_while_open check (encrypted_ballots is null or state = 'open');
