-- A request whose mail failed is found by its record, and an introduction then goes back to the team.
create index outbox_about on people.outbox_message using gin (about jsonb_path_ops) where about is not null;

alter table register.introduction
  drop constraint introduction_held_check,
  add constraint introduction_held_check check (held in ('approval', 'no_contact', 'company_limit', 'repeated', 'undelivered'));
