-- The agenda and speakers with which each rehearsal of an assembly starts.
create table council.rehearsal_plan (
  assembly_id  uuid primary key references council.assembly (id),
  items        jsonb not null
);

-- Until now the plan was in the code. It is read back from the example's first rehearsal, where the planned rows have
-- name-based ids (version 8) and those added while playing it have not.
insert into council.rehearsal_plan (assembly_id, items)
select s.assembly_id, jsonb_agg(jsonb_build_object(
  'title', jsonb_build_object('fr', i.title_fr, 'en', i.title_en),
  'object', i.object, 'subject', i.subject, 'rapporteur', i.rapporteur,
  'speeches', (
    select coalesce(jsonb_agg(
      jsonb_build_object('kind', v.kind, 'groupRank', g.rank, 'speaker', v.speaker, 'quotaS', v.quota_s) order by v.rank), '[]')
    from council.intervention v left join council.political_group g on g.id = v.group_id
    where v.item_id = i.id and substr(v.id::text, 15, 1) = '8')) order by i.rank)
from council.sitting s join council.item i on i.sitting_id = s.id
where s.slug = 'repetition' and substr(i.id::text, 15, 1) = '8'
group by s.assembly_id;
