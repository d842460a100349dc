-- A dossier is written on a territory's own site, and uploaded on the programme office's as a signed file.

-- On the territory's site: the office's call that a dossier answers, and the earlier dossier whose label it renews.
alter table label.external_call
  add column office_url    text,
  add column call_slug     text,
  add column call_version  integer,
  -- The id of that version on the office's site. Two offices may use one slug.
  add column call_id       uuid,
  add column renews        uuid references label.candidature (id);

-- On the office's site. The uploaded files are withdrawn pieces of `label/import/<id>`, so they expire unless a draft takes them.
create table label.dossier_import (
  id               uuid primary key,
  organisation_id  uuid not null,
  state            text not null check (state in ('uploaded', 'applied')),
  call_slug        text not null,
  -- The ids of the dossier and of the territory on the site that signed the file.
  home_id          uuid not null,
  territory_id     uuid not null,
  site_url         text not null,
  public_key       text not null,
  -- Whether the office had confirmed that key.
  is_confirmed     boolean not null,
  exported_at      timestamptz not null,
  candidature_id   uuid references label.candidature (id),
  -- What the import replaced, and what had no place in the call.
  report           jsonb,
  applied_at       timestamptz,
  at               timestamptz not null,
  person_id        uuid not null,
  mandate_id       uuid not null,
  check (num_nonnulls(candidature_id, report, applied_at) = case state when 'applied' then 3 else 0 end)
);
create index dossier_import_organisation on label.dossier_import (organisation_id);

-- For a letter that was signed on another site: its address, and the ids that the letter's hash covers.
alter table label.letter add column origin jsonb;

-- A vote that was held in Totem on another site has a page there, and no signed PDF.
alter table council.outside_vote alter column piece_id drop not null;

select journal.seal_table('label.external_call#3', 'mutable', 'candidature_id', 'office_url, call_slug, call_version, call_id, renews');
select journal.seal_table('label.letter#2', 'append-only', 'id', 'origin');
select journal.seal_table('label.dossier_import', 'mutable', 'id', 'organisation_id, state, call_slug, home_id, territory_id, site_url, public_key, is_confirmed, exported_at, candidature_id, report, applied_at, at, person_id, mandate_id');
select journal.seal_existing();
