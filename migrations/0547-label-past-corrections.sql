-- The steps of every candidature, with the corrections of past ones and without those withdrawn.
create view label.corrected_transition as
select original.id, original.candidature_id, original.number, step.from_state, step.event, step.to_state, step.actor, step.at,
  step.known_date, step.date_fr, step.date_en, step.basis_fr, step.basis_en, step.mark, step.sources, step.details,
  step.person_id, step.mandate_id
from label.candidature_transition as original
left join evidence.latest_correction as correction
  on correction.kind = 'label/step' and correction.record_id = original.candidature_id::text || '/' || original.number::text
cross join lateral jsonb_populate_record(original, coalesce(correction.content, '{}')) as step
where correction.action is distinct from 'withdrawn';

-- A spreadsheet of past labels.
create table label.past_import (
  id           uuid primary key,
  state        text not null check (state in ('draft', 'applied', 'undone', 'abandoned')),
  file_name    text not null,
  file_sha256  text not null,
  -- The file in base 64, kept only while the import is a draft.
  file         text check ((file is not null) = (state = 'draft')),
  source       jsonb not null,
  choices      jsonb,
  -- The slugs of the candidatures that it added.
  added        jsonb not null default '[]',
  at           timestamptz not null
);

select journal.seal_table('label.past_import', 'mutable', 'id', 'state, file_name, file_sha256, source, choices, added, at');
select journal.seal_existing();
