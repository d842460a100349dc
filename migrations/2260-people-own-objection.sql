-- Somebody who unsubscribed, and then subscribes to one territory, still objects to the mailings of the others.
alter table people.mail_refusal
  drop constraint mail_refusal_source_check,
  add constraint mail_refusal_source_check check (source in ('person', 'team', 'import', 'api', 'mail_server'));
