-- Every kind of call takes sign-ups. `call` is the call's key, as in intake.late_filing.
alter table funding.sign_up set schema intake;
alter table intake.sign_up add column call text;
update intake.sign_up set call = 'funding/call/' || call_id;
alter table intake.sign_up
  alter column call set not null,
  drop column call_id,
  -- A territory has no SIRET.
  drop constraint sign_up_check,
  add constraint sign_up_invitation_has_no_siret check (siret is null or organisation_id is null),
  -- Once it has created an organisation, the row keeps only that organisation, the call and the date.
  add column confirmed_at timestamptz,
  alter column token_hash drop not null,
  alter column email drop not null,
  alter column name drop not null,
  add constraint sign_up_pending_or_confirmed check (case when confirmed_at is null
    then num_nulls(token_hash, email, name) = 0
    else num_nonnulls(token_hash, email, name) = 0 and organisation_id is not null end);
