-- A message written to a selection, from its draft on. Its counts are read from the outbox, whose rows outlive their erasure.
-- It is not sealed, so that an erasure leaves nothing of it.
create table people.mailing (
  id         uuid primary key,
  -- Of whoever last saved or sent it. Their organisation owns it.
  mandate_id uuid not null references people.mandate (id),
  state      text not null check (state in ('draft', 'scheduled', 'held', 'queued', 'paused')),
  -- Why a scheduled mailing did not leave.
  hold       text check (hold in ('late', 'restored', 'author', 'links', 'recipients', 'erasure')),
  -- The audience is a selection of a list: the path of its form, its query, and the list's title.
  path       text not null,
  query      text not null,
  list_title text,
  lang       text not null check (lang in ('fr', 'en')),
  subject    text not null,
  -- The text and the form's other answers. Null once erased.
  content    jsonb,
  send_at    timestamptz,
  saved_at   timestamptz not null,
  version    integer not null default 1,
  constraint mailing_hold_has_reason check ((state = 'held') = (hold is not null)),
  constraint mailing_has_time check (state = 'draft' or send_at is not null)
);

alter table people.outbox_message
  -- An address on several rows of a list gets one message for each different text. The first has 0.
  add column text_rank    integer,
  add column paused       boolean not null default false,
  -- Its recipient unsubscribed by its link.
  add column unsubscribed boolean not null default false;

create unique index outbox_once_a_mailing on people.outbox_message (mailing_id, lower(recipient), text_rank)
  where text_rank is not null and recipient <> '';
create index outbox_mailing on people.outbox_message (mailing_id) where mailing_id is not null;

-- Other mail overtakes every mailing, reminders of dues included.
drop index people.outbox_next;
create index outbox_next on people.outbox_message (bulk, (mailing_id is not null), created_at)
  where state = 'waiting' and not paused;
drop index people.outbox_waiting;
create index outbox_waiting on people.outbox_message (next_attempt_at) where state = 'waiting' and not paused;

-- The teams' earlier mailings. Release 0.9 kept neither their list nor their text as it was typed.
insert into people.mailing (id, mandate_id, state, path, query, lang, subject, send_at, saved_at)
select mailing_id, min(mandate_id::text)::uuid, 'queued', '/territoire/personnes/selection/courriel', '', 'fr',
  mode() within group (order by subject), min(created_at), min(created_at)
from people.outbox_message
where mailing_id is not null and (bulk or kept_text is not null) and erased_at is null
  and not coalesce(about @> '[{"topic": "label.letter_awaited"}]', false)
  and mandate_id in (select id from people.mandate where role in ('territory_lead', 'territory_editor'))
group by mailing_id;
