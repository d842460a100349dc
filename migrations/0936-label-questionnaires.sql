-- What a team has typed in its call's questionnaire, unchecked, with the questions and the language under which it typed.
create table label.questionnaire_draft (
  candidature_id  uuid primary key references label.candidature (id),
  content         jsonb not null,
  edited_by       uuid not null,
  edited_at       timestamptz not null
);

select journal.seal_table('label.questionnaire_draft', 'mutable', 'candidature_id', 'content, edited_by, edited_at');
select journal.seal_existing();
