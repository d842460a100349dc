-- Dated news of a labelled plan, and the reasons for its changes. Only accepted rows count.
create table label.plan_news (
  id              uuid primary key,
  candidature_id  uuid not null references label.candidature (id),
  kind            text not null check (kind in ('action', 'targets', 'funding', 'change')),
  -- An action or a commitment. Null for the plan's main targets, and for a change to the plan as a whole.
  subject_id      uuid,
  -- A request to an action's lead is `asked`. The answer fills the same row, which is then `waiting` for the team.
  status          text not null check (status in ('asked', 'waiting', 'accepted', 'withdrawn')),
  day             date not null,
  state           text check (state in ('upcoming', 'underWay', 'late', 'done', 'dropped')),
  expected_end    evidence.partial_date,
  -- All that was spent or received in that year. With a year and no amount, the amount is unknown again.
  year            integer,
  cents           bigint check (cents >= 0),
  -- By the target's id.
  results         jsonb not null default '{}',
  -- The award of a fund on this site that pays a funding line.
  award_id        uuid,
  text            text not null default '',
  at              timestamptz not null,
  recipient_email text check (recipient_email = lower(recipient_email)),
  token_hash      text constraint plan_news_token unique,
  expires_at      timestamptz,
  constraint plan_news_amount_has_year check (cents is null or year is not null)
);

create index plan_news_candidature on label.plan_news (candidature_id, day);

select journal.seal_table('label.plan_news', 'mutable', 'id',
  'candidature_id, kind, subject_id, status, day, state, expected_end, year, cents, results, award_id, text, at');
select journal.seal_existing();
