-- The text of a document that is drawn as a PDF when the message leaves. It is removed with the message's body.
alter table people.outbox_message add column attachment jsonb;
