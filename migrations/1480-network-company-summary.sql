-- What the company does, in French and English, as its territory publishes it. Null where it sends none.
alter table network.company add column summary jsonb;
