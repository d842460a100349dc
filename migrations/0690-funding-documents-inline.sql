-- A letter or an agreement is a few kilobytes. Compressing it, then reading it back for its seal, held the envelope's lock
-- longer than writing it.
alter table funding.document set (toast_tuple_target = 8160);
