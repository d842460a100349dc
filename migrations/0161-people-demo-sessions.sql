-- A demo session was opened without proof of identity, and a demo link was readable in the visible outbox. Both work only
-- in demo mode, and only for a demo account.
alter table people.session add column demo boolean not null default false;
alter table people.sign_in_link add column demo boolean not null default false;
-- A confidential message never appears in the visible outbox.
alter table people.outbox_message add column confidential boolean not null default false;

-- Until now, an example instance showed every message that no mail server had been given.
update people.sign_in_link as link set demo = true
from people.person as person, people.outbox_message as message
where exists (select from totem.instance where content = 'example')
  and person.id = link.person_id and message.recipient = person.email
  and message.created_at = link.created_at and message.useful_until = link.expires_at and message.state <> 'sent';

update people.session as session set demo = true
where exists (select from people.person where id = session.person_id and standing = 'fictitious')
  or exists (
    select from people.sign_in_link as link join people.sign_in_link_use as used using (token_hash)
    where link.demo and link.person_id = session.person_id and used.used_at = session.created_at);
