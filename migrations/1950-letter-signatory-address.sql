-- A signatory has their own address, which is null unless it is known to be theirs. The request's is that of whoever was asked.
-- `erased_at` is null for the erasures of earlier releases, so that a restore can bring back a letter that they took for another's.
alter table label.letter_signatory
  add column email text check (email = lower(email)),
  add column erased_at timestamptz,
  add column file_deleted_at timestamptz;

-- The request went to a contact of the organisation, and holds only while they are one.
alter table label.letter_invitation add column to_contact boolean not null default false;

update label.letter_invitation as request set to_contact = true
from register.actor as asked
where asked.slug = request.actor_slug and exists (
  select from register.actor as profile join register.contact as contact on contact.actor_id = profile.id
  where register.survivor(asked.id) in (profile.id, profile.survivor_id) and (
    contact.email = request.recipient_email
    or encode(sha256(convert_to(contact.id || ' ' || request.recipient_email, 'UTF8')), 'hex') = any(contact.corrected_hashes)
    or exists (select from people.address_change where record_id = contact.id and former_email = request.recipient_email)));

-- The request's address is the signatory's if it is listed under their name, or if it spells their name and none of those listed.
-- Where no name is listed, it is also theirs if the letter was typed, or if the team entered it with the letter and no contact has it.
with signed as (
  select letter.id, request.recipient_email as email,
    array_remove(regexp_split_to_array(register.plain(signatory.name), '[^a-z]+'), '') as words,
    letter.file_sha256 is null or letter.added_by is not null
      and (request.actor_slug is null and not exists (select from label.letter_link where invitation_id = request.id)
        or exists (select from label.letter_link join people.closed_link using (token_hash) where invitation_id = request.id))
      and not exists (select from register.contact where email = request.recipient_email)
      and not exists (select from label.letter_offer as offer where offer.state = 'accepted' and offer.email = request.recipient_email
        and offer.candidature_id = letter.candidature_id and offer.content ->> 'signatoryName' = signatory.name) as came_with_it
  from label.letter as letter
  join label.letter_signatory as signatory on signatory.letter_id = letter.id
  join label.letter_invitation as request on request.id = letter.invitation_id
  where signatory.name is not null and request.recipient_email is not null and letter.origin is null),
listed as (
  select email, array_remove(regexp_split_to_array(register.plain(name), '[^a-z]+'), '') as words from (
    select email, name from register.contact
    union select email, name from register.membership
    union select email, name from people.person where name not like '%@%'
    union select former_email, former_name from people.address_change) as named
  where name is not null and email in (select email from signed)),
spelled as (
  select email, words
  from (select email, words from signed union select email, words from listed) as named,
    regexp_replace(split_part(email, '@', 1), '[^a-z]', '', 'g') as mailbox
  where (
    select mailbox ~ ('^(' || string_agg(word || '|' || left(word, 1), '|') || ')+$') and bool_or(length(word) > 1 and strpos(mailbox, word) > 0)
    from unnest(words) as word))
update label.letter_signatory set email = signed.email from signed
where letter_id = signed.id and (
  coalesce(
    (select bool_or(listed.words <@ signed.words or signed.words <@ listed.words) from listed where listed.email = signed.email),
    came_with_it)
  or (signed.email, signed.words) in (select email, words from spelled)
    and signed.email not in (select email from spelled join listed using (email, words)));

-- The signatory's address, and that of the request, follow the corrections that moved a person's other records.
create temporary table corrected_address as
select distinct on (request.id) request.id, former.former_email, former.email
from label.letter_invitation as request
join label.candidature as candidature on candidature.id = request.candidature_id
join people.former_address as former on former.former_email = request.recipient_email and former.email is not null
  and former.at >= request.at and coalesce(former.organisation_id, candidature.organisation_id) = candidature.organisation_id
order by request.id, former.at desc;

insert into people.closed_link (token_hash)
select token_hash from label.letter_link as link where invitation_id in (select id from corrected_address)
  and not exists (select from label.letter where invitation_id = link.invitation_id)
on conflict do nothing;
update label.letter_signatory as signatory set email = corrected.email
from label.letter as letter join corrected_address as corrected on corrected.id = letter.invitation_id
where letter.id = signatory.letter_id and signatory.email = corrected.former_email;
update label.letter_invitation as request set recipient_email = corrected.email
from corrected_address as corrected where corrected.id = request.id;
drop table corrected_address;

select journal.seal_table('label.letter_invitation#3', 'mutable', 'id', 'to_contact');
select journal.seal_existing();
