-- Three kinds of source change how their values are read. Earlier releases knew them by the title that they gave them.
alter table register.source add column origin text check (origin in ('declaration', 'request', 'inference'));

update register.source set origin = known.origin
from (values
  ('Déclaration de l’acteur', 'declaration'),
  ('Demande d’ajout de l’entreprise', 'request'),
  ('Déduction à partir des mots-clés', 'inference')
) as known (title, origin)
where source.title = known.title;

select journal.seal_table('register.source#2', 'mutable', 'id', 'origin');
select journal.seal_existing();
