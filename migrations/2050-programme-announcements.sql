-- The slug of the call whose labels a post announces. Such a post is the programme office's, even on a territory's site.
alter table site.post add column label_call text;

select journal.seal_table('site.post#2050', 'mutable', 'id', 'label_call');
select journal.seal_existing();
