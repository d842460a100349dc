-- The file of each issued document, in each language and format. The bytes are in the file store.
create table people.issued_document (
  id uuid primary key,
  kind text not null,
  record text not null,
  variant text not null,
  -- Empty for a document that exists in one language.
  lang text not null check (lang in ('fr', 'en', '')),
  format text not null check (format in ('pdf', 'docx', 'rtf')),
  -- Null once a discarded file has been removed.
  sha256 text check (sha256 ~ '^[0-9a-f]{64}$'),
  bytes integer not null,
  -- The people, signatories and jurors whose names the file prints.
  name_ids uuid[] not null,
  stored_at timestamptz not null,
  -- Set when one of those names has been erased.
  discarded_at timestamptz,
  check (sha256 is not null or discarded_at is not null)
);

create unique index issued_document_once on people.issued_document (kind, record, variant, lang, format)
  where discarded_at is null;
create index issued_document_discarded on people.issued_document (kind, record) where discarded_at is not null;
create index issued_document_with_names on people.issued_document (kind) where name_ids <> '{}';

-- The zone in which a filed version prints its day and its hour. Null for earlier versions.
alter table label.deposit add column time_zone text;

select journal.seal_table('label.deposit#4', 'append-only', 'id', 'time_zone');
select journal.seal_existing();
