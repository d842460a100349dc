-- A team lets a council know of its draft, so that the council can put it on an agenda before it is filed.
create table label.council_request (
  candidature_id   uuid not null references label.candidature (id),
  organisation_id  uuid not null,
  at               timestamptz not null,
  person_id        uuid not null,
  mandate_id       uuid not null,
  constraint council_request_once primary key (candidature_id, organisation_id)
);
create trigger council_request_only_added before update or delete or truncate on label.council_request
  for each statement execute function journal.refuse_change();
