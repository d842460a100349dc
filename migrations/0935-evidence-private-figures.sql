-- A dossier's « Saisir un chiffre » used to record a public figure of the territory. Such a figure now stays in its dossier.
-- Nothing recorded where a figure was typed, so this takes those that their author chose within a quarter of an hour, for a dossier
-- that is still private. One that was corrected on the territory's own pages stays public.
create table evidence.private_figure (
  figure_id  uuid primary key references evidence.figure (id)
);

insert into evidence.private_figure
select distinct figure.id
from label.figure_choice as choice
join label.candidature on candidature.id = choice.candidature_id
join evidence.figure on figure.id = choice.figure_id
where candidature.standing = 'real'
  and (candidature.known_from = 'never' or not exists (select from label.deposit where candidature_id = candidature.id))
  and figure.added_by = 'person/' || choice.edited_by
  and figure.added_at >= candidature.added_at
  and choice.edited_at between figure.added_at and figure.added_at + interval '15 minutes'
  and figure.replaces is null
  and not exists (select from evidence.figure as newer where newer.replaces = figure.id);

create trigger private_figure_only_added before update or delete or truncate on evidence.private_figure
  for each statement execute function journal.refuse_change();

select journal.seal_table('evidence.private_figure', 'append-only', 'figure_id', '');
select journal.seal_existing();
