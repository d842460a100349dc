-- A thread that the applicant starts.
alter table intake.request drop constraint request_reason_check,
  add constraint request_reason_check
    check (reason in ('question', 'incorrect', 'incomplete', 'outdated', 'missing', 'recommendation', 'message'));
alter table funding.request drop constraint request_reason_check,
  add constraint request_reason_check
    check (reason in ('question', 'incorrect', 'incomplete', 'outdated', 'missing', 'message'));

-- The holders of a draft who were reminded that its call closes, so that each is reminded once. `call` is the call's key.
create table intake.draft_reminder (
  call             text not null,
  organisation_id  uuid not null,
  constraint draft_reminded_once primary key (call, organisation_id)
);
