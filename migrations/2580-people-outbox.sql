-- The order in which mail leaves, a mailing's text stored once, and the indexes with which an erasure finds messages.
alter table people.mailing
  -- The passages that its messages have in common. An erasure sets one to null.
  add column shared_texts text[];

alter table people.outbox_message
  -- 0: a link that expires within the hour. 1: other mail to one person. 2: a notice to many. 3: a mailing. 4: bulk mail.
  add column priority  smallint not null default 1,
  -- The kinds of record through which a mailing found its recipient. It leaves only while one of them is left.
  add column listed_as text[],
  -- The provider's limit, as the refusal of this message showed it.
  add column quota     jsonb,
  drop constraint outbox_message_failure_check,
  add constraint outbox_message_failure_check check (failure in ('permanent', 'temporary', 'configuration', 'quota', 'unconfirmed',
    'expired', 'outdated', 'stopped', 'refused', 'stale', 'unlisted', 'mention'));

update people.outbox_message set priority = case
  when bulk then 4 when mailing_id is not null then 3 when useful_until <= created_at + interval '1 hour' then 0
  when created_at in (select created_at from people.outbox_message where state <> 'sent' group by 1 having count(*) > 5) then 2
  else 1 end
where state <> 'sent' and erased_at is null;

-- Nobody can tell how a waiting message found its recipient, so any record in the sender's lists will do.
update people.outbox_message set listed_as = '{subscriber,contact,member,registrant}'
where state <> 'sent' and erased_at is null and text_rank is not null
  and mailing_id in (select id from people.mailing where path ~ '^/territoire/(personnes|contacts)/');

-- The first releases stored no kind of failure.
update people.outbox_message
set failure = case last_error when 'TOO_LATE' then 'expired' else 'temporary' end, last_error = nullif(last_error, 'TOO_LATE')
where failure is null and last_error is not null and state <> 'sent';

-- In a message's text, the number of a shared passage stands between two record separators. Null if a passage was erased.
create function people.whole_text(stored text, mailing_id uuid) returns text language sql stable as $$
  select case when mailing_id is null or strpos(stored, chr(30)) = 0 then stored else (
    select case when count(passage) = count(*) then string_agg(passage, '' order by rank) end from (
      select rank, case rank % 2 when 0 then shared[piece::integer] else piece end as passage
      from (select shared_texts || '{}'::text[] as shared from people.mailing where id = mailing_id offset 0) as mailing,
        string_to_table(stored, chr(30)) with ordinality as pieces (piece, rank)) as passages) end
$$;

create function people.with_shared(stored text, shared text[]) returns text language plpgsql immutable as $$
begin
  for rank in 1 .. cardinality(shared) loop
    stored := replace(stored, shared[rank], chr(30) || rank || chr(30));
  end loop;
  return stored;
end $$;

-- The stored mailings share the long lines that two of a sample of their recipients got.
do $$
declare
  one uuid;
  shared text[];
begin
  for one in select id from people.mailing loop
    update people.outbox_message set body = replace(body, chr(30), ''), kept_text = replace(kept_text, chr(30), '')
    where mailing_id = one and (strpos(body, chr(30)) > 0 or strpos(kept_text, chr(30)) > 0);
    select array_agg(line order by length(line) desc, line) into shared from (
      select line
      from (select recipient, body, kept_text from people.outbox_message
          where mailing_id = one and erased_at is null order by md5(id::text) limit 200) as sample,
        string_to_table(concat_ws(chr(10), body, kept_text), chr(10)) as line
      where length(line) >= 60 group by line having count(distinct recipient) > 1) as repeated;
    continue when shared is null;
    update people.mailing set shared_texts = shared where id = one;
    update people.outbox_message set body = people.with_shared(body, shared), kept_text = people.with_shared(kept_text, shared)
    where mailing_id = one and erased_at is null;
  end loop;
end $$;

drop function people.with_shared;

-- A text's runs of Latin letters and digits, without case or accents. A text that holds a name or an address holds all its words.
create function people.words(whole text) returns text[] language sql immutable parallel safe as $$
  select array(select distinct left(word, 30) from regexp_split_to_table(
    regexp_replace(lower(normalize(whole, NFKD) collate "C"), '[\u0300-\u036f]', '', 'g'), '[^a-z0-9]+') as word where word <> '')
$$;

create index outbox_words on people.outbox_message
  using gin (people.words(subject || ' ' || body || ' ' || coalesce(kept_text, '') || ' ' || coalesce(reply_to, '')))
  where erased_at is null;
drop index people.outbox_recipient;
create index outbox_recipient on people.outbox_message (lower(recipient));
create index outbox_reply_to on people.outbox_message (lower(reply_to)) where reply_to is not null;
create index unsubscribe_link_erasure on people.unsubscribe_link (lower(mailbox_hash));

drop index people.outbox_next;
create index outbox_next on people.outbox_message (priority, useful_until, created_at) where state = 'waiting' and not paused;
create index outbox_quota on people.outbox_message (refused_at) where quota is not null;
create index outbox_in_doubt on people.outbox_message (next_attempt_at) where state = 'sending' or failure = 'unconfirmed';
create index contact_email on register.contact (email);
create index membership_email on register.membership (email);
