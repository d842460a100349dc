-- In words, such as « Gratuit pour les adhérents ».
alter table events.event add column price text;

select journal.seal_table('events.event#3', 'mutable', 'id', 'price');
select journal.seal_existing();
