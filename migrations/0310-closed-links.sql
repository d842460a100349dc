-- Personal links that an erasure closed. Their own rows are append-only or sealed, and stay.
create table people.closed_link (
  token_hash  text primary key
);

-- Whom a reading link was sent to. The name is kept here rather than in the sealed link, whose hash would confirm a guess after
-- an erasure. Older links have theirs in label.reading_link.reader.
create table label.reading_recipient (
  link_id     uuid primary key references label.reading_link (id),
  message_id  uuid not null,
  reader      text check (length(btrim(reader)) between 1 and 200)
);

-- A link and its message were written with the same two instants.
insert into label.reading_recipient (link_id, message_id)
select distinct on (link.id) link.id, message.id
from label.reading_link as link
join people.outbox_message as message on message.created_at = link.at and message.useful_until = link.expires_at
order by link.id, message.erased_at nulls last;

-- The links of people who were erased before this table existed.
insert into people.closed_link (token_hash)
select link.token_hash from label.reading_link as link
join label.reading_recipient as recipient on recipient.link_id = link.id
join people.outbox_message as message on message.id = recipient.message_id
where message.erased_at < link.expires_at
union
select link.token_hash from label.letter_link as link
join label.letter_invitation as invitation on invitation.id = link.invitation_id
where invitation.recipient_email is null
union
select sending.link_hash from council.convocation_sending as sending
join people.person as person on person.id = sending.person_id
where sending.link_hash is not null and sending.at <= person.erased_at
union
-- Without an erasure, a claimant's address is forgotten only once the link has expired unused or everything is answered.
select claim.token_hash from register.claim as claim
left join register.correction as correction on correction.claim_id = claim.id
where not exists (select from register.claim_contact where claim_id = claim.id)
  and (
    (correction.id is null and claim.expires_at > (select max(at) from journal.entry))
    or (correction.id is not null
      and not exists (select from register.correction_answer where correction_id = correction.id))
    or exists (select from register.waiting_fact_request where claim_id = claim.id));
