-- A link that a company asks the team to add or to remove, from its page or in a survey.
create table register.link_proposal (
  id        uuid primary key,
  actor_id  uuid not null references register.actor (id),
  question  text not null check (question in ('origins', 'laboratories', 'incubators', 'partners')),
  name      text not null,
  -- The other end of a link to remove; null for one to add.
  unlinks   uuid references register.actor (id),
  sent_from text not null check (sent_from in ('page', 'survey')),
  state     text not null check (state in ('waiting', 'accepted', 'refused', 'cancelled')),
  at        timestamptz not null
);
create unique index link_proposal_waits_once on register.link_proposal (actor_id, question, name) where state = 'waiting';
create index link_proposal_actor on register.link_proposal (actor_id);

select journal.seal_table('register.link_proposal', 'mutable', 'id', 'actor_id, question, name, unlinks, sent_from, state, at');
select journal.seal_existing();
