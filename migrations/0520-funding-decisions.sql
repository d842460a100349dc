-- A letter, an agreement or an amendment as it was issued. Its files are drawn from `content`, under the letterhead that the
-- organisation had at `at`.
create table funding.document (
  id               uuid primary key,
  seq              bigint generated always as identity,
  application_id   uuid not null references funding.decision (application_id),
  kind             text not null check (kind in ('award_letter', 'refusal_letter', 'agreement', 'amendment')),
  number           integer check ((number is null) = (kind <> 'amendment')),
  organisation_id  uuid references people.organisation (id),
  content          jsonb not null,
  on_day           date not null,
  at               timestamptz not null
);
create index document_application on funding.document (application_id);

-- A signed agreement that the beneficiary sent. An award accepted before this table existed has no row, and needs no review.
create table funding.signed_copy (
  application_id  uuid not null references funding.agreement (application_id),
  number          integer not null check (number > 0),
  on_day          date not null,
  at              timestamptz not null,
  primary key (application_id, number)
);

-- The last review of a copy counts. `reopened` withdraws the one before it.
create table funding.signed_copy_review (
  application_id  uuid not null,
  number          integer not null,
  rank            integer not null check (rank > 0),
  outcome         text not null check (outcome in ('accepted', 'rejected', 'reopened')),
  reasons         text check (reasons is not null or outcome = 'accepted'),
  on_day          date not null,
  at              timestamptz not null,
  primary key (application_id, number, rank),
  foreign key (application_id, number) references funding.signed_copy (application_id, number)
);

create table funding.letter_template (
  id               uuid primary key,
  organisation_id  uuid not null references people.organisation (id),
  kind             text not null check (kind in ('award', 'refusal')),
  lang             text not null check (lang in ('fr', 'en')),
  title            text not null,
  body             text not null,
  constraint letter_template_title_once unique (organisation_id, kind, title)
);

-- What became of each application of a bulk decision. The decisions themselves are in funding.decision.
create table funding.bulk_decision (
  id               uuid primary key,
  key              text not null unique,
  organisation_id  uuid not null references people.organisation (id),
  kind             text not null check (kind in ('award', 'refusal')),
  results          jsonb not null,
  at               timestamptz not null
);

create trigger document_only_added before update or delete or truncate on funding.document
  for each statement execute function journal.refuse_change();
create trigger signed_copy_only_added before update or delete or truncate on funding.signed_copy
  for each statement execute function journal.refuse_change();
create trigger signed_copy_review_only_added before update or delete or truncate on funding.signed_copy_review
  for each statement execute function journal.refuse_change();
create trigger bulk_decision_only_added before update or delete or truncate on funding.bulk_decision
  for each statement execute function journal.refuse_change();

select journal.seal_table('funding.document', 'append-only', 'id', 'seq, application_id, kind, number, organisation_id, content, on_day, at');
select journal.seal_table('funding.signed_copy', 'append-only', 'application_id, number', 'on_day, at');
select journal.seal_table('funding.signed_copy_review', 'append-only', 'application_id, number, rank', 'outcome, reasons, on_day, at');
select journal.seal_table('funding.letter_template', 'mutable', 'id', 'organisation_id, kind, lang, title, body');
select journal.seal_table('funding.bulk_decision', 'append-only', 'id', 'key, organisation_id, kind, results, at');
select journal.seal_existing();
