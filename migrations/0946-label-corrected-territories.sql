-- Where a candidature applies today: the places of its latest correction that names some, or else those of its opening.
create view label.standing_territory as
  select candidature_id, kind, code from label.candidature_territory as opened
  where not exists (
    select from evidence.latest_correction as latest
    where latest.kind = 'label/candidature' and latest.record_id = opened.candidature_id::text
      and latest.content -> 'corrected_territories' is not null)
  union all
  select candidature.id, place.kind, place.code
  from label.candidature
  join evidence.latest_correction as latest on latest.kind = 'label/candidature' and latest.record_id = candidature.id::text
  cross join jsonb_to_recordset(latest.content -> 'corrected_territories') as place (kind text, code text);
