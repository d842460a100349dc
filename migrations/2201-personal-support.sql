-- A person's support in their own name is an offer that needs no review: confirming its address counts it.
alter table label.letter_offer
  add column supporter_hash text,
  drop constraint letter_offer_state_check,
  add constraint letter_offer_state_check check (state in ('unconfirmed', 'waiting', 'accepted', 'declined', 'counted'));
create unique index letter_offer_supporter_once on label.letter_offer (candidature_id, supporter_hash) where state = 'counted';

-- The count outlives the offers, which expire. Null until somebody has confirmed.
alter table label.announcement add column personal_supporters integer check (personal_supporters >= 0);

select journal.seal_table('label.announcement#2201', 'mutable', 'candidature_id', 'personal_supporters');
select journal.seal_existing();
