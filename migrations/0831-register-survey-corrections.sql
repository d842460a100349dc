-- Once the team has corrected an answer, `original` holds the `answers` and `confidential` that the company sent.
alter table register.survey_answer
  add column original      jsonb,
  add column corrected_at  timestamptz,
  add column corrected_by  uuid references people.mandate (id),
  add constraint survey_answer_correction check (num_nulls(original, corrected_at, corrected_by) in (0, 3));

-- `sent_at` is also set by a download of the links, which must not count as a mail.
alter table register.survey_invitation add column mailed boolean not null default false;
update register.survey_invitation set mailed = true where message_id is not null;
