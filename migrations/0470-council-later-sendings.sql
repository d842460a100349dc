-- A convocation is sent again to a corrected address: a seat may have several sendings, and the latest one counts.
alter table council.convocation_sending drop constraint sending_once;
alter table council.convocation_sending add constraint sending_once unique (convocation_id, seat_id, at);
