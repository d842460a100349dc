-- Null is syntax 1. In syntax 2, an answer has tables, pictures or data blocks.
alter table label.answer add column syntax smallint check (syntax = 2);
alter table label.answer_revision add column syntax smallint check (syntax = 2);

-- What a dossier's answers refer to by an id: its pictures, and the data blocks that came with an import. Also its cover.
create table label.dossier_asset (
  candidature_id  uuid not null references label.candidature (id),
  kind            text not null check (kind in ('image', 'block', 'cover', 'branding')),
  id              text not null,
  content         jsonb not null,
  constraint dossier_asset_once primary key (candidature_id, kind, id)
);

-- The colour, the logo and the pictures of maps with which a filed version is drawn. They are not in its hash.
alter table label.deposit add column look jsonb;

select journal.seal_table('label.answer#2', 'mutable', 'candidature_id, question', 'syntax');
select journal.seal_table('label.answer_revision#2', 'append-only', 'candidature_id, question, version', 'syntax');
select journal.seal_table('label.dossier_asset', 'mutable', 'candidature_id, kind, id', 'content');
select journal.seal_table('label.deposit#3', 'append-only', 'id', 'look');
select journal.seal_existing();
