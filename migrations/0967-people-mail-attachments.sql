-- The text of a document that is drawn as a PDF when the message leaves. It is removed with the message's body.
alter table people.outbox_message add column attachment jsonb;

-- As for `funding.document`: compressing a letter of a few kilobytes would hold the envelope's lock longer than writing it.
alter table people.outbox_message set (toast_tuple_target = 8160);
